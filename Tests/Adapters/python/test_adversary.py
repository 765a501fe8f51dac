"""Attacks on the JSON bodies of Python nodes, and the panics that they cause."""

import test_saving
from support import runs

LINKS = "n: 4\nduration: 1 s\nlinks: {default: {delay: 5 ms}}\n"
OWN_SCHEME = """
    def signed(self, by, amount):
        import hashlib
        return {"amount": amount, "proof": hashlib.sha256(b"%d %d" % (by, amount)).hexdigest()}
    def on_start(self, ctx): ctx.send(ctx.others, "BID", self.signed(ctx.me, 5))
    @message("BID")
    def on_bid(self, ctx, sender, bid):
        if bid == self.signed(sender, 6): ctx.emit("bad")
"""
CERTIFICATE = """
    def signed(self, ctx, votes): return {"votes": votes, "by": ctx.sign(votes, "all")}
    def resign(self, ctx, changed): return changed._replace(body=self.signed(ctx, changed.body["votes"]))
    def on_start(self, ctx): self.votes = []; ctx.send(ctx.others, "VOTE", ctx.sign(1, "vote"))
    @message("VOTE")
    def on_vote(self, ctx, sender, vote):
        self.votes.append([sender, vote])
        if len(self.votes) == 3: ctx.send(ctx.others, "ALL", self.signed(ctx, self.votes))
    @message("ALL")
    def on_all(self, ctx, sender, body):
        votes = body["votes"]
        valid = [by for by, vote in votes if ctx.verify(vote, 1, "vote", by=by)]
        if ctx.verify(body["by"], votes, "all", by=sender) and %s: ctx.emit("bad")
"""


class AdversaryTests(test_saving.SmallSystemTest):
    def attack(self, code, node, behaviour, seeds=30):
        fields = f"byzantine: [{{nodes: replica 0, behaviours: [{{{behaviour}, chance: 100 %}}]}}]"
        self.write(node, LINKS + fields)
        return self.nocturne(code, "run", "n.yaml", "--seeds", f"1..{seeds}", "--fail-fast", "1")

    def hunt(self, code, *words):
        length = ("--runs", "150") if code else runs(150, quick=50)
        return self.nocturne(code, "hunt", "n.yaml", *length, "--budget", "1", *words)

    def test_a_change_counts_only_if_the_node_can_sign_it(self):
        self.attack(2, OWN_SCHEME, "kind: mutate")
        self.attack(0, OWN_SCHEME, "kind: tamper")
        for hook in (
            "resign(self, ctx, m): return Message('BID', self.signed(ctx.me, m.body['amount']))",
            "forge(self, ctx, seen): return [Message('BID', self.signed(ctx.me, 6))]",
        ):
            self.attack(1, f"{OWN_SCHEME}    def {hook}\n", "kind: mutate")

    def test_a_certificate_gets_repeated_signers_spoiled_signatures_and_extreme_numbers(self):
        for bug in (
            "len(valid) == 3 and len(set(valid)) < 3",
            "len(valid) == 2 and [by for by, _ in votes] == [1, 2, 3]",
            "any(by > 10**9 for by, _ in votes)",
        ):
            self.attack(1, CERTIFICATE % bug, "kind: mutate, type: ALL", seeds=200)

    def test_the_panic_of_an_attacker_is_listed_but_is_no_violation(self):
        node = """
    def on_start(self, ctx): ctx.broadcast("A", 5)
    @message("A")
    def on_a(self, ctx, sender, body): assert body == 5 or sender %s ctx.me
"""
        self.write(node % "!=", LINKS)
        self.assertIn("attacks cut short", self.hunt(0, "--strategy", "mutations"))
        self.assertIn("Byzantine node", self.attack(2, node % "!=", "kind: mutate", seeds=5))
        self.nocturne(2, "hunt", "n.yaml", "--strategy", "seeds", "--runs", "5")
        self.attack(1, node % "==", "kind: mutate", seeds=5)
        self.write(node % "==", LINKS)
        self.hunt(1, "--strategy", "mutations", "--fail-fast", "1")

    def test_the_exit_of_an_attacker_leaves_a_hunt_undecided(self):
        node = """
    def on_start(self, ctx): ctx.broadcast("A", 5)
    @message("A")
    def on_a(self, ctx, sender, body):
        if body != 5 and sender == ctx.me: __import__("os")._exit(3)
"""
        self.write(node, LINKS)
        text = self.nocturne(2, "hunt", "n.yaml", "--runs", "12", "--strategy", "mutations")
        self.assertIn("Byzantine node has ended", text)

    def test_a_correct_nodes_panic_does_not_shrink_to_that_of_the_attacker(self):
        node = """
    def on_start(self, ctx): ctx.broadcast("A", 5)
    @message("A")
    def on_a(self, ctx, sender, body):
        if body != 5: raise ValueError if sender == ctx.me else KeyError
"""
        self.write(node, LINKS)
        text = self.nocturne(1, "hunt", "n.yaml", "--runs", "20", "--strategy", "mutations")
        self.assertIn("KeyError", text)
        self.assertNotIn("panicked: ValueError", text)
