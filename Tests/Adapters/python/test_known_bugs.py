"""A wrong guess about a failure's identity may fail a build, and must never pass one."""

import itertools
import json
import random
import shlex
import shutil
import sys
from pathlib import Path

import test_verdicts
from support import count, marked, run
from test_end_to_end import PROGRAM

SCENARIO = """
name: n
system: pairs
n: 4
links: {default: {delay: {uniform: [1 ms, 5 ms]}}}
duration: 50 ms
settle: 8
"""
HUNT = ("hunt", "n.yaml", "--runs", "40", "--budget", "1", "--jobs", "1")


class KnownBugTests(test_verdicts.NodeTest):
    def setUp(self):
        super().setUp()
        shutil.copy(Path(__file__).with_name("planted_bugs.py"), self.folder / "n.py")
        (self.folder / "n.yaml").write_text(SCENARIO)
        self.plant()

    def plant(self, *bugs):
        self.bugs = bugs

    def words(self, *words):
        return [PROGRAM, "--node", shlex.join([sys.executable, "n.py", *self.bugs]), *words]

    def report(self, *words):
        return json.loads(run(self.words(*words, "--json"), cwd=self.folder, NOCTURNE=None).stdout)

    def save(self, bug, name, is_known):
        """Hunts with only this bug, and keeps what is found. Returns the paths."""
        self.plant(bug)
        (self.folder / "bugs").mkdir(exist_ok=True)
        paths = []
        for number, found in enumerate(self.report(*HUNT)["violations"]):
            text = (self.folder / found["original"]).read_text()
            paths.append(f"bugs/{name}{number}.yaml")
            (self.folder / paths[-1]).write_text(marked(text, is_known))
        return paths

    def test_a_known_bug_never_hides_one_with_another_symptom(self):
        effects, triggers = ("wrong", "stall", "panic", "exit"), ("always", "repeat", "restart")
        bugs = [":".join(each) for each in itertools.product(effects, triggers)]
        pairs = random.Random(1).sample(list(itertools.product(bugs, bugs)), len(bugs) ** 2)
        failing, passing = 0, 0
        for known, other in pairs[: count(full=60, quick=5)]:
            shutil.rmtree(self.folder / "bugs", ignore_errors=True)
            self.plant("1:" + other)
            if self.report(*HUNT, "--fail-fast", "1")["exit"] == 0:
                continue
            if self.save("0:" + known, "known", is_known=True):
                failing += 1
                passing += self.report(*HUNT, "--bugs", "bugs")["exit"] == 0
            self.plant("0:" + known, "1:" + other)
            both = self.report(*HUNT, "--bugs", "bugs", "--fail-fast", "1")
            # A run that a known panic ends has checked nothing. Those may be the very runs that
            # show the other bug, so the hunt must say so, and find that bug in other runs.
            if both["exit"] == 0 and both.get("knownPanicRuns"):
                longer = ("hunt", "n.yaml", "--runs", "400", "--budget", "1", "--fail-fast", "1")
                both = self.report(*longer, "--bugs", "bugs")
            self.assertIn(both["exit"], (1, 2), (known, other))
        # The known bugs alone must be able to pass, or a program that always fails would do.
        self.assertGreaterEqual(failing, 3)
        self.assertGreaterEqual(passing, failing / 2)

    def test_a_known_panic_in_every_run_leaves_the_properties_unchecked(self):
        self.save("0:panic:always", "known", is_known=True)
        words = (*HUNT, "--strategy", "seeds", "--bugs", "bugs")
        self.unchecked("no run without a known panic has checked Answered0", *words)
        self.plant("0:panic:always", "1:panic:always")
        statuses = [each["status"] for each in self.json(1, *words)["violations"]]
        self.assertEqual(statuses, ["known", "new"])
        self.save("1:panic:always", "second", is_known=True)
        self.plant("0:panic:always", "1:panic:always")
        self.assertIn("2 known", self.text(0, "run", "bugs"))

    def test_a_saved_failure_fails_on_any_violation_but_a_known_bug_of_its_folder(self):
        (fixed, *_) = self.save("0:wrong:repeat", "fixed", is_known=False)
        self.plant()
        self.text(0, "run", "bugs")
        self.plant("1:wrong:always")
        self.assertIn("Right1 violated", self.text(1, "run", fixed))
        self.text(2, "run", fixed, "--set", "expect={Right1: violated}")
        self.plant("1:panic:repeat")
        self.assertIn(
            "NoPanic", self.text(1, "run", fixed, "--set", "links.default.duplicate=30 %")
        )
        known = self.save("1:panic:always", "known", is_known=True)
        self.text(0, "run", known[0])
        self.unchecked(f"no seed of {fixed} exercises Right0", "run", fixed)
        self.plant("0:wrong:repeat", "1:panic:always")
        self.assertIn("Right0 violated", self.text(1, "run", fixed))


class LibraryTests(test_verdicts.NodeTest):
    NODE = """
    def on_start(self, ctx):
        if ctx.choose(2): self.parse("vote")
        self.parse(("entry", "other")[ctx.choose(2)])
    def parse(self, text): codec.decode(text)
"""
    CODEC = """
def decode(text): return scan(text)
def scan(text):
    if text == "other": return {}["other"]
    return {}[text]
"""

    def test_a_panic_in_a_library_differs_by_its_place_and_by_its_callers(self):
        (self.folder / "site-packages").mkdir()
        (self.folder / "site-packages/codec.py").write_text(self.CODEC)
        imports = "import sys; sys.path.append('site-packages'); import codec"
        self.write(self.NODE + imports + "\n", "n: 1\nduration: 10 ms\n")
        words = ("hunt", "n.yaml", "--runs", "30", "--strategy", "seeds", "--budget", "1")
        self.assertEqual(len(self.json(1, *words)["violations"]), 3)


class LostProcessTests(test_verdicts.NodeTest):
    """The file `victim` names a step, and the signal that the process then gets once."""

    NODE = """
    def on_start(self, ctx):
        with open("steps", "a") as file: file.write(".")
        if not os.path.exists("victim"): return
        if os.path.getsize("steps") >= int(open("victim").read().split()[0]):
            signal = int(open("victim").read().split()[1])
            os.remove("victim")
            os.kill(os.getpid(), signal)
"""

    def hunt(self, step, signal):
        self.write(self.NODE, "n: 1\nduration: 10 ms\n")
        (self.folder / "steps").write_text("")
        (self.folder / "victim").write_text(f"{step} {signal}")
        words = ("--runs", "30", "--jobs", "1", "--strategy", "seeds", "--node-timeout", "3 s")
        result = run(self.words("hunt", "n.yaml", *words, "--json"), cwd=self.folder, NOCTURNE=None)
        return json.loads(result.stdout)

    def test_a_killed_or_frozen_process_is_replaced_and_counted(self):
        # The first steps are those of a run, and of the process that repeats it.
        for step, signal in [(1, 9), (2, 9), (20, 2), (20, 15), (20, 19)]:
            report = self.hunt(step, signal)
            self.assertEqual((report["exit"], report["runs"], report["lostProcesses"]), (0, 30, 1))

    def test_a_crash_that_does_not_repeat_is_no_pass(self):
        for step in (19, 20, 21):
            self.assertIn(self.hunt(step, 11)["exit"], (1, 70))
