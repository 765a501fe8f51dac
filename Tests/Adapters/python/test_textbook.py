"""Five correct protocols guard against false alarms, and their ten bugs against a blind hunt."""

import shlex
import sys

import test_end_to_end
from support import EXAMPLES, runs, slow
from test_end_to_end import PROGRAM

BUGS = {
    "bracha": {"joinsTooEarly": "Integrity", "neverJoins": "Totality"},
    "abd": {"noWriteBack": "Linearizable", "ignoresTags": "Linearizable"},
    "paxos": {"forgetsAccepted": "Agreement", "waitsForAll": "Termination"},
    "benor": {"alwaysFlips": "Agreement", "neverRelays": "Termination"},
    "chain": {"readsAnywhere": "Linearizable", "neverResends": "Answers"},
}
PROGRESS = {"Totality", "Termination", "Answers"}


class TextbookTests(test_end_to_end.ProgramTest):
    def on_example(self, code, command, name, *words):
        node = shlex.join([sys.executable, str(EXAMPLES / f"textbook/{name}.py")])
        scenario = EXAMPLES / f"textbook/{name}.yaml"
        return self.expect(code, PROGRAM, "--node", node, command, scenario, *words)

    def test_paxos_is_proved_within_bounds_that_catch_its_bug(self):
        self.assertIn("verdict: Agreement holds", self.on_example(0, "check", "paxos"))
        text = self.on_example(1, "check", "paxos", "--set", "mutant=forgetsAccepted")
        self.assertIn("verdict: Agreement violated", text)

    def test_no_alarm(self):
        for name in BUGS:
            with self.subTest(name):
                text = self.on_example(0, "hunt", name, *runs(250, quick=40))
                self.assertNotIn("not demanded", text)

    def finds_and_shrinks(self, index):
        for name, bugs in BUGS.items():
            bug, broken = list(bugs.items())[index]
            with self.subTest(bug):
                words = ("--set", f"mutant={bug}", "--set", f"properties=[{broken}]")
                words += ("--runs", "2000", "--fail-fast", "1", "--budget", "50")
                text = self.on_example(1, "hunt", name, *words)
                verdict = "presumably-violated" if broken in PROGRESS else "violated"
                self.assertIn(f"verdict: {broken} {verdict}", text)
                # The shrunk file need not have fewer steps. Only the first one is `.original`.
                self.assertRegex(text, rf"replay: nocturne run .*?/{broken}-\w+\.yaml")

    @slow
    def test_the_first_bug_of_each_protocol_is_found_and_shrunk(self):
        self.finds_and_shrinks(0)

    @slow
    def test_the_second_bug_of_each_protocol_is_found_and_shrunk(self):
        self.finds_and_shrinks(1)
