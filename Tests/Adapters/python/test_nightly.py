"""Hunts that are stopped, merged and repeated, on the election with two bugs of SavedBugs.md."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time

import test_verdicts
from support import ADAPTER, ROOT, marked, run
from test_end_to_end import PROGRAM

GUIDE = (ROOT / "Tests/Documents/transcripts/SavedBugs.md").read_text()
HUNT = ("hunt", "n.yaml", "--strategy", "swarm", "--budget", "1", "--runs", "90")
RECOUNTS = ("len(self.voters)", "len(set(self.voters))")


class NightlyTest(test_verdicts.NodeTest):
    def setUp(self):
        super().setUp()
        for title, name in [("node.py", "n.py"), ("election.yaml", "n.yaml")]:
            text = re.search(rf'title="{title}"\n(.*?)```', GUIDE, re.DOTALL)[1]
            (self.folder / name).write_text(text)
        (self.folder / "bugs").mkdir()

    def edit(self, name, old, new):
        text = (self.folder / name).read_text()
        self.assertIn(old, text)
        (self.folder / name).write_text(text.replace(old, new))

    def keep(self, *words):
        """Hunts, and copies each bug to a file that has the name of its last need."""
        for bug in self.json(1, *HUNT, *words)["violations"]:
            name = " ".join(["none", *bug["needs"]]).split()[-1]
            shutil.copy(self.folder / bug["original"], self.folder / f"bugs/{name}.yaml")

    def mark_as_known(self, name):
        file = self.folder / name
        file.write_text(marked(file.read_text(), is_known=True))

    def statuses(self, code, *words):
        report = self.json(code, *(words or HUNT), "--bugs", "bugs")
        found = {" ".join(each["needs"]): each["status"] for each in report["violations"]}
        return found, report["noLongerFound"]


class BugFolderTests(NightlyTest):
    def test_a_known_panic_may_move_but_excuses_no_other(self):
        self.edit("n.py", "self.voters = []", "self.voters = {}[0]")
        self.keep("--fail-fast", "1")
        self.mark_as_known("bugs/none.yaml")
        self.edit("n.py", "class Replica", "\nclass Replica")
        words = ("hunt", "n.yaml", "--runs", "3", "--budget", "1")
        # The panic ends every run, so none has checked the election.
        self.assertEqual(self.statuses(2, *words), ({"": "known"}, []))
        self.text(0, "run", "bugs")
        self.edit("n.py", "{}[0]", "{}[1]")
        self.assertEqual(self.statuses(1, *words), ({"": "new"}, ["bugs/none.yaml"]))
        self.text(1, "run", "bugs")

    def test_pytest_collects_the_folder(self):
        self.keep()
        self.edit("bugs/restart.yaml", "known: false", "known: true")
        (self.folder / "pytest.ini").write_text("[pytest]\nnocturne_bugs = bugs: n.py\n")
        words = [sys.executable, "-m", "pytest", "-p", "nocturne.pytest_plugin"]
        variables = {"NOCTURNE": PROGRAM, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": 1}
        output = run(words, cwd=self.folder, **variables).stdout
        self.assertRegex(output, r"(?s)replay: .*\n=+ 1 failed, 1 xfailed")


class StoredHuntTests(NightlyTest):
    def stop(self, words, how, is_ready):
        """Sends a signal to all processes of a command, as a scheduler does."""
        with subprocess.Popen(
            self.words(*words),
            cwd=self.folder,
            env={**os.environ, "PYTHONPATH": str(ADAPTER)},
            stdout=subprocess.PIPE,
            start_new_session=True,
            text=True,
        ) as process:
            while not is_ready():
                self.assertIsNone(process.poll())
                time.sleep(0.05)
            os.killpg(process.pid, how)
            return process.communicate()[0], process.returncode

    def saved_runs(self):
        results = self.folder.glob("results/*/shards/*/shard*/result.json")
        return sum(json.loads(each.read_text())["runs"] for each in results)

    def test_a_resumed_hunt_ends_like_an_undisturbed_one(self):
        # The file lets the test keep a hunt slow, without changing its code.
        pause = "__import__('time').sleep(0.02 * __import__('os').path.exists('slow'))"
        self.edit("n.py", "self.voters = []", "self.voters = []; " + pause)
        words = ("hunt", "n.yaml", "--runs", "200", "--shard", "1/2")
        whole = self.json(1, *words, "--jobs", "3")
        shutil.rmtree(self.folder / "results")
        (self.folder / "slow").touch()
        for how in (signal.SIGKILL, signal.SIGTERM):
            before = self.saved_runs()
            self.stop([*words, "--jobs", "1"], how, lambda runs=before: self.saved_runs() > runs)
        (self.folder / "slow").unlink()
        for name, change in [("n.py", RECOUNTS), ("n.yaml", ("n: 5", "n: 3"))]:
            self.edit(name, *change)
            self.assertIn("cannot resume", self.text(65, *words))
            self.edit(name, *reversed(change))
        result = run(self.words(*words, "--json"), cwd=self.folder, NOCTURNE=None)
        self.assertRegex(result.stderr, "resuming after [1-9]")
        self.assertEqual(json.loads(result.stdout), whole)
        self.assertIn("resuming after 100 runs", self.text(1, *words))

    def test_a_stopped_shard_of_a_sweep_keeps_its_violation(self):
        self.edit("n.py", "self.voters = []", "self.voters = []; open('log', 'a').write('x')")
        self.edit("n.py", ">= ctx.quorum", ">= 1")
        log = self.folder / "log"
        log.touch()
        words = ("run", "n.yaml", "--seeds", "1..9999999", "--shard", "1/2")
        output, code = self.stop(words, signal.SIGTERM, lambda: log.stat().st_size > 300)
        self.assertEqual(code, 1)
        self.assertIn(re.search("replay: (.*)", output)[1], self.text(65, "merge", "results"))
