"""One version of the wire protocol means one wire, and a hello names its release."""

import json
import re
import shlex
import shutil
import sys
from pathlib import Path

from support import EXAMPLES, ROOT, run
from test_end_to_end import PROGRAM, ProgramTest
from test_stored import SAMPLES

HERE = Path(__file__).resolve().parent
FAULTS = {
    "links": {"default": {"delay": "2 ms"}},
    "crashes": [{"node": "replica 1", "at": "30 ms", "restart": "60 ms"}],
    "duration": "1 s",
}
CLIENTS = {"count": 1, "load": {"model": "closed", "commands": 3}}
ROLES = {"server": {"count": 2, "environment": {"GREETING": "hello"}, "args": ["quiet"]}}
PROGRAMS = [
    (EXAMPLES / "register.py", {"system": "register", "n": 3, "clients": CLIENTS, **FAULTS}),
    (HERE / "echo.py", {"system": "echo", "roles": ROLES, **FAULTS}),
]
CHILD = """
import json, sys
print(json.dumps({"nocturne": %d, "name": "n", **%r}), flush=True)
for line in sys.stdin:
    print(json.dumps({"seq": json.loads(line)["seq"], **%s}), flush=True)
"""


def shapes(value, path=""):
    """The path and the type of each part of an input. A body is the user's own."""
    if isinstance(value, dict):
        parts = [(f"{path}.{key}", each) for key, each in value.items() if key != "body"]
    else:
        parts = [(path + "[]", each) for each in value] if isinstance(value, list) else []
    return {f"{path} {type(value).__name__}"}.union(*(shapes(each, name) for name, each in parts))


class WireTests(ProgramTest):
    def write(self, scenario):
        (self.folder / "s.yaml").write_text(json.dumps({"name": "s", **scenario}))

    def test_the_adapter_of_the_release_with_this_wire_makes_the_same_runs(self):
        shutil.unpack_archive(SAMPLES / "python-adapter-0.2.0.tar.gz", self.folder / "old")
        for program, scenario in PROGRAMS:
            self.write(scenario)
            words = (
                PROGRAM,
                "run",
                "s.yaml",
                "--quiet",
                "--node",
                shlex.join([sys.executable, str(program)]),
            )
            old = self.expect(0, *words, PYTHONPATH=self.folder / "old")
            self.assertEqual(old, self.expect(0, *words))

    def test_no_field_of_an_input_moves_without_a_new_version(self):
        for program, scenario in PROGRAMS:
            self.write(scenario)
            node = [sys.executable, str(HERE / "recorder.py"), "wire", sys.executable, str(program)]
            self.expect(0, PROGRAM, "run", "s.yaml", "--jobs", "1", "--node", shlex.join(node))
        lines = [json.loads(each) for each in (self.folder / "wire").read_text().splitlines()]
        found = set().union(*(shapes(each, each["in"]) for each in lines if "in" in each))
        recorded = (SAMPLES / f"wire-{lines[0]['nocturne']}.txt").read_text().splitlines()
        self.assertEqual(set(recorded) - found, set(), "raise the version of the wire")

    def test_each_adapter_names_the_release_of_the_program(self):
        version = run([PROGRAM, "version"]).stdout.split()[1]
        for path, pattern in {
            "python/nocturne/_release.py": '"release": "(.*)"',
            "go/serve.go": 'const release = "(.*)"',
            "rust/Cargo.toml": '\nversion = "(.*)"',
        }.items():
            text = (ROOT / "Sources/Adapters" / path).read_text()
            self.assertEqual(re.search(pattern, text)[1], version, path)

    def answer(self, code, hello, reply, version=1):
        (self.folder / "n.py").write_text(CHILD % (version, hello, reply))
        self.write({"system": "n", "n": 1})
        return self.expect(
            code, PROGRAM, "run", "s.yaml", "--node", shlex.join([sys.executable, "n.py"])
        )

    def test_only_an_adapter_without_a_release_may_be_too_old(self):
        with_frames = {"panic": {"text": "x", "type": "E", "frames": [["f", "+1"]]}}
        for code, reply, is_suspect in [
            (1, {"panic": "KeyError: 1 (n.py:3)"}, True),
            (1, "{}['role']", True),
            (1, with_frames, False),
            (0, {"do": []}, False),
        ]:
            self.assertEqual("may be too old" in self.answer(code, {}, reply), is_suspect, reply)
            self.assertNotIn("too old", self.answer(code, {"release": "0.3.0"}, reply))

    def test_another_version_is_refused_with_its_release(self):
        self.assertIn("from Nocturne 9.0.0", self.answer(65, {"release": "9.0.0"}, {}, version=2))
