"""A library in the sandbox, behind the program: it gets the node's world, or is refused."""

import textwrap

import test_verdicts
from support import run

HELPER = """
import calendar, collections, functools, sched, time, timeit
from datetime import date, datetime
class Moment(datetime): pass
START, bound = time.time_ns(), Moment.utcnow
from time import time as plain
class Clock:
    shared, wrapped = time.time, staticmethod(time.time)
    def __init__(self): self.now = time.time
class Slotted:
    __slots__ = ("now", "empty")
def make(now): return lambda: now()
clock, slotted, closure, partial = Clock(), Slotted(), make(time.time), functools.partial(time.time)
slotted.now = time.time
nested = collections.namedtuple("T", "a")(({"b": [(time.time,)]},))
def readings(default=time.time, *, named=time.time):
    yield from (plain(), clock.now(), clock.shared(), clock.wrapped(), slotted.now(), closure())
    yield from (partial(), nested.a[0]["b"][0][0](), default(), named())
    # The monotonic clock has another origin.
    yield from (now - 10**6 + 1893456000 for now in (timeit.default_timer(), sched.scheduler().timefunc()))
    yield from (calendar.timegm(time.gmtime()), START / 10**9)
    yield from (datetime.now().timestamp(), bound().timestamp(), datetime.today().timestamp())
    assert type(datetime.now().date()) is date
"""


class SandboxTests(test_verdicts.NodeTest):
    def with_library(self, code, source, fields, *words, first="", trusted=()):
        (self.folder / "lib.py").write_text(textwrap.dedent(source))
        node = f"""
    {first}
    sandbox("lib", trusted={trusted})
    def on_start(self, ctx):
        import lib
        ctx.emit("chose", lib.start())
"""
        self.write(node, test_verdicts.ONE_VALUE + textwrap.dedent(fields), "files=True")
        return self.text(code, *words, "n.yaml")

    def test_only_a_power_loss_exposes_a_missing_fsync(self):
        source = """
            import os, random
            def start():
                if not os.path.exists("id"):
                    with open("id.tmp", "w") as file:
                        file.write(str(random.randrange(1000)))
                        file.flush()
                        SYNC
                    os.rename("id.tmp", "id")
                    SYNC_FOLDER
                return int(open("id").read() or 0)
            """
        fields = """
            n: 1
            seeds: 1..20
            crashes: [{node: replica 0, at: 50 ms, restart: 60 ms}]
            """
        gentle = ["run", "--set", "assumes.storage=process-crash"]
        careless = source.replace("SYNC_FOLDER", "").replace("SYNC", "")
        careful = source.replace("SYNC_FOLDER", 'os.fsync(os.open(".", os.O_RDONLY))')
        self.with_library(0, careless, fields, *gentle)
        self.with_library(1, careless, fields, "run")
        self.with_library(0, careful.replace("SYNC", "os.fsync(file.fileno())"), fields, "run")

    def test_the_clock_advances_within_a_step(self):
        source = """
            from time import monotonic, sleep
            def start():
                begin = monotonic()
                while monotonic() - begin < 0.1: pass
                sleep(0.1)
                return 1
            """
        fields = "n: 1\nexpect: {P: holds}"
        self.with_library(0, source, fields, "run")
        for bound, code in [("199ms", 1), ("202ms", 0)]:
            late = f'formulas.Q="F[<={bound}] chose(value: 1)"'
            self.with_library(code, source, fields, "run", "--set", late)

    def test_a_package_that_the_library_calls_has_the_nodes_clock(self):
        (self.folder / "helper.py").write_text(HELPER)
        source = """
            import helper
            def start():
                for index, now in enumerate(helper.readings()): assert 0 <= now - 1893456000 < 1, index
                return 1
            """
        self.with_library(0, source, "n: 1", "run")
        # The helper may be older than the sandbox, and hold the real clock.
        (self.folder / "helper.py").write_text(
            HELPER.replace("time.time_ns()", "1893456000 * 10**9")
        )
        self.with_library(0, source, "n: 1", "run", first="import helper", trusted=["helper"])
        early = self.with_library(65, source, "n: 1", "run", first="import helper")
        self.assertIn("helper was imported outside the sandbox", early)

    def test_a_late_import_has_a_fixed_time_and_fixed_numbers(self):
        late = (
            "import contextlib, queue, random, time\nSTART, NUMBER = time.time(), random.random()\n"
        )
        late += "with contextlib.suppress(queue.Empty): queue.Queue().get(timeout=100)\n"
        (self.folder / "late.py").write_text(late)
        for statement in ("import late", "late = importlib.import_module('late')"):
            source = f"import importlib\ndef start():\n {statement}\n assert late.START == 1893456000\n return int(late.NUMBER * 99)\n"
            self.with_library(0, source, "n: 2", "run", "--verify")
        (self.folder / "late.py").write_text("")
        self.assertIn(
            "late was imported outside",
            self.with_library(1, source, "n: 1", "run", first="import late"),
        )

    def test_a_timed_wait_takes_the_nodes_time(self):
        source = """
            import contextlib, queue, threading, time
            def start():
                assert not threading.Event().wait(100) and not threading.Event().wait(-1)
                with contextlib.suppress(queue.Empty): queue.SimpleQueue().get(timeout=100)
                lock = threading.Lock()
                assert lock.acquire(timeout=1) and not lock.acquire(timeout=50)
                assert 250 <= time.time() - 1893456000 < 251
                return 1
            """
        self.with_library(0, source, "n: 1\nduration: 300 s", "run")

    def test_what_could_read_the_real_clock_is_refused(self):
        for helper, use, reason in [
            ("from threading import Timer", "helper.Timer(2, int).start()", "no threads"),
            ("import threading\nthreading.Thread().start()", "0", "no threads"),
            (
                "from logging.handlers import QueueListener",
                "helper.QueueListener(0).start()",
                "no threads",
            ),
            ("from importlib import import_module", "helper.import_module('sqlite3')", "compiled"),
            ("from signal import alarm", "helper.alarm(9)", "signal.alarm"),
            ("from uuid import uuid1", "helper.uuid1()", "uuid1"),
            ("import sqlite3", "0", "trusted=['sqlite3']"),
            ("import ctypes\nnow = ctypes.CDLL(None).time", "0", "trusted=['ctypes']"),
            (
                "def now():\n try: import ctypes\n except Exception: pass",
                "helper.now()",
                "compiled",
            ),
        ]:
            (self.folder / "helper.py").write_text(helper + "\n")
            source = f"import helper\ndef start(): {use}; return 1\n"
            with self.subTest(reason):
                # A refusal at the import ends the child.
                output = self.with_library(65 if use == "0" else 1, source, "n: 1", "run")
                self.assertIn(reason, " ".join(output.split()))
        early = self.with_library(65, "", "n: 1", "run", first="import lib")
        self.assertIn("imported outside the sandbox", early)

    def test_a_call_to_the_machine_panics_even_if_it_is_caught(self):
        source = """
            import os
            def start():
                try: os.fork()
                except Exception: return 1
            """
        self.assertIn("the sandbox has no os.fork", self.with_library(1, source, "n: 1", "run"))

    def test_no_source_of_random_numbers_escapes_a_proof(self):
        sources = {
            "_own = random.Random()": "_own.randrange(10**6)",
            "_draw = random.Random().random": "int(_draw() * 10**6)",
            "import secrets": "secrets.randbelow(10**6)",
            "import uuid": "uuid.uuid4().int % 10**6",
        }
        fields = "n: 1\ncheck: {timers: 0}\n"
        for setup, draw in sources.items():
            source = f"import random\n{setup}\ndef start(): return {draw}\n"
            with self.subTest(draw):
                self.with_library(0, source, fields, "run", "--verify")
                result = run(self.words("check", "n.yaml"), cwd=self.folder, NOCTURNE=None)
                self.assertNotIn(result.returncode, (0, 1), result.stdout)
        hidden = "import collections, random\n_own = collections.deque([random.Random()])\ndef start(): return _own[0].randrange(1)\n"
        self.assertIn("does not control", self.with_library(1, hidden, fields, "run"))
