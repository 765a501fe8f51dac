"""The sentences that tell a failure, and the shrunk files behind them."""

import test_saving
from support import slow

LINKS = "links: {default: {delay: 5 ms}}\n"
HEARTBEATS = """
    def on_start(self, ctx):
        self.entries = [7] * 16 + [ctx.me]
        self.lease = 1734567891234567 + ctx.me
        if ctx.me == 0: ctx.set_timer("beat", 10_000)
    @timer("beat")
    def beat(self, ctx, key):
        ctx.send(ctx.others, "BEAT"); ctx.send(ctx.others, "NOISE"); ctx.set_timer("beat", 10_000)
    @timer("election")
    def election(self, ctx, key): ctx.send(ctx.others, "VOTE")
    @message("BEAT")
    def on_beat(self, ctx, sender, body): ctx.set_timer("election", 50_000)
    @message("NOISE")
    def on_noise(self, ctx, sender, body): pass
    @message("VOTE")
    def on_vote(self, ctx, sender, body): ctx.emit("good")
"""
COUNTS = """
    def on_start(self, ctx): self.count = 0; ctx.set_timer("t", PERIOD)
    @timer("t")
    def tick(self, ctx, key):
        self.count += 1; ctx.set_timer("t", PERIOD)
        if self.count < 400: ctx.emit("chose", self.count)
"""
VOTES = """
    def on_start(self, ctx):
        self.votes = 0
        for _ in range({0: 0, 1: 2, 2: 1}.get(ctx.me, 0)): ctx.send(0, "VOTE", "x")
    @message("VOTE")
    def on_vote(self, ctx, sender, body):
        self.votes += 1
        if self.votes == 3: ctx.emit("bad")
"""
FORGETS = """
    def on_start(self, ctx): self.term = 0; ctx.set_timer("t", 10_000)
    @timer("t")
    def tick(self, ctx, key):
        self.term += 2; ctx.write("disk", self.term)
        if ctx.now > 20_000: ctx.emit("bad")
"""
ASKS = """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.send(1, "ASK")
    @message("ASK")
    def on_ask(self, ctx, sender, body): ctx.emit("good")
"""
ASKS_ONCE = """
    def on_start(self, ctx):
        self.value = None
        ctx.set_timer("ask", 20_000)
        if ctx.me == 0: ctx.broadcast("GIVE", 7)
    @timer("ask")
    def ask(self, ctx, key):
        if self.value is None: ctx.send(0, "ASK")
    @message("ASK")
    def on_ask(self, ctx, sender, body): ctx.send(sender, "GIVE", 7)
    @message("GIVE")
    def on_give(self, ctx, sender, value): self.value = value; ctx.emit("owns", ctx.me)
"""
PARTS = """
    def on_start(self, ctx):
        if ctx.me == 1: ctx.set_timer("end", 100_000)
        for part in (1, 2, 3) * (ctx.me == 0): ctx.send(1, "PART", part)
    @message("PART")
    def on_part(self, ctx, sender, part): ctx.emit("chose", part)
    @timer("end")
    def end(self, ctx, key): ctx.emit("bad")
"""
# Each fix stands where the text has `pass`.
OVERTAKES = """
    def on_start(self, ctx):
        self.is_ready = False
        if ctx.me == 0:
            pass
            ctx.send(1, "GO")
    @message("INIT")
    def on_init(self, ctx, sender, body): self.is_ready = True
    @message("GO")
    def on_go(self, ctx, sender, body):
        if not self.is_ready: ctx.emit("bad")
"""
LEASES = """
    def on_start(self, ctx):
        self.has_lease = True
        ctx.set_timer("read", 20_000)
        pass
    @timer("expire")
    def expire(self, ctx, key): self.has_lease = False
    @timer("read")
    def read(self, ctx, key):
        if self.has_lease: ctx.emit("bad")
"""
# The holder counts its lease from the grant's arrival, and the fix from its request.
GRANTS = """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.send(1, "GRANT"); ctx.set_timer("free", 100_000)
    @message("GRANT")
    def on_grant(self, ctx, sender, body):
        left = 90_000
        pass
        ctx.emit("owns", 1); ctx.set_timer("expire", left)
    @timer("expire")
    def expire(self, ctx, key): ctx.retract("owns", 1)
    @timer("free")
    def free(self, ctx, key): ctx.emit("owns", 0)
"""


class WhiteboardTests(test_saving.SmallSystemTest):
    def told(self, *scenario):
        self.write(*scenario)
        return self.nocturne(1, "run", "n.yaml")

    def test_a_stall_has_habits_and_the_fields_that_differ(self):
        output = self.told(HEARTBEATS, "n: 3\nduration: 100 ms\nsettle: 8\n" + LINKS, "F good")
        for part in (
            "r0: repeating BEAT; repeating NOISE; timer beat fires",
            "r1, r2: sending nothing; ignoring NOISE; no timer fires",
            "Never sent: VOTE",
            "Only r0 keeps trying: r1 ignores NOISE from r0 at 15 ms, and it ignores the last",
            "entries.16: 0 at r0; 1 at r1; 2 at r2",
            "lease: 1734567891234567 at r0; 1734567891234568 at r1",
        ):
            self.assertIn(part, output)

    def test_a_node_is_down_although_its_crash_is_long_ago(self):
        fields = "n: 3\nduration: 1 s\nsettle: 1\ncrashes: [{node: replica 2, at: 5 ms}]"
        self.assertIn("r2: down", self.told(COUNTS.replace("PERIOD", "1_000"), fields, "F good"))

    def test_only_a_quiet_run_is_called_quiet(self):
        output = self.told(COUNTS.replace("PERIOD", "100_000"), "n: 1", "F[<=500ms] good")
        self.assertIn("r0: sending nothing; timer t fires", output)
        output = self.told(ASKS, "n: 2\nlinks: {default: {loss: 100 %}}", "F good")
        self.assertIn("r0 sends ASK to r1, which is lost Then nothing happens any more", output)

    def test_a_stall_names_its_node_the_missed_message_and_the_silent_timer(self):
        fields = "n: 3\nlinks: {default: {delay: 5 ms}}\n"
        fields += "partitions: [{sides: [[replicas 0..1], [replica 2]], from: 0 s, until: 50 ms}]"
        output = self.told(ASKS_ONCE, fields, "F owns(node: 2)")
        for part in (
            "r2 is stuck:",
            "r2 never gets GIVE(7) from r0, which is sent at 0 ms and lost.",
            "The timer ask of r2 fires at 20 ms, and is not set again.",
            "value: 7 at r0, r1; none at r2",
        ):
            self.assertIn(part, output)

    def test_the_deciding_step_has_its_state_and_the_headline_has_words(self):
        output = self.told(VOTES, "n: 4\n" + LINKS)
        self.assertIn("in the state (votes 2), bad ← the violation", output)
        formula = "forall j: G (served(j) -> asked(j))"
        output = self.told(VOTES.replace('"bad"', '"served", 4'), "n: 4\n" + LINKS, formula)
        self.assertIn(": served(job: 4) holds, while asked(job: 4) does not hold.", output)

    @slow
    def test_only_the_lost_one_of_several_messages_is_called_lost(self):
        self.write(PARTS, "n: 2\nlinks: {default: {loss: 40 %}}", "G !bad")
        for seed in map(str, range(1, 9)):
            lines = self.nocturne(1, "replay", "n.yaml", "--seed", seed, "--trace", "jsonl")
            told = self.nocturne(1, "replay", "n.yaml", "--seed", seed)
            for part in "123":
                arrives = f"chose(value: {part})" in lines
                self.assertFalse(arrives and f"PART({part}) to r1, which is lost" in told, told)

    def test_a_quorum_names_a_repeated_sender(self):
        self.assertIn("r0 has VOTE(x) from r1, r1, r2", self.told(VOTES, "n: 4\n" + LINKS))

    def test_a_restart_names_the_lost_state_and_the_pending_write(self):
        fields = """
            n: 1
            stores: {disk: {delay: 20 ms}}
            crashes: [{node: replica 0, at: 15 ms, restart: 16 ms}]
            """
        output = self.told(FORGETS, fields, "G !bad")
        self.assertIn("r0 crashes while its write 2 to disk is pending", output)
        self.assertIn("r0 restarts with term 0 (before: 2)", output)


class ShrunkFileTests(test_saving.SmallSystemTest):
    def after_fix(self, code, fields, fix, formula="G !bad"):
        """Returns the answer of the repaired code for the shrunk file, which it must pass."""
        self.write(code, fields, formula)
        self.nocturne(0, "shrink", "n.yaml", "--out", "small.yaml")
        self.assertIn("schedule:", (self.folder / "small.yaml").read_text())
        self.nocturne(1, "run", "small.yaml", "--set", "expect={}")
        self.write(code.replace("pass", fix), fields)
        return self.nocturne(0, "run", "small.yaml", "--set", "expect={}", "--quiet")

    def test_no_message_overtakes_one_that_a_fix_adds(self):
        fields = "n: 2\nassumes: {links: reliable, fifo: true}"
        self.assertIn("skipped: 1 of", self.after_fix(OVERTAKES, fields, 'ctx.send(1, "INIT")'))

    def test_a_timer_that_a_fix_adds_fires(self):
        self.after_fix(LEASES, "n: 1", 'ctx.set_timer("expire", 10_000)')

    def test_shrinking_adds_no_pause(self):
        fields = "n: 2\nlinks: {default: {delay: 20 ms}}"
        fix = "left -= ctx.now\n        if left <= 0: return"
        self.after_fix(GRANTS, fields, fix, "G (count n: owns(n) <= 1)")

    def test_a_program_declares_its_resilience(self):
        self.write(
            '\n    def on_start(self, ctx): ctx.emit("chose", ctx.f)', "n: 13", "G !chose(2)"
        )
        node = self.folder / "n.py"
        declared = 'facts=facts, assumes={"resilience": "5f + 1"}'
        node.write_text(node.read_text().replace("facts=facts", declared))
        self.assertIn("n ≥ 5f + 1", self.nocturne(0, "shrink", "n.yaml", "--out", "small.yaml"))
        self.assertIn("\nn: 11\n", (self.folder / "small.yaml").read_text())
