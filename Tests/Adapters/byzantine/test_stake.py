"""Votes and deaths by stake, and a hunt after a start with many writes."""

import itertools
import json
import random
import shlex
import sys

from support import ROOT, count, slow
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

LOADER = """
import asyncio, os, sys
from nocturne import *

async def main(node):
    with open("data", "wb", buffering=0) as file:
        for _ in range(int(sys.argv[1])): file.write(b"x")
    await asyncio.sleep(0.5)
    while True:
        node.emit("working", node.me)
        await asyncio.sleep(0.05)

serve(main, "vote", fault_model="crash", files=True, facts=[Fact("working", "replica")])
"""

IDLE = """
from nocturne import *

class Idle(Node):
    def on_start(self, ctx): pass

serve(Idle, "idle", fault_model="crash", stores=["disk"])
"""


class HuntTests(ProgramTest):
    def hunt(self, code, source, argument, *words, **fields):
        (self.folder / "node.py").write_text(source)
        (self.folder / "s.yaml").write_text(json.dumps({"name": "s", "system": "vote", **fields}))
        node = f"--node={shlex.quote(sys.executable)} node.py {argument}"
        return self.printed(code, PROGRAM, "hunt", "s.yaml", node, "--budget=1", *words)

    @slow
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

    @slow
    def test_a_server_gets_its_faults_after_a_busy_start(self):
        fields = {
            "n": 3,
            "duration": "4 s",
            "stores": {"files": {"delay": "100 us"}},
            "formulas": {"Alive": "forall r: G (working(replica: r) -> !crashed(node: r))"},
        }
        text = self.hunt(1, LOADER, 750, "--runs=10", "--strategy=deaths", **fields)
        self.assertIn("verdict: Alive violated", text)


class BoundTests(ProgramTest):
    def write(self, **fields):
        (self.folder / "s.yaml").write_text(json.dumps({"name": "s", **fields}))

    def search(self, code, sets, **fields):
        """Checks that none of these sets of replicas is ever down at once."""
        terms = (" && ".join(f"crashed(node: {node})" for node in nodes) for nodes in sets)
        formula = "G !(" + " || ".join(f"({each})" for each in terms) + ")"
        self.write(system="idle", n=4, formulas={"Up": formula}, **fields)
        node = f"--node={shlex.quote(sys.executable)} node.py"
        text = self.printed(code, PROGRAM, "check", "s.yaml", node)
        self.assertNotIn("beyond", text)
        return " ".join(text.split())

    def test_a_search_crashes_exactly_the_sets_that_the_bound_allows(self):
        (self.folder / "node.py").write_text(IDLE)
        sets = [{*each} for size in range(1, 5) for each in itertools.combinations(range(4), size)]
        draw = random.Random(1)
        for _ in range(count(full=40, quick=3)):
            stake = [draw.randint(1, 40) for _ in range(4)]
            crashes = draw.randint(1, 4)
            restarts = draw.randrange(crashes)
            allowed = [
                nodes
                for nodes in sets
                if len(nodes) <= crashes
                and 2 * sum(sorted((stake[node] for node in nodes), reverse=True)[restarts:])
                < sum(stake)
            ]
            fields = {"stake": stake, "check": {"budgets": {"crash": crashes, "restart": restarts}}}
            if forbidden := [nodes for nodes in sets if nodes not in allowed]:
                self.search(0, forbidden, **fields)
            for nodes in allowed:
                if not any(nodes < others for others in allowed):
                    self.search(1, [nodes], **fields)

    def test_the_bound_counts_a_prefix_and_shows_where_it_cuts(self):
        (self.folder / "node.py").write_text(IDLE)
        check = {"budgets": {"crash": 1}, "prefix": [{"crash": "replica 0"}]}
        text = self.search(0, [{0, 1}], stake=[30, 30, 30, 10], check=check)
        self.assertIn("ruled out crashes of replica 1, replica 2", text)
        check = {"budgets": {"crash": 1}, "crashing": "replica 0"}
        text = self.search(65, [{0}], stake=[70, 10, 10, 10], check=check)
        self.assertIn("no replica can crash", text)

    def test_an_example_that_counts_heads_refuses_weights(self):
        self.write(system="bracha", n=4, stake=[1, 2, 3, 4])
        source = ROOT / "Sources/Adapters/python/examples/textbook/bracha.py"
        node = shlex.join([sys.executable, str(source)])
        self.assertIn("has one vote", self.printed(65, PROGRAM, "run", "s.yaml", "--node", node))
