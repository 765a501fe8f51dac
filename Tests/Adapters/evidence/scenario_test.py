"""Shared by the tests of this folder."""

import atexit
import functools
import json
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from c_server import SOURCE
from support import build_async, run
from test_end_to_end import PROGRAM, ProgramTest

HERE = Path(__file__).resolve().parent


def python(name):
    return "--node", shlex.join([sys.executable, str(HERE / name)])


def new_folder():
    folder = Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, folder)
    return folder


@functools.cache
def binary():
    program = new_folder() / "server"
    subprocess.run(["cc", "-x", "c", "-", "-o", program], input=SOURCE, text=True, check=True)
    return f"--binary=server={program}", f"--binary=app={program}"


@functools.cache
def async_swift():
    program = build_async(new_folder(), "-parse-as-library", sources=[HERE / "Server.swift"])
    return "--node", program


@functools.cache
def go():
    folder = new_folder()
    build = ["go", "build", "-buildvcs=false", "-o", folder / "server", "."]
    subprocess.run(build, cwd=HERE, check=True)
    return "--node", folder / "server"


class ScenarioTest(ProgramTest):
    def write(self, scenario, name="s.yaml"):
        (self.folder / name).parent.mkdir(exist_ok=True)
        (self.folder / name).write_text(json.dumps({"name": "s", **scenario}))
        return name

    def attempt(self, *words):
        return run([PROGRAM, *words], cwd=self.folder, NOCTURNE_RESULTS=None)

    def nocturne(self, code, *words):
        return self.expect(code, PROGRAM, *words, NOCTURNE_RESULTS=None)
