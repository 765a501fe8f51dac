"""Counts the instructions of Nocturne's own process with cachegrind, and records the counts.

Unlike a time, a count does not depend on other load. It shows when the compiler stops specialising
an engine.
"""

from __future__ import annotations

import platform
import re
import subprocess
import tempfile
from pathlib import Path

from data_files import FOLDER
from timing import WrongAnswer, timed
from workloads import Command, Workspace

TABLE = FOLDER / "reference/instructions.tsv"
# A count may be this many times that on record.
LIMIT = 1.2


def count(space: Workspace, command: Command) -> int:
    """The sum over all calls of the program for the small input."""
    with tempfile.TemporaryDirectory() as folder:
        # Older versions of valgrind cannot read Swift's debug information.
        timed(["strip", "-o", f"{folder}/nocturne", space.program])
        # Valgrind would count only the supervisor of a worker process.
        starter = ["env", "NOCTURNE_WORKER=off", "valgrind", "--tool=cachegrind", "--cache-sim=no"]
        starter += ["--cachegrind-out-file=/dev/null", f"--log-file={folder}/%p.log"]
        starter += ["--child-silent-after-fork=yes", f"{folder}/nocturne"]
        space.run(command, command.sizes[0], starter=starter)
        logs = "".join(file.read_text() for file in Path(folder).glob("*.log"))
    if not (counts := re.findall(r"I +refs: +([\d,]+)", logs)):
        raise WrongAnswer(f"valgrind has counted nothing\n{logs[-500:]}")
    return sum(int(each.replace(",", "")) for each in counts)


def toolchain() -> str:
    version = re.search(r"Swift version (\S+)", subprocess.getoutput("swift --version"))
    return f"Swift {version[1] if version else 'unknown'} {platform.system()} {platform.machine()}"


def read() -> list[list[str]]:
    return [line.split("\t") for line in TABLE.read_text().splitlines()]


def recorded(owner: str) -> dict[str, int]:
    return {name: int(value) for each, name, value in read() if each == owner}


def record(owner: str, counts: dict[str, int]) -> None:
    """Replaces the counts of one toolchain."""
    rows = [row for row in read() if row[0] != owner]
    rows += [[owner, name, str(value)] for name, value in counts.items()]
    TABLE.write_text("".join("\t".join(row) + "\n" for row in rows))
