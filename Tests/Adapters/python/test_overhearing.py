"""A Byzantine leader that can fork a protocol only with votes that it has received."""

import shlex
import shutil
import sys
import unittest

import test_end_to_end
from test_end_to_end import HAS_RUST, HERE, PROGRAM

SOURCES = HERE / "overhearing"


class OverhearingTests(test_end_to_end.ProgramTest):
    def forks_only_with_two_signers(self, *node):
        program = PROGRAM, "--node", shlex.join(map(str, node))
        check = *program, "check", SOURCES / "certified.yaml", "--workers", "1"
        self.assertIn("Agreement holds", self.expect(0, *check))
        self.expect(1, *check, "--set", "parameters.signers=2", "--save", "fork.yaml")
        self.assertIn("Agreement violated", self.expect(0, *program, "run", "fork.yaml"))

    def test_python(self):
        self.forks_only_with_two_signers(sys.executable, SOURCES / "node.py")

    @unittest.skipUnless(shutil.which("go"), "needs Go")
    def test_go(self):
        folder = self.new("go")
        for file in folder.glob("*.go"):
            file.unlink()
        shutil.copy(SOURCES / "main.go", folder)
        self.expect(0, "go", "build", "-o", "node", cwd=folder)
        self.forks_only_with_two_signers(folder / "node")

    @unittest.skipUnless(HAS_RUST, "needs cargo, and Debian's serde_json")
    def test_rust(self):
        folder = self.new("rust")
        shutil.copy(SOURCES / "main.rs", folder / "src")
        self.expect(0, folder / "nocturne", "list", "--systems")
        self.forks_only_with_two_signers(folder / ".build/debug/node")
