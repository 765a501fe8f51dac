"""The fixture `simulator`. pytest loads this module when the package is installed."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from . import _context
from .testing import File, Simulator


def pytest_runtest_teardown() -> None:
    """A `TestContext` must not give its clock to a later test."""
    _context.current = None


@pytest.fixture
def simulator(request: pytest.FixtureRequest, tmp_path: Path) -> Callable[[File], Simulator]:
    """Makes a Simulator for a node's file: simulator("protocol.py").run("faults.yaml").

    Paths start in the test's folder. Results go to the test's temporary folder.
    """
    return lambda node: Simulator(node, folder=request.path.parent, out=tmp_path)
