"""`go vet`. It takes whole packages, so the diagnostics of old files are dropped here."""

from __future__ import annotations

import json
import re
import tempfile
from collections import defaultdict
from collections.abc import Iterator
from itertools import combinations, product
from pathlib import Path
from typing import Any, NamedTuple

from go_setup import ADAPTER, GoSetup
from linter import CannotLint, failure, relative, run, unchecked

OVERLAY = ADAPTER / "build/overlay"
SIMULATED = "linux/amd64"


class Build(NamedTuple):
    """One way to compile the package in a folder, or a single file of it."""

    folder: Path
    target: str = "."
    platform: str = SIMULATED
    tags: tuple[str, ...] = ()

    def go(self, setup: GoSetup, verb: str, *options: str) -> str:
        system, architecture = self.platform.split("/")
        variables = {**setup.variables(self.folder), "GOOS": system, "GOARCH": architecture}
        if "nocturne" in self.tags:
            variables["GOROOT"] = str(setup.changed_root)
        words = verb, "-trimpath", f"-tags={','.join(self.tags)}", *options, self.target
        result = run("go", *words, folder=self.folder, variables=variables)
        if result.returncode != 0:
            raise CannotLint(f"{self.folder}: {failure(result)}")
        return result.stdout + result.stderr

    def includes(self, file: Path, setup: GoSetup) -> bool:
        (package,) = json_values(self.go(setup, "list", "-e", "-json"))
        kinds = "GoFiles", "TestGoFiles", "XTestGoFiles", "SFiles"
        return any(file.name in package.get(kind, []) for kind in kinds)

    def diagnostics(self, setup: GoSetup) -> Iterator[tuple[Path, str]]:
        # Go exempts its own library from this check, but not under -json.
        options = ["-unsafeptr=false"] if self.folder.is_relative_to(setup.scratch) else []
        for packages in json_values(self.go(setup, "vet", "-json", *options)):
            for analyzers in packages.values():
                for analyzer, entries in analyzers.items():
                    if "error" in entries:
                        raise CannotLint(f"{self.folder}: go vet: {entries['error']}")
                    for entry in entries:
                        name, colon, place = entry["posn"].partition(":")
                        text = f"{colon}{place}: {entry['message']} [{analyzer}]"
                        yield relative(self.folder / name), text


def json_values(text: str) -> list[dict[str, Any]]:
    """Go prints a sequence of indented objects, with other lines between them."""
    return [json.loads(each) for each in re.findall(r"(?ms)^\{$.*?^\}$", text)]


def builds(file: Path) -> Iterator[Build]:
    """The builds that the file's name and its constraint suggest, the plainest first."""
    constraint = re.search(r"(?m)^//(?:go:| \+)build (.*)", file.read_text(errors="replace"))
    words = set(re.findall(r"[\w.]+", constraint[1] if constraint else ""))
    if "ignore" in words:
        yield Build(file.parent, file.name)
        return
    ports = run("go", "tool", "dist", "list", check=True).stdout.split()
    named = words | set(file.stem.split("_")[1:])
    platforms = [SIMULATED, "darwin/arm64", *(p for p in ports if named & set(p.split("/")))]
    tags = sorted(words - {word for port in ports for word in port.split("/")})
    subsets = [each for size in range(len(tags) + 1) for each in combinations(tags, size)]
    for chosen, platform in product(subsets, platforms):
        yield Build(file.parent, ".", platform, chosen)


def placed(file: Path, setup: GoSetup) -> tuple[Build, Path] | None:
    """A build that compiles the file, and the file's path in that build."""
    if file.is_relative_to(OVERLAY):
        copy = setup.copy_in_root(file)
        return (Build(copy.parent, tags=("nocturne",)), relative(copy)) if copy else None
    return next(((build, file) for build in builds(file) if build.includes(file, setup)), None)


def vet(files: list[Path]) -> Iterator[str]:
    with tempfile.TemporaryDirectory() as scratch:
        setup = GoSetup(Path(scratch).resolve())
        originals: dict[Build, dict[Path, Path]] = defaultdict(dict)
        for file in files:
            if found := placed(file, setup):
                build, path = found
                originals[build][path] = file
            else:
                hint = (
                    "check its name and its //go:build line, and list an overlay in build/main.go"
                )
                yield unchecked(file, "no build of Go includes this file", hint)
        for build, own in originals.items():
            try:
                yield from (
                    f"{own[at]}{text}" for at, text in build.diagnostics(setup) if at in own
                )
            except CannotLint as error:
                yield f"error: {error}"
