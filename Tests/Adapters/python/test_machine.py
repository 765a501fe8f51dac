"""A program sees one ordinary machine, and nothing of the real one. It needs NOCTURNE."""

import json
import os
import re
import shlex
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from support import compiled_adapter, run

SCENARIO = "{name: probe, system: probe, n: 1, duration: 1 s, date: 2027-01-04T10:00:00Z}"
EARLY = """
import getpass, os, socket, time
SEEN = time.time(), os.cpu_count(), os.getuid(), os.path.expanduser("~"), getpass.getuser()
HOST = socket.gethostname()
"""
OVERDRAFT = """
from nocturne import Fact, serve
async def main(node):
    print("\\x1b[1;31mthe balance\\x1b[0m \\t is \\x1b[1m-5\\x1b[0m")
    await node.next()
serve(main, "probe", fault_model="crash", facts=[Fact("balance", "cents")])
"""
DIARY = """
import os
from datetime import datetime
from nocturne.ledger import Application, serve
class Diary(Application):
    def fold(self, state, event):
        assert (datetime.fromtimestamp(0).hour, os.path.expanduser("~")) == (0, "/node")
serve(Diary, "probe")
"""
ELSEWHERE = {
    "HOME": "/tmp",
    "USER": "eve",
    "LOGNAME": "eve",
    "TZ": "JST-9",
    "COLUMNS": "33",
    "LANG": "de_DE.UTF-8",
    "LC_ALL": "POSIX",
    "PYTHONIOENCODING": "latin-1",
}


@unittest.skipUnless(os.getenv("NOCTURNE"), "NOCTURNE names the program")
class MachineTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()
        files = {"s.yaml": SCENARIO, "early/__init__.py": EARLY, "early/data": "x", "ssl/key": ""}
        files["node.py"] = Path(__file__).with_name("curious_program.py").read_text()
        for name, text in files.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(text)
        (self.folder / "early/link").symlink_to("../ssl/key")
        # Another user must be able to read all of it.
        shutil.copytree(compiled_adapter() / "nocturne", self.folder / "nocturne")
        self.folder.chmod(0o755)

    def log(self, *wrapper, python=sys.executable):
        node = shlex.join([*wrapper, python, "-B", "node.py"])
        command = [os.environ["NOCTURNE"], "replay", "s.yaml", "--trace", "log", "--node", node]
        result = run(command, cwd=self.folder, PYTHONPATH=None)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("all answered", result.stdout)
        return result.stdout.partition("all answered")[0]

    def test_the_log_is_equal_on_another_machine(self):
        wrapper, python = ["env", *map("=".join, ELSEWHERE.items())], sys.executable
        if shutil.which("taskset"):
            wrapper += ["taskset", "-c", str(min(os.sched_getaffinity(0)))]
        if os.getuid() == 0 and shutil.which("setpriv"):
            user = ["setpriv", "--reuid=4321", "--regid=4321", "--clear-groups"]
            # This Python may be in root's home.
            for each in (sys.executable, "/usr/bin/python3"):
                if run([*user, each, "-c", "import asyncio"]).returncode == 0:
                    wrapper, python = wrapper + user, each
                    break
        self.maxDiff = None
        self.assertEqual(self.log(python=python), self.log(*wrapper, python=python))

    def answer(self, program, *words, code=0):
        (self.folder / "node.py").write_text(program)
        node = shlex.join([sys.executable, "node.py"])
        command = [os.environ["NOCTURNE"], *words, "s.yaml", "--node", node]
        result = run(command, cwd=self.folder, **ELSEWHERE)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def test_a_pattern_reads_a_sign_and_ignores_colours_and_padding(self):
        roles = "--set=roles={bank: {facts: {balance: 'the balance is {cents}'}}}"
        log = self.answer(OVERDRAFT, "replay", "--trace", "log", roles)
        self.assertRegex(log, r"(?s)  the balance +is -5\n.*> balance\(cents: -5\)")

    def test_a_top_level_cannot_hand_a_real_file_to_the_nodes(self):
        log = "import logging\nlogging.basicConfig(filename='server.log')"
        self.assertIn("the file 'server.log'", self.answer(log + OVERDRAFT, "run", code=65))

    def test_an_application_of_the_ledger_has_the_zone_and_the_home_of_the_machine(self):
        events = '{"time": 0, "client": "ada", "type": "write"}\n'
        scenario = {"name": "s", "system": "probe", "duration": "3 s", "events": events}
        (self.folder / "s.yaml").write_text(json.dumps(scenario))
        self.answer(DIARY, "run")

    def test_a_node_opens_only_code_and_packages(self):
        if not shutil.which("strace") or run(["strace", "true"]).returncode:
            self.skipTest("needs strace")
        self.log("strace", "-ff", "-o", "calls", "-e", "trace=/^(open|creat|execve)")
        texts = [each.read_text() for each in self.folder.glob("calls.*")]
        # The first process starts Python, and is no node.
        node = "".join(each for each in texts if "execve" not in each)
        folders = (sys.base_prefix + "/lib", sys.prefix + "/lib", f"{self.folder}/early")
        for path, flags in re.findall(r'"(.*)", (\S+)', node):
            self.assertNotRegex(flags, "WRONLY|RDWR|CREAT|TRUNC", path)
            # An import lists the script's folder, and loads the libraries of a compiled module.
            is_for_import = path == str(self.folder) or re.search(r"\.so\b", path)
            self.assertTrue(path.startswith(folders) or is_for_import, path)
        self.assertIn("early/data", node)
