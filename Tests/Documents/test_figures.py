"""The figures of the hunt compare at equal cost, and follow from the rows on record."""

import json
import math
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
hunt_page = import_module("hunt_page")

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


def tables(page):
    """The cells of each table, by the heading above it."""
    found = {}
    for section in (ROOT / "results" / page).read_text().split("\n## "):
        lines = re.findall(r"(?m)^\|(.*)\|$", section)[2:]
        found[section.split("\n")[0]] = [[c.strip() for c in line.split("|")] for line in lines]
    return found


class MutantTests(unittest.TestCase):
    @unittest.skipUnless(shutil.which("prlimit"), "needs Linux")
    def test_the_two_searches_differ_only_in_their_strategy(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "results").mkdir()
            program = Path(folder, "program")
            program.write_text(PROGRAM)
            program.chmod(0o755)
            command = sys.executable, "-B", ROOT / ".ci/results/mutants.py", program, "hunt"
            subprocess.run(command, cwd=folder, check=True, capture_output=True)
            calls = list(map(json.loads, Path(folder, "calls").read_text().splitlines()))
            self.assertIn("| all |  | 3 | 3 | 3 |", Path(folder, "results/hunt.md").read_text())
        flag = " --strategy seeds"
        hunts = [[limit, words] for limit, words in calls if flag not in words]
        seeds = [[limit, words.replace(flag, "")] for limit, words in calls if flag in words]
        self.assertEqual(len(hunts), 9)
        self.assertCountEqual(hunts, seeds)
        self.assertFalse([words for _, words in hunts if "--strategy" in words])

    def page(self, *searches):
        row = hunt_page.Row("noLock", *(hunt_page.Search(*each) for each in searches))
        return hunt_page.page([hunt_page.System("hotstuff", "hotstuff", [row])], "command", 1)

    def test_unequal_limits_are_refused(self):
        with self.assertRaisesRegex(ValueError, "different limits"):
            self.page((60, 30), (10, math.inf))

    def test_a_late_find_does_not_count(self):
        self.assertIn("| all |  | 1 | 0 | 1 |", self.page((10, 10.2), (10, 9), (60, 10.2)))

    def test_the_totals_on_record(self):
        found = tables("hunt.md")
        limit = int(re.search(r"the same (\d+) CPU", (ROOT / "results/hunt.md").read_text())[1])
        for system, _, *totals in found["# Hunting the mutants"][:-1]:
            counts = [len(found[system])]
            for column in (1, 2):
                times = [row[column] for row in found[system] if row[column] != f"> {limit}"]
                self.assertLessEqual(max(map(float, times), default=0), limit)
                counts.append(len(times))
            self.assertEqual(list(map(int, totals)), counts, system)


class BenchmarkTests(unittest.TestCase):
    def test_the_totals_on_record_and_in_the_readme(self):
        found = tables("hunt-benchmark.md")
        sets = [rows for title, rows in found.items() if title.startswith("The faults")]
        summaries = found["# Hunting in Python and Go"]
        sets.append([row for rows in sets for row in rows])
        self.assertEqual(len(summaries), len(sets))
        for summary, rows in zip(summaries, sets):
            finds = [[count != "0" for count in row[1].split(", ")] for row in rows]
            by_seed = ", ".join(str(sum(seed)) for seed in zip(*finds))
            counts = len(finds), by_seed, sum(map(all, finds)), sum(map(any, finds))
            self.assertEqual([cell.split(" (")[0] for cell in summary[1:5]], list(map(str, counts)))
        planted, by_seed, by_all, by_any = (cell.split(" (")[0] for cell in summaries[0][1:5])
        each = sorted(map(int, by_seed.split(", ")))
        self.assertRegex(
            (ROOT / "README.md").read_text(),
            rf"planted {planted} bugs.*finds {each[0]} to {each[-1]}\b"
            rf".* {by_all} .* all three.* {by_any} .* at least one",
        )
