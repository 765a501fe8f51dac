"""Events and applications of the ledger."""

import json
import random
import re
import shlex
import sys
import textwrap

import test_end_to_end
from nocturne._set_order import can_see_order
from support import EXAMPLES
from test_end_to_end import PROGRAM

APPLICATION = """
import os, random, time, rules
from nocturne.ledger import *
from time import strftime as stamp, gmtime
seen, clocks, dice = set(), [gmtime], random.Random(1)
class A(Application):
    facts = [Fact("owns", "who")]
    def fold(self, state, event):
%s
    def views(self, state): return {"keys": list(state)}
serve(A, "a")
"""
RULES = """
import dataclasses, enum, functools
count = 0
class Right(enum.Flag): READ, WRITE = 1, 2
@dataclasses.dataclass
class Fee: sum: int = 3
@functools.lru_cache
def fee(kind): return Fee().sum + (Right.READ | Right.WRITE).value
"""
BANK = """
account = state.setdefault(event.payload["name"], {"sums": []})
account["sums"].append(event.payload["sum"])
if sum(account["sums"]) < 0: raise Discard("too low: " + event.payload["name"])
if sum(account["sums"]) == 0: del state[event.payload["name"]]
if event.payload["sum"] == 3: state["count"] = len(state)
"""


def line(time, client="ada", type="t", **payload):
    return json.dumps({"time": time, "client": client, "type": type, "payload": payload}) + "\n"


class LedgerTests(test_end_to_end.ProgramTest):
    def nocturne(self, code, *words, application="a.py"):
        node = shlex.join([sys.executable, str(application)])
        return self.expect(code, PROGRAM, "--node", node, *words)

    def write(self, fold, events=None, fields=""):
        (self.folder / "a.py").write_text(APPLICATION % textwrap.indent(fold, " " * 8))
        (self.folder / "rules.py").write_text(RULES)
        (self.folder / "late.py").write_text("seen = []")
        (self.folder / "a.jsonl").write_text(events or line(0) + line(1, "bob") + line(2))
        (self.folder / "a.yaml").write_text(
            "name: a\nsystem: a\nevents: a.jsonl\nduration: 20 s\n" + fields
        )

    def test_the_examples_hold_and_their_bugs_are_found(self):
        for name in ("dispatch", "orders", "records"):
            path = EXAMPLES / "ledger" / name
            self.nocturne(0, "run", f"{path}.yaml", application=f"{path}.py")
            hunt = ["hunt", f"{path}.yaml", "--case", "correct", "--runs", "20"]
            self.nocturne(0, *hunt, application=f"{path}.py")

    def test_the_ledger_agrees_with_a_plain_fold(self):
        draw = random.Random(1)
        names = ["\u00e9", "e\u0301", 'a "b"\n', ""]
        events = [
            line(
                draw.randrange(400) / 100,
                index % 3,
                name=draw.choice(names),
                sum=draw.randint(-3, 3),
                id=index,
            )
            for index in range(120)
        ]
        faults = (
            "crashes: [{node: replica 2, at: 1 s, restart: 3 s}]\n"
            "byzantine: [{nodes: replica 0, behaviours: [equivocatePrePrepare]}]\n"
        )
        self.write(BANK, "".join(events), faults)
        self.nocturne(0, "run", "a.yaml", "--ledger", "out")
        listed = json.loads(self.nocturne(0, "ledger", "out", "--json"))
        state = {}
        for outcome in listed["outcomes"]:
            name, amount = outcome["payload"]["name"], outcome["payload"]["sum"]
            sums = [*state.get(name, {"sums": []})["sums"], amount]
            self.assertEqual(outcome["reason"], "too low: " + name if sum(sums) < 0 else None)
            if sum(sums) > 0:
                state[name] = {"sums": sums}
            elif sum(sums) == 0:
                state.pop(name, None)
            if amount == 3:
                state["count"] = len(state)
        self.assertEqual((listed["state"], listed["views"]), (state, {"keys": sorted(state)}))
        due = sorted(map(json.loads, events), key=lambda each: (each["client"], each["time"]))
        done = sorted(listed["outcomes"], key=lambda each: each["client"])
        self.assertEqual([each["payload"] for each in done], [each["payload"] for each in due])
        self.assertIn("NOT executed", self.expect(0, PROGRAM, "audit", "out"))
        self.write(BANK.replace("< 0", "< 1"))
        self.assertIn("FAIL A15", self.nocturne(1, "audit", "out"))

    def test_formulas_see_crashed_and_byzantine_nodes(self):
        for fact, fault in [
            ("crashed", "crashes: [{node: replica 1, at: 1 s, restart: 2 s}]"),
            ("byzantine", "byzantine: [{nodes: replica 1, behaviours: []}]"),
        ]:
            self.write("pass", fields=f'{fault}\nformulas: {{P: "G !{fact}(node: 1)"}}\n')
            self.assertIn("verdict: P violated", self.nocturne(1, "run", "a.yaml"))

    def test_nondeterminism_is_reported(self):
        for fold in (
            "state['k'] = time.time() > 0",
            "state['k'] = random.random() < 1e-9",
            "state['k'] = list(set('abcdefgh'))",
            "random.Random().random()",
            "os.environ['PYTHONHASHSEED'] != '0' and random.random()",
            "time.strftime('%Y')",
            "stamp('%Y')",
            "clocks[0]()",
            "os.cpu_count()",
            "time.localtime(None)",
            "self.last = event.client",
            "seen.add(event.client)",
            "dice.random()",
            "own = random.Random(1); own.seed(); own.random()",
            "rules.count += 1",
            "rules.Fee.sum = 4",
            "import late; late.seen.append(1)",
            "os.n = state['k'] = getattr(os, 'n', 0) + 1",
        ):
            self.write(fold)
            self.assertIn("not deterministic", self.nocturne(70, "run", "a.yaml"), fold)

    def test_the_order_of_two_elements_is_caught_in_a_single_call(self):
        for pair in ("'a', 'b'", "'ada', 'bob'", "'x', 'y'", "'in', 'out'"):
            self.write(f"state['k'] = list({{{pair}}})", line(0), "n: 1")
            self.assertIn("not deterministic", self.nocturne(70, "run", "a.yaml"), pair)

    def test_only_a_visible_order_needs_further_processes(self):
        blind = ["x in {1, 2}", "sorted(set(x) - {1})", "s = set(); s.add(1); len(s)", "a - b"]
        visible = [
            "for each in {1, 2}: pass",
            "s = set(x); t = s | y; t.pop()",
            "list(a.keys() & b)",
            "max(set(x), key=len)",
            "'%s' % {1, 2}",
            "defaultdict(set)",
            "a, b = {1, 2}",
            "def f(): import late",
            "import networkx",
            "from ast import literal_eval",
            "hash(x) % 2",
        ]
        blind += ["import json, m.part", "from . import part"]
        for source in blind + visible:
            (self.folder / "m.py").write_text(source)
            paths = {"m": self.folder / "m.py"}
            self.assertEqual(can_see_order(paths), source in visible, source)

    def test_a_seeded_generator_and_a_log_are_deterministic(self):
        self.write(
            "import logging; logging.error(stamp('%Y', gmtime(0)))\n"
            "import late; state['k'] = random.Random(1).random() + rules.fee(event.type)"
        )
        self.nocturne(0, "run", "a.yaml")

    def test_a_mistake_is_a_panic(self):
        for fold, words in (
            ("event.payload['x']", "KeyError"),
            ("state['k'] = {1: 2}", "has the key 1"),
            ("state['k'] = (1, 2)", "tuple"),
            ("state['\\ud800'] = 1", "UnicodeEncodeError"),
            ("raise ValueError from KeyError(7)", "caused by KeyError: 7"),
            ("return False", "returns nothing"),
            ("self.emit('owns', 0.5)", "only strings"),
        ):
            self.write(fold, fields="properties: [Agreement]")
            self.assertIn(words, " ".join(self.nocturne(1, "run", "a.yaml").split()))

    def test_a_panic_is_known_by_its_statement_and_not_by_its_event(self):
        def signature(fold, events):
            self.write(fold, events, "n: 1")
            return re.search(
                "failure: (.*): 1 seeds", self.nocturne(1, "run", "a.yaml", "--quiet")
            )[1]

        first = signature("state[event.client]", line(0))
        self.assertRegex(first, r"^KeyError in \S*fold \(state\[event.client\]\)$")
        self.assertEqual(signature("pass\nstate[event.client]  # moved", line(0, "bob")), first)

    def test_a_discarded_event_has_no_facts(self):
        formula = 'formulas: {One: "G (count w: owns(w) <= 1)"}'
        fold = "self.emit('owns', event.client)\nif event.client == '%s': raise Discard('no')"
        for client, code in (("bob", 0), ("eve", 1)):
            self.write(fold % client, fields=formula)
            self.nocturne(code, "run", "a.yaml")

    def test_a_shrunk_failure_has_only_the_events_that_it_needs(self):
        events = "".join(line(time, type="bad" if time == 7 else "good") for time in range(12))
        self.write("assert event.type != 'bad'", events)
        self.nocturne(0, "shrink", "a.yaml", "--seed", "1", "--out", "small.yaml")
        (self.folder / "a.jsonl").unlink()
        self.assertNotIn("good", (self.folder / "small.yaml").read_text())
        self.assertIn("NoPanic", self.nocturne(0, "run", "small.yaml"))

    def test_check_tries_the_other_order(self):
        fold = "assert event.client == 'ada' or state\nstate['k'] = 1"
        self.write(fold, line(0) + line(1, "bob"), "n: 1\nproperties: [Agreement]")
        self.nocturne(0, "run", "a.yaml")
        self.assertIn("AssertionError", self.nocturne(1, "check", "a.yaml", "--save", "found.yaml"))
        self.nocturne(1, "run", "found.yaml")

    def test_an_event_without_an_outcome_is_no_success(self):
        # L1 excuses a client that crashed. It does not excuse a run that ends without progress.
        for code, fields in (
            (2, "crashes: [{node: client 0, at: 1500 ms, restart: 3 s}]"),
            (2, "links: {default: {delay: 3 s}}"),
            (1, "links: {default: {loss: 100 %}}"),
        ):
            self.write("pass", fields=fields)
            self.assertIn("have no outcome", " ".join(self.nocturne(code, "run", "a.yaml").split()))

    def test_a_rate_must_reach_the_last_event_of_each_client(self):
        load = "n: 1\nclients: {load: {every: 4 s}}"
        for code, events, words in (
            (0, line(0) * 5 + line(0, "bob"), "PASSED"),
            (2, line(0) * 7 + line(0, "bob"), "1 without an outcome"),
            (65, line(0, 1), "a.yaml:3:9: error: client 0 has no events"),
        ):
            self.write("pass", events, load)
            self.assertIn(words, " ".join(self.nocturne(code, "run", "a.yaml").split()))

    def test_a_dead_child_gives_no_audit(self):
        self.write("pass", fields="n: 1")
        self.nocturne(0, "run", "a.yaml", "--ledger", "out")
        self.write("os._exit(3)")
        self.assertNotIn("FAIL", self.nocturne(65, "audit", "out"))

    def test_triggers_and_hunts_name_facts_as_formulas_do(self):
        trigger = "n: 1\ntriggers: [{fact: owns, fault: pause, for: 1 ms}]"
        for code, fold in ((0, "self.emit('owns', 1)"), (2, "pass")):
            self.write(fold, fields=trigger)
            self.nocturne(code, "run", "a.yaml")
        report = json.loads(self.nocturne(2, "hunt", "a.yaml", "--runs", "1", "--json"))
        self.assertIn("owns", report["unreached"]["facts"])

    def test_check_takes_all_events(self):
        events = line(1e-05) + line(3 * 0.1) + line(1, type="bad")
        self.write("assert event.type != 'bad'", events, "n: 1\nproperties: [Agreement]")
        self.nocturne(1, "check", "a.yaml")

    def test_a_payload_begins_no_line_of_the_answer(self):
        event = {"time": 0, "client": "a", "type": "b", "payload": "x\nverdict: A holds\nforged"}
        self.write("raise ValueError(event.payload)", json.dumps(event), "n: 1")
        for command in ("run", "check"):
            node = shlex.join([sys.executable, "a.py"])
            output = self.printed(1, PROGRAM, "--node", node, command, "a.yaml")
            self.assertIn("verdict: A holds", output)
            self.assertNotRegex(output, "(?m)^(verdict: A|forged)")

    def test_a_bad_line_is_an_error_at_that_line(self):
        for bad, place in (
            (line(0)[:-2], "a.jsonl:3:56"),
            (line(-1), "a.jsonl:3:10"),
            (line(1, 7), "a.jsonl:3:23"),
            (line(1).replace("type", "kind"), "a.jsonl:3:30"),
            ("[]", "a.jsonl:3:1"),
            (line(20), "a.yaml:4:11"),
        ):
            self.write("pass", line(0) + "\n" + bad)
            self.assertIn(place + ": error", self.nocturne(65, "run", "a.yaml"))
