"""Files. The real file system is the oracle for a node that does not crash."""

import pickle
import random
import sys
import tempfile
import textwrap
import time
import types
import unittest
from pathlib import Path

from nocturne import sandbox
from nocturne.testing import TestContext

NODE = "from nocturne import *\nclass N(Node): pass\nserve(N, 'n', files=True)\n"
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

    def test_a_library_has_the_clock_of_the_handlers_context(self):
        module = sys.modules["timed"] = types.ModuleType("timed")
        exec("import time\ndef handler(ctx): return time.time()", vars(module))
        (self.folder / "n.py").write_text(NODE.replace("class", "sandbox('timed')\nclass"))
        first, second = self.context(), self.context()
        first.advance(3_000_000)
        self.assertEqual([round(module.handler(each)) - 10**9 for each in (first, second)], [3, 0])

    def test_pathlib_cannot_reach_the_machine(self):
        module = sys.modules["modern"] = types.ModuleType("modern")
        exec("import datetime\nfrom pathlib import Path\nfrom stat import S_ISDIR\nHOME = Path('/')", vars(module))
        sandbox(module)
        self.context()
        self.assertEqual((module.Path("a") / "b.txt").suffix, ".txt")
        self.assertIsInstance(Path("a"), module.Path)
        self.assertFalse(module.S_ISDIR(0))
        self.assertIs(pickle.loads(pickle.dumps(time.monotonic)), time.monotonic)
        for value in (module.Path("a"), module.datetime.datetime(2020, 1, 1)):
            self.assertEqual(pickle.loads(pickle.dumps(value)), value)
        for reach in ((module.Path("a") / "b").chmod, module.HOME.resolve):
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
