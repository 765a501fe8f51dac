"""The pytest plugin in a project that has ordinary tests too."""

import importlib.util
import sys
import unittest

import test_end_to_end
from support import run
from test_end_to_end import PROGRAM

LIBRARY = """
import dataclasses, os, pathlib, random, time
TABLE, FILE, DICE = {"clock": time.time}, pathlib.Path("state"), random.Random(1)

@dataclasses.dataclass
class Lease:
    start: float = dataclasses.field(default_factory=time.time)
    clock = time.time

def clocks(first=time.time, *, second=time.time):
    from time import time as third
    return first(), second(), third(), TABLE["clock"](), Lease().start, Lease.clock(), time.time()

def save():
    with open("new", "w") as file: file.write("x")
    os.rename("new", "state")
    return FILE.read_text()
"""
NODE = """
from nocturne import *
import wrapped
class Replica(Node):
    def on_start(self, ctx):
        ctx.emit("decided", ctx.me if ctx.parameters["bug"] else 0)
if __name__ == "__main__":
    serve(Replica, "x", files=True, parameters=[Parameter("bug", False)],
          facts=[Fact("decided", "value")])
"""
SCENARIO = """
name: x
system: x
n: 2
formulas:
  First: "G !decided(value: 1)"
  Second: "G (count v: decided(value: v) <= 1)"
check: {}
cases:
  - name: good
  - name: bad
    set: {parameters.bug: true, check.expect: {First: violated, Second: violated}}
    expect: {First: violated, Second: violated}
"""
MIXED = """
import os, random, time, pytest
from node import Replica
import lib
from nocturne.testing import TestContext, debug

def is_simulated(): return sum(abs(each - 1893456000) < 9 for each in lib.clocks())
def outside():
    assert not is_simulated() and lib.save() == "x" and time.timezone == -7200
    assert type(lib.DICE) is random.Random
    os.remove("state")
def inside():
    assert is_simulated() == 7 and lib.save() == "x" and not os.path.exists("state")

@pytest.fixture(scope="module")
def shared():
    yield [TestContext(Replica)]
    inside()

def test_before(): outside()
def test_handler(monkeypatch):
    TestContext(Replica); inside(); monkeypatch.setattr(lib, "os", None)
def test_after(): outside()
def test_close(): ctx = TestContext(Replica); inside(); ctx.close(); outside()
def test_shared(shared): inside()
def test_between(): outside()
def test_shared_again(shared): inside()
def test_debug(): debug("node.py", "x.yaml", case="good", replica=0); outside()
"""
CASES = """
import pytest
@pytest.mark.parametrize("command", ["run", "check"])
def test_cases(simulator, command):
    call = getattr(simulator("node.py"), command)
    call("x.yaml", violates="Second")
    with pytest.raises(AssertionError, match="did not violate NoPanic"):
        call("x.yaml", violates="NoPanic")
"""


@unittest.skipUnless(importlib.util.find_spec("pytest"), "needs pytest")
class PluginTests(test_end_to_end.ProgramTest):
    def pytest(self, tests):
        (self.folder / "src").mkdir()
        files = {
            "pytest.ini": "[pytest]\npythonpath = src",
            "src/lib.py": LIBRARY,
            "src/wrapped.py": "import nocturne; nocturne.sandbox('lib')",
            "node.py": NODE,
            "x.yaml": SCENARIO,
            "test_it.py": tests,
        }
        for name, text in files.items():
            (self.folder / name).write_text(text)
        command = [sys.executable, "-m", "pytest", "-p", "nocturne.pytest_plugin"]
        return run(command, cwd=self.folder, NOCTURNE=PROGRAM, TZ="EET-2").stdout

    def test_only_a_test_with_a_context_is_in_the_sandbox(self):
        self.assertIn("= 8 passed in", self.pytest(MIXED))

    def test_a_violation_in_one_of_several_cases(self):
        self.assertIn("= 2 passed in", self.pytest(CASES))

    def test_the_replay_command_has_the_import_path(self):
        call = "simulator('node.py').run('x.yaml', case='good', set={'parameters.bug': True})"
        output = self.pytest(f"def test_it(simulator): {call}")
        words = output.partition("replay: nocturne")[2].splitlines()[0]
        again = run(["sh", "-c", '"$0"' + words, PROGRAM], cwd=self.folder)
        self.assertIn("First violated", again.stdout)
