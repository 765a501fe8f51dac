"""A hunt obeys the deadline and the resend timeouts that a Python node declares."""

import test_verdicts

LATE = """
    def on_start(self, ctx): ctx.set_timer("late", 40_000 * MS)
    @timer("late")
    def late(self, ctx, key): ctx.emit("good")
"""
IDLE = "    def on_start(self, ctx): pass\n"


class HuntTests(test_verdicts.NodeTest):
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
