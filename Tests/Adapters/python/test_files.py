"""Files and the sandbox. The real file system is the oracle for a node that does not crash."""

import pickle
import random
import sys
import tempfile
import textwrap
import types
import unittest
from pathlib import Path

import test_verdicts
from support import run

from nocturne import sandbox
from nocturne.testing import TestContext

NODE = "from nocturne import *\nclass N(Node): pass\nserve(N, 'n', files=True)\n"
HELPER = """
import calendar, collections, functools, sched, time, timeit
from time import time as plain
class Clock:
    shared, wrapped = time.time, staticmethod(time.time)
    def __init__(self): self.now = time.time
class Slotted:
    __slots__ = ("now", "empty")
def make(now): return lambda: now()
clock, slotted, closure, partial = Clock(), Slotted(), make(time.time), functools.partial(time.time)
slotted.now = time.monotonic
nested = collections.namedtuple("T", "a")(({"b": [(time.time,)]},))
def readings(default=time.time, *, named=time.time):
    yield from (plain(), clock.now(), clock.shared(), clock.wrapped(), slotted.now(), closure())
    yield from (partial(), nested.a[0]["b"][0][0](), default(), named(), timeit.default_timer())
    yield from (sched.scheduler().timefunc(), calendar.timegm(time.gmtime()))
"""
LIBRARY = """
import os, random, time
from os import replace

def act(folder, action, name, other, offset, data):
    name, other = os.path.join(folder, name), os.path.join(folder, other)
    try:
        if action == "rename": return replace(name, other)
        if action in ("remove", "mkdir", "makedirs", "rmdir"): return getattr(os, action)(name)
        if action == "list": return sorted(os.listdir(folder)), os.path.exists(name)
        if action == "inside": return sorted(os.listdir(name))
        if action == "size": return os.path.isdir(name) or os.path.getsize(name)
        with open(name, action) as file:
            if action == "rb": return file.read()
            file.seek(offset)
            file.write(data) if data else file.truncate()
            file.flush()
            os.fsync(file.fileno())
            return file.tell()
    except OSError as error:
        return type(error)
"""
HIDDEN = """
import dataclasses, functools, os, time

TABLE = {"clocks": [time.time, (functools.partial(time.time),)]}

class Holder:
    def __init__(self): self.clock = time.time

HOLDER = Holder()

@dataclasses.dataclass
class Lease:
    start: float = dataclasses.field(default_factory=time.time)
    clock = time.time
    def readings(self, first=time.time, *, second=time.time):
        import time
        from time import time as third
        listed, (partial,) = TABLE["clocks"]
        return listed(), partial(), self.start, HOLDER.clock(), self.clock(), first(), second(), third(), time.time()

def save():
    before = os.path.isdir("data")
    os.makedirs("data")
    os.fsync(os.open("data", os.O_RDONLY))
    os.write(os.open("data/log", os.O_WRONLY | os.O_CREAT | os.O_SYNC), b"kept")
    return before, os.path.exists("data")
"""


def library(name):
    module = sys.modules[name] = types.ModuleType(name)
    exec(LIBRARY, vars(module))
    return module


class Draws:
    """Endless answers for `choose`. Each is taken modulo the number of options."""

    def __init__(self, seed):
        self.random = random.Random(seed)

    def __iter__(self):
        return iter(lambda: self.random.randrange(720), None)


class FileTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        (self.folder / "n.py").write_text(NODE)

    def context(self, log=(), choices=(), power_loss=False):
        parameters = {"powerLoss": power_loss}
        node = self.folder / "n.py"
        return TestContext(node, durable={"files": log}, parameters=parameters, choices=choices)

    def contents(self, ctx):
        names = [name for name in ctx.files._names if not name.endswith("/")]
        return {name: ctx.files.open(name, "rb").read() for name in names}

    def test_random_operations_agree_with_real_files(self):
        real, simulated = library("real"), library("simulated")
        sandbox(simulated)
        actions = ["rename", "remove", "list", "size", "rb", "wb", "ab", "xb", "r+b", "w+b"]
        actions += ["mkdir", "makedirs", "rmdir", "inside"]
        names = ["a", "b", "c", "a", "b", "a/b", "b/a", "a/b/c"]
        for seed in range(300):
            draw, ctx, log = random.Random(seed), self.context(), []
            (folder := self.folder / str(seed)).mkdir()
            for _ in range(30):
                step = draw.choice(actions), *draw.choices(names, k=2), draw.randrange(6)
                step += (draw.randbytes(draw.randrange(4)),)
                self.assertEqual(simulated.act(".", *step), real.act(folder, *step), (seed, step))
                if draw.random() < 0.2:
                    # A repeated write leaves its record twice.
                    log += [record for _, record in ctx.writes for _ in range(draw.randint(1, 2))]
                    ctx = self.context(log)
            paths = filter(Path.is_file, folder.rglob("*"))
            expected = {str(path.relative_to(folder)): path.read_bytes() for path in paths}
            self.assertEqual(self.contents(ctx), expected)

    def outcomes(self, action):
        """Everything that a power loss can leave. A second one must change nothing."""
        ctx, found = self.context(), set()
        action(ctx.files)
        log = [record for _, record in ctx.writes]
        for seed in range(300):
            after = self.context(log, Draws(seed), power_loss=True)
            contents = self.contents(after)
            again = self.context(log + [r for _, r in after.writes], Draws(seed + 1000), power_loss=True)
            self.assertEqual(self.contents(again), contents)
            found.add(contents.get("data"))
        return found

    def test_a_power_loss_keeps_what_was_synced(self):
        def replace(files, syncs):
            for name, data, is_synced in [("data", b"old", True), ("new", b"new", syncs)]:
                with files.open(name, "wb", 0) as file:
                    file.write(data)
                    if is_synced:
                        files.fsync(file)
            files.rename("new", "data")

        self.assertEqual(self.outcomes(lambda files: replace(files, True)), {b"old", b"new"})
        torn = {b"old", b"new", b"ne", b"n", b""}
        self.assertEqual(self.outcomes(lambda files: replace(files, False)), torn)

    def test_hidden_clocks_folders_and_synchronous_writes(self):
        module = sys.modules["hidden"] = types.ModuleType("hidden")
        exec(HIDDEN, vars(module))
        sandbox(module)
        ctx = self.context()
        for reading in module.Lease().readings():
            self.assertAlmostEqual(reading, 10**9, places=2)
        self.assertEqual(module.save(), (False, True))
        log = [record for _, record in ctx.writes]
        for seed in range(20):
            files = self.context(log, Draws(seed), power_loss=True).files
            self.assertEqual(files.open("data/log", "rb").read(), b"kept")

    def test_pathlib_and_datetime_cannot_reach_the_machine(self):
        module = sys.modules["modern"] = types.ModuleType("modern")
        exec("import datetime\nfrom pathlib import Path\nfrom stat import S_ISDIR\nHOME = Path('/')", vars(module))
        sandbox(module)
        self.context()
        self.assertEqual((module.Path("a") / "b.txt").suffix, ".txt")
        self.assertIsInstance(Path("a"), module.Path)
        self.assertFalse(module.S_ISDIR(0))
        for value in (module.Path("a"), module.datetime.datetime(2020, 1, 1)):
            self.assertEqual(pickle.loads(pickle.dumps(value)), value)
        for reach in (module.datetime.datetime.now, (module.Path("a") / "b").chmod, module.HOME.resolve):
            with self.assertRaisesRegex(NotImplementedError, "the sandbox has no"):
                reach()

    def test_pathlib_agrees_with_real_files(self):
        source = """
            import os
            from pathlib import Path
            def act(root):
                folder = Path(root) / "data"
                folder.mkdir(parents=True, exist_ok=True)
                (folder / "new").write_text("é", encoding="utf-8")
                path = (folder / "new").replace(folder / "log")
                with path.open("ab") as file:
                    file.write(b"x")
                (folder / "none").unlink(missing_ok=True)
                names = [each.name for each in folder.iterdir()]
                kinds = path.is_file(), path.is_dir(), folder.exists(), (folder / "new").exists()
                return names, kinds, path.read_bytes(), path.stat().st_size, os.stat(path).st_size
        """
        real, simulated = types.ModuleType("paths"), types.ModuleType("simulated_paths")
        for module in (real, simulated):
            exec(textwrap.dedent(source), vars(sys.modules.setdefault(module.__name__, module)))
        sandbox(simulated)
        self.context()
        self.assertEqual(simulated.act("."), real.act(self.folder))

    def test_temporary_files_are_simulated_and_other_ways_to_the_disk_refused(self):
        module = sys.modules["atomic"] = types.ModuleType("atomic")
        source = """
            import codecs, glob, logging, os, tempfile
            def log(path): logging.FileHandler(path)
            def save():
                os.mkdir("data")
                descriptor, path = tempfile.mkstemp(dir=os.path.abspath("data"))
                with os.fdopen(descriptor, "w") as file:
                    file.write("new")
                os.replace(path, "data/1.log")
                return glob.glob("data/*.log"), open("data/1.log").read()
            def escape(path, mode="w"): codecs.open(path, mode)
        """
        exec(textwrap.dedent(source), vars(module))
        sandbox(module)
        self.context()
        self.assertEqual(module.save(), (["data/1.log"], "new"))
        with self.assertRaisesRegex(NotImplementedError, "the sandbox has no"):
            module.escape(self.folder / "real")
        with self.assertRaisesRegex(NotImplementedError, "the sandbox has no"):
            module.log(self.folder / "real")
        self.assertFalse((self.folder / "real").exists())
        with self.assertRaisesRegex(NotImplementedError, "the sandbox has no"):
            module.escape(self.folder / "real", "r")

    def test_locks_agree_with_real_files(self):
        source = """
            import fcntl, random
            def act(path, seed):
                draw, files, results = random.Random(seed), [open(path, "a") for _ in range(3)], []
                for _ in range(20):
                    index, kind = draw.randrange(3), draw.choice([fcntl.LOCK_SH, fcntl.LOCK_EX, fcntl.LOCK_UN, 0])
                    try:
                        if kind: fcntl.flock(files[index], kind | fcntl.LOCK_NB)
                        else: files[index].close(); files[index] = open(path, "a")
                        results.append(True)
                    except BlockingIOError: results.append(False)
                for file in files: file.close()
                return results
        """
        real, simulated = types.ModuleType("locks"), types.ModuleType("simulated_locks")
        for module in (real, simulated):
            exec(textwrap.dedent(source), vars(sys.modules.setdefault(module.__name__, module)))
        sandbox(simulated)
        self.context()
        for seed in range(50):
            self.assertEqual(simulated.act("lock", seed), real.act(self.folder / "lock", seed))

    def test_a_crash_loses_a_buffer(self):
        ctx = self.context()
        file = ctx.files.open("data", "w")
        file.write("text")
        self.assertEqual(self.contents(self.context([r for _, r in ctx.writes])), {"data": b""})


class SandboxTests(test_verdicts.NodeTest):
    def with_library(self, code, source, fields, *words):
        (self.folder / "lib.py").write_text(textwrap.dedent(source))
        node = """
    def __init__(self):
        import lib
        sandbox(lib)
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
        lossy = ["run", "--set", "parameters.powerLoss=true"]
        careless = source.replace("SYNC_FOLDER", "").replace("SYNC", "")
        careful = source.replace("SYNC_FOLDER", 'os.fsync(os.open(".", os.O_RDONLY))')
        self.with_library(0, careless, fields, "run")
        self.with_library(1, careless, fields, *lossy)
        self.with_library(0, careful.replace("SYNC", "os.fsync(file.fileno())"), fields, *lossy)

    def test_the_clock_advances_within_a_step(self):
        source = """
            from time import monotonic, sleep
            def start():
                begin = monotonic()
                while monotonic() - begin < 0.1: pass
                sleep(0.1)
                return 1
            """
        fields = 'n: 1\nexpect: {P: holds}'
        self.with_library(0, source, fields, "run")
        for bound, code in [("199ms", 1), ("202ms", 0)]:
            late = f'formulas.Q="F[<={bound}] chose(value: 1)"'
            self.with_library(code, source, fields, "run", "--set", late)

    def test_a_package_that_the_library_calls_has_the_nodes_clock(self):
        (self.folder / "helper.py").write_text(HELPER)
        source = """
            import helper
            def start():
                for index, now in enumerate(helper.readings()): assert 0 <= now - 10**9 < 1, index
                return 1
            """
        self.with_library(0, source, "n: 1", "run")

    def test_what_could_read_the_real_clock_is_refused(self):
        for helper, use, reason in [
            ("import datetime\nnow = lambda: datetime.datetime.now()", "helper.now()", "datetime.now"),
            ("def now():\n from datetime import date\n date.today()", "helper.now()", "date.today"),
            ("from signal import alarm", "helper.alarm(9)", "signal.alarm"),
            ("import ctypes\nnow = ctypes.CDLL(None).time", "helper.now(0)", "trusted=['ctypes']"),
            ("def now():\n try: import ctypes\n except Exception: pass", "helper.now()", "compiled"),
            ("import time\nend = time.time() + 5", "END", "lib.END holds the real time"),
        ]:
            (self.folder / "helper.py").write_text(helper + "\n")
            source = f"import helper\nEND = getattr(helper, 'end', 0)\ndef start(): {use}; return 1\n"
            with self.subTest(reason):
                self.assertIn(reason, " ".join(self.with_library(1, source, "n: 1", "run").split()))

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
