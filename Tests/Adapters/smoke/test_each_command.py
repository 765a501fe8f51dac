"""Each command works once from outside, in a process of its own. `.ci/run` runs these tests."""

import json
import re
import shlex

from support import ROOT, run
from test_end_to_end import PROGRAM, ProgramTest

FILES = {
    "fork.yaml": """
name: fork
system: signed-vote
unsafe: true
quorum: 2
seeds: 1..20
links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
formulas: {Agreement: "G (count v: decided(value: v) <= 1)"}
""",
    "vote.yaml": "{name: vote, system: signed-vote, seeds: 1..4}",
    "counter.yaml": """
name: counter
system: replicated-counter
n: 1
clients: {count: 1, lanes: 1, load: {rate: 1/s}}
links: {default: {delay: 100 ms}}
duration: 120 s
""",
    "log.yaml": "{name: log, system: nocturne, clients: {count: 1, load: {commands: 2}}}",
    "stale.edn": """
{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value nil}
""",
    "Count.tla": """---- MODULE Count ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
====
""",
    "Count.cfg": "INIT Init NEXT Next",
    "go/go.mod": "module hello\n\ngo 1.19\n",
    "go/main.go": "package main\n\nfunc main() {}\n",
}

# Each row has a command line, its exit code, and a path in its JSON with the value there. Later
# rows read what earlier ones have written.
DOCUMENTS = [
    ("run fork.yaml", 1, "cases.0.properties.0.verdict", "violated"),
    ("merge shards --out merged", 0, "cases.0.runs", 4),
    ("report merged", 0, "cases.0.runs", 4),
    ("results list --out merged", 0, "rows.0.seeds", 4),
    ("replay vote.yaml --seed 3", 0, "cases.0.each.0.seed", 3),
    ("hunt fork.yaml --runs 40 --fail-fast 1 --budget 5", 1, "violations.0.property", "Agreement"),
    ("shrink fork.yaml --budget 20 --out small.yaml", 0, "property", "Agreement"),
    ("run small.yaml", 0, "cases.0.properties.0.verdict", "violated"),
    ("capacity counter.yaml --latency reply.mean=2s --seeds 1..1", 0, "cases.0.met", True),
    ("check two-phase-commit --bounds managers=3 --property Consistent", 0, "distinct", 288),
    ("spec check Count.tla", 0, "distinct", 3),
    ("ltl equivalent 'F F p' 'F p'", 0, "equivalent", True),
    ("history check stale.edn", 1, "histories.0.verdict", "violated"),
    ("run log.yaml --ledger ledger", 0, "cases.0.load.completed", 2),
    ("audit ledger", 0, "events", 2),
    ("ledger ledger", 0, "command", "ledger"),
    ("claims FN-01", 0, "flaws.0.id", "FN-01"),
    ("list --systems", 0, "systems.0", "nocturne"),
]
# These print no JSON. Each row has a command line, and a name that it must print.
TEXTS = [
    ("new scenario mine", "mine.yaml"),
    ("build . --out ../built", ""),
    ("explain Agreement", "Agreement"),
    ("completion bash", "--seeds"),
    ("help run", "--seeds"),
    ("version", "nocturne"),
]


def value_at(path, document):
    for key in path.split("."):
        document = document[int(key) if key.isdigit() else key]
    return document


class CommandTests(ProgramTest):
    def setUp(self):
        super().setUp()
        for name, text in FILES.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(text)

    def test_the_commands_with_json(self):
        for shard in "1/2", "2/2":
            self.printed(0, PROGRAM, "run", "vote.yaml", "--shard", shard, "--out", "shards")
        for line, code, path, expected in DOCUMENTS:
            with self.subTest(line):
                result = run([PROGRAM, *shlex.split(line), "--json"], cwd=self.folder)
                self.assertEqual(result.returncode, code, result.stdout + result.stderr)
                self.assertEqual(value_at(path, json.loads(result.stdout)), expected)

    def test_the_other_commands(self):
        for line, name in TEXTS:
            with self.subTest(line):
                self.assertIn(name, self.printed(0, PROGRAM, *line.split(), cwd=self.folder / "go"))
        self.assertTrue((self.folder / "built").is_file())

    def test_an_edited_module_in_the_current_folder_is_the_one_that_is_checked(self):
        text = (ROOT / "specs/examples/VoteOnce/VoteOnce.tla").read_text()
        for code, guard in (0, "voted[r] = {}"), (1, "FALSE"):
            (self.folder / "VoteOnce.tla").write_text(text.replace("voted[r] = {}", guard))
            self.printed(code, PROGRAM, "run", "vote.yaml", "--spec")

    def test_no_reference_of_the_checkout_dangles(self):
        self.printed(0, PROGRAM, "spec", "xref", cwd=ROOT)

    def test_the_tables_have_each_command(self):
        usage = self.printed(0, PROGRAM, "help").partition("usage:")[2]
        tested = {row[0].split()[0] for row in DOCUMENTS + TEXTS}
        self.assertEqual(tested, set(re.findall(r"(?m)^  ([a-z]+)", usage)))
