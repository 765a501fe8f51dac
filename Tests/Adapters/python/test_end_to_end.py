"""The adapter and the templates under the program that the variable NOCTURNE names."""

import fcntl
import os
import re
import shlex
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from support import EXAMPLES, ROOT, count, run

PROGRAM = os.environ.get("NOCTURNE") and Path(os.environ["NOCTURNE"]).resolve()
HERE = Path(__file__).resolve().parent
HAS_RUST = shutil.which("cargo") and any(Path("/usr/share/cargo/registry").glob("serde_json-*"))


@unittest.skipUnless(PROGRAM, "set NOCTURNE to the path of the program")
class ProgramTest(unittest.TestCase):
    def setUp(self):
        # The name tests the quoting.
        self.folder = Path(tempfile.mkdtemp(prefix="it's a $folder "))
        self.addCleanup(shutil.rmtree, self.folder)

    def printed(self, code, *command, **options):
        """Runs a command, checks its exit code, and returns its output."""
        result = run(command, **{"cwd": self.folder, "NOCTURNE": None, **options})
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def expect(self, code, *command, **options):
        """The same, with the output on one line."""
        return " ".join(self.printed(code, *command, **options).split())

    def new(self, language, name="MyVote"):
        self.expect(0, PROGRAM, "new", "system", name, "--language", language)
        if language == "rust":  # All tests share one build of Debian's serde.
            (self.folder / ".cargo").mkdir()
            shutil.copy(
                self.folder / name / "adapter/debian.toml", self.folder / ".cargo/config.toml"
            )
            target = ROOT / ".build/rust/target"
            target.mkdir(parents=True, exist_ok=True)
            lock = os.open(target, os.O_RDONLY)
            self.addCleanup(os.close, lock)
            fcntl.flock(lock, fcntl.LOCK_EX)  # Each test replaces the one executable there.
            (self.folder / name / ".build").symlink_to(target)
        return self.folder / name


class NodeTests(ProgramTest):
    def with_node(self, code, node, *arguments):
        return self.expect(
            code, PROGRAM, "--node", shlex.join([sys.executable, str(node)]), *arguments
        )

    def test_the_register(self):
        seeds = ("--seeds", f"1..{count(50, quick=20)}")
        self.with_node(0, EXAMPLES / "register.py", "run", EXAMPLES / "register.yaml", *seeds)

    def test_a_model_of_ones_own(self):
        self.with_node(0, HERE / "queue_node.py", "run", HERE / "queue.yaml")

    def starting_with(self, code, statement, command):
        (self.folder / "node.py").write_text(
            "import nocturne, os\nclass N(nocturne.Node):\n"
            f"  def on_start(self, ctx): {statement}\nnocturne.serve(N, 'n')"
        )
        (self.folder / "n.yaml").write_text("{name: n, system: n, n: 4, seeds: 1..5}")
        return self.with_node(code, "node.py", command, "n.yaml")

    def test_an_exception_violates_a_property(self):
        for command in ("run", "check"):
            output = self.starting_with(1, "ctx.send(9, 'A')", command)
            self.assertIn("NoPanic", output)
            self.assertIn("(node.py:3)", output)

    def test_nondeterminism_is_reported(self):
        self.starting_with(70, "ctx.work(os.getpid())", "run")

    def test_hidden_state_stops_a_search(self):
        self.starting_with(0, "self.a = iter([])", "run")
        self.assertIn(
            "cannot describe self.a", self.starting_with(65, "self.a = iter([])", "check")
        )


class TemplateTests(ProgramTest):
    def behaves_like_swift(self, language):
        options = {"cwd": self.new(language), "PYTHONPATH": None}
        output = self.expect(0, "./nocturne", "run", "my-vote", **options)
        self.assertIn("next: ./nocturne hunt", output)
        self.assertNotIn("--node", output)
        shrink = ["shrink", "my-vote", "--case", "broken", "--out", "fork.yaml"]
        self.expect(0, "./nocturne", *shrink, **options)
        self.assertIn("Agreement", self.expect(0, "./nocturne", "replay", "fork.yaml", **options))

        ours = self.expect(0, "./nocturne", "check", "my-vote", "--verbose", **options)
        swift = self.expect(
            0, PROGRAM, "check", ROOT / "scenarios/examples/signed-vote.yaml", "--verbose"
        )
        for figure in (
            r"a run of \d+ steps; none is shorter",
            r"complete[\w,; ]* states [\d,]+ distinct",
        ):
            self.assertIn(re.search(figure, swift)[0], ours)

    def test_python(self):
        self.behaves_like_swift("python")

    @unittest.skipUnless(shutil.which("go"), "needs Go")
    def test_go(self):
        self.behaves_like_swift("go")

    @unittest.skipUnless(HAS_RUST, "needs cargo, and Debian's serde_json")
    def test_rust(self):
        self.behaves_like_swift("rust")

    def test_the_wrapper_finds_the_program(self):
        system, other = self.new("python"), self.new("python", "Other")
        links = self.folder / "links"
        links.mkdir()
        (links / "link").symlink_to(system / "nocturne")
        (links / "nocturne").symlink_to(PROGRAM)
        command = links / "link", "list", "--systems"
        self.assertIn("my-vote", self.expect(0, *command))

        (system / ".nocturne-program").unlink()
        tools = self.folder / "tools"
        tools.mkdir()
        (tools / "python3").symlink_to(sys.executable)
        for tool in ("cat", "dirname", "grep", "head", "readlink", "sed"):
            (tools / tool).symlink_to(shutil.which(tool))
        path = f"{system}:{other}:{tools}"
        self.assertIn("was not found", self.expect(69, *command, PATH=path))
        self.assertIn("my-vote", self.expect(0, *command, PATH=f"{path}:{links}"))
        self.assertIn("my-vote", self.expect(0, *command, PATH=path, NOCTURNE=PROGRAM))
        self.expect(69, *command, NOCTURNE=system / "nocturne")

        go = self.new("go", "InGo") / "nocturne"
        self.assertIn("install golang-go", self.expect(69, go, "list", PATH=path))
        rust = self.new("rust", "InRust") / "nocturne"
        self.assertIn("install cargo", self.expect(69, rust, "list", PATH=path))
