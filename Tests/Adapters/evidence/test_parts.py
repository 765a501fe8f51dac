"""The figures of the parts of a run, against a plain recount from its trace."""

import json
import math
import random
import re

from scenario_test import ScenarioTest
from support import count

NODE = """
from nocturne import MILLISECOND, Node, serve, timer
class Store(Node):
    def on_request(self, ctx, client, request, operation):
        slow = 90 if operation["op"] == "write" else 1
        ctx.set_timer("done", (slow + request % 7) * MILLISECOND, key=request * 100 + client)
    @timer("done")
    def done(self, ctx, key): ctx.reply(key % 100, key // 100, None)
serve(Store, "store", fault_model="crash", clients="register")
"""
REGIONS = ["us-east-1", "eu-west-1", "us-west-2"]
SECOND = 1_000_000


def draw_scenario(draw):
    stages = {
        "ramp": {"duration": f"{draw.randint(1, 3)} s", "rampTo": f"{draw.randint(2, 9)}/s"},
        "flat": {"duration": f"{draw.randint(1000, 3000)} ms"},
        "spike": {"duration": "1 s", "rate": f"{draw.randint(10, 20)}/s"},
    }
    start = draw.randint(500, 1500)
    partition = {"from": f"{start} ms", "sides": [draw.choice(REGIONS), "others"]}
    pauses = []
    if draw.random() < 0.8:
        partition["until"] = f"{start + draw.randint(300, 1400)} ms"
        pauses = [{"node": "replicas in us-east-1", "at": "2950 ms", "until": "3200 ms"}]
    return {
        "system": "store",
        "n": 1,
        "regions": {"replicas": REGIONS[:1], "clients": REGIONS},
        "clients": {
            "count": draw.randint(3, 6),
            "lanes": 500,
            "mix": {"read": 3, "write": 1},
            "load": {"pattern": draw.choice(["constant", "poisson"]), "stages": stages},
        },
        "parameters": {"congestionControl": False},
        "partitions": [partition],
        "pauses": pauses,
        "properties": ["NoPanic"],
        "duration": "8 s",
        "seeds": draw.randrange(1000),
    }


def requests_in(trace):
    """With enough lanes, a request is sent when it is due."""
    requests = {}
    for event in map(json.loads, trace.splitlines()):
        for fact in event.get("facts", []) if event.get("virtualUs", 0) <= 8 * SECOND else []:
            if found := re.match(r'\+invoked\(request: (\d+), op "(\w+)"', fact):
                region = REGIONS[int(event["node"].split()[1]) % 3]
                due = event["virtualUs"]
                requests[found[1]] = {"due": due, "end": None, "names": (region, found[2])}
            elif found := re.match(r"\+answered\(request: (\d+)", fact):
                requests[found[1]]["end"] = event["virtualUs"]
    return list(requests.values())


def microseconds(text):
    number, unit = text.split()
    return int(number) * {"ms": 1000, "s": SECOND}[unit]


def parts_of(scenario):
    """For each part: its start, its end, and whether a request with these times belongs to it."""

    def between(start, stop):
        return start, stop, lambda due, end: start <= due and end < stop

    def during(start, stop):
        return start, stop, lambda due, end: due < stop and end >= start

    def stage(start, stop):
        return start, stop, lambda due, end: start <= due < stop

    (cut,) = scenario["partitions"]
    start, stop = microseconds(cut["from"]), "until" in cut and microseconds(cut["until"])
    parts = {"before-partition": between(0, start)}
    parts["during-partition"] = during(start, stop or math.inf)
    if stop:
        parts["after-partition"] = parts["before-pause"] = between(stop, 2_950_000)
        parts["during-pause"] = during(2_950_000, 3_200_000)
        parts["after-pause"] = between(3_200_000, math.inf)
    start = 0
    for name, fields in scenario["clients"]["load"]["stages"].items():
        parts[name] = stage(start, start := start + microseconds(fields["duration"]))
    return parts | {name: (0, math.inf, None) for name in [*REGIONS, "read", "write"]}


def availability(requests, start, stop, is_fault):
    """A second with a completion is served. One without is unserved if requests wait through it."""
    served = unserved = 0
    times = sorted((each["due"], each["end"] or math.inf) for each in requests)
    for second in range(start, min(stop, 8 * SECOND), SECOND):
        last = min(second + SECOND, stop)
        if any(second <= end < last and (due >= start or not is_fault) for due, end in times):
            served += 1
        elif last <= 8 * SECOND and last - second >= SECOND // 2:
            waited_until = second
            for due, end in times:
                waited_until = max(waited_until, end) if due <= waited_until else waited_until
            unserved += waited_until >= last
    return served * 10**9 // (served + unserved) if served + unserved else None


def outage(requests):
    """The longest time from a completion, or else from a request, to the next completion."""
    ends = sorted({each["end"] or 8 * SECOND for each in requests})
    return max(
        end - max(before, min(r["due"] for r in requests if (r["end"] or math.inf) >= end))
        for before, end in zip([0, *ends], ends)
    )


class PartTests(ScenarioTest):
    def setUp(self):
        super().setUp()
        (self.folder / "node.py").write_text(NODE)

    def output(self, *words):
        return self.attempt(*words, "--node", "python3 node.py").stdout

    def test_the_figures_agree_with_a_recount(self):
        for seed in range(count(60, quick=6)):
            scenario = draw_scenario(random.Random(seed))
            file = self.write(scenario)
            (case,) = json.loads(self.output("run", file, "--json"))["cases"]
            requests = requests_in(self.output("replay", file, "--trace", "jsonl").split("\n\n")[0])
            self.assertEqual(len(requests), case["load"]["offered"], seed)
            self.assertEqual(case["outage"]["untilUs"] - case["outage"]["fromUs"], outage(requests))
            expected = parts_of(scenario)
            self.assertEqual(sorted(expected), sorted(part["name"] for part in case["parts"]), seed)
            for part in case["parts"]:
                with self.subTest(seed=seed, part=part["name"]):
                    self.recount(case, part, requests, *expected[part["name"]])

    def recount(self, case, part, requests, start, stop, includes):
        name, run_end = part["name"], 8 * SECOND
        pool = [each for each in requests if includes or name in each["names"]]
        own = [r for r in pool if not includes or includes(r["due"], r["end"] or run_end)]
        times = sorted((each["end"] or run_end) - each["due"] for each in own)
        latency = case["latencyUs"][name]
        self.assertEqual(latency["unfinished"], sum(each["end"] is None for each in own))
        self.assertEqual(part["censored"], latency["unfinished"])
        self.assertEqual(latency["count"] + latency["unfinished"], len(own))
        self.assertEqual([latency["min"], latency["max"]], times[:1] + times[-1:] or [None, None])
        if len(times) >= 20:
            median = times[math.ceil(len(times) / 2) - 1]
            self.assertAlmostEqual(latency["p50"], median, delta=median / 10_000)
        completed = sum(start <= each["end"] < stop for each in pool if each["end"])
        time = max(min(stop, case["load"]["window"]["untilUs"]) - start, 0)
        self.assertEqual(part["perSecondMilli"], completed * 10**9 // time if time else None)
        if part["kind"] != "request":
            share = availability(pool, start, stop, part["kind"] == "during")
            self.assertEqual(part["availability"], share)

    def test_requests_that_were_never_sent_count_for_their_kinds(self):
        scenario = {
            "system": "store",
            "n": 1,
            "clients": {"mix": {"read": 1, "write": 1}, "load": {"rate": "10/s"}},
            "partitions": [{"from": "4 s", "sides": ["replicas", "others"]}],
            "properties": ["NoPanic"],
            "duration": "20 s",
            "expect": {"read.p50": "at most 1 s", "write.p50": "at most 1 s"},
        }
        (case,) = json.loads(self.output("run", self.write(scenario), "--json"))["cases"]
        self.assertEqual([figure["met"] for figure in case["figures"]], [False, False])
