"""Clippy. It lints whole crates, so the diagnostics of old files are dropped here."""

import json
import re
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from linter import CACHE, CannotLint, folder_with, relative, run, unchecked

ADAPTER = Path("Sources/Adapters/rust")
# For a file outside any crate, such as a node that a test copies into the template.
MANIFEST = """
package = {{ name = "node", version = "0.0.0", edition = "2021", rust-version = "1.63" }}
{target}
[dependencies]
nocturne.path = {adapter}
serde = {{ version = "1", features = ["derive"] }}
serde_json = "1"
"""


class Outcome(NamedTuple):
    compiled: set[Path]
    diagnostics: list[tuple[Path, str]]


def sources(artifact: Path) -> Iterator[str]:
    """The compiler lists what it has read in a Makefile beside its output."""
    for makefile in artifact.parent.glob(f"*-{artifact.stem.rpartition('-')[2]}.d"):
        for name in re.findall(r"(?m)^(.*):$", makefile.read_text()):
            yield name.replace("\\ ", " ")


def lint_crate(crate: Path) -> Outcome:
    lock = crate / "Cargo.lock"
    had_lock = lock.exists()
    result = run(
        *("cargo", "clippy", "--all-targets", "--all-features", "--message-format=json"),
        *("--config", (ADAPTER / "debian.toml").resolve(), "--target-dir", CACHE / "rust"),
        # Otherwise a denied lint in an old file would end the build.
        *("--", "--cap-lints=warn"),
        folder=crate,
    )
    if not had_lock:
        lock.unlink(missing_ok=True)
    outcome = Outcome(set(), [])
    errors = []
    for event in map(json.loads, result.stdout.splitlines()):
        if event["reason"] == "compiler-artifact":
            names = [event["target"]["src_path"], *sources(Path(event["filenames"][0]))]
            outcome.compiled.update(relative(crate / name) for name in names)
        elif event["reason"] == "compiler-message":
            message = event["message"]
            if message["level"] == "error":
                errors.append(message["rendered"])
            for span in filter(lambda span: span["is_primary"], message["spans"]):
                file = relative(crate / span["file_name"])
                place = f"{file}:{span['line_start']}:{span['column_start']}"
                code = (message["code"] or {}).get("code", "rustc")
                outcome.diagnostics.append((file, f"{place}: {message['message']} [{code}]"))
    if result.returncode != 0:
        raise CannotLint("cargo clippy has failed\n" + "".join(errors) + result.stderr)
    return outcome


def has_main(file: Path) -> bool:
    return b"fn main(" in file.read_bytes()


def lint_alone(file: Path) -> Outcome:
    table = '[[bin]]\nname = "node"' if has_main(file) else "[lib]"
    target = f"{table}\npath = {quoted(file)}"
    with tempfile.TemporaryDirectory() as crate:
        Path(crate, "Cargo.toml").write_text(
            MANIFEST.format(target=target, adapter=quoted(ADAPTER))
        )
        return lint_crate(Path(crate))


def quoted(path: Path) -> str:
    return json.dumps(str(path.resolve()), ensure_ascii=False)


def outcomes(file: Path) -> Iterator[Outcome]:
    """Lints each crate that the file may belong to, the likeliest first."""
    if crate := folder_with("Cargo.toml", file):
        yield lint_crate(crate)
        return
    programs = [] if has_main(file) else sorted(filter(has_main, file.parent.glob("*.rs")))
    yield from map(lint_alone, [*programs, file])


def clippy(files: list[Path]) -> Iterator[str]:
    linted: set[Path] = set()
    for file in files:
        if file in linted:
            continue
        outcome = next((each for each in outcomes(file) if file in each.compiled), None)
        if outcome is None:
            yield unchecked(file, "its crate does not compile this file", "declare it with `mod`")
            continue
        linted |= outcome.compiled
        yield from (text for place, text in outcome.diagnostics if place in files)
