"""Hunts in tiny systems, each with a bug that needs one kind of attack or schedule."""

import json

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

    def test_a_hunt_sends_forgeries_out_of_turn_or_says_that_it_did_not(self):
        node = """
    @message("GO")
    def on_go(self, ctx, sender, body): ctx.emit("bad")
    def forge(self, ctx, seen): return [Message("GO")]
"""
        self.write(node, LINKS)
        self.hunt(1, "--fail-fast", "1")
        self.assertRegex(self.hunt(0, "--strategy", "twins"), "never tried: .*inject")

    def test_a_timeout_overtakes_all_messages_of_one_type(self):
        node = """
    def on_start(self, ctx):
        self.got = []
        for _ in range(6): ctx.send(ctx.others, "A"); ctx.send(ctx.others, "B")
        ctx.set_timer("t", 30_000)
    @message("A")
    def on_a(self, ctx, sender, body): self.got.append("A")
    @message("B")
    def on_b(self, ctx, sender, body): self.got.append("B")
    @timer("t")
    def on_timer(self, ctx, key):
        if self.got == ["B"] * 18: ctx.emit("bad")
"""
        self.write(node, LINKS + "assumes: {links: reliable}")
        self.hunt(1, "--strategy", "delays", "--fail-fast", "1")

    def test_stalls_with_different_causes_stay_apart(self):
        node = """
    def on_start(self, ctx): self.heard = set(); ctx.send(ctx.others, "HI")
    @message("HI")
    def on_hi(self, ctx, sender, body):
        self.heard.add(sender)
        if len(self.heard) == 3: ctx.emit("chose", ctx.me)
"""
        self.write(
            node,
            LINKS + "assumes: {replicas: {byzantine: 0, recovers: false}}",
            "F (count v: chose(v) >= 3)",
        )
        needs = [each["needs"] for each in json.loads(self.hunt(1, "--json"))["violations"]]
        self.assertIn(["a lost message"], needs)
        self.assertIn(["a dead node"], needs)

    def test_a_fault_that_every_run_has_does_not_explain_every_stall(self):
        node = """
    def on_start(self, ctx): self.count = 0; ctx.send(ctx.others, "HI"); ctx.set_timer("t", 500_000)
    @message("HI")
    def on_hi(self, ctx, sender, body): self.count += 1
    @timer("t")
    def on_timer(self, ctx, key):
        if self.count <= 3: ctx.emit("chose", ctx.me)
"""
        links = LINKS.replace("5 ms", "5 ms, duplicate: 50 %")
        assumes = "assumes: {replicas: {byzantine: 0, recovers: false}}"
        self.write(node, links + assumes, "F (count v: chose(v) >= 4)")
        needs = [each["needs"] for each in json.loads(self.hunt(1, "--json"))["violations"]]
        self.assertEqual(needs[0], ["a duplicate"])
        self.assertIn(["a dead node"], needs)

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

    def test_a_payload_without_digits_is_spoiled(self):
        node = """
    def on_start(self, ctx): ctx.send(ctx.others, "A", {"text": "pay ten coins"})
    @message("A")
    def on_a(self, ctx, sender, body):
        if body["text"] != "pay ten coins": ctx.emit("bad")
"""
        self.attack(1, node, "kind: mutate")

    def test_an_idle_node_forges(self):
        node = """
    def on_start(self, ctx):
        self.is_late = False
        if ctx.me == 3: ctx.set_timer("t", 500_000)
    @timer("t")
    def on_timer(self, ctx, key): self.is_late = True
    @message("GO")
    def on_go(self, ctx, sender, body):
        if self.is_late: ctx.emit("bad")
    def forge(self, ctx, seen): return [Message("GO")]
"""
        self.write(node, LINKS + "assumes: {timing: synchronous, links: reliable}")
        self.hunt(1, "--strategy", "forgeries", "--fail-fast", "1")
