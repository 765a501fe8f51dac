"""Searches that depend on a child: its forgeries, and its speed."""

import shlex
import sys
import textwrap
import time

import test_end_to_end
from test_end_to_end import PROGRAM

HEAD = """
import time
from nocturne import *
class N(Node):
"""
TAIL = """
facts = [Fact("bad"), Fact("good"), Fact("blink", lifetime="pulsed"), Fact("chose", "value")]
facts += [Fact("leads", lifetime="revocable"), Fact("keeps", lifetime="durable")]
facts += [Fact("asked", "job"), Fact("served", "job")]
facts += [Fact("turn", "node", lifetime="pulsed"), Fact("owns", "node", lifetime="revocable")]
serve(N, "n", stores=["disk"], facts=facts)
"""


class SmallSystemTest(test_end_to_end.ProgramTest):
    def nocturne(self, code, *words):
        return self.expect(code, PROGRAM, "--node", shlex.join([sys.executable, "n.py"]), *words)

    def write(self, node, fields, formula="G !bad"):
        (self.folder / "n.py").write_text(HEAD + node + TAIL)
        (self.folder / "n.yaml").write_text(
            f'name: n\nsystem: n\nformulas: {{P: "{formula}"}}\n' + textwrap.dedent(fields)
        )

    def check(self, code, node, fields, formula, *words):
        self.write(node, fields, formula)
        return self.nocturne(code, "check", "n.yaml", "--workers", "1", *words)

    def saved(self, node, fields, formula="G !bad", verdict="violated"):
        """Returns the saved file, after it has replayed with this verdict."""
        self.write(node, fields, formula)
        self.nocturne(1, "check", "n.yaml", "--workers", "1", "--save", "found.yaml")
        self.assertIn(f"P {verdict}", self.nocturne(0, "run", "found.yaml"))
        return (self.folder / "found.yaml").read_text()


class SavingTests(SmallSystemTest):
    def shrunk(self):
        self.nocturne(0, "shrink", "found.yaml", "--out", "small.yaml")
        self.assertIn("P violated", self.nocturne(0, "run", "small.yaml"))
        return (self.folder / "small.yaml").read_text()

    def test_a_forgery_may_use_an_overheard_signature(self):
        node = """
    def on_start(self, ctx):
        if ctx.me == 1: ctx.send(1, "GO")
    @message("GO")
    def on_go(self, ctx, sender, body):
        if sender == ctx.me == 1: ctx.send(0, "VOTE", ctx.sign(1, "vote"), round=2)
    @message("VOTE")
    def on_vote(self, ctx, sender, signature): pass
    @message("PROOF")
    def on_proof(self, ctx, sender, signature):
        if ctx.verify(signature, 1, "vote", by=1): ctx.emit("bad")
    def forge(self, ctx, seen):
        return [Message("PROOF", m.body) for m in seen if m.type == "VOTE" and m.round == 2]
"""
        text = self.saved(node, "n: 4\ncheck: {byzantine: {nodes: replica 0}}")
        self.assertIn("say: {type: PROOF", text)
        self.assertIn("say: {type: PROOF", self.shrunk())
        early = "\n".join(line for line in text.splitlines() if "type: GO" not in line)
        (self.folder / "early.yaml").write_text(early)
        self.assertIn("cannot forge", self.nocturne(65, "run", "early.yaml"))

    def test_a_slow_child_does_not_delay_the_end_of_a_search(self):
        node = """
    def on_start(self, ctx):
        self.count = 0
        ctx.broadcast("M")
    @message("M")
    def on_message(self, ctx, sender, body):
        time.sleep(0.01)
        self.count += 1
        ctx.send(sender, "M")
"""
        self.write(node, "n: 3")
        start = time.monotonic()
        self.nocturne(2, "check", "n.yaml", "--workers", "1", "--time", "3 s")
        self.assertLess(time.monotonic() - start, 3 + 2 + 1)  # The last second is for starting.
