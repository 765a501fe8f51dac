"""A scenario's own faults are part of its question, so a formula may rely on them."""

import random
import shutil

from scenario_test import ScenarioTest, python
from support import count

NODE = python("recovery.py")
LINKS = {"default": {"delay": {"uniform": ["1 ms", "10 ms"]}}}


def restart(draw):
    """A scenario whose property waits for the end of its own crash."""
    node = draw.randrange(2)
    time = draw.randint(50, 150)
    crash = {"node": f"replica {node}", "at": f"{time} ms", "restart": f"{time + 40} ms"}
    scenario = {"system": "recovery", "n": 2, "links": LINKS, "duration": "300 ms"}
    scenario["crashes"] = [crash]
    if draw.random() < 0.5:
        return {**scenario, "properties": ["Declared"]}
    return {**scenario, "formulas": {"Own": f"F recovered(node: {node})"}, "properties": ["Own"]}


def isolation(draw):
    """A scenario whose invariant holds only because a node is cut off."""
    node = draw.randrange(3)
    others = [f"replica {other}" for other in range(3) if other != node]
    scenario = {"system": "recovery", "n": 3, "links": dict(LINKS), "duration": "100 ms"}
    if draw.random() < 0.5:
        scenario["partitions"] = [{"sides": [[f"replica {node}"], others]}]
    else:
        scenario["links"]["cut"] = {"from": f"replica {node}", "loss": "100 %"}
    return {**scenario, "formulas": {"Own": f"G !heard(node: {node})"}, "properties": ["Own"]}


def correct_leader(draw):
    """A scenario whose faulty node uses up the bound, so that the leader is correct."""
    node = f"replica {draw.randint(1, 3)}"
    scenario = {"system": "signed-vote", "links": LINKS}
    if draw.random() < 0.5:
        scenario["byzantine"] = [{"nodes": node, "behaviours": ["equivocate"]}]
    else:
        scenario["crashes"] = [{"node": node, "at": f"{draw.randint(0, 30)} ms"}]
    return {**scenario, "formulas": {"Validity": "G !decided(value: 1)"}}


class OwnFaultTests(ScenarioTest):
    def no_alarm(self, make, runs, *node):
        for seed in range(count(20, quick=3)):
            scenario = make(random.Random(seed))
            with self.subTest(scenario=scenario):
                file = self.write(scenario)
                self.nocturne(0, "run", file, "--seeds", "1..5", *node)
                self.nocturne(0, "hunt", file, "--runs", runs, "--seed", seed + 1, *node)

    def test_a_formula_may_wait_for_a_restart(self):
        self.no_alarm(restart, 40, *NODE)

    def test_an_invariant_may_rely_on_a_cut(self):
        self.no_alarm(isolation, 40, *NODE)

    def test_validity_may_rely_on_a_faulty_backup(self):
        self.no_alarm(correct_leader, 500)

    def test_a_saved_stall_keeps_the_crash(self):
        for seed in range(count(10, quick=2)):
            scenario = restart(random.Random(seed))
            with self.subTest(scenario=scenario):
                out = self.folder / f"out-{seed}"
                hunt = ["hunt", self.write(scenario), "--runs", 200, "--fail-fast", 1, "--out", out]
                text = self.nocturne(1, *hunt, "--set", "parameters.asks=once", *NODE)
                self.assertIn("This run needs a restart", text)
                self.assertIn("own faults stay", text)
                for file in out.glob("s/hunt/*.yaml"):
                    fixed = ["--set", "parameters.asks=again", "--set", "expect={}"]
                    self.nocturne(0, "run", file, *fixed, *NODE)

    def test_a_known_stall_does_not_excuse_a_broken_recovery(self):
        hunt = ["hunt", self.write(restart(random.Random(1))), "--budget", 1, "--runs", 200, *NODE]
        self.nocturne(1, *hunt, "--fail-fast", 1, "--set", "parameters.asks=once")
        (self.folder / "bugs").mkdir()
        saved = next(self.folder.glob("results/s/hunt/*.original.yaml"))
        known = shutil.copy(saved, self.folder / "bugs")
        with open(known, "w") as file:
            file.write(saved.read_text().replace("known: false", "known: true"))
        self.nocturne(0, "run", "bugs", *NODE)
        self.nocturne(1, "run", "bugs", "--set", "parameters.asks=never", *NODE)

    def test_shrinking_keeps_the_crash(self):
        scenario = {**restart(random.Random(1)), "parameters": {"asks": "never"}}
        self.nocturne(0, "shrink", self.write(scenario), "--out", "small.yaml", *NODE)
        fixed = ["--set", "parameters.asks=again", "--set", "expect={}"]
        self.nocturne(0, "run", "small.yaml", *fixed, *NODE)

    def test_a_slow_spell_is_a_fault(self):
        links = {"default": {"delay": "1 ms"}, "spell": {"until": "1 ms", "delay": "50 ms"}}
        scenario = {"system": "recovery", "n": 2, "links": links, "duration": "100 ms"}
        scenario.update(formulas={"Soon": "F[<=20ms] heard"}, properties=["Soon"])
        text = self.nocturne(1, "hunt", self.write(scenario), "--runs", 1, "--budget", 1, *NODE)
        self.assertRegex(text, "This run needs a (delay|lost or late message)")

    def test_the_partition_of_a_round_ends_with_the_duration(self):
        for links in ("fair-lossy", "reliable"):
            scenario = {**restart(random.Random(1)), "assumes": {"links": links}}
            scenario["rounds"] = [{"round": 0, "sides": ["replica 0", "replica 1"]}]
            if links == "reliable":
                scenario["parameters"] = {"asks": "once"}
            text = self.nocturne(0, "run", self.write(scenario), *NODE)
            self.assertRegex(text, r"all pending work was done by 0\.3")
