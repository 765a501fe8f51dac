"""Go programs on the simulated runtime. It needs NOCTURNE, and tests the Go on the PATH."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from contextlib import suppress
from pathlib import Path

from support import runs

HERE = Path(__file__).resolve().parent
SAFE = ("--set", "properties=[Safe]")
FIRST_FAILURE = (*SAFE, "--fail-fast", "1")
QUICK_HUNT = (*FIRST_FAILURE, "--runs", "400", "--budget", "10")


class ProgramTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.node = cls.folder / "node"
        build = ["go", "run", "nocturne/build", "-buildvcs=false", "-o", cls.node, "."]
        subprocess.run(build, cwd=HERE, check=True)

    def nocturne(self, code, program, verb, *words, **variables):
        command = [os.environ["NOCTURNE"], verb, HERE / "probe.yaml", *words]
        result = subprocess.run(
            [*map(str, command), "--node", f"{self.node} {program}"],
            cwd=tempfile.mkdtemp(dir=self.folder),
            env={**os.environ, "NOCTURNE_RESULTS": "results", **variables},
            capture_output=True,
            text=True,
            timeout=120,
        )
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return " ".join((result.stdout + result.stderr).split())

    def test_only_the_seed_decides_a_run(self):
        def digest(seed, **variables):
            text = self.nocturne(0, "chance", "run", *SAFE, "--seed", seed, **variables)
            return re.search(r"digest: (\w+)", text)[1]

        digests = {
            digest("1", PADDING="x" * 99 * turn, GODEBUG="cpu.aes=off" * (turn % 2))
            for turn in range(int(os.getenv("NOCTURNE_REPEATS", "3")))
        }
        self.assertEqual(len(digests), 1)
        self.assertNotIn(digest("2"), digests)

    def test_no_fault_changes_the_bytes_of_a_stream(self):
        restarts = "assumes.replicas.recovers=true"
        self.nocturne(0, "echo", "hunt", *runs(60, quick=30), "--set", restarts)

    def test_a_short_partition_only_delays_a_stream(self):
        cut = "partitions=[{sides: [[replica 0], [replica 1]], from: 30 ms, until: 400 ms}]"
        self.nocturne(0, "echo", "run", "--set", cut, "--seeds", "1..5")

    def test_a_read_can_be_partial_and_the_run_shrinks(self):
        # The plain run fails at its first read. Only added faults give it steps to remove.
        words = ("--strategy", "swarm", "--seed", "2", "--runs", "9", "--budget", "40")
        text = self.nocturne(1, "shortRead", "hunt", *words, *SAFE)
        self.assertIn("Shrunk", text)

    def test_datagrams_arrive_or_get_lost(self):
        self.nocturne(0, "datagrams", "run")
        self.nocturne(1, "datagrams", "run", "--set", "links.default.loss=100 %")

    def test_nodes_that_seed_with_the_time_get_different_seeds(self):
        differ = 'formulas.Live="F (count v: saw(value: v) >= 2)"'
        self.nocturne(0, "clock", "run", "--set", differ, "--seeds", "1..3")

    def test_the_null_device_needs_no_files(self):
        self.nocturne(0, "null", "run")

    def test_goroutines_change_wherever_they_synchronise(self):
        for way in ("lock", "channel", "atomicType", "atomicFunction", "atomicPointer", "map"):
            with self.subTest(way):
                self.nocturne(1, f"lostUpdate {way}", "run", *FIRST_FAILURE, "--seeds", "1..20")

    def test_a_signal_can_come_before_its_wait(self):
        self.nocturne(1, "lostWakeUp", "run", *FIRST_FAILURE, "--seeds", "1..60")

    def test_a_goroutine_can_give_way_while_it_holds_a_lock(self):
        self.nocturne(1, "busyLock", "run", *FIRST_FAILURE, "--seeds", "1..30")

    def test_a_short_spin_is_no_busy_loop(self):
        self.nocturne(0, "spinLock", "run", "--seeds", "1..10")
        pause = "pauses=[{node: replica 0, at: 1 ms, until: 100 ms, task: 10}]"
        words = ["--seed", "1", "--set", pause, "--set", "n=1", "--trace", "text"]
        self.assertIn("a spinning goroutine", self.nocturne(0, "spinLock", "replay", *words))
        self.nocturne(1, "spinLock", "replay", *words, "--set", "formulas.Live='F[<=90ms] good'")
        self.nocturne(0, "spinLock", "hunt", *runs(60, quick=30))

    def test_a_report_shows_the_limits_of_a_pause(self):
        pause = "pauses=[{node: replica 0, at: 1 ms, until: 100 ms, task: 10}]"
        note = "can hide a race: main.spinLock"
        self.assertIn(note, self.nocturne(0, "spinLock", "run", "--seed", "1", "--set", pause))
        text = self.nocturne(0, "heavySpin", "hunt", "--strategy", "swarm", "--runs", "60")
        self.assertIn("can hide a race: main.heavySpin", text)
        self.assertIn("paused a task, but not every", text)

    def test_a_busy_wait_for_a_paused_goroutine_is_undecided(self):
        pause = "pauses=[{node: replica 0, at: 1 ms, until: 100 ms, task: 2}]"
        for program in ("busyWait 0", "busyWait 16777216"):
            with self.subTest(program):
                words = ["--seed", "1", "--node-timeout", "3 s"]
                self.nocturne(0, program, "run", *words)
                text = self.nocturne(2, program, "run", *words, "--set", pause)
                self.assertRegex(text, r"replica 0 is in a busy loop \(\w+.go:\d+\)")
        text = self.nocturne(2, "busyWait 0", "hunt", *QUICK_HUNT, "--node-timeout", "1 s")
        self.assertIn("replay: nocturne run", text)

    def test_a_pause_that_outlasts_the_run_hides_no_busy_loop(self):
        pause = "pauses=[{node: replica 0, at: 1 ms, until: 900 s, task: 10}]"
        text = self.nocturne(2, "spinLock", "run", *SAFE, "--seed", "1", "--set", pause)
        self.assertIn("held back to the end", text)
        self.nocturne(2, "spinLock", "hunt", *SAFE, "--runs", "1", "--set", pause)
        crash = "crashes=[{node: replica 0, at: 50 ms, restart: 60 ms}]"
        words = ["--set", pause.replace("900 s", "55 ms"), "--set", crash]
        words += ["--set", "assumes.replicas.recovers=true"]
        self.nocturne(2, "spinLock", "run", *SAFE, "--seed", "1", *words)

    def test_a_hunt_finds_a_sleep_that_stands_for_synchronisation(self):
        programs = [f"oversleep {way}" for way in ("channel", "atomicFunction", "map")]
        for program in [*programs, "lateClose", "lateFile", "secondVisit"]:
            with self.subTest(program):
                self.nocturne(1, program, "hunt", *QUICK_HUNT)
        restarts = ["--set", "assumes.replicas.recovers=true"]
        self.nocturne(1, "slowRecovery", "hunt", *QUICK_HUNT, *restarts)

    def test_a_timer_can_fire_before_the_next_operation(self):
        self.nocturne(1, "earlyTimer 0s", "run", *FIRST_FAILURE, "--seeds", "1..30")
        self.nocturne(1, "earlyTimer 1ms", "hunt", *QUICK_HUNT)

    def test_a_pause_outlasts_a_restart(self):
        words = [*SAFE, "--set", "assumes.replicas.recovers=true"]
        words += ["--set", "crashes=[{node: replica 0, at: 50 ms, restart: 70 ms}]"]
        pause = "pauses=[{node: replica 0, at: 60 ms, until: 200 ms, task: 2}]"
        self.nocturne(1, "oversleep atomicType", "run", *words, "--set", pause)
        pause = "triggers=[{fact: good, nodes: replica 0, fault: pause, task: 2, for: 200 ms}]"
        self.nocturne(1, "oversleep atomicType", "run", *words, "--set", pause)

    def test_a_pause_without_effect_changes_no_choice(self):
        def seen(*tasks):
            pauses = ", ".join(f"{{node: all, at: 1 ms, until: 70 ms, task: {n}}}" for n in tasks)
            words = ["--seed", "1", "--set", f"pauses=[{pauses}]", "--trace", "text"]
            words += ["--set", "requireCoverage=false", "--set", "duration=300 ms"]
            return re.findall(r"saw\(.*?\)", self.nocturne(0, "dice", "replay", *SAFE, *words))

        self.assertTrue(seen())
        self.assertEqual(seen(), seen(998, 999))

    def test_a_requested_collection_runs_the_finalizers(self):
        self.nocturne(0, "finalizer", "run")

    def test_a_pause_stops_one_goroutine(self):
        def run(code, fault, *words):
            return self.nocturne(code, "lease", "replay", "--seed", "1", "--set", fault, *words)

        pause = "pauses=[{node: replica 0, at: 1 ms, until: 130 ms%s}]"
        run(0, pause % "")
        run(0, pause % ", task: 2")
        text = run(1, pause % ", task: 6", "--trace", "text")
        self.assertRegex(text, r"pause a task.*paused: a goroutine in main.lease \(main.go:\d+\)")
        run(1, "triggers=[{fact: good, nth: 3, fault: pause, task: 6, for: 130 ms}]")
        run(0, pause % ", task: 6", "--set", "liveness={after: 60 ms}")
        self.nocturne(2, "lease", "run", "--set", pause % ", task: 99")
        outside = ["--set", "n=3", "--set", "liveness={after: 60 ms, core: replicas 1..2}"]
        run(0, pause % ", task: 6", *outside)
        self.assertIn("must end", run(65, "triggers=[{fact: good, fault: pause, task: 6}]"))

    def test_a_hunt_raises_no_alarm_by_pausing_goroutines(self):
        self.nocturne(0, "lockedLease", "hunt", *runs(60, quick=30), *SAFE, "--set", "n=1")

    def test_only_the_pause_that_matters_stays(self):
        pauses = [f"{{node: replica 0, at: 1 ms, until: 130 ms, task: {n}}}" for n in (1, 6, 12)]
        words = ["--seed", "1", "--set", f"pauses=[{', '.join(pauses)}]", *SAFE]
        self.nocturne(0, "lease", "shrink", *words, "--out", self.folder / "small.yaml")
        fields = (self.folder / "small.yaml").read_text().partition("\nname:")[2]
        self.assertEqual(re.findall(r"task: (\d+)", fields), ["6"])

    def test_package_os_meets_a_power_loss(self):
        words = ["--seeds", "1..40", "--set", "stores.files.delay=1 ms"]
        words += ["--set", "crashes=[{node: replicas, at: 100 ms, restart: 200 ms}]"]
        self.nocturne(0, "files", "run", *words)
        text = self.nocturne(1, "filesNoSync", "run", *words, "--fail-fast", "1")
        self.assertIn("Safe is violated", text)

    def test_a_failed_request_must_have_no_effect(self):
        clients = "clients={count: 3, mix: {read: 1, write: 1}, load: {model: closed, commands: 6}}"
        words = ["--seeds", "1..10", "--set", "properties=[Linearizable]", "--set", clients]
        words += ["--set", "links.default.duplicate=30 %", "--set", "duration=60 s"]
        self.nocturne(0, "unknown", "run", *words)
        self.nocturne(1, "failed", "run", *words, "--fail-fast", "1")

    def test_failures_are_named(self):
        self.assertIn("nil map (main.go:", self.nocturne(1, "panic", "run", *SAFE))
        self.assertIn("exited with code 3", self.nocturne(1, "exit", "run", *SAFE))
        text = self.nocturne(1, "busy", "run", *SAFE, "--node-timeout", "1 s", "--verbose")
        self.assertRegex(text, "busy loop.*main.spin")
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                self.assertNotEqual((process / "exe").readlink(), self.node)

    def test_each_way_to_fail_has_its_own_signature(self):
        for program in ("failures", "failingSteps"):
            words = ("--seeds", "1..50", "--set", "n=1", "--quiet")
            text = self.nocturne(1, program, "run", *SAFE, *words)
            found = re.findall(r"failure: (.*?) in (\S+) .*? seeds, first", text)
            self.assertCountEqual(
                found,
                [
                    ("wal damaged", "main.must[...]"),
                    ("wal damaged", "main.must[...]"),
                    ("exit 1: record is short", "main.fail"),
                    ("exit 1: record is damaged", "main.fail"),
                    ("entry is missing", "main.fail"),
                    ("exit 3", "main.fail"),
                    ("fatal error sync unlock of unlocked mutex", "main.fail"),
                    ("fatal error stack overflow", "main.recurse"),
                    ("fatal error out of memory", "main.fail"),
                    ("runtime error index out of range with length", "main.fail"),
                ],
            )
            self.assertIn("exit 3 in main.fail (+12) < ", text)

    def test_what_would_be_silently_wrong_is_refused_by_name(self):
        for program, name in [("write", "a real write to escaped"), ("mmap", "an mmap at a fixed")]:
            self.assertIn("cannot simulate: " + name, self.nocturne(65, program, "run"))

    def test_check_says_why_it_cannot_work(self):
        self.assertIn("a whole process", self.nocturne(65, "datagrams", "check"))
