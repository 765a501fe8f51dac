"""Nodes in async Swift, on the kernel for Linux programs."""

import json
import platform
import re
import shlex
import shutil
import tempfile
import unittest
from pathlib import Path

from support import ROOT, build_async, count, run
from test_end_to_end import PROGRAM, ProgramTest

HERE = Path(__file__).resolve().parent
FOLDER = ROOT / "Sources/Adapters/swift-async"
needs_swift = unittest.skipUnless(
    shutil.which("swiftc") and (platform.system(), platform.machine()) == ("Linux", "x86_64"),
    "Swift on x86-64",
)


def build(folder, *options, sources=None):
    return build_async(folder, "-g", *options, sources=sources or sorted(HERE.glob("*.swift")))


@needs_swift
class AsyncTests(ProgramTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.probe = build(folder.name)

    def nocturne(self, code, command, mode, *words, **fields):
        scenario = {"name": "t", "system": "probe", "n": 1, "duration": "1 s", **fields}
        (self.folder / "s.yaml").write_text(json.dumps(scenario))
        node = f"--node={shlex.quote(str(self.probe))} {mode}"
        return self.printed(code, PROGRAM, command, "s.yaml", node, *words)

    def lines(self, start, mode, *words, **fields):
        text = self.nocturne(0, "replay", mode, "--trace=log", *words, **fields)
        return re.findall(rf"(?m)  ({start} .*)", text)

    def signatures(self, mode):
        text = self.nocturne(1, "hunt", mode, "--runs=8", "--budget=1", "--json")
        return sorted(set(re.findall(r'"signature": ?"([^"]*)"', text)))

    def test_random_programs_of_tasks_repeat_and_end_as_they_do_natively(self):
        size = count(600, quick=60)
        expected = self.printed(0, self.probe, "native", str(size)).splitlines()
        self.assertEqual(len(set(expected)), size)
        for seed in ("--seed=1", "--seed=2"):
            self.assertEqual(
                self.lines("result", f"tasks {size}", seed, duration="1 min"), expected
            )
        self.nocturne(0, "run", f"tasks {size}", "--seeds=1..2", "--verify", duration="1 min")

    def test_the_seed_decides_the_order_of_jobs(self):
        orders = [self.lines("order", "order", f"--seed={seed}")[0] for seed in (1, 1, 2, 3, 4, 5)]
        self.assertEqual(orders[0], orders[1])
        self.assertGreater(len(set(orders)), 2)

    def test_a_pause_holds_one_task_and_the_others_go_on(self):
        pauses = [{"node": "replica 0", "at": "0 ms", "until": "500 ms", "task": 3}]
        text = self.nocturne(0, "replay", "order", "--trace=log", pauses=pauses)
        self.assertRegex(text, r"500\.000 ms  replica 0 +order")

    def test_a_task_may_block_and_the_main_actor_shares_the_order_of_the_main_queue(self):
        for seed in range(1, 7):
            lines = self.lines("main", "threads", f"--seed={seed}")
            self.assertEqual(lines, [f"main {index}" for index in range(7)])

    def test_a_stall_has_the_lines_at_which_the_tasks_wait(self):
        source = (HERE / "main.swift").read_text()
        line = source[: source.index('case "deadlock"')].count("\n") + 1
        text = self.nocturne(1, "run", "deadlock", formulas={"P": 'F saw(what: "it")'})
        self.assertRegex(text, rf"(?m)r0: main.swift:{line} in run$")
        self.assertRegex(text, rf"r0: main.swift:{line} in run < main.swift:\d+")

    def test_time_passes_for_a_task_that_only_yields(self):
        self.assertEqual(self.lines("has", "poll"), ["has polled"])

    def test_a_trap_and_an_uncaught_error_have_the_frames_of_their_cause(self):
        self.assertRegex(" ".join(self.signatures("trap")), r"^SIGILL in probe.Ledger.entry [^<]*$")
        found = [each.partition(" (")[0] for each in self.signatures("throw")]
        self.assertEqual(
            found, [f"Failure.{name} in probe.Ledger.refuse" for name in ("first", "second")]
        )

    def test_a_typed_throw_has_its_frames(self):
        self.assertRegex(self.signatures("typed")[0], r"^Failure.second in probe.refuseTyped")

    def test_a_cancelled_reader_does_not_end_the_inputs(self):
        self.assertEqual(self.lines("input", "timeout"), ["input true"] * 2)

    def test_a_mistake_is_a_panic_with_its_cause(self):
        for mistake, cause in {
            "lossy": "cannot be decoded from its own encoding",
            "store": "no 'typo' among its stores",
            "receiver": "no replica 7",
            "retract": "under 'lifetimes'",
            "spawn": "uncaught Failure",
        }.items():
            self.assertIn(cause, " ".join(self.nocturne(1, "run", f"mistake {mistake}").split()))

    def test_a_signature_does_not_depend_on_the_order_of_a_set(self):
        formulas = {"Good": "G !saw(isGood: false)", "Seen": "F saw(isGood: true)"}
        self.nocturne(0, "run", "rosters", n=3, formulas=formulas)

    def test_a_register_serves_clients_across_a_crash(self):
        fields = {
            "clients": {"count": 2, "load": {"model": "closed", "think": "20 ms"}},
            "crashes": [{"node": "replica 0", "at": "300 ms", "restart": "400 ms"}],
            "stores": {"log": {"delay": "2 ms"}},
            "unsafe": True,
        }
        text = self.nocturne(0, "run", "register", "--seeds=1..3", **fields)
        self.assertRegex(text, "holds .*Linearizable")

    def test_a_byzantine_node_changes_fields(self):
        self.nocturne(0, "run", "picks", n=4)
        byzantine = [{"nodes": "replica 0", "behaviours": [{"kind": "mutate", "chance": "100 %"}]}]
        text = self.nocturne(1, "run", "picks", "--seeds=1..4", n=4, byzantine=byzantine)
        self.assertIn("pickEntries", text)

    def test_it_can_be_the_client_of_a_server(self):
        (self.folder / "server.py").write_text(
            "import socket\n"
            "server = socket.create_server(('', 80))\n"
            "while True: server.accept()[0].send(bytes([7]))"
        )
        roles = {"s": {"args": ["-S", str(self.folder / "server.py")]}, "c": {"client": True}}
        options = ["--binary=s=/usr/bin/python3", f"--real={self.folder}"]
        formulas = {"Answered": "F saw(isGood: true)"}
        self.nocturne(0, "run", "client", *options, roles=roles, formulas=formulas)

    def test_a_hunt_finds_each_planted_bug_of_actors(self):
        formulas = {"Right": "G !saw(isGood: false)", "Ends": "F (exists g: saw(isGood: g))"}
        verdicts = dict.fromkeys(("reentrancy", "tasks", "group"), "Right violated")
        verdicts |= {"wake-up": "Ends presumably-violated", "resume": "NoPanic violated"}
        for bug, verdict in verdicts.items():
            options = ["--runs=600", "--fail-fast=1", "--budget=1"]
            text = self.nocturne(1, "hunt", f"bug {bug}", *options, formulas=formulas)
            self.assertIn(f"verdict: {verdict}", text)

    def test_twins_fork_an_optimised_signed_vote_only_if_it_votes_twice(self):
        self.probe = build(self.folder, "-O", sources=[FOLDER / "examples/SignedVote.swift"])
        fields = {
            "system": "signed-vote",
            "n": 4,
            "links": {"default": {"delay": {"uniform": ["1 ms", "20 ms"]}}},
            "formulas": {"Agreement": "G (count v: decided(value: v) <= 1)"},
        }
        self.nocturne(0, "hunt", "", "--runs=150", **fields)
        options = ["--set=parameters.votesOnce=false", "--strategy=twins", "--fail-fast=1"]
        text = self.nocturne(1, "hunt", "", "--runs=300", *options, **fields)
        self.assertIn("verdict: Agreement violated", text)

    def test_started_by_hand_it_asks_for_nocturne(self):
        result = run([self.probe, "order"])
        self.assertEqual(result.returncode, 64)
        self.assertIn("needs Nocturne", result.stderr)

    def test_without_the_executors_the_answer_says_that_only_threads_were_reordered(self):
        self.probe = build(self.folder, "-DNOCTURNE_DEFAULT_EXECUTORS")
        expected = self.printed(0, self.probe, "native", "20").splitlines()
        self.assertEqual(self.lines("result", "tasks 20"), expected)
        text = " ".join(self.nocturne(0, "run", "tasks 20", "--verify").split())
        self.assertIn("only threads were reordered", text)


@needs_swift
class TemplateTests(ProgramTest):
    def test_swift_test_finds_the_planted_bug_and_passes_its_fix(self):
        self.expect(0, PROGRAM, "new", "system", "Ballot", "--language=swift-async")
        test = ["swift", "test", "--package-path", "Ballot"]
        self.assertIn("OneLeader is violated", self.printed(1, *test))
        file = self.folder / "Ballot/Sources/Ballot/main.swift"
        late = r'( +try await node.persist\(term, to: "votes"\)\n)( +lastTerm = .*\n)'
        file.write_text(re.sub(late, r"\2\1", file.read_text()))
        self.printed(0, *test)
