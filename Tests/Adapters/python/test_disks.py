"""Nocturne's files behind the sandbox: real files as the oracle, crashes, and disk errors."""

import re
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

import random_file_calls
import test_verdicts
from support import count, runs

NODE = """
    sandbox("lib")
    def on_start(self, ctx):
        import lib
        lib.start(ctx)
"""
# A node emits `good` when it has saved its data, and `blink` if it starts without them.
DURABLE = 'formulas: {P: "G (blink(at: 0) -> !good)"}\n'
CRASHES = """
stores: {files: {delay: 4 ms}}
crashes: [{node: replica 0, at: 10 ms, restart: 100 ms}, {node: replica 0, at: 200 ms, restart: 300 ms}]
draw: {crashes.0.at: {between: [1 ms, 25 ms]}}
seeds: 1..100
"""
SEEDS = f"1..{count(100, quick=30)}"
CHECK = "check: {budgets: {crash: 2, restart: 2}}\n"
REPLACE = """
def start(ctx):
    if not os.path.exists("state"):
        ctx.emit("blink", 0)
        descriptor, name = tempfile.mkstemp(dir=".")
        with open(descriptor, "w") as file:
            file.write("ab")
            file.flush()
            os.fsync(descriptor)
        os.replace(name, "state")
    ctx.files.fsync_folder()
    assert open("state").read() == "ab"
    ctx.emit("good")
"""
LOG = """
RECORD = b"x" * 2000
def start(ctx):
    with open("log", "a+b", 0) as file:
        file.seek(0)
        data = file.read()
        if not (IS_WHOLE):
            ctx.emit("blink", 0)
            file.truncate(0)
            file.write(data := RECORD)
        os.fsync(file)
    assert data == RECORD
    ctx.emit("good")
"""


class DiskTests(test_verdicts.NodeTest):
    def library(self, source, fields=""):
        (self.folder / "lib.py").write_text(textwrap.dedent(source) + "\nimport mmap, os, tempfile")
        self.write(NODE, "n: 1\nduration: 1 s\n" + fields, "files=True, fault_model='crash'")

    def command(self, code, command, *words):
        return self.text(code, command, "n.yaml", *words)

    def is_found_and_replayed(self):
        output = self.command(1, "check", "--verbose", "--save", "saved.yaml")
        self.assertIn("is violated, as expected", self.text(0, "run", "saved.yaml"))
        (self.folder / "saved.yaml").unlink()
        return output

    @unittest.skipUnless(sys.platform == "linux", "the errors are those of Linux")
    def test_random_calls_agree_with_real_files_also_after_a_process_crash(self):
        seeds = range(50)
        with tempfile.TemporaryDirectory() as folder:
            expected = [random_file_calls.results(folder, seed) for seed in seeds]
        source = Path(random_file_calls.__file__).read_text() + textwrap.dedent(f"""
            def start(ctx):
                for seed, real in list(enumerate({expected!a}))[ctx.me :: ctx.n]:
                    if not os.path.exists(str(seed)):
                        for pair in zip(results(".", seed), real):
                            assert pair[0] == pair[1], (seed, pair)
                    assert contents(str(seed)) == real[-1]
            """)
        crash = "crashes: [{node: replicas, at: 800 ms, restart: 900 ms}]\n"
        self.library(
            source, crash + "assumes: {storage: process-crash}\nstores: {files: {delay: 1 us}}"
        )
        self.command(0, "run", "--set", "n=31")

    def test_other_calls_are_refused_by_name(self):
        for call, name in [
            ("os.symlink('a', 'b')", "os.symlink"),
            ("os.mkdir('a', dir_fd=7)", "folder with a descriptor of the machine"),
            ("open('/dev/tty')", "/dev/tty"),
            ("mmap.mmap(7, 8, mmap.MAP_PRIVATE)", "mmap that is private"),
        ]:
            self.library(f"def start(ctx): {call}")
            self.assertRegex(self.command(1, "run"), "the sandbox (has no|lacks) " + name)

    def test_correct_code_raises_no_alarm(self):
        for source in (REPLACE, LOG.replace("IS_WHOLE", "data == RECORD")):
            self.library(source, DURABLE + CRASHES)
            self.command(0, "run", "--seeds", SEEDS)
            self.library(source, DURABLE + CHECK)
            self.command(0, "hunt", *runs(40, quick=20))
            self.command(0 if source == REPLACE else 2, "check")
            text = self.command(0, "check", "--set", "check.files=sampled")
            self.assertEqual("only some outcomes of a power loss" in text, source != REPLACE)

    def test_each_missing_sync_is_found_by_default(self):
        for sync, loss in [
            ("os.fsync(descriptor)", "'state'"),
            ("ctx.files.fsync_folder()", "rename"),
        ]:
            self.library(REPLACE.replace(sync, ""), DURABLE + CHECK)
            self.assertRegex(self.is_found_and_replayed(), f"files: power loss.*lost: .*{loss}")
            self.command(1, "hunt", "--runs", "60", "--fail-fast", "1", "--budget", "20")
            self.command(0, "check", "--set", "assumes.storage=process-crash")
            self.command(0, "check", "--set", "parameters.powerLoss=false")

    def test_a_saved_failure_and_its_summary_name_the_power_loss(self):
        self.library(REPLACE.replace("ctx.files.fsync_folder()", ""), DURABLE + CHECK)
        report = self.json(1, "hunt", "n.yaml", "--runs", "60", "--fail-fast", "1")
        saved = self.folder / report["violations"][0]["saved"]
        for text in (saved.read_text(), self.text(0, "replay", str(saved))):
            self.assertIn("restarts after a power loss; lost: ", text)

    def test_a_power_loss_can_follow_a_process_crash(self):
        source = REPLACE.replace("ctx.files.fsync_folder", "    ctx.files.fsync_folder")
        self.library(source, DURABLE + CHECK)
        self.assertRegex(self.is_found_and_replayed(), "files: process crash.*files: power loss")
        self.command(0, "check", "--set", "assumes.storage=power-loss")

    def test_a_power_loss_leaves_zeros_and_holes(self):
        for is_whole in ("len(data) == 2000", "data[1999:] == b'x'"):
            self.library(LOG.replace("IS_WHOLE", is_whole), CHECK)
            self.assertIn("of 'log' are zeros", self.is_found_and_replayed())
            self.library(LOG.replace("IS_WHOLE", is_whole), CRASHES.replace("1 ms, 25", "9 ms, 11"))
            seed = re.search(r"--seed (\d+)", self.command(1, "run", "--fail-fast", "1"))[1]
        self.command(0, "shrink", "--seed", seed)

    def test_a_crash_leaves_an_empty_file_that_cannot_be_mapped(self):
        source = """
            def start(ctx):
                if not os.path.exists("journal"): open("journal", "w").write("x")
                mmap.mmap(os.open("journal", os.O_RDWR), 0)
            """
        self.library(source, CRASHES)
        self.assertIn("cannot mmap an empty file", self.command(1, "run", "--fail-fast", "1"))

    def test_a_mapping_does_not_append(self):
        source = """
            def start(ctx):
                with open("a", "a+b", 0) as file:
                    file.write(b"ab")
                    mmap.mmap(file.fileno(), 0)[:1] = b"x"
                assert open("a").read() == "xb"
            """
        self.library(source)
        self.command(0, "run")

    def test_large_files(self):
        source = """
            def start(ctx):
                file, data = os.open("log", os.O_RDWR | os.O_CREAT), b"abc" * SIZE
                os.ftruncate(file, 1 << 40)
                os.pwrite(file, data, 1 << 39)
                assert os.pread(file, len(data) + 1, 1 << 39) == data + bytes(1)
            """
        self.library(source.replace("SIZE", "2"), CRASHES)
        self.command(0, "run", "--seeds", SEEDS)
        self.library(source.replace("SIZE", "400_000"))
        self.command(0, "run")

    def test_a_disk_error_reaches_the_caller(self):
        for kind in ("unavailable", "falseFailure"):
            self.library(REPLACE, f"stores: {{files: {{faults: [{{kind: {kind}}}]}}}}")
            self.assertIn("Input/output error", self.command(1, "run"))
        self.command(0, "shrink", "--seed", "1")
        careless = "try: os.fsync(descriptor)\n            except OSError: os.fsync(descriptor)"
        guard = "\nsave = start\ndef start(ctx):\n    try: save(ctx)\n    except OSError: pass\n"
        fields = DURABLE + "check: {budgets: {crash: 1, restart: 1, store: 1}}"
        self.library(REPLACE + guard, fields)
        self.command(0, "check")
        self.command(0, "hunt", "--runs", "60", "--set", "assumes.storage=[power-loss, io-errors]")
        self.library(REPLACE.replace("os.fsync(descriptor)", careless) + guard, fields)
        self.assertIn("sync 'tmp0': EIO", self.is_found_and_replayed())

    def test_disk_errors_share_the_budget(self):
        source = """
            def start(ctx):
                try: os.mkdir("a")
                except OSError: ctx.emit("chose", ctx.me)
            """
        for budget, code in [(1, 0), (2, 1)]:
            self.library(
                source, test_verdicts.ONE_VALUE + f"check: {{budgets: {{store: {budget}}}}}"
            )
            self.command(code, "check", "--set", "n=3")

    def test_the_seed_orders_a_folder(self):
        source = """
            def start(ctx):
                for name in "abcde": os.mkdir(name)
                assert os.listdir() == OTHER
            """
        self.library(source.replace("OTHER", "list('abcde')"), "seeds: 1..10")
        self.command(1, "run")
        self.is_found_and_replayed()
        self.library(source.replace("OTHER", "os.listdir()"))
        self.assertIn("only some orders of a folder's names", self.command(2, "check"))

    def test_the_tickets_of_other_stores_count_the_files_changes(self):
        node = """
    def on_start(self, ctx):
        ctx.files.open("a", "a").write("x")
        self.ticket = ctx.write("disk", 1)
    def on_stored(self, ctx, ticket): assert ticket == self.ticket
"""
        self.write(node, "n: 1\n" + CHECK, "files=True")
        self.command(0, "check")
