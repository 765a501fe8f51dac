"""Counterexamples of `check --save`, and their replay by `run`."""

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
DICE = """
    def on_start(self, ctx):
        if ctx.me == 0 and ctx.choose(50) == 7: ctx.send(1, "ROLL", 1)
    @message("ROLL")
    def on_roll(self, ctx, sender, count):
        ctx.work(5)
        if ctx.choose(50) == 42: ctx.emit("bad") if count == 3 else ctx.send(sender, "ROLL", count + 1)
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

    def test_choices_are_saved_whatever_faults_the_scenario_has(self):
        text = self.saved(
            DICE,
            """
            n: 2
            duration: 1 ms
            limits: {events: 3}
            links: {default: {loss: 100 %, corrupt: 100 %, bandwidth: 1 kB/s}}
            partitions: [{sides: [[replica 0], [replica 1]], from: 0 s}]
            crashes: [{node: replica 1, at: 0 s}]
            pauses: [{node: replica 0, at: 0 s, until: 1 s}]
            """,
        )
        for text in (text, self.shrunk()):
            self.assertIn("- start: replica 0\n    choices: [7]", text)
            self.assertEqual(text.count("choices: [42]"), 3)
        self.nocturne(65, "run", "found.yaml", "--set", "schedule.0.choices=[50]")

    def test_store_faults_are_saved(self):
        node = """
    def on_start(self, ctx):
        if ctx.durable("disk"): ctx.emit("bad")
        else: ctx.write("disk", 1)
    def on_stored(self, ctx, ticket): ctx.truncate("disk", ticket)
    def on_store_failed(self, ctx, ticket): ctx.emit("good")
"""
        fields = "n: 1\ncheck: {budgets: {crash: 1, restart: 1, store: 1}}"
        for formula, part in (("G !bad", "surviving: [1]"), ("G !good", "fails: true")):
            self.assertIn(part, self.saved(node, fields, formula))
            self.assertIn(part, self.shrunk())

    def test_times_are_saved_only_if_they_matter(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("t", 150 * MILLISECOND)
    @timer("t")
    def on_timer(self, ctx, key):
        if ctx.now >= LIMIT * MILLISECOND: ctx.emit("bad")
"""
        fields = "n: 1\ncheck: {clock: {step: 100 ms, until: 1 s}}"
        self.assertIn("at: 300 ms", self.saved(node.replace("LIMIT", "300"), fields))
        self.assertNotIn("at:", self.saved(node.replace("LIMIT", "100"), fields))

    def test_a_last_pulse_ends(self):
        node = "    def on_start(self, ctx): ctx.emit('blink')"
        self.saved(node, "n: 1", "G (blink -> (blink W good))")

    def test_a_loop_is_marked(self):
        node = """
    def on_start(self, ctx): ctx.send(0, "TURN", 0)
    @message("TURN")
    def on_turn(self, ctx, sender, phase):
        if phase == 0: ctx.emit("blink")
        ctx.send(0, "TURN", 1 - phase)
"""
        text = self.saved(node, "n: 1", "G (blink -> F good)", "presumably-violated")
        self.assertIn("repeat for ever", text)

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

    def test_only_a_reading_of_the_clock_limits_a_proof(self):
        for statement, code in (("pass", 0), ("ctx.now", 2)):
            self.write(DICE.replace("ctx.work(5)", statement).replace("50", "8"), "n: 2")
            self.nocturne(code, "check", "n.yaml")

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
