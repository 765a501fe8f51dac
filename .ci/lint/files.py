"""Which files are new, and what language each has."""

import re
import tempfile
from enum import Enum, auto
from pathlib import Path

from linter import HERE, run


class Language(Enum):
    PYTHON = auto()
    SHELL = auto()
    GO = auto()
    RUST = auto()
    JAVASCRIPT = auto()
    # `swift build` compiles it, and CI makes a warning an error.
    SWIFT_PACKAGE = auto()
    DATA = auto()
    UNKNOWN = auto()


# Each pattern must match a whole name. The first match decides.
NAMES = {
    Language.PYTHON: r".*\.pyi?",
    Language.SHELL: r".*\.(ba)?sh",
    Language.GO: r".*\.(go|s)",
    Language.RUST: r".*\.rs",
    Language.JAVASCRIPT: r".*\.[cm]?[jt]s",
    Language.SWIFT_PACKAGE: r".*\.(swift|modulemap)",
    Language.DATA: r".*\.(cfg|css|csv|edn|hlog|html|ini|json|jsonl|junit|lock|log|markdown|md|png"
    r"|properties|svg|tar\.gz|tla|toml|tsv|txt|xml|ya?ml)"
    r"|go\.(mod|sum)|py\.typed|\.git\w+|\.swift-format|Dockerfile|LICENSE|NOTICE",
}
INTERPRETERS = {
    Language.PYTHON: r"python[\d.]*",
    Language.SHELL: r"(ba|da|k)?sh",
    Language.JAVASCRIPT: r"node|deno",
}


def language_of(file: Path) -> Language:
    for language, pattern in NAMES.items():
        if re.fullmatch(pattern, file.name):
            return language
    if file.suffix in (".c", ".h") and file.is_relative_to("Sources/Platform"):
        return Language.SWIFT_PACKAGE
    with file.open(errors="replace") as text:
        first_line = text.readline(200)
    for language, pattern in INTERPRETERS.items():
        if re.match(rf"#!.*[/ ]({pattern})(\s|$)", first_line):
            return language
    return Language.UNKNOWN


def is_test(file: Path) -> bool:
    return file.parts[0] == "Tests" or bool(re.match(r"test_|conftest\.|.*[._]test\.", file.name))


def old_files() -> set[Path]:
    """A list stands in for the history, which a shallow clone or an export lacks."""
    lines = (HERE / "old-files.txt").read_text().splitlines()
    return {Path(line) for line in lines if not line.startswith("#")}


def new_files() -> list[Path]:
    """All that git tracks or would add. A link is left out, because its target has its own turn."""
    with tempfile.TemporaryDirectory() as empty:
        # An export has no repository. With an empty one, git still follows `.gitignore`.
        repository = ".git" if Path(".git").exists() else empty
        run("git", "init", "--quiet", "--bare", empty, check=True)
        git = "git", f"--git-dir={repository}", "--work-tree=."
        names = run(
            *git, "ls-files", "-z", "--cached", "--others", "--exclude-standard", check=True
        )
    files = set(map(Path, names.stdout.split("\0"))) - old_files()
    return sorted(file for file in files if file.is_file() and not file.is_symlink())
