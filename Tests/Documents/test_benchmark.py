"""The benchmark notices a cost that grows too fast, and a wrong answer. Nothing here is timed."""

import sys
import tempfile
import unittest
from importlib import import_module
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".ci/results"))
growth, timing, workloads = map(import_module, ["growth", "timing", "workloads"])


class GrowthTests(unittest.TestCase):
    def too_fast(self, small, large, job=10):
        """Each cost is a time and a memory. A start takes 0.05 s and 40 MB."""
        costs = [(0.05, 40, 0, 1), (*small, 0, 100), (*large, 0, 100 * job)]
        factors = growth.growth(*(workloads.Cost(*each) for each in costs))
        return [field for field, factor in factors.items() if factor > growth.LIMIT]

    def test_a_cost_in_proportion_to_the_job_passes(self):
        self.assertEqual(self.too_fast((0.35, 70), (3.05, 340)), [])
        self.assertEqual(self.too_fast((0.35, 70), (6.05, 640), job=20), [])

    def test_the_start_does_not_hide_a_faster_growth(self):
        self.assertEqual(self.too_fast((0.15, 60), (2.05, 240)), ["seconds"])
        self.assertEqual(self.too_fast((0.15, 60), (1.05, 540)), ["megabytes"])

    def test_a_small_input_that_costs_no_more_than_a_start_passes(self):
        self.assertEqual(self.too_fast((0.04, 25), (0.5, 100)), [])


@unittest.skipUnless(sys.platform == "linux", "needs Linux")
class AnswerTests(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.space = workloads.Workspace(Path("/bin/echo"), folder)
        self.space.prepare = lambda command, size: None

    def amount(self, **fields):
        line = """nocturne '{"done": [$size, 0]}'"""
        row = workloads.Command("row", "Work", [7, 70], "items", line, "[$size,")
        return self.space.run(row._replace(**fields), 7).amount

    def test_the_amount_comes_from_the_answer(self):
        self.assertEqual(self.amount(amount="done.0"), 7)

    def test_a_wrong_answer_is_no_measurement(self):
        for fields in {"exits": [1]}, {"says": "PASSED"}, {"writes": "*"}, {"amount": "done.1"}:
            with self.subTest(fields), self.assertRaises(timing.WrongAnswer):
                self.amount(**fields)

    def test_the_page_can_tell_the_rows_apart(self):
        titles = {row.work for row in workloads.COMMANDS.values()}
        self.assertEqual(len(titles), len(workloads.COMMANDS))
