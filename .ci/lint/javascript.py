"""`deno lint` and `deno check`."""

import json
import re
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

from linter import CACHE, HERE, CannotLint, failure, relative, run

# The page joins these scripts in the order of their names, so each uses the others' declarations.
VIEWER = Path("Sources/Viewer")
DENO = {"DENO_DIR": str(CACHE / "deno"), "DENO_NO_UPDATE_CHECK": "1"}
CONFIGURATION = f"--config={HERE / 'deno.json'}"


class Program(NamedTuple):
    """A file for deno, and the files of the tree that it consists of."""

    path: Path
    parts: list[Path]

    def origin(self, address: str, line: int) -> tuple[Path, int]:
        """The file of the tree and its line, for a place that deno names."""
        file = relative(unquote(address.removeprefix("file://")))
        if file != relative(self.path):
            return file, line
        for part in self.parts[:-1]:
            length = part.read_bytes().count(b"\n")
            if line <= length:
                return part, line
            line -= length
        return self.parts[-1], line


def programs(files: list[Path]) -> Iterator[Program]:
    viewer = sorted(VIEWER.rglob("*.js"))
    for parts in sorted({tuple(viewer) if file in viewer else (file,) for file in files}):
        if len(parts) == 1 and parts[0].suffix:
            yield Program(parts[0].resolve(), list(parts))
            continue
        with tempfile.TemporaryDirectory() as folder:
            joined = Path(folder, "joined.js")
            joined.write_bytes(b"".join(part.read_bytes() for part in parts))
            yield Program(joined, list(parts))


def lint(files: list[Path]) -> Iterator[str]:
    for program in programs(files):
        result = run("deno", "lint", CONFIGURATION, "--json", program.path, variables=DENO)
        report = json.loads(result.stdout or "{}")
        if report.get("errors") or (result.returncode != 0 and not report.get("diagnostics")):
            raise CannotLint(f"{' + '.join(map(str, program.parts))}: {failure(result)}")
        for each in report["diagnostics"]:
            start = each["range"]["start"]
            file, line = program.origin(each["filename"], start["line"])
            if file in files:
                yield f"{file}:{line}:{start['col'] + 1}: {each['message']} [{each['code']}]"


def check(files: list[Path]) -> Iterator[str]:
    error = r"(?ms)^(TS\d+) \[ERROR\]: ([^\n]*).*?^ +at (file://[^\n]*):(\d+):(\d+)$"
    for program in programs(files):
        result = run("deno", "check", CONFIGURATION, "--no-remote", program.path, variables=DENO)
        errors = re.findall(error, result.stderr)
        if result.returncode != 0 and not errors:
            raise CannotLint(f"{' + '.join(map(str, program.parts))}: {failure(result)}")
        for code, message, address, number, column in errors:
            file, line = program.origin(address, int(number))
            if file in files:
                yield f"{file}:{line}:{column}: {message} [{code}]"
