"""What `build` does with a Go that has an unknown name. It needs NOCTURNE, and Go on the PATH."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from support import run

RENAMING = """#!/bin/sh
[ "$1" = env ] || exec {go} "$@"
{go} "$@" | sed -E 's/"go1\\.[^"]+"/"{name}"/'
"""


def setting(name):
    return subprocess.check_output(["go", "env", name], text=True).strip()


@unittest.skipUnless(sys.platform == "linux", "the simulated runtime needs Linux")
class ReleaseTests(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        (self.folder / "go.mod").write_text("module m\ngo 1.19\n")
        (self.folder / "main.go").write_text('package main\nfunc main() { println("runs") }\n')
        (self.folder / "bin").mkdir()
        self.root = Path(setting("GOROOT"))

    def change_library(self, file, pattern, replacement):
        """Makes a root of links, in which only this file differs."""
        real, self.root = self.root, self.folder / "root"
        path = Path("src", file)
        for folder in reversed(path.parents):
            (self.root / folder).mkdir()
            for entry in (real / folder).iterdir():
                if folder / entry.name not in (path, *path.parents):
                    (self.root / folder / entry.name).symlink_to(entry)
        text, changes = re.subn(pattern, replacement, (real / path).read_text())
        self.assertEqual(changes, 1)
        (self.root / path).write_text(text)

    def build(self, code, name):
        stub = self.folder / "bin/go"
        stub.write_text(RENAMING.format(go=shutil.which("go"), name=name))
        stub.chmod(0o755)
        done = run(
            [os.environ["NOCTURNE"], "build", ".", "--out", "server"],
            cwd=self.folder,
            PATH=f"{stub.parent}:{os.environ['PATH']}",
            GOROOT=self.root,
            GOCACHE=setting("GOCACHE"),
            XDG_CACHE_HOME=self.folder / "cache",
        )
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertEqual((self.folder / "server").exists(), code == 0)
        return done.stderr

    def test_a_newer_release_takes_the_self_test_once(self):
        self.assertIn("has passed the self-test", self.build(0, "go1.99.0"))
        self.assertEqual(self.build(0, "go1.99.0"), "")
        (self.folder / "s.yaml").write_text("{name: s, system: server, roles: {s: {restart: 1 h}}}")
        replay = [os.environ["NOCTURNE"], "replay", "s.yaml", "--trace=log", "--node=./server"]
        self.assertIn(" runs", run(replay, cwd=self.folder).stdout)
        self.assertIn("has passed the self-test", self.build(0, "devel 0123abc"))

    def test_a_release_is_refused_each_time_if_an_edit_has_no_effect(self):
        ignoring = r"\g<0> seed = Seed{1};"
        self.change_library("hash/maphash/maphash.go", r"(?m)^func String\(seed .*\{", ignoring)
        for _ in range(2):
            self.assertIn("the seed has no effect on hash/maphash", self.build(65, "go1.99.0"))

    def test_a_release_is_refused_if_an_edit_finds_no_place(self):
        self.change_library(
            "net/interface_linux.go", r"func interfaceTable\(", r"func  interfaceTable("
        )
        self.assertIn("net/interface_linux.go has no single place", self.build(65, "go1.99.0"))

    def test_an_old_release_is_refused(self):
        self.assertRegex(self.build(65, "go1.18.1"), r"(?s)too old.*from Go 1\.19")
