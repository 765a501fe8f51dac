"""An application under `check`, beside a plain enumeration of orders and the whole ledger."""

import itertools
import json
import random
import shlex
import sys

import test_end_to_end
from support import EXAMPLES, count
from test_end_to_end import PROGRAM

APPLICATION = """
from nocturne.ledger import *
class Account(Application):
    facts = [Fact("booked", "id", "amount"), Fact("left", "place", "balance")]
    def fold(self, state, event):
        balance = state.get("balance", 0) + event.payload["amount"]
        if balance < -3: raise Discard("too low")
        state["balance"], state["place"] = balance, state.get("place", -2) + 1
        self.emit("booked", event.payload["id"], event.payload["amount"])
        self.emit("left", state["place"], balance)
serve(Account, "a")
"""
WHOLE = {"consensus": "explored", "timers": 0, "clock": "frozen", "slowWrites": False}


def balances(moves):
    return list(itertools.accumulate(moves.values()))


# Each formula, and whether the accepted moves (amounts by ID, in order) violate it.
PROPERTIES = {
    "Sum": ("G (sum a: booked(amount: a) >= -1)", lambda moves: sum(moves.values()) < -1),
    "Min": ("G (-3 < min b: left(balance: b))", lambda moves: -3 in balances(moves)),
    "Max": (
        "G (max b: left(balance: b) != -1)",
        lambda moves: max(balances(moves), default=0) == -1,
    ),
    "Literal": ("G !left(balance: -2)", lambda moves: -2 in balances(moves)),
    "Rising": (
        "G increasing p -> b: left(p, b)",
        lambda moves: any(amount <= 0 for amount in list(moves.values())[1:]),
    ),
    "Before": ("G (booked(id: 1) -> booked(id: 0))", lambda moves: 1 in moves and 0 not in moves),
    "Eventually": ("F booked(id: 0)", lambda moves: 0 not in moves),
}


def accepted(order):
    moves = {}
    for number, _, amount in order:
        if sum(moves.values()) + amount >= -3:
            moves[number] = amount
    return moves


def orders(events, lanes):
    """The permutations in which no event overtakes as many of its client's as there are lanes."""
    return [
        order
        for order in itertools.permutations(events)
        if all(
            sum(later[1] == event[1] and later[0] < event[0] for later in order[index:]) < lanes
            for index, event in enumerate(order)
        )
    ]


def shortest_failure(name, all_orders):
    size = len(all_orders[0])
    lengths = [size] if name == "Eventually" else range(1, size + 1)
    fails = PROPERTIES[name][1]
    return next((n for n in lengths if any(fails(accepted(o[:n])) for o in all_orders)), None)


class OrderTests(test_end_to_end.ProgramTest):
    def nocturne(self, code, *words, application="a.py"):
        node = shlex.join([sys.executable, str(application)])
        return self.expect(code, PROGRAM, "--node", node, *words)

    def write(self, events, name="Sum", **fields):
        lines = [
            {"time": 0, "client": client, "type": "move", "payload": {"id": n, "amount": amount}}
            for n, client, amount in events
        ]
        scenario = {"name": "a", "system": "a", "events": "a.jsonl", "duration": "9 s"}
        scenario.update(formulas={name: PROPERTIES[name][0]}, requireCoverage=False)
        (self.folder / "a.py").write_text(APPLICATION)
        (self.folder / "a.jsonl").write_text("".join(json.dumps(line) + "\n" for line in lines))
        (self.folder / "a.yaml").write_text(json.dumps({**scenario, **fields}))

    def samples(self, number, size):
        draw = random.Random(1)
        for name in itertools.islice(itertools.cycle(PROPERTIES), number):
            yield name, [(n, draw.choice("xxyz"), draw.randint(-3, 3)) for n in range(size)]

    def test_the_search_agrees_with_an_enumeration(self):
        codes = set()
        for index, (name, events) in enumerate(self.samples(count(84, 7), 4)):
            lanes = 1 + index % 3 // 2
            self.write(events, name, clients={"lanes": lanes})
            steps = shortest_failure(name, orders(events, lanes))
            codes.add(int(bool(steps)))
            # Exit code 1 also says that the whole ledger has repeated the failure.
            found = json.loads(self.nocturne(int(bool(steps)), "check", "a.yaml", "--json"))
            own = next(each for each in found["properties"] if each["name"] == name)
            self.assertEqual(own["steps"], steps, (name, events))
            if not steps:
                self.assertEqual(found["orders"], len(orders(events, lanes)))
        self.assertEqual(codes, {0, 1})

    def test_the_search_agrees_with_that_of_the_whole_ledger(self):
        for name, events in self.samples(count(21, 2), 2):
            code = int(bool(shortest_failure(name, orders(events, 1))))
            for check in ({}, WHOLE) if name != "Eventually" else ():
                self.write(events, name, n=1, properties=[name], check=check)
                self.nocturne(code, "check", "a.yaml")

    def test_events_in_one_slot_are_steps_of_their_own(self):
        events = [(n, "xyz"[n % 3], (-3, 3)[n % 2]) for n in range(12)]
        crowded = {"n": 1, "clients": {"lanes": 4}, "parameters": {"window": 2, "checkpoint": 1}}
        self.write(events, **crowded, formulas={})
        self.nocturne(0, "run", "a.yaml", "--ledger", "out")
        listed = json.loads(self.nocturne(0, "ledger", "out", "--json"))["outcomes"]
        booked = [each for each in listed if not each["reason"]]
        pair = next(p for p in zip(booked, booked[1:]) if p[0]["slot"] == p[1]["slot"])
        for code, (first, second) in enumerate([pair, pair[::-1]]):
            ids = [each["payload"]["id"] for each in (second, first)]
            formulas = {"Before": "G (booked(id: {}) -> booked(id: {}))".format(*ids)}
            self.write(events, **crowded, formulas=formulas)
            self.nocturne(code, "run", "a.yaml", "--ledger", f"out{code}")

    def test_what_needs_the_replicas_is_not_proved(self):
        events = [(0, "x", 1), (1, "y", 1)]
        for code, fields in (
            (2, {"formulas": {"Mixed": "G (booked -> ordered)"}}),
            (2, {"formulas": {"Timed": "F[<=1s] booked"}}),
            (2, {"formulas": {"Both": "F (count i: booked(i) = 2)"}, "check": {"commands": 1}}),
            (2, {"byzantine": [{"nodes": "client 0", "behaviours": ["silent"]}]}),
            (2, {"formulas": {"Few": "G (count i: booked(i) + quorum <= 4)"}}),
            (2, {"properties": ["S1", "Sum"], "requireCoverage": True}),
            (2, {"check": {"limits": {"states": 2}}}),
            (2, {"formulas": {"Open": "F booked"}, "properties": ["Open"], "n": 1, "check": WHOLE}),
            (65, {"mutant": "skipExecutedCheck"}),
            (65, {"check": {"expect": {"Agreement": "holds"}}}),
        ):
            self.write(events, **fields)
            self.nocturne(code, "check", "a.yaml")

    def test_a_failure_is_shown_and_shrunk_as_events(self):
        self.write([(n, "xy"[n % 2], -1 if n in (6, 11) else 0) for n in range(12)], n=1)
        shown = self.nocturne(1, "run", "a.yaml")
        self.assertRegex(shown, r'"id": 11.*← fails here')
        self.assertIn("balance = -2", shown)
        self.assertNotIn("COMMIT", shown + next(self.folder.glob("results/a/pages/*")).read_text())
        self.assertRegex(self.nocturne(0, "shrink", "a.yaml", "--out", "s.yaml"), "events +12 +2")

    def test_a_time_may_be_copied_but_not_computed_with(self):
        for code, line, check in (
            (0, 'state[f"id{event.time:020}"] = event.time', {}),
            (2, 'if event.time > 9000: raise Discard("late")', {}),
            (0, 'if event.time > 9000: raise Discard("late")', {"clock": "frozen"}),
            (2, 'state["fee"] = event.time > 86400e6', {}),
            (2, 'assert event.time - state.get("t", -999) > 500; state["t"] = event.time', {}),
            (2, 'self.emit("booked", 9 + event.payload["id"], event.time)', {}),
        ):
            formulas = {"Small": "G (max a: booked(amount: a) < 9000)"}
            self.write([(0, "x", 1), (1, "y", 1)], check=check, formulas=formulas)
            timed = APPLICATION.replace("event):", "event):\n        " + line)
            (self.folder / "a.py").write_text(timed)
            self.nocturne(code, "check", "a.yaml")

    def test_a_sum_of_equal_facts_is_not_proved(self):
        for code, name in ((2, "Sum"), (0, "Min")):
            self.write([(0, "x", -1), (0, "y", -1)], name)
            self.nocturne(code, "check", "a.yaml")

    def test_a_missed_deadline_is_shown_as_events(self):
        formulas = {"Soon": "G (booked(id: 0) -> F[<=1s] booked(id: 7))"}
        self.write([(0, "x", 1)], n=1, formulas=formulas)
        shown = self.nocturne(1, "run", "a.yaml")
        self.assertRegex(shown, r"1 +\d+ ms +x +move")
        self.assertNotIn("COMMIT", shown)

    def test_capacity_counts_the_receipts_of_all_clients(self):
        clients = {"lanes": 1, "load": {"rate": "9/s"}}
        self.write([(0, "x", -4), (1, "y", -4)], n=1, clients=clients, formulas={})
        shown = self.nocturne(0, "capacity", "a.yaml", "--seed", "1", "--latency", "final.p50=0.2s")
        self.assertRegex(shown, r"discarded (\d+) of \1,")

    def test_a_stall_is_shown_as_events(self):
        self.write([(0, "x", -4)], "Eventually", n=1)
        self.assertIn("receipt: too low", self.nocturne(1, "run", "a.yaml"))

    def test_the_case_studies_are_proved_and_their_bugs_found(self):
        for name in ("dispatch", "orders", "records")[: count(3, 1)]:
            path = EXAMPLES / "ledger" / name
            self.nocturne(0, "check", f"{path}.yaml", application=f"{path}.py")

    def test_fold_has_a_cost(self):
        means = []
        for cost in ("0 ms", "70 ms"):
            self.write([(0, "x", 1)], n=1, costs={"work.fold": cost})
            case = json.loads(self.nocturne(0, "run", "a.yaml", "--json"))["cases"][0]
            means.append(case["latencyUs"]["final"]["max"])
        self.assertEqual(means[1] - means[0], 70_000)
