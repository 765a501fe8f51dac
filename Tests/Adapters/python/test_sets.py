"""The set search, with a child that panics or gives a wrong reply."""

import test_saving

VOTES = """
    def on_start(self, ctx):
        self.votes = []
        if ctx.me > 0: ctx.send(0, "VOTE")
    @message("VOTE")
    def on_vote(self, ctx, sender, body):
        self.votes = %s
        if len(self.votes) == ctx.n: ctx.emit("bad")
"""


class SetSearchTests(test_saving.SmallSystemTest):
    def sets(self, code, node, fields, *words):
        return " ".join(
            self.check(
                code, node, fields, "G !bad", "--reduce", "sets", "--verbose", *words
            ).split()
        )

    def both(self, code, node, fields):
        fields += "\ncheck: {budgets: {duplicate: 0}}"
        self.check(code, node, fields, "G !bad", "--reduce", "none")
        return self.sets(code, node, fields)

    def test_a_panic_beyond_the_bounds_decides_nothing(self):
        self.both(0, VOTES % "self.votes + [sender]; assert self.votes.count(sender) == 1", "n: 3")

    def test_an_error_beyond_the_bounds_decides_nothing(self):
        node = VOTES % "self.votes + [sender]; ctx.choose(5000 if len(self.votes) > 2 else 1)"
        self.assertIn("duplicates beyond the budget", self.both(0, node, "n: 3"))
        self.sets(65, node, "n: 3")
