"""pages.py ROOT FOLDER: writes the sources of the site. The guides' index is its navigation."""

import re
import sys
from pathlib import Path

from manual import DeadLink, Manual, files_in

KEPT = (".md", ".png", ".svg", ".html")
LANGUAGES = {
    ".py": "python",
    ".go": "go",
    ".rs": "rust",
    ".swift": "swift",
    ".yaml": "yaml",
    ".json": "json",
}


class Site(Manual):
    """Shows source files and folders as pages, and the Python package by its docstrings."""

    def __init__(self, folder, root):
        super().__init__(folder, root)
        self.guides = root / "Sources/Guides"
        self.index = self.guides / "README.md"

    def place(self, source):
        place = self.folder / "index.md" if source == self.index else super().place(source)
        return place if source.suffix in KEPT else place.with_name(place.name + ".md")

    def write(self, source, place):
        if source == self.root / "Sources/Adapters/python/nocturne":
            place.write_text(python_reference(source))
        elif source.suffix == ".md":
            place.write_text(self.page(source))
        elif source.suffix in KEPT:
            super().write(source, place)
        else:
            place.write_text(self.listing(source))

    def page(self, source):
        text = self.relinked(source)
        text = re.sub(r'(?m)^```(\w*) title=(".+")$', r"```{code-block} \1\n:caption: \2\n", text)
        text = re.sub(r"<doc:(\w+)>", r"\1", text)  # Only DocC knows these pages.
        if source == self.index:
            return text + navigation(text)
        return text if source.is_relative_to(self.guides) else "---\norphan: true\n---\n" + text

    def listing(self, source):
        parts = ["---\norphan: true\nnosearch: true\n---", f"# `{source.name}`"]
        parts.append(f"In the repository: `{source.relative_to(self.root)}`")
        for file in files_in(source):
            if file != source:
                parts.append(f"## `{file.relative_to(source)}`")
            if file.suffix not in (".png", ".html"):
                parts.append(f"`````{LANGUAGES.get(file.suffix, '')}\n{file.read_text()}\n`````")
        return "\n\n".join(parts)


def navigation(index):
    """One part for each heading, with the links that begin its items."""
    text = ""
    for section in index.split("\n## ")[1:]:
        links = re.findall(r"(?m)^(?:-|\d+\.) \[(.+?)\]\((.+?\.md)\)", section)
        entries = "".join(f"{title} <{path}>\n" for title, path in links)
        text += f"\n```{{toctree}}\n:hidden:\n:caption: {section.splitlines()[0]}\n\n{entries}```\n"
    return text


def python_reference(package):
    modules = [f"nocturne.{file.stem}" for file in sorted(package.glob("[a-z]*.py"))]
    modules.remove("nocturne.pytest_plugin")
    return "# The Python module\n" + "".join(
        f"\n## `{name}`\n\n```{{eval-rst}}\n.. automodule:: {name}\n   :members:\n```\n"
        for name in ["nocturne", *modules]
    )


if __name__ == "__main__":
    site = Site(Path(sys.argv[2]), Path(sys.argv[1]))
    try:
        for guide in sorted(site.guides.rglob("*.md")):
            site.add(guide)
    except DeadLink as error:
        sys.exit(f"error: {error}")
