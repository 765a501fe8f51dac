"""Five correct protocols guard against false alarms, and their ten bugs against a blind hunt."""

import shlex
import sys

import test_end_to_end
from support import EXAMPLES, runs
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
        node = shlex.join([sys.executable, str(EXAMPLES / f"textbook/{name.split('-')[0]}.py")])
        scenario = EXAMPLES / f"textbook/{name}.yaml"
        return self.expect(code, PROGRAM, "--node", node, command, scenario, *words)

    def proves(self, name, mutant, broken):
        """The bounds of a proof must be wide enough to catch a bug."""
        self.assertIn(f"verdict: {broken} holds", self.on_example(0, "check", name))
        text = self.on_example(1, "check", name, "--set", f"mutant={mutant}")
        self.assertIn(f"verdict: {broken} violated", text)

    def test_paxos_is_proved_with_a_restart(self):
        self.proves("paxos-restart", "forgetsAccepted", "Agreement")

    def test_paxos_and_minimmit_are_proved_without_a_prefix(self):
        self.proves("paxos", "proposesOwn", "Agreement")
        self.proves("minimmit", "finalizesEarly", "NotNullified")

    def test_a_byzantine_leader_of_six_is_too_large_for_its_local_states(self):
        words = ("--set", "check.byzantine.nodes=replica 0", "--time", "12 s")
        text = self.on_example(2, "check", "minimmit", *words)
        self.assertRegex(
            text, r"working: this is a large search. The local states grow: .* mostly in 'signers"
        )
        self.assertIn("The search is too large. The local states grow", text)

    def test_no_alarm(self):
        for name in BUGS:
            with self.subTest(name):
                text = self.on_example(0, "hunt", name, *runs(250, quick=40))
                self.assertNotIn("progress not required", text)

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

    def test_the_first_bug_of_each_protocol_is_found_and_shrunk(self):
        self.finds_and_shrinks(0)

    def test_the_second_bug_of_each_protocol_is_found_and_shrunk(self):
        self.finds_and_shrinks(1)
