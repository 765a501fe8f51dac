"""The adapter declares a fault model, and neither a panic nor Ctrl-C loses what a hunt found."""

import os
import signal
import subprocess
import time

import support
import test_verdicts
from test_verdicts import JOB

GOAL = 'n: 2\nduration: 1 s\nlinks: {default: {delay: 5 ms}}\nformulas: {P: "F good"}\n'
RELIABLE = 'assumes={"links": "reliable", "replicas": {"recovers": False}}'
HUNT = ("hunt", "n.yaml", "--runs", "200", "--fail-fast", "1", "--budget", "30")


class LinkTests(test_verdicts.NodeTest):
    def test_a_contradiction_is_refused_and_further_crashes_are_named(self):
        self.write(JOB, GOAL, RELIABLE)
        lossy = ("run", "n.yaml", "--set", "links.default.loss=1 %")
        self.assertIn("does not allow lost messages", self.text(65, *lossy))
        self.text(0, *lossy, "--set", "assumes.links=fair-lossy")
        case = self.json(0, "run", "n.yaml", "--set", "crashes=[{node: replica 0, at: 9 ms}]")[
            "cases"
        ][0]
        self.assertEqual(case["faultModel"]["beyond"], ["more dead replicas"])
        self.write(JOB, GOAL, 'assumes={"links": "relaible"}')
        self.assertIn("did you mean 'reliable'", self.text(65, "run", "n.yaml"))


class NothingIsLostTests(test_verdicts.NodeTest):
    def test_a_panic_in_an_added_phase_is_saved_and_shrunk(self):
        node = """
    def on_start(self, ctx): ctx.set_timer("t", 1500 * MS)
    @timer("t")
    def t(self, ctx, key): raise KeyError("late")
"""
        self.write(node, "n: 2\nduration: 1 s", 'properties=[Property("P", "F good")]')
        found = self.json(1, *HUNT, "--strategy", "swarm")["violations"][0]
        self.assertIn("KeyError", self.text(1, "run", found["original"]))
        self.assertIn("KeyError", self.text(0, "run", found["saved"]))

    def test_ctrl_c_leaves_the_report_although_a_run_does_not_end(self):
        node = """
    def on_start(self, ctx):
        ctx.emit("bad")
        if ctx.choose(16) == 6: self.slow(ctx, 0)
    @timer("slow")
    def slow(self, ctx, key):
        open("stuck", "w").close(); time.sleep(1); ctx.set_timer("slow", MS)
"""
        self.write(node, 'n: 1\nformulas: {P: "G !bad"}')
        for words in [
            ("hunt", "n.yaml", "--strategy", "seeds"),
            ("run", "n.yaml", "--seeds", "1..999"),
        ]:
            environment = {
                **os.environ,
                "PYTHONPATH": str(support.ADAPTER),
                "NOCTURNE_RESULTS": "results",
            }
            command = self.words(*words, "--jobs", "1")
            with subprocess.Popen(
                command, cwd=self.folder, env=environment, stdout=subprocess.PIPE, text=True
            ) as process:
                while not (self.folder / "stuck").exists() and process.poll() is None:
                    time.sleep(0.02)
                process.send_signal(signal.SIGINT)
                self.assertIn("verdict: P violated", process.communicate()[0])
            self.assertEqual(process.returncode, 1)
            (self.folder / "stuck").unlink()
        self.assertTrue(list(self.folder.glob("results/n/hunt/P-*.original.yaml")))
