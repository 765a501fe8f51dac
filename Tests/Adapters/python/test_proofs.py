"""A step that hangs ends a search on time, and without a proof."""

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


class ProofTests(test_saving.SmallSystemTest):
    def test_nothing_holds_if_the_time_ends_after_gst(self):
        node = TIMER.replace('ctx.emit("good")', 'time.sleep(60); ctx.emit("good")')
        report = self.check(
            2, node, "n: 1\ncheck: {timers: 0, heals: true}", "G !good", "--time", "1 s"
        )
        self.assertIn("verdict: P inconclusive", report)

    def test_a_step_that_hangs_does_not_delay_the_report(self):
        start = time.monotonic()
        node = ONE_MESSAGE.replace('ctx.emit("good")', "time.sleep(60)")
        self.assertIn(
            "verdict: P inconclusive", self.check(2, node, "n: 2", "G !bad", "--time", "1 s")
        )
        self.assertLess(time.monotonic() - start, 1 + 2 + 1)  # The last second is for starting.
