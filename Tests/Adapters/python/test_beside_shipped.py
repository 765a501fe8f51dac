"""A user's files and programs beside the shipped ones. These tests need a folder of their own."""

import json
import shlex
import shutil
import sys

from support import ROOT, slow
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

    def test_a_copy_beside_the_named_configuration_is_used(self):
        self.copy("mine/VoteOnce.tla", "TRUE")
        shutil.copy(ROOT / "specs/examples/VoteOnce/MCVoteOnce_repaired.cfg", self.folder / "mine")
        words = ("spec", "check", "VoteOnce", "--config", "mine/MCVoteOnce_repaired.cfg")
        self.assertIn("Agreement is violated", self.expect(1, PROGRAM, *words))

    def test_a_copied_group_of_modules_is_found(self):
        self.copy("examples/VoteOnce/VoteOnce.tla", "TRUE")
        self.assertIn("Agreement is violated", self.expect(1, PROGRAM, "spec", "check", "VoteOnce"))

    def test_one_edited_copy_does_not_hide_another(self):
        self.copy("VoteOnce.tla", GUARD + " (* the same *)")
        self.copy("VoteOnce/VoteOnce.tla", "FALSE")
        for words in (STEPS, ("check", *STEPS[1:5]), ("spec", "check", "VoteOnce")):
            self.assertIn("keep only one", self.expect(65, PROGRAM, *words))
        self.expect(0, PROGRAM, *(word for word in STEPS if word != "--spec"))

    def test_a_copy_beside_the_scenario_is_refused(self):
        self.copy("mine/VoteOnce.tla", "FALSE")
        shutil.copy(next(ROOT.glob("scenarios/*/signed-vote.yaml")), self.folder / "mine")
        for command in ("run", "check", "hunt"):
            text = self.expect(65, PROGRAM, command, "mine/signed-vote.yaml", *STEPS[2:5])
            self.assertIn("move the copy", text)

    def test_a_copy_in_another_folder_is_refused_if_it_is_edited(self):
        for path in ("tla/VoteOnce.tla", "docs/specs/VoteOnce.tla", "a/b/c/VoteOnce.tla"):
            self.copy(path, "FALSE")
            for words in (STEPS, ("spec", "check", "VoteOnce")):
                self.assertIn(f"{path}:1:1: error", self.expect(65, PROGRAM, *words))
            (self.folder / path).write_bytes(VOTE_ONCE.replace("\n", "\r\n").encode())
        (self.folder / "a/VoteOnce.tla").write_text("---- MODULE VoteOnce ----\n====")
        (self.folder / "a/loop").symlink_to("..")
        self.assertIn("TLA+ text built-in", self.expect(0, PROGRAM, *STEPS))

    def add(self, lines):
        (self.folder / "VoteOnce.tla").write_text(VOTE_ONCE.replace("\n====", f"\n{lines}\n===="))

    def test_a_false_assumption_is_refused(self):
        self.add("ASSUME Quorum > 100")
        for command in ("run", "check", "hunt"):
            self.assertIn("Quorum = 3", self.expect(65, PROGRAM, command, *STEPS[1:5]))

    def test_a_hunt_may_leave_the_assumptions(self):
        self.add("ASSUME Byzantine = {0}")
        self.expect(0, PROGRAM, "hunt", *STEPS[1:5], "--runs", "60")

    def test_an_added_invariant_is_checked(self):
        idle = r"\A r \in Correct : ~decided[r]"
        for lines in (
            f"Idle == {idle}",
            f"Idle == {idle}\nTHEOREM Safe == Spec => []Idle",
            f"Part == {idle}\nIdle == []Part",
        ):
            self.add(lines)
            self.assertIn("Idle needs", self.expect(1, PROGRAM, *STEPS))

    def test_a_helper_is_no_invariant(self):
        self.add("Done == Chosen # {}\nEnds == <>Done\nLOCAL No == FALSE\nFew == Quorum < 9")
        text = self.expect(0, PROGRAM, *STEPS)
        self.assertIn("invariants: Agreement, Few;", text)
        self.assertIn("NOT covered: Ends", text)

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

    def test_a_library_holds_copies_like_the_current_folder(self):
        self.copy("mine/VoteOnce/VoteOnce.tla", "TRUE")
        self.expect(1, PROGRAM, "spec", "check", "VoteOnce", "--library", "mine")

    def test_random_walks_need_not_find_the_shortest_run(self):
        self.expect(2, PROGRAM, "spec", "check", "VoteOnce", "--simulate", "--walks", "5")

    def test_an_error_in_a_copy_is_no_pass(self):
        self.copy("VoteOnce.tla", "Unknown")
        for words in (STEPS, ("spec", "check", "VoteOnce")):
            self.assertIn("VoteOnce.tla:31:8: error", self.expect(65, PROGRAM, *words))

    def test_a_further_configuration_is_a_case(self):
        text = (ROOT / "specs/examples/VoteOnce/MCVoteOnce_repaired.cfg").read_text()
        mine = text.split("\n", 1)[1].replace("Quorum = 3", "Quorum = 1")
        (self.folder / "MCVoteOnce_mine.cfg").write_text(mine)
        self.assertIn(
            "In case mine, Agreement", self.expect(1, PROGRAM, "spec", "check", "VoteOnce")
        )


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

serve(Batcher, "batcher", fault_model="crash", clients="register", costs=[Cost("flush", 40 * MILLISECOND)])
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

    @slow
    def test_capacity_looks_between_its_loads_and_names_its_client(self):
        fields = """
clients: {lanes: 200, mix: {read: 1}, load: {pattern: poisson, rate: 150/s}}
properties: [NoPanic]
expect: {reply.p90: at most 95 ms}
parameters: {congestionControl: false}
"""
        found = self.nocturne(0, fields, "capacity", "--set", "n=1", "--seeds", "1..2", "--json")
        self.assertTrue(350_000 < json.loads(found)["cases"][0]["perSecondMilli"] < 500_000)
        text = self.nocturne(1, fields, "capacity", "--set", "n=1", "--set", "clients.lanes=4")
        self.assertRegex(text, "NO LOAD .* limited by the lanes of Nocturne's clients")
