"""A user's files and programs beside the shipped ones. These tests need a folder of their own."""

import shlex
import sys

from support import ROOT
from test_end_to_end import PROGRAM, ProgramTest

VOTE_ONCE = (ROOT / "specs/examples/VoteOnce/VoteOnce.tla").read_text()
GUARD = "voted[r] = {}"
STEPS = ("run", "signed-vote", "--case", "correct", "--spec", "--seed", "1")


class CopiedSpecTests(ProgramTest):
    def copy(self, path, guard):
        (self.folder / path).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / path).write_text(VOTE_ONCE.replace(GUARD, guard))

    def test_an_unchanged_copy_is_the_built_in_text(self):
        self.copy("specs/VoteOnce.tla", GUARD)
        for words in (STEPS, ("spec", "check", "VoteOnce")):
            self.assertIn("TLA+ text built-in", self.expect(0, PROGRAM, *words))

    def test_a_weaker_copy_violates_its_invariant(self):
        self.copy("specs/any/folder/VoteOnce.tla", "TRUE")
        for operand in ("VoteOnce", "specs/examples/VoteOnce/MCVoteOnce_repaired.cfg"):
            text = self.expect(1, PROGRAM, "spec", "check", operand)
            self.assertIn("Agreement is violated", text)
            self.assertIn("your specs/any/folder/VoteOnce.tla", text)
            self.assertNotIn("is expected", text)

    def test_a_stronger_copy_refuses_a_step_in_each_command(self):
        self.copy("VoteOnce/VoteOnce.tla", GUARD + r" /\ r # 2")
        selection = STEPS[1:5]
        for code, *words in (
            (1, *STEPS),
            (1, "check", *selection),
            (1, "hunt", *selection, "--runs", "1"),
            (0, "shrink", *STEPS[1:], "--out", "shrunk.yaml"),
        ):
            text = self.expect(code, PROGRAM, *words)
            self.assertIn("r # 2", text)
            self.assertIn("TLA+ text your VoteOnce/VoteOnce.tla", text)

    def test_one_edited_copy_does_not_hide_another(self):
        self.copy("VoteOnce.tla", GUARD + " (* the same *)")
        self.copy("VoteOnce/VoteOnce.tla", "FALSE")
        for words in (STEPS, ("check", *STEPS[1:5]), ("spec", "check", "VoteOnce")):
            self.assertIn("keep only one", self.expect(65, PROGRAM, *words))
        self.expect(0, PROGRAM, *(word for word in STEPS if word != "--spec"))

    def test_a_copy_in_another_folder_is_refused_if_it_is_edited(self):
        for path in ("tla/VoteOnce.tla", "docs/specs/VoteOnce.tla", "a/b/c/VoteOnce.tla"):
            self.copy(path, "FALSE")
            for words in (STEPS, ("spec", "check", "VoteOnce")):
                self.assertIn(f"{path}:1:1: error", self.expect(65, PROGRAM, *words))
            (self.folder / path).write_bytes(VOTE_ONCE.replace("\n", "\r\n").encode())
        (self.folder / "a/VoteOnce.tla").write_text("---- MODULE VoteOnce ----\n====")
        (self.folder / "a/loop").symlink_to("..")
        self.assertIn("TLA+ text built-in", self.expect(0, PROGRAM, *STEPS))

    def test_an_invariant_of_a_configuration_is_checked_or_refused(self):
        text = (ROOT / "specs/examples/VoteOnce/MCVoteOnce_repaired.cfg").read_text()
        for name in ("MCVoteOnce_repaired.cfg", "VoteOnce.cfg"):
            (self.folder / name).write_text(text + "INVARIANT Init")
            self.assertIn("Init needs", self.expect(1, PROGRAM, *STEPS))
            (self.folder / name).write_text(text + "INVARIANT Unknown")
            self.assertIn(f"{name}:10:11: error", self.expect(65, PROGRAM, *STEPS))
            (self.folder / "tla").mkdir(exist_ok=True)
            moved = (self.folder / name).rename(self.folder / "tla" / name)
            self.assertIn("move the copy", self.expect(65, PROGRAM, *STEPS))
            moved.unlink()


BATCHER = """
from nocturne import *

class Batcher(Node):
    def on_start(self, ctx): self.batch = []
    def on_request(self, ctx, client, request, operation):
        self.batch.append([client, request])
        if len(self.batch) == 1: ctx.set_timer("flush", 200 * MILLISECOND)
        if len(self.batch) == 20: ctx.cancel_timer("flush"); self.flush(ctx)
    @timer("flush")
    def flush(self, ctx, key=0):
        ctx.work("flush")
        for client, request in self.batch: ctx.reply(client, request, None)
        self.batch = []

serve(Batcher, "batcher", fault_model="crash", clients="register",
      costs=[Cost("flush", 40 * MILLISECOND)])
"""
SCENARIO = """
name: both
system: batcher
n: 4
links: {default: {delay: 1 ms}}
duration: 2 s
"""


class OwnSystemTests(ProgramTest):
    def nocturne(self, code, fields, command, *words):
        (self.folder / "n.py").write_text(BATCHER)
        (self.folder / "s.yaml").write_text(SCENARIO + fields)
        node = shlex.join([sys.executable, "n.py"])
        return self.expect(code, PROGRAM, command, "s.yaml", "--node", node, *words)

    def test_one_page_compares_it_with_hotstuff(self):
        fields = """
clients: {lanes: 10, load: {rate: 20/s, commands: 20}}
cases: [{name: HotStuff, set: {system: hotstuff}}, {name: Mine, set: {clients.mix: {read: 1}}}]
"""
        self.nocturne(0, fields, "run", "--report", "--seeds", "1..2")
        page = (self.folder / "results/both/report.html").read_text()
        self.assertRegex(page, r"lowest load: HotStuff [\d.]+ ms, Mine [\d.]+ ms")
        self.nocturne(0, fields, "replay", "--case", "HotStuff", "--seed", "1")

    def test_a_scenario_that_never_uses_the_program_is_refused(self):
        for command in ("run", "hunt", "check"):
            text = self.nocturne(65, "", command, "--set", "system=signed-vote")
            self.assertIn("not your program", text)
        shipped = (
            "cases: [{name: a, set: {system: hotstuff}}, {name: b, set: {system: tendermint}}]"
        )
        self.assertIn("not your program", self.nocturne(65, shipped, "run", "--case", "a"))
