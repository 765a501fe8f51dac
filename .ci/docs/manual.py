"""Copies the guides and all that they link to, for the packages and for the site."""

import os
import re
import shutil
from pathlib import Path
from urllib.parse import quote, unquote

ROOT = Path(__file__).resolve().parents[2]
# The first prefix that fits gives a file's place in the copy.
PLACES = {
    "Sources/Guides": "guides",
    "Sources/Adapters/python/examples": "examples",
    "Sources/Servers": "examples",
    # The servers in Go need this adapter beside them.
    "Sources/Adapters/go": "examples/go",
    ".github": "project",
    ".ci": "project/ci",
}
LEFT_BY_RUNS = re.compile(r"\.|(__pycache__|results|Cargo\.lock)$")
# Code comes first, so that what looks like a link inside it is passed over.
LINK = re.compile(r"(?s:^ *```.*?^ *```$)|`[^`\n]*`|\]\((?!\w+:)(?P<path>[^)#\s]+)", re.MULTILINE)


class DeadLink(Exception):
    """A link leads to no file of the repository."""


def files_in(path):
    """A file itself, or those of a folder without what runs have left there."""
    if path.is_file():
        return [path]
    entries = sorted(each for each in path.iterdir() if not each.is_symlink())
    kept = [each for each in entries if not LEFT_BY_RUNS.match(each.name)]
    return [file for each in kept for file in files_in(each)]


class Manual:
    """A folder in which every relative link works."""

    def __init__(self, folder, root=ROOT):
        self.folder, self.root, self.added = folder, root, set()

    def place(self, source):
        path = source.relative_to(self.root)
        for prefix, new in PLACES.items():
            if path.is_relative_to(prefix):
                return self.folder / new / path.relative_to(prefix)
        return self.folder / path

    def add(self, source):
        """Copies a file or a folder, and returns its place."""
        place = self.place(source)
        if source not in self.added:
            self.added.add(source)
            place.parent.mkdir(parents=True, exist_ok=True)
            self.write(source, place)
        return place

    def write(self, source, place):
        if source.is_dir():
            for file in files_in(source):
                self.add(file)
        elif source.suffix == ".md":
            place.write_text(self.relinked(source))
        else:
            shutil.copy(source, place)

    def relinked(self, source):
        def relink(link):
            if not link["path"]:
                return link[0]
            target = (source.parent / unquote(link["path"])).resolve()
            if not target.exists() or not target.is_relative_to(self.root):
                line = link.string.count("\n", 0, link.start()) + 1
                raise DeadLink(f"{source.relative_to(self.root)}:{line}: dead link {link['path']}")
            return "](" + quote(os.path.relpath(self.add(target), self.place(source).parent), "/+")

        return LINK.sub(relink, source.read_text())
