"""`.ci/checks/lint` on small trees: a flaw fails in a new file, and passes in an old one."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GO, RUST = "Sources/Adapters/go", "Sources/Adapters/rust"
CRATE = '[package]\nname = "nocturne"\nversion = "0.1.0"\nedition = "2021"\n'
GO_FLAW = "func {}(x int) int {{ x = x; return x }}\n"
RUST_FLAW = "pub fn same(x: u8) -> bool {\n    x == x\n}\n"
SHELL_FLAW = "#!/bin/sh\necho $1\n"
UNTYPED = "def same(x):\n    return x\n"


class LintTests(unittest.TestCase):
    def setUp(self):
        # The name tests the quoting. The tree has no history, like an export.
        self.tree = Path(tempfile.mkdtemp(prefix="a tree "))
        self.addCleanup(shutil.rmtree, self.tree)
        for name in (".ruff.toml", ".gitignore", f"{RUST}/debian.toml"):
            self.write({name: (ROOT / name).read_text()})

    def write(self, texts):
        for name, text in texts.items():
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            (self.tree / name).write_text(text)

    def expect(self, *diagnostics):
        """Each is a place and a code. No other file may have one."""
        command = ROOT / ".ci/checks/lint", self.tree
        result = subprocess.run(command, capture_output=True, text=True, check=False)
        output = result.stdout + result.stderr
        self.assertEqual(result.returncode, 1 if diagnostics else 0, output)
        for place, code in diagnostics:
            self.assertRegex(output, rf"(?m)^{re.escape(place)}:.*{re.escape(code)}")
        named = set(re.findall(r"(?m)^([^:\n]+):\d+:\d+:", output))
        self.assertEqual(named, {place.split(":")[0] for place, _ in diagnostics}, output)
        self.assertNotRegex(output, "(?m)^error:")

    def test_python(self):
        flaw = "import os\n\n\n" + UNTYPED
        caller = "import tables\n\ntables.same(1)\n"
        self.write({".ci/checks/tables.py": flaw, ".ci/checks/caller.py": caller})
        self.write({"Tests/test_untyped.py": UNTYPED})
        self.expect()
        script = "#!/usr/bin/env python3\n" + UNTYPED
        self.write({".ci/checks/new.py": flaw, "Tests/test_new.py": flaw, "bin/tool": script})
        (self.tree / "bin/tool").chmod(0o755)
        self.expect(
            (".ci/checks/new.py:1", "F401"),
            (".ci/checks/new.py:4", "no-untyped-def"),
            ("Tests/test_new.py:1", "F401"),
            ("bin/tool:2", "no-untyped-def"),
        )

    def test_shell(self):
        self.write({".ci/lib/lib.sh": SHELL_FLAW, ".ci/caller": "#!/bin/sh\n. .ci/lib/lib.sh\n"})
        self.expect()
        self.write({"new.sh": SHELL_FLAW, "Tests/a script": SHELL_FLAW})
        self.expect(("new.sh:2", "SC2086"), ("Tests/a script:2", "SC2086"))

    def test_javascript(self):
        # The viewer's scripts share their declarations.
        flaw = "debugger;\nfunction {}(x) {{\n  return x;\n}}\n"
        self.write({"Sources/Viewer/data.js": flaw.format("old")})
        self.write({"Sources/Viewer/new.js": "document.title = old(1);\n"})
        self.write({"Tests/untyped.js": "export const same = (x) => x;\n"})
        self.expect()
        self.write({"Sources/Viewer/new.js": flaw.format("young"), "Tests/new.js": "debugger;\n"})
        self.write({"tool": "#!/usr/bin/env node\nMath.abs('one');\n"})
        self.expect(
            ("Sources/Viewer/new.js:1", "no-debugger"),
            ("Sources/Viewer/new.js:2", "TS7006"),
            ("Tests/new.js:1", "no-debugger"),
            ("tool:2", "TS2345"),
        )

    def test_rust(self):
        self.write({f"{RUST}/Cargo.toml": CRATE, f"{RUST}/src/new.rs": "pub struct New;\n"})
        self.write({f"{RUST}/src/lib.rs": "pub mod new;\n" + RUST_FLAW})
        self.expect()
        flawed = f"{RUST}/src/new.rs", f"{RUST}/tests/new.rs", "Tests/node/part.rs"
        self.write(dict.fromkeys([*flawed, f"{RUST}/src/orphan.rs"], RUST_FLAW))
        self.write({"Tests/node/main.rs": "mod part;\nfn main() {\n    part::same(1);\n}\n"})
        orphan = f"{RUST}/src/orphan.rs:1", "not-linted"
        self.expect(orphan, *((f"{name}:2", "clippy::eq_op") for name in flawed))

    def test_go(self):
        self.write({f"{GO}/go.mod": "module nocturne\n\ngo 1.19\n"})
        self.write({f"{GO}/line.go": "package nocturne\n" + GO_FLAW.format("Old")})
        self.write({f"{GO}/clean.go": "package nocturne\n"})
        self.expect()
        heads = {
            f"{GO}/plain.go": "\n\npackage nocturne",
            f"{GO}/plain_test.go": "\n\npackage nocturne",
            f"{GO}/tagged.go": "//go:build one && !two\n\npackage nocturne",
            f"{GO}/elsewhere.go": "//go:build !linux\n\npackage nocturne",
            f"{GO}/named_windows.go": "\n\npackage nocturne",
            f"{GO}/generator.go": "//go:build ignore\n\npackage main",
            "Tests/loose/main.go": '\npackage main\nimport _ "nocturne"',
            "Tests/module/main.go": '\npackage main\nimport _ "nocturne"',
        }
        self.write({"Tests/module/go.mod": "module example.com/node\n\ngo 1.19\n"})
        for index, (name, head) in enumerate(heads.items()):
            self.write({name: head + "\n" + GO_FLAW.format(f"new{index}")})
        self.write({f"{GO}/never.go": "//go:build one && !one\n\npackage nocturne\n"})
        never = f"{GO}/never.go:1", "not-linted"
        self.expect(never, *((f"{name}:4", "[assign]") for name in heads))

    def test_go_with_the_changed_runtime(self):
        shutil.copytree(ROOT / GO / "build", self.tree / GO / "build")
        self.write({f"{GO}/go.mod": (ROOT / GO / "go.mod").read_text()})
        builder = self.tree / GO / "build/main.go"
        entries = '"sort.go": "sort/nocturne.go", "net.go":'
        builder.write_text(builder.read_text().replace('"net.go":', entries))
        head = '//go:build nocturne\n\npackage nocturne\nimport "runtime"\nvar _ = runtime.Sim.Me\n'
        self.write({f"{GO}/new.go": head + GO_FLAW.format("New")})
        for name in ("sort", "unlisted"):
            head = f"//go:build ignore\n\npackage {name}\n"
            self.write({f"{GO}/build/overlay/{name}.go": head + GO_FLAW.format("sim")})
        self.expect(
            (f"{GO}/new.go:6", "[assign]"),
            (f"{GO}/build/overlay/sort.go:4", "[assign]"),
            (f"{GO}/build/overlay/unlisted.go:1", "not-linted"),
        )

    def test_a_file_without_a_linter(self):
        self.write({".ci/packaging/old-glibc.c": "", "guide.md": "", ".build/ignored.rb": ""})
        self.expect()
        self.write({"new.rb": "", "script": "#!/usr/bin/perl\n", "sourced": "echo $1\n"})
        self.expect(*((f"{name}:1", "not-linted") for name in ("new.rb", "script", "sourced")))

    def test_a_checkout_with_added_deleted_and_untracked_files(self):
        self.write(dict.fromkeys(["added.sh", "deleted.sh", ".build/forced.sh"], SHELL_FLAW))
        subprocess.run(
            "git init --quiet && git add --force .", shell=True, cwd=self.tree, check=True
        )
        (self.tree / "deleted.sh").unlink()
        self.write({"untracked.sh": SHELL_FLAW})
        names = "added.sh", ".build/forced.sh", "untracked.sh"
        self.expect(*((f"{name}:2", "SC2086") for name in names))

    def test_a_missing_tool_fails(self):
        self.write(dict.fromkeys(["a.py", "a.sh", "a.go", "a.rs", "a.js"], ""))
        (self.tree / ".build").mkdir()
        (self.tree / ".build/git").symlink_to(shutil.which("git"))
        command = sys.executable, "-B", ROOT / ".ci/lint/main.py", self.tree
        variables = {**os.environ, "PATH": str(self.tree / ".build")}
        result = subprocess.run(command, env=variables, capture_output=True, text=True, check=False)
        self.assertEqual(result.returncode, 1)
        self.assertNotIn("passed", result.stdout)
        for tool in ("ruff", "mypy", "shellcheck", "go", "cargo", "deno"):
            self.assertIn(f"error: cannot start {tool}:", result.stdout)

    def test_the_list_has_only_files_of_the_release(self):
        command = "git", "-C", ROOT, "ls-tree", "-r", "--name-only", "f0a1235a"
        result = subprocess.run(command, capture_output=True, text=True, check=False)
        if result.returncode != 0:
            self.skipTest("needs the history")
        _comment, *names = (ROOT / ".ci/lint/old-files.txt").read_text().splitlines()
        self.assertEqual(set(names) - set(result.stdout.splitlines()), set())
