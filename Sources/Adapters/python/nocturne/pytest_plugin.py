"""The fixture `simulator`. pytest loads this module when the package is installed."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from . import _context
from .testing import File, Simulator, TestContext, _activate

# The contexts that outlast a test, by the name of the fixture that has made them.
_shared: dict[str, _context.Context] = {}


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
