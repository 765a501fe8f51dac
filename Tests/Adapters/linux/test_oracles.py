"""Debian's own Python runs the same calls on real Linux and on the kernel for binaries."""

import re
import sys
from pathlib import Path

from binaries import PYTHON, BinaryTest
from support import count, run

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "sockets"))
FILES = """
import everyday_files, plain_calls, random_file_calls, sys, time
print("result:", everyday_files.work())
for seed in range(int(sys.argv[1])):
    for each in random_file_calls.results(".", seed):
        print("result:", seed, ascii(each if isinstance(each, str) else sorted(each)))
    time.sleep(0.001)
"""


class OracleTests(BinaryTest):
    def compare(self, *arguments, least, files=None):
        for name, text in (files or {}).items():
            (self.folder / name).write_text(text)
        # The program of the sockets knows a run without Nocturne by an absolute path.
        words = [f"{self.folder}/{each}" if each in (files or ()) else each for each in arguments]
        native = run([PYTHON, "-Bu", *words], cwd=self.folder, PYTHONPATH=HERE.parent / "python")
        self.assertEqual(native.returncode, 0, native.stderr)
        role = {
            "args": [
                "-Bu",
                *(f"/node/{each}" if each in (files or ()) else str(each) for each in arguments),
            ],
            "files": {name: text.replace("{", "{ ") for name, text in (files or {}).items()},
            "environment": {"PYTHONPATH": str(HERE.parent / "python"), "PYTHONUTF8": "1"},
            "exitCodes": [0],
        }
        self.scenario(role, duration="10 min")
        log = self.log(f"--real={HERE.parent}", "--node-timeout=2min", binary=PYTHON)
        expected = re.findall("(?m)^result.*", native.stdout)
        found = [line for line in log if line.startswith("result")]
        self.assertGreater(len(expected), least)
        self.assertEqual([pair for pair in zip(found, expected) if pair[0] != pair[1]][:3], [])
        self.assertEqual(len(found), len(expected), log[-20:])

    def test_sockets(self):
        from test_sockets import random_case, read_table

        cases = read_table()[0] + [random_case(seed) for seed in range(count(400, quick=40))]
        text = re.sub(r" -> [^;\n]+", "", "\n".join(cases))
        self.compare(HERE.parent / "sockets/calls.py", "calls", least=60, files={"calls": text})

    def test_files(self):
        self.compare("-c", FILES, str(count(300, quick=30)), least=2000)

    def test_threads_signals_and_descriptors(self):
        self.compare(HERE / "random_processes.py", str(count(200, quick=20)), least=1000)

    def test_each_call_of_the_table(self):
        self.compare(HERE / "random_calls.py", str(count(200, quick=20)), least=1000)
        arguments = ["-B", str(HERE / "random_calls.py"), "10"]
        self.scenario({"args": arguments, "exitCodes": [0]}, duration="10 min")
        trace = self.nocturne(0, "replay", "--trace=calls", f"--real={HERE}", binary=PYTHON)
        table = (HERE / "calls.txt").read_text().split()[1::2]
        self.assertEqual(set(table) - set(re.findall(r"\] (\w+)\(", trace)), set())
