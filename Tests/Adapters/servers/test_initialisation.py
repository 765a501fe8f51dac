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
    "clients/main.go": """package main
import ("fmt"; "nocturne"; "os")
var early = os.Getenv("MODE")
func seen() string { return fmt.Sprintf("<%s|%s|%s>", early, os.Getenv("MODE"), os.Getenv("HOME")) }
func main() {
    system := nocturne.System{Name: "server", FaultModel: "crash", Clients: &nocturne.Clients{
        Model: "own", Operations: []string{"look"},
        Generate: func(string, uint64) any { return seen() },
        Apply: func(state, _ nocturne.JSON) (any, any) { return state, seen() },
    }, Run: func(node *nocturne.Program) {
        for {
            request := node.Next().(nocturne.Request)
            println("asked", string(request.Operation))
            node.Reply(request.Client, request.Number, "<||/node>")
        }
    }}
    if len(os.Args) > 1 { system.About = early }
    os.Args = nil
    nocturne.Main(system)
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
        for name in ("server", "wrapper", "clients"):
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
        for mode in (None, "shell"):
            text = self.answer(65, "--node=./wrapper.out -y", MODE=mode)
            self.assertIn("only declares the system", text)
        text = self.answer(65, "--node=./clients.out", MODE="own")
        self.assertIn("declares another system as a node", text)

    def test_the_workload_and_the_model_do_not_see_the_shell(self):
        words = ["--node=./clients.out", "--set=roles.s.args=[]", "--set=clients.count=1"]
        for mode in (None, "shell"):
            self.assertRegex(self.answer(0, *words, MODE=mode), r"invoked.*003c\|\|/node")
            # The node's result is the right one only if Apply has seen the same.
            verdicts = self.answer(0, *words, verb="run --out=results", MODE=mode)
            self.assertIn("Linearizable", verdicts)
