"""The packages of a program in Go get their role's settings. It needs NOCTURNE, and Go."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from support import run

FILES = {
    "go.mod": "module m\ngo 1.19\n",
    "settings/settings.go": """package settings
import ("fmt"; "log"; "os")
var Mode, Seen = os.Getenv("MODE"), ""
func init() {
    home, _ := os.UserHomeDir()
    if Mode == "" || len(os.Args) < 2 { log.Fatal("no settings") }
    Seen = fmt.Sprintln("init has", Mode, home, os.Args[1:])
}""",
    "server/main.go": """package main
import ("m/settings"; "time")
func main() { print(settings.Seen); time.Sleep(time.Hour) }""",
    "wrapper/main.go": """package main
import ("m/settings"; "nocturne")
func main() {
    nocturne.Main(nocturne.System{Name: "server", About: settings.Mode, FaultModel: "crash",
        Run: func(node *nocturne.Program) { print(settings.Seen); node.Next() }})
}""",
    "s.yaml": """{name: s, system: server, duration: 1 s,
roles: {s: {args: [-x], environment: {MODE: own}}}}""",
}


class InitialisationTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        for path, text in FILES.items():
            (cls.folder / path).parent.mkdir(exist_ok=True)
            (cls.folder / path).write_text(text)
        for name in ("server", "wrapper"):
            build = [os.environ["NOCTURNE"], "build", f"./{name}", "--out", f"{name}.out"]
            subprocess.run(build, cwd=cls.folder, check=True)

    def answer(self, code, *words, verb="replay --trace=log", **shell):
        command = [os.environ["NOCTURNE"], *verb.split(), "s.yaml", *words]
        done = run(command, cwd=self.folder, **{"MODE": None, **shell})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_init_has_the_settings_of_the_role_and_not_those_of_the_shell(self):
        for roles in ([], ["--role=s=./server.out"], ["--role=s=./wrapper.out"]):
            words = ["--node=./server.out", *roles]
            for mode in (None, "shell"):
                self.assertIn("init has own /node [-x]", self.answer(0, *words, MODE=mode))
            self.answer(
                0, *words, verb=f"run --shard=1/1 --out={tempfile.mkdtemp(dir=self.folder)}"
            )

    def test_a_failure_in_init_names_the_role(self):
        text = self.answer(
            65, "--node=./server.out", "--role=s=./server.out", "--set=roles.s.args=[]"
        )
        self.assertRegex(text, "(?s)no settings.*the role 's'")

    def test_the_declarations_cannot_depend_on_a_variable(self):
        self.assertIn("only declares the system", self.answer(65, "--node=./wrapper.out"))
        text = self.answer(65, "--node=./wrapper.out -y", MODE="shell")
        self.assertIn("declares another system as a node", text)
