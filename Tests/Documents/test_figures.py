"""The page of measurements follows from its data files, and compares hunts at equal cost."""

import csv
import json
import math
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from importlib import import_module
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / ".ci/results"))
data_files, hunt_rows, page = map(import_module, ["data_files", "hunt_rows", "page"])

# Logs its CPU limit and its arguments, and finds a bug at once.
PROGRAM = """#!/usr/bin/env python3
import json, resource, sys
if sys.argv[1] == "list":
    names = "noLock", "ordersByArrival", "sendsWholeHistory"
    print(json.dumps({"mutants": [{"system": "tendermint", "name": name} for name in names]}))
    sys.exit(0)
with open("calls", "a") as calls:
    print(json.dumps([resource.getrlimit(resource.RLIMIT_CPU), " ".join(sys.argv)]), file=calls)
print(json.dumps({"violations": [{"strategy": "seeds", "property": "Agreement"}]}))
sys.exit(1)
"""
# Answers `run noc-four-continents`.
SIMULATOR = """#!/bin/sh
echo '{"cases": [{"figures": [{"name": "a.mean", "unit": "us", "value": 1100, "expected": 1000}]}]}'
"""


class ScriptTests(unittest.TestCase):
    """Runs the scripts with a fake program, on a copy of the results."""

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        for file in [ROOT / "results/measurements.md", *ROOT.glob("results/*.csv")]:
            shutil.copy(file, self.folder)

    def script(self, name, code, *words):
        program = self.folder / "program"
        program.write_text(code)
        program.chmod(0o755)
        return subprocess.run(
            [sys.executable, "-B", ROOT / ".ci/results" / name, program, *words],
            cwd=self.folder,
            env={**os.environ, "NOCTURNE_DATA": str(self.folder)},
            capture_output=True,
            text=True,
            check=False,
        )

    def rows(self, name):
        return list(csv.DictReader((self.folder / f"{name}.csv").read_text().splitlines()))

    @unittest.skipUnless(shutil.which("prlimit"), "needs Linux")
    def test_the_two_searches_differ_only_in_their_strategy(self):
        self.script("mutants.py", PROGRAM, "hunt").check_returncode()
        self.assertIn("| all | 3 | 3 | 3 |", page.mutants(self.rows("hunt")))
        calls = list(map(json.loads, (self.folder / "calls").read_text().splitlines()))
        flag = " --strategy seeds"
        hunts = [[limit, words] for limit, words in calls if flag not in words]
        seeds = [[limit, words.replace(flag, "")] for limit, words in calls if flag in words]
        self.assertEqual(len(hunts), 9)
        self.assertCountEqual(hunts, seeds)
        self.assertFalse([words for _, words in hunts if "--strategy" in words])

    @unittest.skipUnless(sys.platform == "linux", "needs Linux")
    def test_a_table_is_replaced_and_the_others_keep_their_rows(self):
        self.script("measure.py", SIMULATOR, "--only", "latencies").check_returncode()
        kept = [row for row in data_files.read("speed") if row["table"] != "latencies"]
        (new,) = (row for row in self.rows("speed") if row not in kept)
        self.assertEqual(len(self.rows("speed")), len(kept) + 1)
        self.assertEqual((new["work"], new["commit"]), ("a", data_files.commit()))
        self.assertIn("difference is 10.0 %", (self.folder / "measurements.md").read_text())

    @unittest.skipUnless(sys.platform == "linux", "needs Linux")
    def test_a_failed_or_short_or_refused_measurement_changes_nothing(self):
        for code, words, status, text in [
            ("#!/bin/sh\nexit 3", "--only latencies", 1, "exited with 3"),
            (SIMULATOR, "--only latencies --short", 0, "latencies,a,"),
            (SIMULATOR, "--only tlc", 2, "needs --tlc and --examples"),
        ]:
            result = self.script("measure.py", code, *words.split())
            self.assertEqual(result.returncode, status, result.stderr)
            self.assertIn(text, result.stderr)
            self.assertEqual(self.rows("speed"), data_files.read("speed"))


class MutantTests(unittest.TestCase):
    def table(self, *searches):
        found = (hunt_rows.Search(*each) for each in searches)
        records = hunt_rows.records([hunt_rows.Row("hotstuff", "noLock", "", *found)], 1, {})
        return page.mutants([{name: str(cell) for name, cell in records[0].items()}])

    def test_unequal_limits_are_refused(self):
        with self.assertRaisesRegex(ValueError, "different limits"):
            self.table((60, 30), (10, math.inf))

    def test_a_late_find_does_not_count(self):
        self.assertIn("| all | 1 | 0 | 1 |", self.table((10, 10.2), (10, 9), (60, 10.2)))


class PageTests(unittest.TestCase):
    def test_the_page_shows_every_table_as_on_record(self):
        text = (ROOT / "results/measurements.md").read_text()
        self.assertCountEqual([part[2] for part in page.PART.finditer(text)], page.PARTS)
        self.assertEqual(text, page.filled(text), "run .ci/results/measure.py")

    def test_the_readme_counts_the_finds_of_a_single_seed(self):
        rows = [row for row in data_files.read("hunt-benchmark") if row["set"] == "reported"]
        finds = [[count != "0" for count in row["failing runs by seed"].split()] for row in rows]
        counts = sorted(map(sum, zip(*finds)))
        lines = (ROOT / "README.md").read_text().splitlines()
        (line,) = (each for each in lines if re.search(rf"\b{len(rows)} (planted )?bugs", each))
        self.assertRegex(line, rf"\b{counts[0]} to {counts[-1]}\b")
