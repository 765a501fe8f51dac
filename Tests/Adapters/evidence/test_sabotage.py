"""Disables what a passing scenario tests. No command may then pass, and no report be green."""

import copy
import random

from scenario_test import ScenarioTest, go, python
from support import count

CLIENTS = {"count": 2, "load": {"model": "closed", "commands": 3}}
ALL = ["run", "seed", "replay", "hunt", "saved", "saved in hunt", "capacity", "check"]
SIMULATIONS = ALL[:-1]
WHOLE = ["run", "replay", "hunt", "saved", "saved in hunt"]


def base(language, draw):
    scenario = {
        "n": 4,
        "clients": copy.deepcopy(CLIENTS),
        "links": {"default": {"delay": f"{draw.randint(1, 9)} ms"}},
        "duration": "1 s",
        "check": {"timers": 0},
    }
    if language == "swift":
        return {**scenario, "system": "replicated-counter", "properties": ["Linearizable"]}
    scenario["system"] = "server"
    # A formula that holds in any case must not stand in for the evidence.
    if draw.random() < 0.5:
        scenario["formulas"] = {"Idle": "G !crashed(node: 9)"}
    if draw.random() < 0.5:
        scenario["properties"] = ["NoPanic", *scenario.get("formulas", [])]
    return scenario


def with_roles():
    server = {"count": 3, "facts": {"ready": "ready to serve"}}
    attacker = {"byzantine": True, "environment": {"MODE": "attack"}}
    roles = {"server": server, "attacker": attacker, "app": {"client": True, "after": "ready"}}
    links = {"default": {"delay": "1 ms"}}
    return {"system": "roles", "duration": "100 ms", "links": links, "roles": roles}


# Each way returns a passing scenario, the same with the damage, the need of a saved failure, and
# the commands that ask about the damaged part.


def mute_server(language, draw):
    good = base(language, draw)
    if language == "swift":
        lost = {"from": "replicas", "to": "clients", "loss": "100 %"}
        return good, {**good, "links": {**good["links"], "mute": lost}}, [], SIMULATIONS
    # A bound that a mute server meets too is no excuse.
    good["expect"] = {draw.choice(["offered", "completed"]): "at most 1000000"}
    return good, {**good, "parameters": {"mute": True}}, [], ALL


def dead_attacker(language, draw):
    if language == "python":
        bad = with_roles()
        bad["roles"]["attacker"]["environment"]["MODE"] = "dead"
        return with_roles(), bad, ["a Byzantine node"], [*WHOLE, "seed"]
    good = base(language, draw)
    good["byzantine"] = [{"nodes": "replica 3", "behaviours": ["silent"]}]
    if draw.random() < 0.5:  # Another attacker must not stand in for it.
        good["n"] = 7
        good["byzantine"].append({"nodes": "replica 6", "behaviours": ["silent"]})
    good["unsafe"] = True
    bad = {**good, "crashes": [{"node": "replica 3", "at": "0 ms"}]}
    return good, bad, ["a Byzantine node"], WHOLE


def idle_trigger(language, draw):
    good = base(language, draw)
    message = "COMMIT" if language == "swift" else "ACK"
    trigger = {"message": message, "fault": "pause", "for": "20 ms", "nth": 1}
    good["triggers"] = [trigger]
    # Another fault of the same kind must not stand in for it.
    if draw.random() < 0.5:
        good["pauses"] = [{"node": "replica 0", "at": "1 ms", "until": "30 ms"}]
    return good, {**good, "triggers": [{**trigger, "nth": 10**6}]}, ["a delay"], WHOLE


def client_never_starts(language, draw):
    if language == "python" and draw.random() < 0.5:
        bad = with_roles()
        bad["roles"]["server"]["environment"] = {"MODE": "reworded"}
        return with_roles(), bad, [], [*WHOLE, "seed"]
    good = base(language, draw)
    good["unsafe"] = True
    bad = {**good, "crashes": [{"node": "clients", "at": "0 ms"}]}
    return good, bad, [], [*WHOLE, "seed"]


def unused_program(language, draw):
    return base(language, draw), base("swift", draw), [], [c for c in ALL if c != "saved in hunt"]


def links_lose_everything(language, draw):
    good = base(language, draw)
    bad = copy.deepcopy(good)
    bad["links"]["default"]["loss"] = "100 %"
    return good, bad, [], SIMULATIONS


class SabotageTests(ScenarioTest):
    def command(self, kind, scenario, needs, healthy):
        """Writes the files for a kind of command, and returns its words."""
        if kind.startswith("saved"):
            own = "Sane" if scenario["system"] == "roles" else "NoPanic"
            own = "Linearizable" if scenario["system"] == "replicated-counter" else own
            bug = {"property": own, "needs": needs, "furtherSeeds": 2, "known": False}
            self.write({**scenario, "requireCoverage": False, "bug": bug}, "bugs/b.yaml")
            hunt = ["hunt", self.write(healthy), "--runs", "2", "--bugs", "bugs"]
            return ["run", "bugs"] if kind == "saved" else hunt
        if kind == "seed":
            return ["run", self.write({**scenario, "seeds": "1..9"}), "--seed", "4"]
        if kind == "capacity":
            clients = {"count": 1, "lanes": 1, "load": {"rate": "1/s"}}
            links = copy.deepcopy(scenario["links"])
            links["default"]["delay"] = "100 ms"
            file = self.write({**scenario, "clients": clients, "links": links, "duration": "120 s"})
            return ["capacity", file, "--latency", "reply.mean=2s", "--seeds", "1..1"]
        if kind == "check":
            return ["check", self.write({**scenario, "n": 2})]
        hunt = ["--runs", "8", "--budget", "1", "--fail-fast", "1"]
        return [kind, self.write(scenario), *(hunt if kind == "hunt" else [])]

    def sabotage(self, way, seed):
        draw = random.Random(f"{way.__name__} {seed}")
        languages = ["python", "go"] + ([] if way is unused_program else ["swift"])
        language = languages[seed % len(languages)]
        good, bad, needs, commands = way(language, draw)
        kind = draw.choice(commands)
        node = {"swift": (), "go": go(), "python": python("server.py")}[language]
        if good["system"] == "roles":
            node = python("roles.py")
        for scenario, folder in ((good, f"good-{seed}"), (bad, f"bad-{seed}")):
            words = [*self.command(kind, scenario, needs, good), *node]
            result = self.attempt(*words, *([] if kind == "replay" else ["--out", folder]))
            text = f"{language}, {kind}: {scenario}\n{result.stdout}{result.stderr}"
            failures = [1, 2] + ([65] if way is unused_program else [])
            self.assertIn(result.returncode, [0] if scenario is good else failures, text)
            if scenario is bad:
                self.assertNotRegex(result.stdout, r"(?m)^PASSED", text)
            if kind in ("replay", "capacity") or scenario is good:
                continue
            form = draw.choice(["junit", "markdown", "json"])
            report = self.attempt("report", folder, "--format", form, *node)
            self.assertNotEqual(report.returncode, 0, text + report.stdout)
            if form == "junit" and report.stdout:
                self.assertIn("<failure", report.stdout, text)

    def each_seed(self, way):
        for seed in range(count(30, quick=6)):
            with self.subTest(seed=seed):
                self.sabotage(way, seed)

    def test_a_mute_server(self):
        self.each_seed(mute_server)

    def test_a_dead_attacker(self):
        self.each_seed(dead_attacker)

    def test_an_idle_trigger(self):
        self.each_seed(idle_trigger)

    def test_a_client_that_never_starts(self):
        self.each_seed(client_never_starts)

    def test_an_unused_program(self):
        self.each_seed(unused_program)

    def test_links_that_lose_everything(self):
        self.each_seed(links_lose_everything)
