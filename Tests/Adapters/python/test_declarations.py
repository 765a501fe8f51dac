"""What a child declares beyond its messages: each declaration has an effect, or is refused."""

import shlex
import sys

import test_end_to_end
import test_verdicts
from support import EXAMPLES, runs
from test_end_to_end import PROGRAM

START = "    def on_start(self, ctx): {}\n"
COUNTER = """---- MODULE Counter ----
EXTENDS Naturals
CONSTANTS Correct, Step
VARIABLE count
Init == count = [r \\in Correct |-> [value |-> 0, seen |-> {}]]
Next == \\E r \\in Correct :
    count' = [count EXCEPT ![r] = [value |-> @.value + Step, seen |-> @.seen \\cup {@.value}]]
Small == \\A r \\in Correct : count[r].value < 4
====
"""
IDLE = "---- MODULE Idle ----\nVARIABLE seen\nInit == seen = {}\nNext == seen' = {1}\n====\n"


class DeclarationTests(test_verdicts.NodeTest):
    def test_properties_mutants_and_lemmas(self):
        node = START.format('ctx.emit("bad" if ctx.mutant("bug") else "good")')
        options = 'properties=[Property("P", "G !bad")], mutants=[Mutant("bug", "P")]'
        self.write(node, "n: 1", options)
        for command in ("run", "check"):
            self.assertIn("P violated", self.text(1, command, "n.yaml", "--set", "mutant=bug"))
        self.write(node, "n: 1\nmutant: bug", options + ', tuning=Tuning(lemmas=["P"])')
        self.text(0, "run", "n.yaml")
        self.assertIn("P violated", self.text(1, "hunt", "n.yaml", "--runs", "2"))

    def test_a_hunt_draws_parameters(self):
        node = START.format('ctx.emit("bad" if ctx.parameters["size"] == 2 else "good")')
        options = 'parameters=[Parameter("size", 500)], tuning=Tuning(ranges={"size": (1, 3)})'
        self.write(node, 'n: 1\nformulas: {P: "G !bad"}', options)
        self.text(0, "run", "n.yaml")
        self.text(1, "hunt", "n.yaml", "--runs", "100", "--fail-fast", "1", "--budget", "1")

    def test_leaders_and_neighbours(self):
        node = START.format('ctx.emit("chose", ctx.leader(3, 9) * 10 + len(ctx.neighbours))')
        fields = 'n: 5\ntopology: ring\nformulas: {P: "F chose(value: 42)"}\n'
        rounds = "rounds: [{round: 2..3, leader: replica 4}]"
        self.write(node, fields + rounds, 'implements=["leaders", "topology"]')
        self.text(0, "run", "n.yaml")
        self.text(1, "run", "n.yaml", "--set", "rounds=[{round: 4, leader: replica 4}]")
        self.write(node, fields + rounds)
        self.assertIn("add 'topology' to the system's 'implements'", self.text(65, "run", "n.yaml"))

    def test_a_declared_size_takes_the_place_of_the_body(self):
        node = """
    def on_request(self, ctx, client, request, operation):
        ctx.send(1, "BLOCK", [client, request], size=100_000)
    @message("BLOCK")
    def on_block(self, ctx, sender, body): ctx.reply(*body, size=3)
"""
        fields = """
            n: 2
            links: {default: {delay: 0 ms}, slow: {to: replica 1, bandwidth: 8 Mbit/s}}
            clients: {mix: {read: 1}, load: {commands: 1}}
            expect: {reply.max: 100 ms, messages.bytes: at most 100100 B}
            """
        self.write(node, fields, 'clients="register"')
        self.assertIn("REPLY 1 1 3 ", self.text(0, "run", "n.yaml", "--verbose"))
        self.write(node.replace("100_000", "2**31"), fields, 'clients="register"')
        self.assertIn("a size must be", self.text(1, "run", "n.yaml"))

    def test_the_capacity_of_a_link(self):
        node = """
    def on_request(self, ctx, client, request, operation): ctx.reply(client, request, size=25_000)
"""
        fields = """
            n: 1
            links: {default: {delay: 1 ms, bandwidth: 8 Mbit/s}}
            clients: {lanes: 8, mix: {read: 1}, load: {rate: 30/s}}
            duration: 4 s
            """
        self.write(node, fields, 'clients="register"')
        (case,) = self.json(0, "capacity", "n.yaml", "--latency", "reply.max=50ms")["cases"]
        self.assertAlmostEqual(case["perSecondMilli"], 40_000, delta=1_000)
        self.assertEqual(case["limitedBy"], "link")

    def test_costs_and_figures(self):
        node = """
    def on_request(self, ctx, client, request, operation):
        ctx.work("apply", times=3)
        ctx.count("bytes", len(operation["payload"]))
        ctx.gauge("queue", 7)
        ctx.latency("inner", 0)
        ctx.reply(client, request, None)
"""
        fields = """
            n: 1
            links: {default: {delay: 0 ms}}
            clients: {payload: 50 B, mix: {read: 1}, load: {model: closed, commands: 2}}
            costs: {work.apply: 2 ms}
            expect: {reply.max: 6 ms, counters.bytes: 100, gauges.queue.max: 7, inner.count: 2}
            """
        options = 'clients="register", implements=["payload"], costs=[Cost("apply", 1)], '
        self.write(node, fields, options + 'counters=["bytes"], gauges=["queue"], stages=["inner"]')
        self.text(0, "run", "n.yaml")

    def test_a_deadline(self):
        node = """
    def on_start(self, ctx): ctx.emit("bad"); ctx.set_timer("go", 300 * MS)
    @timer("go")
    def go(self, ctx, key): ctx.emit("good")
"""
        formula = 'Property("InTime", "G (bad -> F[<= within after healed] good)")'
        fields = "n: 1\nduration: 2 s\nliveness: {after: 200 ms}"
        self.write(node, fields, f"properties=[{formula}], deadline=150 * MS")
        self.assertIn("holds NoPanic, InTime", self.text(0, "run", "n.yaml"))
        self.text(1, "run", "n.yaml", "--set", "liveness.within=50 ms")

    def test_a_hunt_demands_what_is_due_after_healing(self):
        formula = 'Property("InTime", "G (bad -> F[<= within after healed] good)")'
        for action, code in [("pass", 1), ('ctx.emit("good")', 0)]:
            node = START.format('ctx.emit("bad"); ' + action)
            self.write(node, "n: 1\nduration: 1 s", f"properties=[{formula}], deadline=150 * MS")
            self.text(code, "hunt", "n.yaml", "--runs", "10")
            self.write(node, 'n: 1\nduration: 1 s\nformulas: {P: "G (healed -> F good)"}')
            self.text(code, "hunt", "n.yaml", "--runs", "10")

    def test_a_module_that_no_step_reaches(self):
        (self.folder / "Idle.tla").write_text(IDLE)
        self.write(START.format("pass"), "n: 1", 'spec=Spec("Idle.tla", facts={"seen": "chose"})')
        self.text(2, "run", "n.yaml", "--spec")
        self.unchecked("Spec:Idle is vacuous", "hunt", "n.yaml", "--spec", "--runs", "3")

    def test_a_reply_to_an_unknown_client(self):
        node = (
            "    def on_request(self, ctx, client, request, operation): ctx.reply(client + 1, 1)\n"
        )
        self.write(node, "n: 1\nduration: 1 s", 'clients="register"')
        self.assertIn("NoPanic violated", self.text(1, "run", "n.yaml"))

    def test_a_mapping_of_states(self):
        node = """
    def __init__(self): self.value, self.seen = 0, set()
    def abstraction(self): return {"count": {"value": self.value, "seen": self.seen}}
    def on_start(self, ctx): ctx.broadcast("ADD")
    @message("ADD")
    def add(self, ctx, sender, body):
        self.seen.add(self.value)
        self.value += 1
"""
        (self.folder / "Counter.tla").write_text(COUNTER)
        constants = '{"Correct": FromScenario("correct"), "Step": FromScenario("parameters.step")}'
        spec = f'spec=Spec("Counter.tla", {constants}, invariants=["Small"])'
        self.write(node, "n: 2", spec + ', parameters=[Parameter("step", 1)]')
        for command in ("run", "check"):
            self.assertIn("steps match", self.text(0, command, "n.yaml", "--spec"))
            wrong = ["n.yaml", "--spec", "--set", "parameters.step=2"]
            self.assertIn("Spec:Counter violated", self.text(1, command, *wrong))
        self.assertIn("Small", self.text(1, "run", "n.yaml", "--spec", "--set", "n=4"))

    def test_a_module_gets_the_stake(self):
        node = """
    def on_start(self, ctx): ctx.emit("chose", ctx.stake_of([ctx.me]))
"""
        (self.folder / "Held.tla").write_text(
            "---- MODULE Held ----\nCONSTANT Stake\nVARIABLE held\nInit == held = {}\n"
            "Next == \\E r \\in DOMAIN Stake : held' = held \\cup {Stake[r]}\n====\n"
        )
        spec = 'spec=Spec("Held.tla", {"Stake": FromScenario("stake")}, {"held": "chose"})'
        self.write(node, "n: 2", spec)
        for stake, exit_code in (("[]", 0), ("[3, 40]", 0), ("[3, 3000000000]", 65)):
            self.text(exit_code, "run", "n.yaml", "--spec", "--set", f"stake={stake}")

    def test_a_mapping_that_fails_is_named_and_repeated(self):
        node = """
    value = 0
    def abstraction(self): return None if self.value else {"count": {"value": 0, "seen": set()}}
    def on_start(self, ctx): self.value = 1
"""
        (self.folder / "Counter.tla").write_text(COUNTER)
        self.write(
            node,
            "n: 1",
            'spec=Spec("Counter.tla", {"Correct": FromScenario("correct"), "Step": 1})',
        )
        text = self.text(1, "check", "n.yaml", "--spec")
        self.assertIn("abstraction() must return", text)
        self.assertRegex(text, "replay: .* --spec")

    def test_bad_declarations(self):
        (self.folder / "Counter.tla").write_text(COUNTER)
        for options, error in [
            ('properties=[Property("P", "G !nothing")]', "in the property P"),
            ('properties=[Property("P", "G good\\nproperty Q = G bad")]', "in the property P"),
            ('properties=[Property("NoPanic", "G good")]', "uses the name 'NoPanic'"),
            ("deadline=5", "no property uses the deadline"),
            ('tuning=Tuning(ranges={"size": (1, 2)})', "is unknown"),
            ('tuning=Tuning(lemmas=["P"])', "is unknown"),
            ('costs=[Cost("muchTooLong")]', "at most 8 characters"),
            ('implements=["payload"]', "add a payload"),
            ('phases=["a", "b"]', "need clients"),
            ('spec=Spec("Counter.tla", facts={"count": "nothing"})', "is unknown"),
            ('spec=Spec("Counter.tla", {"Step": 2**40}, {"count": "good"})', "32 bits"),
        ]:
            self.write(START.format("pass"), "n: 1", options)
            self.assertIn(error, self.text(65, "run", "n.yaml"))


class BlockingWriteTests(test_verdicts.NodeTest):
    # After a restart, a node without its record chooses another value.
    NODE = """
    def on_start(self, ctx):
        self.value = (ctx.durable("disk") or [ctx.choose(2)])[0]
        if not ctx.durable("disk"): ctx.write("disk", self.value, wait=WAITS)
        ctx.emit("chose", self.value)
        ctx.send(ctx.me, "LATER")
    @message("LATER")
    def later(self, ctx, sender, body): ctx.emit("good")"""

    def test_effects_wait_for_the_write(self):
        fields = """
            n: 1
            seeds: 1..20
            stores: {disk: {delay: 10 ms}}
            crashes: [{node: replica 0, at: 5 ms, restart: 6 ms}]
            formulas: {P: "G (count v: chose(value: v) <= 1)", Q: "F good"}
            check: {budgets: {crash: 1, restart: 1}, with: {crashes: [], properties: [P]}}
            """
        for waits, code in [("True", 0), ("False", 1)]:
            self.write(self.NODE.replace("WAITS", waits) + "\n", fields)
            self.text(code, "run", "n.yaml")
            self.text(code, "check", "n.yaml")

    def test_a_failed_write_is_repeated(self):
        for kind in ("unavailable", "falseFailure"):
            fields = f"""
                n: 1
                stores: {{disk: {{faults: [{{kind: {kind}, until: 95 ms}}]}}}}
                formulas: {{Late: "G !chose(value: 0)", Q: "F good"}}
                """
            # The message leaves after the write, so it cannot arrive during the fault.
            node = self.NODE.replace("WAITS", "True").replace("[ctx.choose(2)]", "[1]")
            self.write(node + '; ctx.emit("chose", ctx.now // (95 * MS))\n', fields)
            self.text(0, "run", "n.yaml")


class SimplexTests(test_end_to_end.ProgramTest):
    def simplex(self, code, command, scenario, *words):
        node = shlex.join([sys.executable, str(EXAMPLES / "simplex/simplex.py")])
        return self.expect(
            code, PROGRAM, command, EXAMPLES / "simplex" / scenario, "--node", node, *words
        )

    def test_the_correct_protocol(self):
        self.assertIn("steps match", self.simplex(0, "run", "simplex.yaml", "--spec"))
        self.simplex(0, "hunt", "simplex.yaml", "--spec", *runs(40, quick=15))

    def test_the_module_catches_a_wrong_step(self):
        words = ["--set", "mutant=finalAfterNull", "--set", "parameters.timeout=70 ms"]
        words += ["--fail-fast", "1"]
        self.assertIn("Final(", self.simplex(1, "run", "simplex.yaml", "--spec", *words))

    def test_the_report_has_costs_and_phases(self):
        output = self.simplex(0, "run", "simplex-regions.yaml", "--case", "rate=5-s", "--verbose")
        for word in ("notarize", "finalize", "consensus", "waiting"):
            self.assertIn(word, output)
