"""Shared by the tests. `.ci/checks/adapters` runs them under pytest."""

import os
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
ADAPTER = ROOT / "Sources/Adapters/python"
EXAMPLES = ADAPTER / "examples"
sys.path.insert(0, str(ADAPTER))

IS_FULL = bool(os.getenv("NOCTURNE_FULL"))
slow = unittest.skipUnless(IS_FULL, "slow; '.ci/long adapters' runs it")


def count(variable, full, quick):
    """The number of random cases. The environment variable can ask for more."""
    return int(os.getenv(variable, full if IS_FULL else quick))


def run(command, input="", cwd=None, **variables):
    """Runs a program that can import the adapter. A variable with the value None is removed."""
    environment = {**os.environ, "PYTHONPATH": str(ADAPTER), "PYTHONHASHSEED": None, **variables}
    return subprocess.run(
        [str(word) for word in command],
        input=input,
        cwd=cwd,
        env={name: str(value) for name, value in environment.items() if value is not None},
        capture_output=True,
        encoding="utf-8",
    )
