"""Progress is demanded of a system with Nocturne's clients, unless its scenario says otherwise."""

import json
import random

from scenario_test import ScenarioTest, go, python
from support import count

NODE = python("server.py")
SCENARIO = {
    "system": "server",
    "n": 1,
    "clients": {"count": 2, "load": {"model": "closed", "commands": 8}},
    "links": {"default": {"delay": "5 ms"}},
    "duration": "1 s",
}
DEADLOCK = {"parameters": {"deadlock": True}}
SERVED = {"Served": "forall r: G (invoked(request: r) -> F answered(request: r))"}


class AnswerTests(ScenarioTest):
    def hunt(self, code, node=NODE, **fields):
        file = self.write({**SCENARIO, **fields})
        return self.nocturne(code, "hunt", file, "--runs", 100, "--fail-fast", 1, *node)

    def test_a_deadlock_fails_and_its_file_passes_after_the_fix(self):
        self.assertIn("verdict: RequestsAnswered presumably-violated", self.hunt(1, **DEADLOCK))
        saved = next(self.folder.glob("results/s/hunt/*.original.yaml"))
        self.nocturne(1, "run", saved, *NODE)
        self.nocturne(0, "run", saved, "--set", "parameters.deadlock=false", *NODE)

    def test_it_agrees_with_a_formula_on_random_runs(self):
        seen = set()
        for seed in range(count(100, quick=12)):
            draw = random.Random(seed)
            link = {"delay": f"{draw.randint(1, 90)} ms", "loss": f"{draw.choice([0, 5, 30])} %"}
            scenario = {**SCENARIO, "links": {"default": link}, "settle": draw.choice([1, 2, 32])}
            scenario["clients"] = {"count": 2, "lanes": draw.randint(1, 3), "load": {"rate": "5/s"}}
            scenario["parameters"] = {"deadlock": draw.random() < 0.4}
            scenario.update(formulas=SERVED, properties=["Served", "RequestsAnswered"], seeds=seed)
            answer = json.loads(self.attempt("run", self.write(scenario), "--json", *NODE).stdout)
            found = {each["name"]: each["verdict"] for each in answer["cases"][0]["properties"]}
            self.assertEqual(found["RequestsAnswered"], found["Served"], scenario)
            seen.add(found["Served"])
        self.assertEqual(seen, {"presumably-holds", "presumably-violated"})

    def test_a_correct_server_passes_even_in_a_short_scenario(self):
        for duration in ("20 ms", "1 s"):
            self.assertNotIn("only safety", self.hunt(0, duration=duration))

    def test_an_error_is_an_answer(self):
        self.hunt(0, go(), parameters={"errors": 10**6})

    def test_an_error_during_the_faults_is_none(self):
        self.hunt(1, go(), parameters={"errors": 1})

    def test_a_list_of_properties_turns_it_off(self):
        text = self.hunt(0, **DEADLOCK, properties=["Linearizable"])
        self.assertIn("runs; only safety was checked", text)

    def test_another_formula_of_progress_does_not(self):
        self.hunt(1, **DEADLOCK, formulas={"Begins": "F invoked"})

    def test_a_stall_of_the_scenarios_formula_is_one_bug(self):
        self.assertNotIn("RequestsAnswered", self.hunt(1, **DEADLOCK, formulas=SERVED))

    def test_a_dead_node_excuses_the_others(self):
        crash = {"node": "replica 0", "at": "30 ms"}
        self.assertIn("only safety was checked", self.hunt(0, n=3, crashes=[crash]))

    def test_a_permanent_partition_is_no_stall(self):
        self.hunt(0, partitions=[{"from": "30 ms", "sides": ["replica 0", "clients"]}])

    def test_a_scenario_can_expect_no_answer(self):
        mute = {**SCENARIO, "parameters": {"mute": True}}
        self.assertIn("no request got an answer", self.nocturne(2, "run", self.write(mute), *NODE))
        file = self.write({**mute, "expect": {"completed": 0, "Linearizable": "vacuous"}})
        self.nocturne(0, "run", file, *NODE)
        self.nocturne(0, "hunt", file, "--runs", 10, *NODE)

    def test_the_first_line_names_a_case_without_progress(self):
        cases = [{"name": "whole"}, {"name": "safe", "set": {"properties": ["Linearizable"]}}]
        self.assertIn("only safety was checked in case safe;", self.hunt(0, cases=cases))

    def test_a_saved_failure_needs_its_own_partition(self):
        bug = {"property": "Linearizable", "needs": ["a lost or late message"], "known": False}
        links = {"default": {"delay": "5 ms", "loss": "20 %"}}
        for code, start in ((0, 1), (2, 900)):
            cut = {"from": f"{start} ms", "until": f"{start + 9} ms"}
            cut["sides"] = ["replica 0", "clients"]
            scenario = {**SCENARIO, "links": links, "partitions": [cut], "requireCoverage": False}
            scenario["clients"] = {"count": 9, "load": {"model": "closed", "commands": 1}}
            file = self.write({**scenario, "bug": {"furtherSeeds": 3, **bug}})
            self.nocturne(code, "run", file, *NODE)

    def test_each_case_needs_its_own_evidence(self):
        cases = [{"name": "good"}, {"name": "cut", "set": {"links.default.loss": "100 %"}}]
        file = self.write({**SCENARIO, "cases": cases})
        answer = self.attempt("hunt", file, "--runs", 40, "--json", *NODE)
        self.assertEqual(answer.returncode, 2)
        reasons = json.dumps(json.loads(answer.stdout)["notChecked"])
        self.assertIn("no request got an answer in case cut", reasons)
        self.assertNotIn("case good", reasons)

    def test_the_answer_names_every_missed_expectation(self):
        names = ["offered", "admitted", "completed", "messages.sent", "messages.delivered"]
        cases = [{"name": "a"}, {"name": "b", "set": {"clients.count": 3}}]
        for more in ({}, {"cases": cases}):
            file = self.write({**SCENARIO, "expect": dict.fromkeys(names, 1), **more})
            for options in ([], ["--quiet"]):
                text = self.nocturne(1, "run", file, *options, *NODE)
                self.assertEqual([name for name in names if name not in text], [])
