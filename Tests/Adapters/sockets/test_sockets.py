"""The simulated sockets must do what those of Linux do. It needs NOCTURNE, and Go on the PATH."""

import errno
import json
import os
import random
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from support import compiled_adapter

HERE = Path(__file__).resolve().parent
ERRORS = {**errno.errorcode, errno.EOPNOTSUPP: "EOPNOTSUPP"}
LISTENER = "l tcp; l bind lo:0; l listen"
PAIR = LISTENER + "; c tcp; c connect lo:l -> EINPROGRESS; l accept s"
MOVES = ["send x", "recv"] * 3 + ["close", "error", "peer", "option SO_LINGER"]
MOVES += ["shutdown read", "shutdown write", "shutdown both"]


def read_table():
    """Returns the calls of each case, and their results."""
    cases = re.findall(r"(?m)^\w.*?: (.*)", (HERE / "cases.txt").read_text())
    cases = [each.replace("listener", LISTENER).replace("pair", PAIR) for each in cases]
    results = [[call.partition(" -> ")[2] or "ok" for call in each.split(";")] for each in cases]
    return cases, [" ".join(each) for each in results]


def random_case(seed):
    draw, ends, calls = random.Random(seed), ["c", "s"], [PAIR]
    while ends and len(calls) < 12:
        end, move = draw.choice(ends), draw.choice(MOVES)
        calls.append(f"{end} {move}")
        if move == "close":
            ends.remove(end)
    return "; ".join(calls)


@unittest.skipUnless(sys.platform == "linux", "Linux is the oracle")
class SocketTests(unittest.TestCase):
    def results(self, *command):
        variables = {**os.environ, "PYTHONPATH": str(compiled_adapter())}
        done = subprocess.run(command, cwd=HERE, env=variables, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout[-2000:] + done.stderr)
        text = re.sub(r"errno(\d+)", lambda found: ERRORS[int(found[1])], done.stdout)
        return re.findall("results: (.*)", text)

    def assert_same(self, cases, found, expected):
        self.assertEqual(len(found), len(expected))
        self.assertEqual([each for each in zip(cases, found, expected) if each[1] != each[2]], [])

    def test_go_and_asyncio_get_the_results_of_linux(self):
        self.maxDiff, nocturne = None, os.environ["NOCTURNE"]
        cases, expected = read_table()
        cases += map(random_case, range(400 if os.getenv("NOCTURNE_FULL") else 60))
        text = re.sub(r" -> [^;\n]+", "", "\n".join(cases))
        role = {"args": ["calls"], "files": {"calls": text}, "restart": "1 h"}
        with tempfile.TemporaryDirectory() as folder:
            calls, scenario, node = (Path(folder, each) for each in ("calls", "s.yaml", "node"))
            calls.write_text(text)
            scenario.write_text(json.dumps({"name": "s", "system": "server", "roles": {"a": role}}))
            linux = self.results(sys.executable, "calls.py", calls)
            self.assert_same(cases, linux[: len(expected)], expected)
            self.assert_same(cases, self.results("go", "run", ".", calls), linux)
            self.results(nocturne, "build", ".", "--out", node)
            for command in ([str(node)], [sys.executable, "calls.py"]):
                words = ["--node", shlex.join(command), "--trace", "log"]
                self.assert_same(cases, self.results(nocturne, "replay", scenario, *words), linux)
