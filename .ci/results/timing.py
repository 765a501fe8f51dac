"""Times a process, and notices other load on the machine."""

from __future__ import annotations

import argparse
import json
import os
import resource
import shlex
import statistics
import subprocess
import tempfile
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple


class WrongAnswer(Exception):
    """A program did not do the work that was to be timed."""


class Usage(NamedTuple):
    """The CPU time of a process with its children, and the peak memory of the largest of them."""

    seconds: float
    megabytes: float
    output: str
    elapsed: float

    @property
    def answer(self) -> Any:
        return json.loads(self.output)


def existing_path(text: str) -> Path:
    """The type of an option that names a program, a file or a folder."""
    if not Path(text).exists():
        raise argparse.ArgumentTypeError(f"{text} does not exist")
    return Path(text).resolve()


def timed(
    words: Sequence[str | Path],
    folder: Path = Path(),
    exits: Sequence[int] = (0,),
    variables: Mapping[str, str] | None = None,
) -> Usage:
    with tempfile.TemporaryDirectory() as results, tempfile.TemporaryFile("w+") as errors:
        variables = {**os.environ, "NOCTURNE_RESULTS": results, **(variables or {})}
        start = time.monotonic()
        with subprocess.Popen(
            words, cwd=folder, env=variables, stdout=subprocess.PIPE, stderr=errors, text=True
        ) as child:
            assert child.stdout
            output = child.stdout.read()
            _, status, used = os.wait4(child.pid, 0)
            elapsed = time.monotonic() - start
            child.returncode = os.waitstatus_to_exitcode(status)
        if child.returncode not in exits:
            errors.seek(0)
            details = (output[-1000:] + errors.read()[-1000:]).strip()
            command = shlex.join(map(str, words))
            raise WrongAnswer(f"{command} exited with {child.returncode}\n{details}")
    return Usage(used.ru_utime + used.ru_stime, used.ru_maxrss * 1024 / 1e6, output, elapsed)


def median(usages: Sequence[Usage]) -> Usage:
    return statistics.median_low(usages)


class OtherLoad:
    """Watches how much CPU time goes to processes that this one has not started."""

    def __init__(self) -> None:
        self.start, self.others_at_start = time.monotonic(), self.others()

    @staticmethod
    def others() -> float:
        user, nice, system = map(int, Path("/proc/stat").read_text().split()[1:4])
        own = map(resource.getrusage, [resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN])
        total = (user + nice + system) / os.sysconf("SC_CLK_TCK")
        return total - sum(each.ru_utime + each.ru_stime for each in own)

    @property
    def is_high(self) -> bool:
        """Whether they have used over a quarter of a core so far."""
        return self.others() - self.others_at_start > (time.monotonic() - self.start) / 4
