"""The verdicts on a child process that panics, fails, lingers or has changed."""

import json
import shlex
import sys
import textwrap

import test_end_to_end
from support import run
from test_end_to_end import PROGRAM

HEAD = """
import os, threading, time
from nocturne import *
MS = MILLISECOND
class N(Node):
"""
FACTS = (
    'facts=[Fact("good"), Fact("bad"), Fact("chose", "value"), '
    'Fact("blink", "at", lifetime="pulsed")]'
)
JOB = """
    def on_start(self, ctx):
        if ctx.me == 0: ctx.send(1, "JOB")
    @message("JOB")
    def on_job(self, ctx, sender, body): ctx.emit("good")
"""
ONE_VALUE = 'formulas: {P: "G (count v: chose(value: v) <= 1)"}\n'


class NodeTest(test_end_to_end.ProgramTest):
    def write(self, node, fields, options="", after=""):
        serve = f'serve(N, "n", stores=["disk"], {FACTS}, {options})\n'
        (self.folder / "n.py").write_text(HEAD + node + serve + after)
        (self.folder / "n.yaml").write_text("name: n\nsystem: n\n" + textwrap.dedent(fields))

    def words(self, *words):
        return [PROGRAM, "--node", shlex.join([sys.executable, "n.py"]), *words]

    def text(self, code, *words):
        return self.expect(code, *self.words(*words))

    def json(self, code, *words):
        result = run(self.words(*words, "--json"), cwd=self.folder, NOCTURNE=None)
        document = json.loads(result.stdout)
        self.assertEqual((result.returncode, document["exit"]), (code, code), result.stderr)
        return document

    def unchecked(self, reason, *words):
        text = self.text(2, *words)
        self.assertIn(reason, text)
        reasons = [each["reason"] for each in self.json(2, *words)["notChecked"]]
        self.assertIn(reason, " ".join(reasons))
        return text


class UncheckedTests(NodeTest):
    def test_a_child_that_does_not_end(self):
        self.write(JOB, "n: 2", after="time.sleep(600)")
        self.unchecked("did not end", "run", "n.yaml", "--node-timeout", "2 s")
        self.assertIn(
            "cannot be merged",
            self.text(2, "run", "n.yaml", "--shard", "1/1", "--node-timeout", "2 s"),
        )

    def test_a_child_that_ends_with_an_error(self):
        self.write(JOB, "n: 2", after="time.sleep(0.7); raise SystemExit(3)")
        for words in [["run"], ["replay"], ["check"], ["hunt", "--runs", "2"]]:
            self.unchecked(
                "exited with code 3 after its last input", words[0], "n.yaml", *words[1:]
            )

    def test_shards_of_different_code_do_not_merge(self):
        self.write(JOB, "n: 2\nseeds: 1..4", after="")
        node = self.folder / "n.py"
        node.write_text("import helper\n" + node.read_text())
        for shard, text in [("1/2", "X = 1"), ("2/2", "X = 22")]:
            (self.folder / "helper.py").write_text(text)
            self.text(0, "run", "n.yaml", "--shard", shard, "--out", "shards")
        self.assertIn("other code has made this shard", self.text(65, "merge", "shards"))
        self.text(0, "run", "n.yaml", "--shard", "1/2", "--out", "shards")
        self.text(0, "merge", "shards")
        other = shlex.join([sys.executable, "n.py", "--fixed"])
        self.expect(65, PROGRAM, "--node", other, "merge", "shards")
        (self.folder / "--fixed").mkdir()
        self.expect(65, PROGRAM, "--node", other, "merge", "shards")

    def test_shards_know_a_module_that_a_step_imports(self):
        self.write(JOB.replace("ctx.emit", "import lib.deep.late; ctx.emit"), "n: 2\nseeds: 1..4")
        module = self.folder / "lib/deep/late.py"
        module.parent.mkdir(parents=True)
        module.write_text("X = 1")
        self.text(0, "run", "n.yaml", "--shard", "1/1", "--out", "shards")
        self.text(0, "merge", "shards")
        module.write_text("X = 22")
        self.assertIn("late.py", self.text(65, "merge", "shards"))


class StoryTests(NodeTest):
    def story(self):
        return " ".join(self.text(1, "run", "n.yaml").split())

    def test_a_restart_shows_the_fields_of_a_shared_constant(self):
        node = """
    def on_start(self, ctx):
        self.active = self.fallback = DEFAULT
        if ctx.durable("disk"): return ctx.emit("bad")
        self.active = {"version": 1, "title": "the first settings"}
        ctx.write("disk", 1)
DEFAULT = {"version": 0, "title": "the default settings"}
"""
        crash = "crashes: [{node: 0, at: 100 ms, restart: 200 ms}]"
        self.write(node, f"n: 1\nformulas: {{P: G !bad}}\n{crash}")
        self.assertIn("active.version 0 (before: 1)", self.story())

    def test_a_client_is_not_held_to_the_quorum(self):
        node = (
            "    def on_request(self, ctx, client, request, _): ctx.reply(client, request, None)\n"
        )
        fields = """
            n: 4
            stake: [26, 25, 25, 24]
            clients: {count: 1, mix: {read: 1}, load: {commands: 1}}
            formulas: {P: "G !answered(request: 1)"}
        """
        self.write(node, fields, 'clients="register", ask_all=True')
        self.assertRegex(self.story(), r"c0 has REPLY.* \(stake \d+\)")


class MonitorTests(NodeTest):
    def test_the_extension_of_a_run_is_checked(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("late", 1005 * MS)
    @timer("late")
    def late(self, ctx, key): ACT
    def on_request(self, ctx, client, request, operation): ctx.reply(client, request, None)
"""
        fields = """
            n: 2
            duration: 1 s
            clients: {lanes: 50, mix: {read: 1}, load: {rate: 100/s}}
            links: {default: {delay: 20 ms}}
            """
        for act, name in [('ctx.emit("chose", ctx.me)', "P"), ("1 / 0", "NoPanic")]:
            self.write(
                node.replace("ACT", act), ONE_VALUE + textwrap.dedent(fields), "clients='register'"
            )
            self.assertIn(f"{name} violated", self.text(1, "run", "n.yaml"))
            self.text(0, "shrink", "n.yaml", "--budget", "20")
