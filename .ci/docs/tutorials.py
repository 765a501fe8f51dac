#!/usr/bin/env python3
"""Follows the guides and transcripts in an empty folder, and compares the output with theirs.

CONTRIBUTING.md describes the blocks that it reads.
"""

import argparse
import difflib
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GAP = "..."
STEP = re.compile(
    r"^```(?P<language>\w*)(?P<options>[^\n]*)\n(?P<body>.*?)^```$"
    r"|^<!-- picture: (?P<page>\S+) (?P<size>\d+x\d+) -->\n+!\[[^\]]*\]\((?P<picture>[^)]+)\)",
    re.MULTILINE | re.DOTALL,
)
COMMAND = re.compile(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", re.MULTILINE)
NEEDS_EXAMPLES = re.compile(r"^\$ (?:cd|nocturne new) examples|\$\(nocturne help", re.MULTILINE)
# Only a slow machine or a debug build prints such lines.
PROGRESS = re.compile(r"^(working: |note: this is a slow debug).*\n", re.MULTILINE)
# A newcomer's first pages show each answer whole, and it fits on a screen, apart from traces.
SCREEN = 25
TRACE = re.compile(
    r"^(?: *#\d|The (?:(?:end of the )?run \(|replicas agree|state )|From \d|replica \d).*\n(?: .*\n)*",
    re.MULTILINE,
)


class Mismatch(Exception):
    """A document does not agree with what happens."""


def pattern(line):
    return ".*".join(map(re.escape, line.split(GAP)))


def matches(shown, actual):
    """A line `...` stands for any lines, and `...` within a line for any text."""
    whole = "".join(r"(?:.*\n)*?" if line == GAP else pattern(line) + "\n" for line in shown)
    return re.fullmatch(whole, "".join(line + "\n" for line in actual)) is not None


def updated(shown, actual):
    """The actual output, with gaps where the document has them."""
    loose = [line for line in shown if GAP in line and line != GAP]
    actual = [next((x for x in loose if re.fullmatch(pattern(x), line)), line) for line in actual]
    lines = []
    for _, a, b, c, d in difflib.SequenceMatcher(None, shown, actual, False).get_opcodes():
        old, new = shown[a:b], actual[c:d]
        if old.count(GAP) == 1 and len(new) >= len(old):
            before = old.index(GAP)
            after = len(old) - before - 1
            new = [*new[:before], GAP, *new[len(new) - after :]]
        lines += new
    return lines


def patched(text, diff):
    """Applies hunks that have no line numbers. A line `@@` separates them."""
    text = "\n" + text
    for hunk in filter(None, re.split(r"^@@.*\n", diff, flags=re.MULTILINE)):
        lines = hunk.splitlines()
        old = "\n" + "".join(line[1:] + "\n" for line in lines if line[:1] != "+")
        new = "\n" + "".join(line[1:] + "\n" for line in lines if line[:1] != "-")
        if text.count(old) != 1:
            raise Mismatch(f"the file has these lines {text.count(old)} times, not once:{old}")
        text = text.replace(old, new)
    return text[1:]


class Reader:
    """Does what one document says."""

    def __init__(self, document, scratch, options):
        self.document, self.scratch, self.options = document, scratch, options
        self.folder = scratch / "work"
        self.folder.mkdir()
        (scratch / "nocturne").symlink_to(options.program.resolve())
        self.environment = {
            "PATH": f"{scratch}{os.pathsep}{os.environ['PATH']}",
            "HOME": str(Path.home()),
            "LC_ALL": "C.UTF-8",
            "PYTHONPYCACHEPREFIX": str(scratch / "cache"),
        }
        if not options.installed:
            self.environment["PYTHONPATH"] = str(ROOT / "Sources/Adapters/python")

    def follow(self, step):
        """Takes a step, and returns its new text."""
        try:
            if step["page"]:
                self.photograph(step["page"], step["size"], step["picture"])
            elif step["language"] == "console":
                if not step["body"].startswith("$ "):
                    raise Mismatch("a console block must begin with '$ '")
                return f"```console\n{COMMAND.sub(self.compare, step['body'])}```"
            elif title := re.search(r'title="(.+?)"', step["options"]):
                self.write(self.folder / title[1], step["language"], step["body"])
        except (Mismatch, OSError, subprocess.SubprocessError) as error:
            line = step.string.count("\n", 0, step.start()) + 1
            raise Mismatch(f"{os.path.relpath(self.document)}:{line}: {error}") from error
        return step[0]

    def write(self, path, language, body):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(patched(path.read_text(), body) if language == "diff" else body)

    def run(self, command):
        """Returns the exit code and the lines of output. A `cd` lasts."""
        place = self.scratch / "place"
        script = f"{command}\ncode=$?; pwd >{shlex.quote(str(place))}; exit $code"
        result = subprocess.run(
            ["bash", "-o", "pipefail", "-c", script],
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            timeout=600,
            check=False,
        )
        self.folder = Path(place.read_text().strip())
        output = PROGRESS.sub("", result.stdout).replace(f"{self.scratch}/work/", "")
        return result.returncode, lines_of(output)

    def compare(self, sample):
        command, shown = sample[1], lines_of(sample[2])
        code, actual = self.run(command)
        stated = re.search(r"# exits with (\d+)$", command)
        if code != (int(stated[1]) if stated else 0):
            raise Mismatch("\n".join([f"exit code {code} of: {command}", *actual]))
        if self.document.resolve().parent in (ROOT, ROOT / "Sources/Guides/Tutorials"):
            height = TRACE.sub("", "\n".join(actual) + "\n").count("\n")
            if GAP in shown or height > SCREEN:
                raise Mismatch("\n".join([f"not whole on one screen: {command}", *actual]))
        if matches(shown, actual):
            return sample[0]
        new = updated(shown, actual)
        if not self.options.update:
            diff = difflib.unified_diff(shown, new, "shown", "actual", lineterm="")
            raise Mismatch("\n".join([f"other output of: {command}", *diff]))
        return "\n".join([f"$ {command}", *new, ""])

    def photograph(self, address, size, picture):
        name, mark, fragment = address.partition("#")
        pages = list(self.folder.glob(name))
        if len(pages) != 1:
            raise Mismatch(f"{len(pages)} files match {name}, not one")
        if self.options.pictures:
            browser = ["chromium", "--headless", "--no-sandbox", "--hide-scrollbars"]
            window = f"--window-size={size.replace('x', ',')}"
            target = f"--screenshot={self.document.resolve().parent / picture}"
            page = pages[0].as_uri() + mark + fragment
            subprocess.run([*browser, window, target, page], capture_output=True, check=True)


def lines_of(text):
    return [line.rstrip() for line in text.rstrip().splitlines()]


def passes(document, options):
    text = document.read_text()
    if NEEDS_EXAMPLES.search(text) and not options.installed:
        print("skipped ", os.path.relpath(document), "(it needs an installed program)")
        return True
    if "--language swift-async" in text and not shutil.which("swift"):
        print("skipped ", os.path.relpath(document), "(it needs Swift)")
        return True
    with tempfile.TemporaryDirectory() as scratch:
        try:
            new = STEP.sub(Reader(document, Path(scratch).resolve(), options).follow, text)
        except Mismatch as error:
            print(f"FAILED   {error}", flush=True)
            return False
    if new != text:
        if document.read_text() != text:
            sys.exit(f"error: {document} has changed during the run")
        document.write_text(new)
    print("same    " if new == text else "updated ", os.path.relpath(document), flush=True)
    return True


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("documents", type=Path, nargs="*", help="default: all with a console block")
    parser.add_argument("--update", action="store_true", help="write the actual output into them")
    parser.add_argument("--pictures", action="store_true", help="take their pictures again")
    parser.add_argument("--installed", action="store_true", help="hide the checkout's adapter")
    options = parser.parse_intermixed_args()
    if not options.program.is_file():
        parser.error(f"there is no program {options.program}")
    pages = [ROOT / "README.md"]
    for folder in ["Sources/Guides", "Tests/Documents/transcripts"]:
        pages += sorted((ROOT / folder).rglob("*.md"))
    documents = options.documents or [page for page in pages if "```console" in page.read_text()]
    failed = [document for document in documents if not passes(document, options)]
    sys.exit(1 if failed or not documents else 0)


if __name__ == "__main__":
    main()
