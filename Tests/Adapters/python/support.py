"""Shared by the tests. `.ci/run` and `.ci/checks/adapters` run them under pytest."""

import atexit
import compileall
import functools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
ADAPTER = ROOT / "Sources/Adapters/python"
EXAMPLES = ADAPTER / "examples"
sys.path.insert(0, str(ADAPTER))

IS_FULL = bool(os.getenv("NOCTURNE_FULL"))


def count(full, quick):
    """The number of random cases."""
    return full if IS_FULL else quick


def runs(full, quick):
    """The option for a hunt that should find nothing, and so makes all its runs."""
    return "--runs", count(full, quick)


def marked(text, is_known):
    """Marks the text of a saved failure as known or not, and gives it only five further seeds."""
    text = re.sub(r"furtherSeeds: \d+,?\s+", "", text)
    return re.sub(
        r"(\n  )?known: false",
        lambda old: f"{old[1] or ''}furtherSeeds: 5{old[1] or ', '}known: {json.dumps(is_known)}",
        text,
    )


@functools.cache
def compiled_adapter():
    """A folder with a compiled copy of the adapter.

    The tests start thousands of children. If Python may not write its bytecode, each would compile
    the adapter anew.
    """
    folder = Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, folder)
    shutil.copytree(ADAPTER / "nocturne", folder / "nocturne")
    compileall.compile_dir(folder, quiet=1)
    return folder


def build_async(folder, *options, sources):
    """Builds a program in async Swift with its adapter, and returns its path."""
    common = ["swiftc", "-swift-version", "6", "-wmo", *options]
    library = ["-module-name", "NocturneAsync", "-emit-module", "-emit-library", "-static"]
    adapter = sorted((ROOT / "Sources/Adapters/swift-async/NocturneAsync").glob("*.swift"))
    subprocess.run([*common, *library, *adapter], cwd=folder, check=True)
    linking = ["-I.", "-L.", "-lNocturneAsync", "-o", "probe"]
    subprocess.run([*common, *sources, *linking], cwd=folder, check=True)
    return Path(folder) / "probe"


def run(command, input="", cwd=None, **variables):
    """Runs a program that can import the adapter. A variable with the value None is removed."""
    environment = {
        **os.environ,
        "PYTHONPATH": compiled_adapter(),
        "PYTHONHASHSEED": None,
        **variables,
    }
    return subprocess.run(
        [str(word) for word in command],
        input=input,
        cwd=cwd,
        env={name: str(value) for name, value in environment.items() if value is not None},
        capture_output=True,
        encoding="utf-8",
    )
