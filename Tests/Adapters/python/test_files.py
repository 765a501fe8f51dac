"""The sandbox's files in a `TestContext`. The real file system is the oracle."""

import pickle
import sys
import tempfile
import textwrap
import time
import types
import unittest
from pathlib import Path

import everyday_files
import random_file_calls
import support  # noqa: F401 (finds the adapter)
from nocturne import sandbox
from nocturne.testing import TestContext

DATE = 1_893_456_000
NODE = "from nocturne import *\nclass N(Node): pass\nserve(N, 'n', files=True)\n"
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


class FileTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        (self.folder / "n.py").write_text(NODE)

    def context(self, folder=None):
        return TestContext(self.folder / "n.py", folder=folder)

    def test_random_calls_agree_with_real_files(self):
        module = sys.modules["simulated"] = types.ModuleType("simulated")
        exec(Path(random_file_calls.__file__).read_text(), vars(module))
        sandbox(module)
        self.context()
        for seed in range(40):
            expected = random_file_calls.results(self.folder, seed, module.NAMES)
            self.assertEqual(module.results(".", seed, module.NAMES), expected)

    def test_everyday_work_agrees_with_real_files(self):
        module = sys.modules["everyday"] = types.ModuleType("everyday")
        exec(Path(everyday_files.__file__).read_text(), vars(module))
        sandbox(module)
        self.context()
        self.assertEqual(module.work(), everyday_files.work())

    def test_hidden_clocks_folders_and_synchronous_writes(self):
        module = sys.modules["hidden"] = types.ModuleType("hidden")
        exec(HIDDEN, vars(module))
        sandbox(module)
        self.context(self.folder)
        for reading in module.Lease().readings():
            self.assertAlmostEqual(reading, DATE, places=2)
        self.assertEqual(module.save(), (False, True))
        self.assertEqual(self.context(self.folder).files.open("data/log", "rb").read(), b"kept")

    def test_a_library_has_the_clock_of_the_handlers_context(self):
        module = sys.modules["timed"] = types.ModuleType("timed")
        exec("import time\ndef handler(ctx): return time.time()", vars(module))
        (self.folder / "n.py").write_text(NODE.replace("class", "sandbox('timed')\nclass"))
        first, second = self.context(), self.context()
        first.advance(3_000_000)
        self.assertEqual([round(module.handler(each)) - DATE for each in (first, second)], [3, 0])

    def test_pathlib_cannot_reach_the_machine(self):
        module = sys.modules["modern"] = types.ModuleType("modern")
        exec(
            "import datetime\nfrom pathlib import Path\nfrom stat import S_ISDIR\nHOME = Path('/')",
            vars(module),
        )
        sandbox(module)
        self.context()
        self.assertEqual((module.Path("a") / "b.txt").suffix, ".txt")
        self.assertIsInstance(Path("a"), module.Path)
        self.assertFalse(module.S_ISDIR(0))
        self.assertIs(pickle.loads(pickle.dumps(time.monotonic)), time.monotonic)
        for value in (module.Path("a"), module.datetime.datetime(2020, 1, 1)):
            self.assertEqual(pickle.loads(pickle.dumps(value)), value)
        for reach in ((module.Path("a") / "b").symlink_to, module.HOME.owner):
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
