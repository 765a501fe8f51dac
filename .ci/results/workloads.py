"""Prepares and runs the rows `commands` of .ci/benchmarks/rows.toml, and checks their answers."""

from __future__ import annotations

import os
import shlex
import shutil
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from string import Template
from typing import Any, NamedTuple

import tomllib
from data_files import ROOT
from timing import Usage, WrongAnswer, timed

ROWS = tomllib.loads((ROOT / ".ci/benchmarks/rows.toml").read_text())


class Command(NamedTuple):
    """A row. The head of rows.toml describes the fields."""

    name: str
    work: str
    sizes: list[int]
    unit: str
    run: str
    says: str
    exits: Sequence[int] = (0,)
    amount: str = ""
    writes: str = ""
    prepare: str = ""
    language: str = "python"


def filled(text: str, size: int, workers: int = 1) -> str:
    """Other words with a dollar sign are left to the shell."""
    return Template(text).safe_substitute(size=size, workers=workers)


COMMANDS = {name: Command(name, **row) for name, row in ROWS["commands"].items()}


class Cost(NamedTuple):
    """What a row has cost, and the amount of work that it has done, in its unit."""

    seconds: float
    megabytes: float
    elapsed: float
    amount: int


def value_at(path: str, answer: Any) -> Any:
    for key in path.split("."):
        answer = answer[int(key) if key.isdigit() else key]
    return answer


class Workspace:
    """A copy of the inputs, in which the word `nocturne` starts one program.

    The adapters come from that program's `new system`, so two releases each use their own.
    """

    def __init__(self, program: Path, folder: Path) -> None:
        self.program, self.folder = program, folder
        self.prepared: set[str] = set()
        shutil.copytree(ROOT / ".ci/benchmarks/inputs", folder, dirs_exist_ok=True)
        (folder / "bin").mkdir()
        (folder / ".cargo").mkdir()
        shutil.copy(ROOT / "Sources/Adapters/rust/debian.toml", folder / ".cargo/config.toml")
        self.variables = {
            "NOCTURNE": str(folder / "bin/nocturne"),
            "NOCTURNE_RESULTS": str(folder / "out"),
            "PATH": f"{folder}/bin:{Path(sys.executable).parent}:{os.environ['PATH']}",
            "PYTHONPATH": str(folder / "python/Vote/adapter"),
            "PYTHONDONTWRITEBYTECODE": "",
            "SPECS": str(ROOT / "specs"),
        }

    def shell(self, line: str, exits: Sequence[int] = (0,), starter: Sequence[str] = ()) -> Usage:
        """`starter` is a program with arguments, which in turn starts Nocturne."""
        script = Path(self.variables["NOCTURNE"])
        script.write_text(f'#!/bin/sh\nexec {shlex.join(starter or [str(self.program)])} "$@"\n')
        script.chmod(0o755)
        shutil.rmtree(self.folder / "out", ignore_errors=True)
        return timed(["sh", "-ec", line], self.folder, exits, self.variables)

    def prepare(self, command: Command, size: int) -> None:
        """The first call of a project compiles its nodes."""
        project = "nocturne new system Vote --language {0} --folder {0}; {0}/Vote/nocturne list"
        for line in project.format(command.language), filled(command.prepare, size):
            if line not in self.prepared:
                self.shell(line)
                self.prepared.add(line)

    def run(
        self, command: Command, size: int, workers: int = 1, starter: Sequence[str] = ()
    ) -> Cost:
        self.prepare(command, size)
        line, phrase = filled(command.run, size, workers), filled(command.says, size)
        usage = self.shell(line, command.exits, starter)
        if phrase not in usage.output:
            raise WrongAnswer(f"{line} has not printed '{phrase}'\n{usage.output[:500]}")
        if command.writes and not any((self.folder / "out").rglob(command.writes)):
            raise WrongAnswer(f"{line} has not written {command.writes}")
        amount = value_at(command.amount, usage.answer) if command.amount else size
        if not amount:
            raise WrongAnswer(f"{line} has made no {command.unit}")
        return Cost(usage.seconds, usage.megabytes, usage.elapsed, amount)


@contextmanager
def workspace(program: Path) -> Iterator[Workspace]:
    with tempfile.TemporaryDirectory() as folder:
        yield Workspace(program, Path(folder))
