"""Each kind of node works once. `.ci/run` runs these tests, and `.ci/long adapters` all others."""

import json
import platform
import shlex
import sys
import unittest
from pathlib import Path

from support import run
from test_end_to_end import PROGRAM, ProgramTest

ADAPTERS = Path(__file__).resolve().parents[1]
# It says after a restart whether its file has survived.
SHELL_SERVER = "test -s kept && echo recovered; echo data >kept; sync kept; sleep 9"
needs_kernel = unittest.skipUnless(
    (platform.system(), platform.machine()) == ("Linux", "x86_64"), "Linux on x86-64"
)


class AdapterTests(ProgramTest):
    def verdicts(self, code, *command, **options):
        """The verdicts of a run by property, with one for each case."""
        result = run([*command, "--json"], **{"cwd": self.folder, "NOCTURNE": None, **options})
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        found = {}
        for case in json.loads(result.stdout)["cases"]:
            for each in case["properties"]:
                found.setdefault(each["name"], []).append(each["verdict"])
        return found

    def run_template(self, language):
        words = "./nocturne", "run", "my-vote", "--seeds", "1..20"
        return self.verdicts(0, *words, cwd=self.new(language), PYTHONPATH=None)

    def run_scenario(self, scenario, *words):
        (self.folder / "s.yaml").write_text(json.dumps({"name": "s", **scenario}))
        return self.verdicts(0, PROGRAM, "run", "s.yaml", *words)

    def test_python(self):
        self.assertEqual(self.run_template("python")["Agreement"], ["holds", "violated"])

    def test_go(self):
        self.assertEqual(self.run_template("go")["Agreement"], ["holds", "violated"])

    def test_rust(self):
        self.assertEqual(self.run_template("rust")["Agreement"], ["holds", "violated"])

    @needs_kernel
    def test_async_swift(self):
        # Some seeds meet the template's planted bug, so this asks only for progress.
        words = "./nocturne", "run", "my-vote", "--seed", "1", "--set", "properties=[SomeLeader]"
        self.assertEqual(
            self.verdicts(0, *words, cwd=self.new("swift-async"))["SomeLeader"], ["holds"]
        )

    def test_a_server_in_go_with_a_client_in_asyncio(self):
        servers = ADAPTERS / "servers"
        self.printed(0, PROGRAM, "build", ".", "--out", self.folder / "store", cwd=servers)
        client = shlex.join([sys.executable, str(servers / "client.py")])
        words = "run", servers / "store.yaml", "--node", client, "--role", "store=./store"
        self.assertEqual(self.verdicts(0, PROGRAM, *words)["Linearizable"], ["holds"])

    @needs_kernel
    def test_a_linux_binary(self):
        scenario = {
            "system": "server",
            "duration": "1 s",
            "roles": {"s": {"args": ["-c", SHELL_SERVER], "facts": {"recovered": "recovered"}}},
            "crashes": [{"node": "replica 0", "at": "300 ms", "restart": "400 ms"}],
            "formulas": {"Recovers": "F recovered"},
        }
        self.assertEqual(self.run_scenario(scenario, "--binary=s=/bin/sh")["Recovers"], ["holds"])
