"""The linters of Python and the shell. They report only on the files that they are given."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from linter import CACHE, failure, run


def complaints(*words: str | Path, **variables: str) -> Iterator[str]:
    result = run(*words, variables=variables)
    if result.returncode != 0:
        yield failure(result)


def ruff(files: list[Path]) -> Iterator[str]:
    options = "--config=.ruff.toml", "--no-cache", "--output-format=concise", "--quiet"
    return complaints("ruff", "check", *options, "--", *files)


def mypy(files: list[Path]) -> Iterator[str]:
    # Only an old file can have a function without types, so a new one may call such a function.
    options = "--strict", "--allow-untyped-calls", "--follow-imports=silent"
    # Two folders can have modules of the same name.
    for folder in sorted({file.parent for file in files}):
        yield from complaints(
            "mypy",
            *options,
            "--scripts-are-modules",
            "--show-column-numbers",
            f"--cache-dir={CACHE / 'mypy'}",
            "--",
            *(file for file in files if file.parent == folder),
            MYPYPATH="Sources/Adapters/python",
        )


def shellcheck(files: list[Path]) -> Iterator[str]:
    options = "--norc", "--external-sources", "--source-path=SCRIPTDIR", "--format=gcc"
    return complaints("shellcheck", *options, "--", *files)
