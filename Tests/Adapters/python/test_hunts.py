"""A hunt reports only what is violated, and names what it has not demanded."""

import test_verdicts
from support import slow

LATE = """
    def on_start(self, ctx): ctx.set_timer("late", 40_000 * MS)
    @timer("late")
    def late(self, ctx, key): ctx.emit("good")
"""
IDLE = "    def on_start(self, ctx): pass\n"
BAD = '    def on_start(self, ctx): ctx.emit("bad")\n'
SEEDS = ("hunt", "n.yaml", "--strategy", "seeds", "--runs", "2")


class HuntTests(test_verdicts.NodeTest):
    def test_calm_runs_check_a_formula_or_name_it(self):
        options = 'parameters=[Parameter("resend", 50 * MS, "a timeout", duration=True)], '
        options += 'tuning=Tuning(resend_timeouts=["resend"])'
        words = ("hunt", "n.yaml", "--strategy", "calm", "--runs", "3")
        self.write(BAD, 'n: 2\nformulas: {P: "G !bad"}', options)
        self.assertIn("P violated", self.text(1, *words))
        self.assertEqual(
            self.json(2, *words, "--set", "links.default.loss=1 %")["unreached"]["omitted"], ["P"]
        )

    def test_an_expectation_excuses_no_stall(self):
        self.write(
            IDLE, 'n: 1\nexpect: {Live: [holds, presumably-violated]}\nformulas: {Live: "F good"}'
        )
        self.assertIn("Live presumably-violated", self.text(1, *SEEDS))

    @slow
    def test_a_deadline_is_not_missed_before_its_time(self):
        for node, bound, code, verdict in [
            (LATE, "50s", 0, "all not-found"),
            (LATE, "39s", 1, "P violated"),
            (IDLE, "50s", 1, "P violated"),
            (IDLE, "9000s", 1, "P presumably-violated"),
        ]:
            self.write(node, f'n: 1\nduration: 2 s\nformulas: {{P: "F[<={bound}] good"}}')
            self.assertIn("verdict: " + verdict, self.text(code, *SEEDS))

    def test_a_stall_does_not_shrink_to_a_cluster_that_always_stalls(self):
        fields = """
            n: 3
            duration: 1 s
            liveness: {after: 200 ms}
            partitions: [{sides: [[replica 0], [replica 1, replica 2]], until: 100 ms}]
            """
        node = test_verdicts.JOB.replace("ctx.send(1,", "ctx.send(ctx.others,")
        self.write(node, fields, 'properties=[Property("P", "F good")]')
        self.text(0, "shrink", "n.yaml", "--out", "s.yaml")
        self.assertRegex((self.folder / "s.yaml").read_text(), r"(?m)^n: 2$")

    def test_a_later_rule_may_not_cancel_a_timed_one(self):
        links = "links:\n  lossy: {until: 1 s, loss: 100 %}\n  good: {loss: 0 %}\n"
        self.write(test_verdicts.JOB, 'n: 2\nformulas: {P: "F good"}\n' + links)
        self.assertIn("'loss' has no effect", self.text(65, "run", "n.yaml"))

    def test_an_added_liveness_phase_keeps_the_declared_deadline(self):
        options = (
            'properties=[Property("P", "G (healed -> F[<= within] good)")], deadline={} * SECOND'
        )
        words = ("hunt", "n.yaml", "--strategy", "swarm", "--runs", "3", "--budget", "1")
        node = LATE.replace("40_000", "10_000")
        for deadline, code in [(3, 1), (20, 0)]:
            self.write(node, "n: 2\nduration: 1 s", options.format(deadline))
            self.assertNotIn("presumably", self.text(code, *words))

    def test_a_deadline_counts_from_gst(self):
        options = (
            'properties=[Property("P", "G (healed -> F[<= within] good)")], deadline=2 * SECOND'
        )
        self.write(LATE, "n: 2\nduration: 41 s\ngst: 1 s", options)
        self.text(2, "run", "n.yaml")
        self.text(1, *SEEDS, "--budget", "1")
        self.text(0, *SEEDS, "--set", "gst=39 s")
        self.text(1, *SEEDS, "--budget", "1", "--set", "liveness.after=1 s")

    def test_every_strategy_waits_for_the_declared_deadline_and_demands_it(self):
        options = 'parameters=[Parameter("resend", 50 * MS, "a timeout", duration=True)], '
        options += 'tuning=Tuning(resend_timeouts=["resend"]), deadline=60 * SECOND, '
        options += 'properties=[Property("P", "G (healed -> F[<= within] good)")]'
        resends = LATE.replace("40_000 * MS", 'ctx.parameters["resend"]')
        for strategy, node, formulas, code in [
            ("seeds", LATE, '{Q: "F good"}', 0),
            ("calm", LATE, '{Q: "F good"}', 0),
            ("seeds", IDLE, "{}", 1),
            ("seeds", resends, "{}", 0),
            ("calm", resends, "{}", 1),
        ]:
            with self.subTest((strategy, node)):
                self.write(node, f"n: 2\nduration: 2 s\nformulas: {formulas}", options)
                self.text(
                    code, "hunt", "n.yaml", "--strategy", strategy, "--runs", "2", "--budget", "1"
                )

    @slow
    def test_the_bound_grows_with_a_fault_that_ends(self):
        node = """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.set_timer("send", 300 * MS)
    @timer("send")
    def send(self, ctx, key):
        ctx.send(1, "M", {"filler": "x" * 50})
        ctx.set_timer("send", 300 * MS)
    @message("M")
    def got(self, ctx, sender, body): ctx.emit("good")
"""
        for fault in [
            "links: {x: {until: 50 s, loss: 100 %}}",
            "partitions: [{sides: [[replica 0], [replica 1]], until: 50 s}]",
            "pauses: [{node: replica 1, at: 1 ms, until: 50 s}]",
        ]:
            fields = f'n: 2\nduration: 1 s\nformulas: {{P: "F good"}}\n{fault}'
            self.write(node, fields)
            self.text(0, *SEEDS)
            self.write(node.replace('emit("good")', 'emit("bad")'), fields)
            self.assertRegex(self.text(1, *SEEDS, "--budget", "1"), "P (presumably-)?violated")

    @slow
    def test_a_failed_write_persists_beside_a_later_one(self):
        node = """
    def on_start(self, ctx):
        self.value = 0
        if ctx.durable("disk"): ctx.emit("chose", ctx.durable("disk")[0])
        else: ctx.set_timer("write", 20 * MS)
    @timer("write")
    def write(self, ctx, key): ctx.write("disk", self.value)
    def on_stored(self, ctx, ticket): ctx.emit("chose", self.value)
    def on_store_failed(self, ctx, ticket):
        self.value += 1
        ctx.set_timer("write", 20 * MS)
"""
        self.write(node, "n: 1\nduration: 1 s\n" + test_verdicts.ONE_VALUE)
        words = ("hunt", "n.yaml", "--strategy", "storage", "--runs", "2000", "--fail-fast", "1")
        self.assertIn("P violated", self.text(1, *words))

    def test_a_stall_after_a_store_fault_shrinks_to_a_file_that_shows_it(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("write", 50 * MS)
    @timer("write")
    def write(self, ctx, key): ctx.write("disk", 1)
    def on_stored(self, ctx, ticket): ctx.emit("good")
    def on_store_failed(self, ctx, ticket):
        if ctx.parameters["retries"]: ctx.set_timer("write", 50 * MS)
"""
        fields = """
            n: 1
            duration: 3 s
            liveness: {after: 1 s}
            stores: {disk: {faults: [{kind: unavailable, from: 10 ms, until: 100 ms}]}}
            formulas: {P: "F good"}
            """
        self.write(node, fields, 'parameters=[Parameter("retries", False)]')
        self.text(0, "shrink", "n.yaml", "--out", "s.yaml")
        self.text(0, "run", "s.yaml")
        self.text(0, "run", "s.yaml", "--set", "parameters.retries=true", "--set", "expect.P=holds")
