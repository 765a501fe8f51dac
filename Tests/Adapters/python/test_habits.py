"""The test context, quorum certificates, the pytest plugin and the debugger."""

import importlib.util
import shutil
import sys
import unittest

import test_end_to_end
from support import EXAMPLES, run
from test_end_to_end import PROGRAM

from nocturne import Tally, verify_certificate
from nocturne.testing import Sent, TestContext

sys.path.insert(0, str(EXAMPLES))
import signed_vote

FORK = """
name: fork
system: signed-vote
links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
formulas: {Agreement: "G (count v: decided(value: v) <= 1)"}
seeds: 1..30
"""


class ContextTests(unittest.TestCase):
    def test_a_handler_alone(self):
        for votes_once, count in [(True, 1), (False, 2)]:
            ctx = TestContext(signed_vote.Replica, me=1, parameters={"votesOnce": votes_once})
            node = signed_vote.Replica()
            for value in (0, 1):
                body = {"value": value, "signature": ctx.sign_as(0, value, "propose")}
                node.on_propose(ctx, 0, body)
            self.assertEqual(len(ctx.sent), count)
            self.assertEqual(
                ctx.sent[0], Sent([0, 2, 3], "VOTE", signed_vote.signed(ctx, 0, "vote"))
            )
        with self.assertRaisesRegex(ValueError, "not declared"):
            ctx.emit("decide", 1)

    def test_certificates(self):
        ctx, tally = TestContext(signed_vote.Replica), Tally()

        def add(signer, by):
            return tally.add(ctx, ctx.sign_as(signer, [1, 2], "vote"), [1, 2], "vote", by=by)

        self.assertEqual([add(3, 3), add(3, 3), add(3, 2), add(0, 0)], [None] * 4)
        certificate = add(1, 1)
        self.assertIsNone(add(2, 2))
        self.assertTrue(verify_certificate(ctx, certificate, [1, 2], "vote"))
        self.assertFalse(verify_certificate(ctx, certificate, [1, 3], "vote"))
        self.assertFalse(verify_certificate(ctx, certificate, [1, 2], "commit"))
        for bad in [certificate[:2], certificate[:1] * 3, None, [1, 2, 3], [[[], 0]], {"a": 1}]:
            self.assertFalse(verify_certificate(ctx, bad, [1, 2], "vote"))


class ToolTests(test_end_to_end.ProgramTest):
    def setUp(self):
        super().setUp()
        shutil.copy(EXAMPLES / "signed_vote.py", self.folder / "node.py")
        (self.folder / "fork.yaml").write_text(FORK)

    def python(self, *words, input=""):
        return run([sys.executable, *words], input, self.folder, NOCTURNE=PROGRAM)

    @unittest.skipUnless(importlib.util.find_spec("pytest"), "needs pytest")
    def test_the_plugin(self):
        (self.folder / "test_node.py").write_text(
            """
BROKEN = {"parameters.votesOnce": False}
def test_holds(simulator): simulator("node.py").run("fork.yaml")
def test_found(simulator):
    simulator("node.py").hunt("fork.yaml", runs=50, budget=1, set=BROKEN, violates="Agreement")
def test_not_found(simulator): simulator("node.py").run("fork.yaml", violates="Agreement")
def test_forks(simulator): simulator("node.py").run("fork.yaml", set=BROKEN)
"""
        )
        output = self.python("-m", "pytest", "-p", "nocturne.pytest_plugin").stdout
        self.assertIn("2 failed, 2 passed", output)
        self.assertIn("did not violate Agreement", output)
        command = [line for line in output.splitlines() if "replay: " in line][-1]
        words = command.partition("replay: nocturne")[2]
        again = run(["sh", "-c", '"$0"' + words, PROGRAM], cwd=self.folder)
        self.assertIn("Agreement violated", again.stdout)

    def test_a_debugger_stops_in_a_handler(self):
        path, line = self.folder / "node.py", '        value = body["value"]\n'
        path.write_text(path.read_text().replace(line, line + "        breakpoint()\n"))
        words = ["-m", "nocturne", "node.py", "fork.yaml", "--seed", "2", "--replica", "3"]
        result = self.python(*words, input='p "me", ctx.me, sender\n' + "continue\n" * 9)
        self.assertIn("on_propose()", result.stdout, result.stderr)
        self.assertIn("('me', 3, 0)", result.stdout)

    def test_an_exception_is_raised_with_the_recorded_choice(self):
        (self.folder / "node.py").write_text(
            "from nocturne import *\nclass N(Node):\n"
            "  def on_start(self, ctx): raise KeyError(ctx.choose(10**9))\n"
            "serve(N, 'n')"
        )
        (self.folder / "n.yaml").write_text("{name: n, system: n, n: 1}")
        error = self.python("-m", "nocturne", "node.py", "n.yaml", "--replica", "0").stderr
        node = f"{sys.executable} node.py"
        self.assertIn(
            error.splitlines()[-1], self.expect(1, PROGRAM, "run", "n.yaml", "--node", node)
        )
