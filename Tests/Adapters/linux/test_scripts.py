"""Scripts under `--binary`: which code has run, and which bug it has shown."""

import os
import shlex
import shutil

from binaries import PYTHON, BinaryTest
from support import count

# Each fails in one of two places, with the same message.
SCRIPTS = {
    PYTHON + " -S": "def a(): assert BUG != 1\ndef b(): assert BUG != 2\na()\nb()\n",
    "/usr/bin/perl": 'die "no" if BUG == 1;\ndie "no" if BUG == 2;\n',
    "/bin/bash": "set -u\n[ BUG = 1 ] && echo $X\n[ BUG = 2 ] && echo $X\n",
    "/usr/bin/node": "if (BUG == 1) throw Error('no')\nif (BUG == 2) throw Error('no')\n",
}


class ScriptTests(BinaryTest):
    def write(self, name, text):
        file = self.folder / name
        file.parent.mkdir(exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)

    def keep_as_known(self):
        self.nocturne(1, "hunt", "--runs=1", "--budget=1")
        text = next(self.folder.glob("results/t/hunt/*.original.yaml")).read_text()
        shutil.rmtree(self.folder / "results")
        self.write("bugs/bug.yaml", text.replace("known: false", "furtherSeeds: 0\n  known: true"))

    def test_a_known_failure_of_a_script_excuses_no_other(self):
        self.scenario()
        for interpreter, script in list(SCRIPTS.items())[: count(4, quick=3)]:
            if not os.path.exists(interpreter.split()[0]):
                continue
            with self.subTest(interpreter):
                self.write("server", f"#!{interpreter}\n" + script.replace("BUG", "1"))
                self.keep_as_known()
                self.nocturne(0, "run", file="bugs")
                self.write("server", f"#!{interpreter}\n" + script.replace("BUG", "2"))
                self.nocturne(1, "run", file="bugs")

    def test_an_exit_without_a_traceback_cannot_be_known(self):
        self.scenario()
        self.write("server", "#!/bin/sh\necho fatal error\nexit 3\n")
        self.keep_as_known()
        self.assertIn("names none of your code", self.answer(1, "run", file="bugs"))

    def test_shards_know_the_scripts_the_links_and_the_missing_files_of_their_runs(self):
        app = self.folder.resolve() / "app"
        self.scenario(seeds="1..2")
        path = shlex.quote(str(app))
        self.write("server", f"#!/bin/sh\n. {path}/current\n[ -f {path}/more ]\nsleep 9\n")
        self.write("app/one", "X=1\n")
        self.write("app/two", "X=2\n")
        (app / "current").symlink_to("one")
        changes = {
            "one": lambda: self.write("app/one", "X=3\n"),
            "current": lambda: ((app / "current").unlink(), (app / "current").symlink_to("two")),
            "more": lambda: self.write("app/more", ""),
        }
        for name, change in changes.items():
            self.nocturne(0, "run", "--real=app", "--shard=1/1", "--out=shards")
            self.nocturne(0, "merge", "--real=app", file="shards")
            change()
            self.assertIn(f"app/{name}'", self.answer(65, "merge", "--real=app", file="shards"))
