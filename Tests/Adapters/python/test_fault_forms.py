"""A fault means the same in each field that can have it, and a model can limit who is down."""

import random

import test_verdicts
from support import count, slow

# Replica 0 asks the others until enough have answered, or until it gives up.
POLL = """
    def on_start(self, ctx):
        self.answers = set()
        if ctx.me == 0: ctx.set_timer("ask", 100 * MS)
        if ctx.me == 2: ctx.emit("blink", 0)
    @timer("ask")
    def ask(self, ctx, tries):
        ctx.send(ctx.others, "ASK")
        if tries < %d: ctx.set_timer("ask", 400 * MS, tries + 1)
    @message("ASK")
    def on_ask(self, ctx, sender, body): ctx.send(sender, "ACK")
    @message("ACK")
    def on_ack(self, ctx, sender, body):
        self.answers.add(sender)
        if len(self.answers) == %d: ctx.emit("good")
"""
TIMED = {
    "crash": "crashes: [{node: replica 2, at: %s, restart: %s}]",
    "pause": "pauses: [{node: replica 2, at: %s, until: %s}]",
    "isolate": "partitions: [{sides: [replica 2, replicas 0..1], from: %s, until: %s}]",
}
FIELDS = "n: 3\nduration: 1 s\nsettle: 4\nlinks: {default: {delay: 5 ms}}\n"
CRASH_MODEL = 'fault_model="crash"'

# Replica 0 pays once, at 100 ms. Replica 1 fails if the payment is missing, or comes twice.
TILL = """
    def on_start(self, ctx):
        self.paid = 0
        if ctx.me == 0: ctx.set_timer("pay", 100 * MS)
        if ctx.me == 1 and ctx.now == 0: ctx.emit("blink", 0)
        if ctx.me == 1: ctx.set_timer("count", 300 * MS)
    @timer("pay")
    def pay(self, ctx, key): ctx.send(1, "PAY")
    @message("PAY")
    def on_pay(self, ctx, sender, body): self.paid += 1
    @timer("count")
    def count(self, ctx, key): ctx.emit("bad" if self.paid == %d else "good")
"""
WINDOW = "since: 50 ms, until: 900 ms"
LATE = "reorder: {chance: 100 %, by: 1 s}"
# For each need, the payments at which the till fails, and some ways to write the fault.
# Most link rules have a further effect, which the failure does not need.
NEEDS = {
    "a duplicate": (
        2,
        [
            "links: {default: {duplicate: 100 %, loss: 0.001 %}}",
            f"links: {{storm: {{{WINDOW}, duplicate: 100 %, loss: 0.001 %}}}}",
            "links: {storm: {until: 200 ms, duplicate: 100 %, hold: true}}",
        ],
    ),
    "a lost or late message": (
        0,
        [
            "links: {default: {loss: 100 %, duplicate: 50 %}}",
            f"links: {{storm: {{{WINDOW}, duplicate: 50 %, {LATE}}}}}",
            f"links: {{storm: {{{WINDOW}, duplicate: 50 %, hold: true}}}}",
            "partitions: [{sides: [replica 0, replica 1], until: 900 ms}]",
            "triggers: [{fact: blink, fault: isolate, for: 900 ms}]",
        ],
    ),
    "a restart": (
        0,
        [
            "crashes: [{node: replica 1, at: 150 ms, restart: 160 ms}]",
            "triggers: [{fact: blink, fault: crash, delay: 150 ms, for: 10 ms}]",
        ],
    ),
}

# No replica stores the secret. One that restarts gets it back from both peers.
DISKLESS = """
    def on_start(self, ctx):
        self.has, self.helpers = ctx.now == 0, set()
        self.ask(ctx, 0)
    @timer("ask")
    def ask(self, ctx, key):
        if self.has: return
        ctx.send(ctx.others, "ASK"); ctx.set_timer("ask", 100 * MS)
    @message("ASK")
    def on_ask(self, ctx, sender, body):
        if self.has: ctx.send(sender, "SECRET")
    @message("SECRET")
    def on_secret(self, ctx, sender, body):
        self.helpers.add(sender)
        if len(self.helpers) == 2 and not self.has: self.has = True; ctx.emit("blink", ctx.me)
"""


class FaultFormTests(test_verdicts.NodeTest):
    def test_each_way_to_write_a_fault_gives_the_same_verdict(self):
        for seed in range(count(24, quick=6)):
            dice, kind = random.Random(seed), [*TIMED][seed % 3]
            start, length = dice.randint(1, 90), seed // 3 % 2 and dice.choice([300, 6000])
            tries, needed = dice.choice([3, 99]), dice.choice([1, 2, 2])
            # A paused node keeps its messages, so it needs no further try.
            is_in_time = length and (kind == "pause" or length < tries * 400)
            code = int(needed == 2 and not is_in_time)
            end, lasting = (f"{start + length} ms", f"{length} ms") if length else ("never",) * 2
            trigger = f"fact: blink, fault: {kind}, delay: {start} ms, for: {lasting}"
            results = []
            for form in [
                TIMED[kind] % (f"{start} ms", end),
                f"triggers: [{{{trigger}, nodes: replica 2}}]",
                f"triggers: [{{{trigger}}}]",
            ]:
                with self.subTest(form=form, tries=tries, needed=needed):
                    fields = FIELDS + 'formulas: {P: "F good"}\n' + form
                    self.write(POLL % (tries, needed), fields, CRASH_MODEL)
                    case = self.json(code, "run", "n.yaml")["cases"][0]
                    results.append((case["faultModel"], case["progress"]))
                    self.assertEqual(results[-1], results[0])
                    # The hunt's liveness phase ends every fault, except the death of a node.
                    is_stuck = needed == 2 and not length and kind != "isolate"
                    healed = "formulas.P='G (healed -> F good)'"
                    hunt = ("hunt", "n.yaml", "--runs", "1", "--budget", "1")
                    self.text(int(is_stuck), *hunt, "--set", healed)

    def test_each_way_to_write_a_fault_gives_the_same_needs(self):
        fields = 'n: 2\nduration: 1 s\nformulas: {P: "G !bad"}\n'
        for need, (payments, forms) in NEEDS.items():
            for form in forms:
                with self.subTest(form=form):
                    self.write(TILL % payments, fields + form, CRASH_MODEL)
                    text = self.text(1, "hunt", "n.yaml", "--runs", "1", "--budget", "1")
                    self.assertIn(f"This run needs {need}.", text)

    def test_a_fault_that_the_liveness_phase_prevents_is_not_checked(self):
        fields = FIELDS + 'formulas: {P: "F good"}\nliveness: {after: 20 ms, survivors: true}\n'
        for kind, timed in TIMED.items():
            trigger = f"triggers: [{{fact: blink, fault: {kind}, delay: 50 ms}}]"
            for form in (timed % ("50 ms", "never"), trigger, trigger.replace("50 ms", "2 s")):
                self.write(POLL % (3, 2), fields + form, CRASH_MODEL)
                self.unchecked("was never injected", "run", "n.yaml")


class DownLimitTests(test_verdicts.NodeTest):
    def setUp(self):
        super().setUp()
        fields = 'formulas: {P: "forall r in 0..2: G (crashed(node: r) -> F blink(at: r))"}\n'
        fields += "assumes: {clockError: 0 s, replicas: {dead: 0, down: 1, recoveredBy: blink}}\n"
        fields += "crashes: [{node: replica 0, at: 10 ms, restart: 20 ms}]\n"
        self.write(DISKLESS, FIELDS + fields, CRASH_MODEL)

    @slow
    def test_a_diskless_protocol_needs_the_limit_and_its_fact(self):
        hunt = ("hunt", "n.yaml", "--runs", "150", "--fail-fast", "1", "--budget", "1")
        self.assertIn("≤ 1 down or recovering", self.text(0, *hunt))
        self.text(1, *hunt, "--set", "assumes.replicas.down=2")
        self.text(1, *hunt, "--set", "assumes.replicas.recoveredBy=off")

    def test_no_command_exceeds_the_limit_in_silence(self):
        self.text(0, "run", "n.yaml", "--set", "crashes.0.node=replicas 0..1")
        for more in ("", ", restart: 3 ms, every: 300 ms"):
            both = f"crashes=[{{node: replica 0, at: 1 ms}}, {{node: replica 1, at: 2 ms{more}}}]"
            words = ("run", "n.yaml", "--set", both, "--set", "formulas.P='G !bad'")
            self.unchecked("item 2 of 'crashes' was never injected", *words)
        steps = "schedule=[{crash: replica 0}, {crash: replica 1}]"
        self.assertIn("too many others are down", self.text(65, "run", "n.yaml", "--set", steps))
        self.assertIn("crashes at once", self.text(65, "check", "n.yaml", "--bounds", "crash=2"))
        typo = "assumes.replicas.recoveredBy=blnik"
        self.assertIn("did you mean 'blink'", self.text(65, "run", "n.yaml", "--set", typo))
