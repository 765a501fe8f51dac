"""The fixture `simulator`, and saved failures as tests. pytest loads this module by itself."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from . import _context
from .testing import File, Simulator, TestContext, _activate

# The contexts that outlast a test, by the name of the fixture that has made them.
_shared: dict[str, _context.Context] = {}
# The node's file for each folder of saved failures.
_NODES = pytest.StashKey[dict[Path, Path]]()


def pytest_addoption(parser: pytest.Parser) -> None:
    about = "folders of saved failures, each as 'FOLDER: NODE.py'"
    parser.addini("nocturne_bugs", about, type="linelist")


def pytest_configure(config: pytest.Config) -> None:
    """A wrong path must not give a suite without tests."""
    config.stash[_NODES] = {}
    for line in config.getini("nocturne_bugs"):
        folder, _, node = (config.rootpath / part.strip() for part in line.partition(":"))
        if not (folder.is_dir() and node.is_file()):
            raise pytest.UsageError(f"nocturne_bugs: '{line}' must name a folder and a node's file")
        config.stash[_NODES][folder.resolve()] = node


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.File | None:
    """Collects the files that `nocturne run FOLDER` would run."""
    if (
        file_path.suffix not in (".yaml", ".yml")
        or file_path.with_suffix(".original.yaml").exists()
    ):
        return None
    for folder, node in parent.config.stash[_NODES].items():
        if file_path.parent.resolve().is_relative_to(folder):
            file = _SavedFailure.from_parent(parent, path=file_path)
            file.node = node
            return file
    return None


class _SavedFailure(pytest.File):
    node: Path

    def collect(self) -> Iterator[pytest.Item]:
        def test(tmp_path: Path) -> None:
            if not re.search(rb"^bug:", self.path.read_bytes(), re.MULTILINE):
                pytest.fail("this is not a saved failure: it has no section 'bug:'", pytrace=False)
            try:
                output = Simulator(self.node, out=tmp_path).run(self.path)
            except AssertionError as error:
                raise pytest.fail.Exception(str(error), pytrace=False) from None
            if re.search(r"^verdict: .*violated$", output, re.MULTILINE):
                pytest.xfail("a known bug")

        yield pytest.Function.from_parent(self, name=self.path.name.split(".")[0], callobj=test)


def pytest_collectstart() -> None:
    """An earlier module may have imported a node's file, which calls `sandbox`."""
    _activate(None)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    """A test begins outside the sandbox, unless its fixtures, class or module have a context."""
    values: list[Any] = [_shared.get(name) for name in getattr(item, "fixturenames", ())]
    for owner in ("cls", "module"):
        values += getattr(getattr(item, owner, None), "__dict__", {}).values()
    _activate(next((each for each in values if issubclass(type(each), TestContext)), None))
    yield
    _activate(None)


@pytest.hookimpl(hookwrapper=True)
def pytest_fixture_setup(fixturedef: Any) -> Iterator[None]:
    """A fixture of several tests ends on the side of the sandbox on which it was made."""
    before = _context.current
    yield
    ctx, name = _context.current, fixturedef.argname
    if fixturedef.scope != "function":
        fixturedef.addfinalizer(lambda: _activate(ctx))
        if ctx and ctx is not before:
            _shared[name] = ctx
            fixturedef.addfinalizer(lambda: _shared.pop(name, None))


@pytest.fixture
def simulator(request: pytest.FixtureRequest, tmp_path: Path) -> Callable[[File], Simulator]:
    """Makes a Simulator for a node's file: simulator("protocol.py").run("faults.yaml").

    Paths start in the test's folder. Results go to the test's temporary folder.
    """
    return lambda node: Simulator(node, folder=request.path.parent, out=tmp_path)
