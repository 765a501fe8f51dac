"""Tiny systems with a bug that `check` must not prove away."""

import time

import test_saving

GO = """
    @message("GO")
    def on_go(self, ctx, sender, body): ctx.emit("good")
"""
ONE_MESSAGE = (
    """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.emit("blink"); ctx.send(1, "GO")
"""
    + GO
)
TIMER = """
    def on_start(self, ctx): ctx.set_timer("t", 2 * SECOND)
    @timer("t")
    def on_timer(self, ctx, key): ctx.emit("good")
"""
FORGE = """
    @message("NOP")
    def on_nop(self, ctx, sender, body): pass
    def forge(self, ctx, seen): yield Message("NOP")
"""


class ProofTests(test_saving.SmallSystemTest):
    def test_a_fault_of_the_scenario_needs_a_budget(self):
        self.check(0, ONE_MESSAGE, "n: 2", "F good")
        for fields, limit in [
            ("triggers: [{fact: blink, fault: isolate}]", "budgets.drop"),
            ("pauses: [{node: replica 1, at: 0 ms, until: never}]", "budgets.crash"),
            ("draw: {links.default.loss: {between: [50 %, 100 %]}}", "draw"),
            ("schedule: [crash: replica 1]", "budgets.crash"),
            (
                "triggers: [{fact: blink, fault: crash, for: 1 ms}]\n"
                "check: {budgets: {crash: 1}, crashing: replica 0}",
                "budgets.restart",
            ),
        ]:
            self.assertIn(limit, self.check(2, ONE_MESSAGE, "n: 2\n" + fields, "F good"))

    def test_a_crash_may_come_before_a_message_has_left(self):
        crash = "n: 2\ncheck: {budgets: {crash: 1}, crashing: replica 0}\n"
        self.assertIn("only replica 0 can crash", self.check(0, ONE_MESSAGE, crash, "F good"))
        slow = ONE_MESSAGE.replace('ctx.emit("blink")', "ctx.work(5)")
        self.assertIn("add 'drop: 1'", self.check(2, slow, crash, "F good"))
        narrow = crash + "bandwidth: {default: {out: 1 MB/s}}"
        self.assertIn("add 'drop: 1'", self.check(2, ONE_MESSAGE, narrow, "F good"))

    def test_a_node_stays_down_if_the_scenario_says_so(self):
        fields = "n: 1\ncheck: {budgets: {crash: 1, restart: 1}, timers: unlimited}\n"
        self.assertIn("restarts while the budget lasts", self.check(0, TIMER, fields, "F good"))
        self.check(
            1, TIMER, fields + "crashes: [{node: replica 0, at: 1 ms, restart: never}]", "F good"
        )

    def test_a_set_network_proves_no_liveness(self):
        self.assertIn(
            "needs 'bag'", self.check(2, ONE_MESSAGE, "n: 2\ncheck: {network: set}", "F good")
        )

    def test_a_cut_run_settles_no_recurrence(self):
        node = """
    def on_start(self, ctx): ctx.emit("good"); ctx.set_timer("t", SECOND)
    @timer("t")
    def on_timer(self, ctx, key): ctx.retract("good")
"""
        self.check(2, node, "n: 1\ncheck: {timers: 0}", "G F good")
        self.check(1, node, "n: 1\ncheck: {timers: 0, heals: true}", "G (!good -> F good)")

    def test_safety_is_checked_after_gst(self):
        self.write(TIMER, "n: 1\ncheck: {timers: 0, heals: true}", 'G !good", Q: "F good')
        self.assertIn("P violated", self.nocturne(1, "check", "n.yaml", "--save", "found.yaml"))
        self.assertIn("P violated", self.nocturne(0, "run", "found.yaml"))
        self.nocturne(1, "check", "n.yaml", "--property", "P")

    def test_nothing_holds_if_the_time_ends_after_gst(self):
        node = TIMER.replace('ctx.emit("good")', 'time.sleep(60); ctx.emit("good")')
        report = self.check(
            2, node, "n: 1\ncheck: {timers: 0, heals: true}", "G !good", "--time", "1 s"
        )
        self.assertIn("verdict: P inconclusive", report)

    def test_the_clock_names_what_it_withholds(self):
        reading = TIMER.replace("ctx.set_timer", "ctx.now; ctx.set_timer")
        frozen = self.check(2, reading, "n: 1\ncheck: {timers: 0}", "G !good")
        self.assertIn("{step: 2000 ms, until: 4000 ms}", frozen)
        short = self.check(
            0, TIMER, "n: 1\ncheck: {clock: {step: 300 ms, until: 900 ms}}", "G !good"
        )
        self.assertIn("before the timer t could fire", short)
        self.assertIn("the delay of the timer t was rounded up", short)
        self.check(65, TIMER, "n: 1\ncheck: {clock: {step: 400 ms, until: 1 s}}", "G !good")
        early = "n: 1\ncheck: {clock: {step: 1 s, until: 1 s}, prefix: [timer: {node: replica 0, name: t}]}"
        self.assertIn("would fire early", self.check(65, TIMER, early, "G !good"))

    def test_colluders_relay_each_others_messages(self):
        node = """
    def on_start(self, ctx):
        if ctx.me == 1: ctx.send(0, "OK", ctx.sign(1, "ok"))
    @message("OK")
    def on_ok(self, ctx, sender, signature):
        if sender == 0 and ctx.verify(signature, 1, "ok", by=1): ctx.emit("bad")
"""
        self.saved(node + FORGE, "n: 7\ncheck: {byzantine: {nodes: replicas 0..1}}")

    def test_a_byzantine_node_has_failed_writes_and_restarts(self):
        node = (
            """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.send(1, "GO") if ctx.durable("disk") else ctx.write("disk", 1)
    def on_store_failed(self, ctx, ticket): ctx.send(1, "GO")
"""
            + GO
            + FORGE
        )
        fields = "n: 4\ncheck: {{budgets: {{{}}}, byzantine: {{nodes: replica 0}}}}"
        self.check(0, node, fields.format(""), "G !good")
        for budgets in "store: 1", "crash: 1, restart: 1":
            self.saved(node, fields.format(budgets), "G !good")
            (self.folder / "found.yaml").unlink()

    def test_a_byzantine_node_does_not_deceive_itself(self):
        node = """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.send(0, "VOTE", 0)
    @message("VOTE")
    def on_vote(self, ctx, sender, value):
        if ctx.me == 0 and value == 1: ctx.send(1, "GO")
    def forge(self, ctx, seen): return [Message("VOTE", 0), Message("VOTE", 1)]
"""
        self.check(0, node + GO, "n: 4\ncheck: {byzantine: {nodes: replica 0}}", "G !good")
        self.write(
            node + GO, "n: 4\nbyzantine: [{nodes: replica 0, behaviours: [equivocate]}]", "G !good"
        )
        self.nocturne(0, "run", "n.yaml", "--seeds", "1..20", "--set", "requireCoverage=false")

    def test_nodes_with_other_rounds_are_not_interchangeable(self):
        node = (
            """
    def on_start(self, ctx):
        if ctx.me > 0: ctx.send(0, "GO", round=5 * (ctx.me - 1))
"""
            + GO
        )
        fields = "n: 3\ncheck: {views: 2, symmetry: [replicas 1..2], reduce: symmetry}"
        self.assertIn("not interchangeable", self.check(65, node, fields, "G !bad"))

    def test_a_reduced_search_of_a_large_inbox_with_a_clock(self):
        node = """
    def __init__(self): self.has_heard = False
    def on_start(self, ctx):
        for number in range(15 * (1 - ctx.me)): ctx.send(1, "M", number)
    @message("M")
    def on_message(self, ctx, sender, number):
        if number > 0: self.has_heard = True
        elif not self.has_heard: ctx.set_timer("t", MILLISECOND)
    @timer("t")
    def on_timer(self, ctx, key): ctx.emit("bad")
"""
        self.check(
            1, node, "n: 2\ncheck: {clock: {step: 1 ms, until: 1 ms}, reduce: por}", "G !bad"
        )

    def test_a_step_that_hangs_does_not_delay_the_report(self):
        start = time.monotonic()
        node = ONE_MESSAGE.replace('ctx.emit("good")', "time.sleep(60)")
        self.assertIn(
            "verdict: P inconclusive", self.check(2, node, "n: 2", "G !bad", "--time", "1 s")
        )
        self.assertLess(time.monotonic() - start, 1 + 2 + 1)  # The last second is for starting.
