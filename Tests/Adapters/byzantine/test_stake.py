"""Stake in the Python adapter: its votes, and the examples that count heads."""

import json
import shlex
import sys

from support import ROOT
from test_end_to_end import PROGRAM, ProgramTest

VOTE = """
import sys
from nocturne import *

class Voter(Node):
    def __init__(self): self.voted, self.tally, self.heads = False, Tally(), {0: set(), 1: set()}
    def on_start(self, ctx):
        assert ctx.stake == [10, 10, 10, 15, 15, 40] and (ctx.f, ctx.quorum) == (33, 67)
        assert ctx.stake_of([5, 5, -1, 1000, "0"]) == 40
        if ctx.me == 0: ctx.broadcast("PROPOSE", 0)
    @message("PROPOSE")
    def on_propose(self, ctx, sender, value):
        if sender == 0 and not self.voted and value in (0, 1):
            self.voted = True
            ctx.broadcast("VOTE", [value, ctx.sign(value, "vote")])
    @message("VOTE")
    def on_vote(self, ctx, sender, body):
        value, signature = body
        if value not in (0, 1): return
        self.heads[value].add(sender)
        is_certified = self.tally.add(ctx, signature, value, "vote", by=sender)
        if len(self.heads[value]) == 4 if sys.argv[1] == "heads" else is_certified:
            ctx.emit("decided", value)
    def forge(self, ctx, seen):
        return [Message("PROPOSE", v) for v in (0, 1)] + [
            Message("VOTE", [v, ctx.sign(v, "vote")]) for v in (0, 1)]

serve(Voter, "vote", facts=[Fact("decided", "value")])
"""


class HuntTests(ProgramTest):
    def hunt(self, code, source, argument, *words, **fields):
        (self.folder / "node.py").write_text(source)
        (self.folder / "s.yaml").write_text(json.dumps({"name": "s", "system": "vote", **fields}))
        node = f"--node={shlex.quote(sys.executable)} node.py {argument}"
        return self.printed(code, PROGRAM, "hunt", "s.yaml", node, "--budget=1", *words)

    def test_a_vote_by_stake_is_safe_and_one_by_heads_forks(self):
        fields = {
            "n": 6,
            "stake": [10, 10, 10, 15, 15, 40],
            "links": {"default": {"delay": {"uniform": ["1 ms", "20 ms"]}}},
            "formulas": {"Agreement": "G (count v: decided(value: v) <= 1)"},
        }
        text = self.hunt(0, VOTE, "stake", "--runs=300", **fields)
        self.assertIn("≤ 33 of 100 stake Byzantine or dead", " ".join(text.split()))
        text = self.hunt(1, VOTE, "heads", "--runs=1500", "--fail-fast=1", **fields)
        self.assertIn("verdict: Agreement violated", text)


class BoundTests(ProgramTest):
    def write(self, **fields):
        (self.folder / "s.yaml").write_text(json.dumps({"name": "s", **fields}))

    def test_an_example_that_counts_heads_refuses_weights(self):
        self.write(system="bracha", n=4, stake=[1, 2, 3, 4])
        source = ROOT / "Sources/Adapters/python/examples/textbook/bracha.py"
        node = shlex.join([sys.executable, str(source)])
        self.assertIn("has one vote", self.printed(65, PROGRAM, "run", "s.yaml", "--node", node))
