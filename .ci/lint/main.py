"""main.py FOLDER: gives each new file to its linters. `.ci/checks/lint` installs those."""

import os
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from pathlib import Path

import go
import javascript
import rust
import scripts
from files import Language, is_test, language_of, new_files
from linter import CannotLint, unchecked

# A linter yields a text for each diagnostic in the given files, and none for any other file.
Linter = Callable[[list[Path]], Iterator[str]]


def unknown(files: list[Path]) -> Iterator[str]:
    hint = "give a script its #! line, or add this kind of file to .ci/lint/files.py"
    for file in files:
        yield unchecked(file, "no linter knows this kind of file", hint)


LINTERS: dict[Language, Linter] = {
    Language.PYTHON: scripts.ruff,
    Language.SHELL: scripts.shellcheck,
    Language.GO: go.vet,
    Language.RUST: rust.clippy,
    Language.JAVASCRIPT: javascript.lint,
    Language.UNKNOWN: unknown,
}
TYPE_CHECKERS: dict[Language, Linter] = {
    Language.PYTHON: scripts.mypy,
    Language.JAVASCRIPT: javascript.check,
}


def passes(linter: Linter, files: list[Path]) -> bool:
    try:
        diagnostics = list(dict.fromkeys(linter(files)))
    except CannotLint as error:
        diagnostics = [f"error: {error}"]
    for text in diagnostics:
        print(text)
    name = f"{linter.__module__}.{linter.__name__}".removeprefix("__main__.")
    print(f"{'FAILED' if diagnostics else 'passed'}  {name}, new files: {len(files)}", flush=True)
    return not diagnostics


def main() -> bool:
    jobs: dict[Linter, list[Path]] = defaultdict(list)
    for file in new_files():
        language = language_of(file)
        if language in LINTERS:
            jobs[LINTERS[language]].append(file)
        if language in TYPE_CHECKERS and not is_test(file):
            jobs[TYPE_CHECKERS[language]].append(file)
    failed = [linter for linter, files in jobs.items() if not passes(linter, files)]
    return not failed


if __name__ == "__main__":
    os.chdir(sys.argv[1])
    try:
        sys.exit(0 if main() else 1)
    except CannotLint as error:
        sys.exit(f"error: {error}")
