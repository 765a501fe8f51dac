"""Disables what a passing scenario tests. No command may then pass, and no report be green."""

import copy
import platform
import random

from scenario_test import ScenarioTest, async_swift, binary, go, python
from support import count
from ways import WAYS, unused_program

HAS_KERNEL = (platform.system(), platform.machine()) == ("Linux", "x86_64")
PROGRAMS = {
    "swift": tuple,
    "go": go,
    "python": lambda: python("server.py"),
    "async": async_swift,
    "binary": binary,
}


def with_late_fault(scenario):
    """A few runs of a hunt may add no fault after the first success."""
    end = 95 if scenario["duration"] == "100 ms" else 950
    pause = {"node": "replica 0", "at": f"{end} ms", "until": f"{end + 1} ms"}
    return {**scenario, "pauses": [*scenario.get("pauses", []), pause]}


class SabotageTests(ScenarioTest):
    def command(self, kind, scenario, needs, healthy):
        """Writes the files for a kind of command, and returns its words."""
        if kind.startswith("saved"):
            own = {"roles": "Sane", "replicated-counter": "Linearizable"}.get(scenario["system"])
            own = "Intact" if "Intact" in scenario.get("formulas", {}) else own or "NoPanic"
            bug = {"property": own, "needs": needs, "furtherSeeds": 2, "known": False}
            self.write({**scenario, "requireCoverage": False, "bug": bug}, "bugs/b.yaml")
            hunt = ["hunt", self.write(with_late_fault(healthy)), "--runs", "2", "--bugs", "bugs"]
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
        if kind == "hunt":
            file = self.write(with_late_fault(scenario))
            return [kind, file, "--runs", count(8, quick=3), "--budget", "1", "--fail-fast", "1"]
        return [kind, self.write(scenario)]

    def sabotage(self, way, language, seed):
        draw = random.Random(f"{way.__name__} {seed}")
        damage = way(language, draw)
        good, bad, kind = damage.good, damage.bad, draw.choice(damage.commands)
        node = python("roles.py") if good["system"] == "roles" else PROGRAMS[language]()
        for scenario, folder in ((good, f"good-{seed}"), (bad, f"bad-{seed}")):
            words = [*self.command(kind, scenario, damage.needs, good), *node]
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
        for seed in range(count(8, quick=1) * len(way.languages)):
            language = way.languages[seed % len(way.languages)]
            if HAS_KERNEL or language not in ("async", "binary"):
                with self.subTest(seed=seed, language=language):
                    self.sabotage(way, language, seed)


for each in WAYS:
    setattr(SabotageTests, f"test_{each.__name__}", lambda self, way=each: self.each_seed(way))
