"""Where Go finds the imports of a package: the adapter, Debian's libraries, the changed runtime."""

from __future__ import annotations

import json
import os
import shutil
import tempfile
from functools import cached_property
from pathlib import Path

from linter import HERE, folder_with, run

ADAPTER = Path("Sources/Adapters/go")
COMMON = {"CGO_ENABLED": "0", "GOFLAGS": "", "GOPROXY": "off", "GOWORK": "off"}


class GoSetup:
    def __init__(self, scratch: Path) -> None:
        self.scratch = scratch
        (scratch / "gopath/src").mkdir(parents=True)
        (scratch / "gopath/src/nocturne").symlink_to(ADAPTER.resolve())

    def variables(self, folder: Path) -> dict[str, str]:
        if module := folder_with("go.mod", folder / "file"):
            # `nocturne build` lets a module import the adapter without requiring it.
            workspace = Path(tempfile.mkdtemp(dir=self.scratch), "go.work")
            variables = {**COMMON, "GO111MODULE": "on", "GOWORK": str(workspace)}
            modules = sorted({module.resolve(), ADAPTER.resolve()})
            run("go", "work", "init", *modules, variables=variables, check=True)
            return variables
        path = str(self.scratch / "gopath")
        if example := folder_with("nocturne", folder / "file"):
            # An example's script unpacks its libraries, and then starts the program in NOCTURNE.
            variables = self.intercepting(NOCTURNE=str(HERE / "intercept/nocturne"))
            path = run((example / "nocturne").resolve(), variables=variables, check=True).stdout
        return {**COMMON, "GO111MODULE": "off", "GOPATH": path.strip()}

    def intercepting(self, **variables: str) -> dict[str, str]:
        """The variables under which `go build` compiles nothing, and keeps its overlay."""
        return {
            "PATH": f"{HERE / 'intercept'}{os.pathsep}{os.environ['PATH']}",
            "REAL_GO": shutil.which("go") or "",
            "KEPT_OVERLAY": str(self.scratch / "overlay"),
            **variables,
        }

    @cached_property
    def overlay(self) -> dict[Path, Path]:
        """The files that `nocturne build` changes or adds in Go's root, and their contents."""
        builder = self.scratch / "build"
        run("go", "build", "-o", builder, "./build", folder=ADAPTER, variables=COMMON, check=True)
        variables = self.intercepting(**COMMON, GOOS="linux", GOARCH="amd64")
        run(builder, ".", folder=ADAPTER, variables=variables, check=True)
        kept = self.scratch / "overlay"
        replacements = json.loads((kept / "overlay.json").read_text())["Replace"]
        return {
            Path(name).relative_to(self.root): kept / Path(copy).name
            for name, copy in replacements.items()
        }

    @cached_property
    def root(self) -> Path:
        return Path(run("go", "env", "GOROOT", check=True).stdout.strip())

    @cached_property
    def changed_root(self) -> Path:
        """Go's root with the overlay in it, because `go vet` does not read an overlay."""
        root = self.scratch / "root"
        folders = {folder for name in self.overlay for folder in name.parents}
        for folder in sorted(folders):
            (root / folder).mkdir()
            for entry in (self.root / folder).iterdir():
                name = folder / entry.name
                is_replaced = name in folders or name in self.overlay
                if not is_replaced and not entry.name.endswith("_test.go"):
                    (root / name).symlink_to(entry)
        for name, contents in self.overlay.items():
            shutil.copy(contents, root / name)
        return root

    def copy_in_root(self, file: Path) -> Path | None:
        """Where an overlay's file has gone. It has lost its constraint, but keeps its lines."""
        text = file.read_bytes().removeprefix(b"//go:build ignore")
        names = (name for name, contents in self.overlay.items() if contents.read_bytes() == text)
        return next((self.changed_root / name for name in names), None)
