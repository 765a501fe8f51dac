"""Shared by the tests. Run them with `python3 -m unittest discover Tests/Adapters/python`."""

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
ADAPTER = ROOT / "Sources/Adapters/python"
EXAMPLES = ADAPTER / "examples"
sys.path.insert(0, str(ADAPTER))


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
