"""The example of a Byzantine server. It needs NOCTURNE, and Go on the PATH."""

import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from support import ROOT, run

SPLIT = "partitions=[{sides: [[replicas 0..2], [%s, replica 3]]}]"
TWINS = "byzantine=[{nodes: %s, behaviours: [twins]}]"
ATTACKER = (
    "--set=validators=3",
    "--set=roles.attacker.byzantine=true",
    "--role=attacker=./altered",
)
FIVE = ("--disks=5", "--set=validators=5")
HUNT = ("hunt", "bft", "--fail-fast=1", "--budget=1")


class ExampleTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        shutil.copytree(ROOT / "Sources/Servers/bft", cls.folder, dirs_exist_ok=True)
        builds = {"server": "node", "client": "app"}
        for name, percent in [("altered", 20), ("idle", 0)]:
            sends = (
                shutil.copytree(cls.folder / "server", cls.folder / f"{name}-source") / "network.go"
            )
            text = sends.read_text().replace('"net"', '"net"; "nocturne/forge"')
            answer = "encodeFields(nil, messages...)"
            sends.write_text(text.replace(answer, f"forge.Protobuf({answer}, {percent})"))
            builds[sends.parent.name] = name
        commands = [
            [os.environ["NOCTURNE"], "build", "./" + source, "--out", out]
            for source, out in builds.items()
        ]
        commands += [["go", "run", "./server", "init", "-n", n, "-seed", "1", n] for n in "45"]
        for command in commands:
            subprocess.run(command, cwd=cls.folder, check=True)

    def nocturne(self, code, *words, node="node"):
        command = [os.environ["NOCTURNE"], *words, "--node=./app", f"--role=node=./{node}"]
        done = run(command + ([] if FIVE[0] in words else ["--disks=4"]), cwd=self.folder)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_one_twin_is_safe_and_two_fork(self):
        words = ("run", "bft", "--seeds=1..2", "--set=properties=[Agreement]")
        one = ("--set", TWINS % "replica 0", "--set", SPLIT % "twin 0")
        self.assertIn("twin 2 of 2", self.nocturne(0, *words, *one, "--verify"))
        two = ("--set", TWINS % "replicas 0..1", "--set", SPLIT % "twins 0..1", "--set=unsafe=true")
        self.assertIn("Agreement is violated in 2 of 2", self.nocturne(1, *words, *two))

    def test_a_hunt_finds_the_majority_quorum(self):
        text = self.nocturne(
            1, *HUNT, *FIVE, "--set=planted=majority", "--strategy=twins", "--runs=20"
        )
        self.assertIn("verdict: Agreement violated", text)

    def test_a_hunt_finds_the_unsaved_vote(self):
        text = self.nocturne(1, *HUNT, "--set=planted=unsaved", "--strategy=stories", "--runs=100")
        self.assertIn("verdict: NoDoubleVote violated", text)

    def test_an_altered_build_finds_the_unchecked_length(self):
        words = ("run", "bft", "--seeds=1..3", "--set=properties=[Agreement]", *ATTACKER)
        self.nocturne(0, *words)
        text = self.nocturne(1, *words, "--set=planted=length")
        self.assertRegex(text, r"(?s)! forges a message: field 5\.5 .*cannot convert slice")

    def test_a_forger_must_forge_and_be_byzantine(self):
        self.assertIn(
            "never attacked",
            self.nocturne(2, "run", "bft", *ATTACKER[:2], "--role=attacker=./idle"),
        )
        correct = (
            "run",
            "bft",
            "--set=roles={node: {count: 4, args: [run, /]}, app: {client: true}}",
        )
        self.assertIn("a correct node has forged", self.nocturne(65, *correct, node="altered"))

    def test_a_fast_ticker_takes_one_step_a_millisecond(self):
        text = self.nocturne(0, "run", "bft", "--each", "--json", "--set=duration=3 s")
        self.assertIn(json.loads(text)["cases"][0]["each"][0]["events"], range(12_000, 16_000))

    def test_a_plain_hunt_finds_each_bug(self):
        for bug, words, violated in [
            ("majority", FIVE, "Agreement"),
            ("unsaved", (), "NoDoubleVote"),
            ("length", ATTACKER, "NoPanic"),
        ]:
            text = self.nocturne(1, *HUNT, *words, "--runs=200", f"--set=planted={bug}")
            self.assertIn(f"verdict: {violated} violated", text)

    def test_the_correct_server_passes_a_hunt(self):
        self.nocturne(0, *HUNT, *FIVE, "--runs=100")
        self.nocturne(0, *HUNT, *ATTACKER, "--runs=50")
