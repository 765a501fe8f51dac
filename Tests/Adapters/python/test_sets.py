"""The set search, on tiny systems whose answers are known."""

import re

import test_saving
from support import slow

VOTES = """
    def on_start(self, ctx):
        self.votes = []
        if ctx.me > 0: ctx.send(0, "VOTE")
    @message("VOTE")
    def on_vote(self, ctx, sender, body):
        self.votes = %s
        if len(self.votes) == ctx.n: ctx.emit("bad")
"""
ONCE = VOTES % "sorted({*self.votes, sender})"
FORGED = """
    def on_start(self, ctx): self.values = set()
    @message("VOTE")
    def on_vote(self, ctx, sender, value):
        if ctx.me > 0: self.values.add(value)
        if len(self.values) == %d: ctx.emit("bad")
    def forge(self, ctx, seen): return [Message("VOTE", value) for value in range(%d)]
"""
FORGER = "check: {byzantine: {nodes: replica 0%s}%s}"


class SetSearchTests(test_saving.SmallSystemTest):
    def sets(self, code, node, fields, *words):
        return " ".join(
            self.check(
                code, node, fields, "G !bad", "--reduce", "sets", "--verbose", *words
            ).split()
        )

    def both(self, code, node, fields):
        self.check(code, node, fields, "G !bad", "--reduce", "none")
        return self.sets(code, node, fields)

    def test_a_proof_covers_duplicates_only_if_they_are_harmless(self):
        self.assertIn("any loss, duplication and order", self.both(0, ONCE, "n: 3"))
        for update in ("self.votes + [sender]", "(self.votes + [0])[:3]"):
            text = self.both(0, VOTES % update, "n: 3")
            self.assertNotIn("any loss", text)
            self.assertIn("duplicates", text)
            fields = "n: 3\ncheck: {budgets: {duplicate: 1}}"
            self.sets(1, VOTES % update, fields, "--save", "found.yaml")
            self.assertIn("P violated", self.nocturne(0, "run", "found.yaml"))
            (self.folder / "found.yaml").unlink()

    def test_a_panic_beyond_the_bounds_decides_nothing(self):
        self.both(0, VOTES % "self.votes + [sender]; assert self.votes.count(sender) == 1", "n: 3")

    def test_an_error_beyond_the_bounds_decides_nothing(self):
        node = VOTES % "self.votes + [sender]; ctx.choose(5000 if len(self.votes) > 2 else 1)"
        self.assertIn("duplicates beyond the budget", self.both(0, node, "n: 3"))
        self.sets(65, node, "n: 3\ncheck: {budgets: {duplicate: 1}}")

    def test_duplicates_that_count_through_two_nodes_keep_to_their_budget(self):
        node = """
    def on_start(self, ctx):
        self.count = 0
        if ctx.me == 0: ctx.send(1, "READ")
    @message("READ")
    def on_read(self, ctx, sender, body): ctx.send(0, "VALUE", self.count)
    @message("VALUE")
    def on_value(self, ctx, sender, count): ctx.send(1, "WRITE", count + 1)
    @message("WRITE")
    def on_write(self, ctx, sender, count): self.count = count
"""
        self.assertIn("many different VALUE", self.both(0, node, "n: 2"))

    def test_no_further_duplicate_exercises_a_property_that_should_be_vacuous(self):
        node = (
            VOTES % "(self.votes + [0])[:3]" + "        if len(self.votes) == 3: ctx.emit('good')"
        )
        fields = "n: 3\ncheck: {expect: {P: vacuous}}"
        self.check(0, node, fields, "G (bad -> good)", "--reduce", "sets")

    def test_a_large_search_changes_to_sets(self):
        self.assertIn(
            "reduced by sets, complete", self.check(0, FORGED % (8, 7), FORGER % ("", ""), "G !bad")
        )

    @slow
    def test_a_search_that_does_not_end_says_why(self):
        for limit in (["--states", "500"], ["--memory", "4 MiB"], ["--time", "2 s"]):
            text = self.sets(2, FORGED % (99, 24), FORGER % ("", ""), *limit)
            for part in ("narrow 'check.byzantine.closure'", "values", "a forged VOTE"):
                self.assertIn(part, text)

    @slow
    def test_a_large_search_names_the_type_that_has_many_variants(self):
        node = """
    def on_start(self, ctx):
        self.votes = set()
        ctx.send(ctx.others, "VOTE")
    @message("VOTE")
    def on_vote(self, ctx, sender, body):
        if sender in self.votes or len(self.votes) == 3: return
        self.votes.add(sender)
        if len(self.votes) == 3: ctx.send(ctx.others, "PROOF", sorted(self.votes))
    @message("PROOF")
    def on_proof(self, ctx, sender, signers): self.is_done = True
"""
        self.assertIn("undelivered: [PROOF]", self.sets(2, node, "n: 6", "--states", "3000"))
        self.sets(0, node, "n: 6\ncheck: {undelivered: [PROOF]}")

    def test_only_a_fact_whose_order_matters_is_a_step(self):
        node = VOTES % "sorted({*self.votes, sender}); ctx.emit('asked', sender)"

        def states(formula):
            text = self.check(0, node, "n: 4", formula, "--reduce", "sets")
            return int(re.search(r"states (\d+) distinct", text)[1])

        self.assertEqual(states("G !bad"), 1)
        self.assertEqual(states("forall j: G (asked(j) -> G !bad)"), 1)
        self.assertGreater(states("forall j: G (asked(j) -> !blink)"), 1)

    def test_a_node_that_can_send_nothing_is_called_silent(self):
        # The behaviour `silent` needs a message to hold back.
        node = (FORGED % (9, 1)).replace("set()", 'set(); ctx.send(1, "VOTE", 0)')
        self.assertIn("against Byzantine", self.check(0, node, FORGER % ("", ""), "G !bad"))
        for fields in (
            FORGER % (", closure: {perTypeViewSlot: 0}", ""),
            FORGER % ("", ", undelivered: [VOTE]"),
            "byzantine: [{nodes: replica 0, behaviours: [silent]}]",
        ):
            self.assertIn("against silent replica 0", self.check(0, node, fields, "G !bad"))

    def test_each_narrowing_is_named(self):
        node = FORGED % (2, 2)
        self.both(1, node, FORGER % ("", ""))
        late = FORGER % (", closure: {early: false}", "")
        self.assertIn("only if the receiver acted", self.both(0, node, late))
        self.both(1, FORGED % (1, 2), late)
        self.assertIn(
            "no VOTE was delivered", self.both(0, node, FORGER % ("", ", undelivered: [VOTE]"))
        )
        racing = """
    def on_start(self, ctx): self.is_stored = False; ctx.write("disk", 1); ctx.send(1 - ctx.me, "ASK")
    def on_stored(self, ctx, ticket): self.is_stored = True
    @message("ASK")
    def on_ask(self, ctx, sender, body): ctx.emit("good" if self.is_stored else "bad")
"""
        self.both(1, racing, "n: 2")
        self.assertIn("write in flight", self.both(0, racing, "n: 2\ncheck: {slowWrites: false}"))
        self.assertIn(
            "no ASK was delivered", self.both(0, racing, "n: 2\ncheck: {undelivered: [ASK]}")
        )
        self.check(2, racing, "n: 2\ncheck: {undelivered: [ASK]}", "F good")

    def test_a_prefix_tries_each_forgery(self):
        forge = "forge: {to: replica 1}"
        self.assertIn(
            "3 initial",
            self.check(0, FORGED % (9, 3), FORGER % ("", f", prefix: [{forge}]"), "G !bad"),
        )
        self.check(65, FORGED % (9, 1), FORGER % ("", f", prefix: [{forge}, {forge}]"), "G !bad")
