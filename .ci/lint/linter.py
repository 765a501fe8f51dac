"""What the linters share. They all work in the root of the tree, with paths relative to it."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping
from pathlib import Path

HERE = Path(__file__).resolve().parent
CACHE = HERE.parents[1] / ".build/lint"


class CannotLint(Exception):
    """A tool is missing, or has ended without a result."""


def run(
    *words: str | Path,
    folder: Path = Path(),
    variables: Mapping[str, str] | None = None,
    check: bool = False,
) -> subprocess.CompletedProcess[str]:
    try:
        result = subprocess.run(
            words,
            cwd=folder,
            env={**os.environ, "NO_COLOR": "1", "PWD": str(folder.resolve()), **(variables or {})},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="surrogateescape",
            check=False,
        )
    except OSError as error:
        raise CannotLint(f"cannot start {words[0]}: {error.strerror}") from error
    if check and result.returncode != 0:
        raise CannotLint(failure(result))
    return result


def failure(result: subprocess.CompletedProcess[str]) -> str:
    output = (result.stdout + result.stderr).rstrip()
    return f"{result.args[0]} has ended with exit code {result.returncode}\n{output}"


def relative(path: str | Path) -> Path:
    return Path(os.path.relpath(Path(path).resolve()))


def folder_with(name: str, file: Path) -> Path | None:
    """The nearest folder above the file that has a file of this name."""
    return next((folder for folder in file.parents if (folder / name).is_file()), None)


def unchecked(file: Path, reason: str, hint: str) -> str:
    return f"{file}:1:1: error: {reason} [not-linted]\n    = hint: {hint}"
