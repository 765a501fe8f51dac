"""Reads and writes the data files in `results`, from which the page of measurements is made."""

from __future__ import annotations

import csv
import os
import re
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TextIO

ROOT = Path(__file__).resolve().parents[2]
# The tests of these scripts name another folder.
FOLDER = Path(os.getenv("NOCTURNE_DATA", ROOT / "results")).resolve()
Row = dict[str, str]


def commit() -> str:
    """The checkout's commit. The measured program must have been built from it."""

    def git(*words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            ["git", *words], cwd=ROOT, capture_output=True, text=True, check=False
        )

    name = git("rev-parse", "--short=8", "HEAD").stdout.strip()
    if not name:
        return "unknown"
    code = "Package.swift", "Sources", "scenarios", "specs", ":!*.md"
    return name + (
        " with changes" if git("diff", "--quiet", "HEAD", "--", *code).returncode else ""
    )


def machine() -> str:
    file = Path("/proc/cpuinfo")
    processors = file.read_text() if file.exists() else ""
    name = re.search(r"(?m)^model name\s*: (.*)", processors)
    kind = "virtual " if re.search(r"\bhypervisor\b", processors) else ""
    return f"{os.cpu_count()} {kind}cores of {name[1] if name else os.uname().machine}"


def origin() -> Row:
    """The last columns of a row. Ask for them before you measure, in case the checkout changes."""
    return {"commit": commit(), "machine": machine()}


def read(name: str) -> list[Row]:
    with open(FOLDER / f"{name}.csv", newline="", encoding="utf-8") as file:
        return list(csv.DictReader(file))


def print_rows(rows: Sequence[Mapping[str, object]], file: TextIO) -> None:
    writer = csv.DictWriter(file, list(rows[0]) if rows else [], lineterminator="\n")
    writer.writeheader()
    writer.writerows(rows)


def write(name: str, rows: Sequence[Mapping[str, object]], is_complete: bool = True) -> None:
    """The rows of a short or partial run go to standard error, so they replace nothing."""
    if not is_complete:
        return print_rows(rows, sys.stderr)
    with open(FOLDER / f"{name}.csv", "w", newline="", encoding="utf-8") as file:
        print_rows(rows, file)
