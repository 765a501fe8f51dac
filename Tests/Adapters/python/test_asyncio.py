"""Asyncio programs as nodes. It needs NOCTURNE."""

import ctypes
import graphlib
import json
import os
import re
import shlex
import shutil
import signal
import sys
import tempfile
import unittest
from pathlib import Path
from subprocess import PIPE, Popen

import everyday_files
import plain_calls
from support import ADAPTER, compiled_adapter, run

PROGRAMS = Path(__file__).resolve().with_name("asyncio_programs.py")
START = {"seq": 1, "id": 1, "in": "start", "me": 0, "n": 2, "now": 0, "seed": 1, "environment": []}
SCENARIO = """
name: probe
system: probe
n: 2
duration: 2 s
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
"""


@unittest.skipUnless(os.getenv("NOCTURNE"), "NOCTURNE names the program")
class AsyncioTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()
        (self.folder / "probe.yaml").write_text(SCENARIO)

    def expect(self, code, name, *words, word="-", file=PROGRAMS, **variables):
        node = shlex.join([sys.executable, str(file), name, word])
        command = [os.environ["NOCTURNE"], "run", "probe.yaml", "--jobs", "1", "--node", node]
        result = run([*command, *words], cwd=self.folder, **variables)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return " ".join((result.stdout + result.stderr).split())

    def expect_replies(self, field, cases):
        """One child evaluates all cases, each in an instance of its own."""
        lines = [json.dumps({**START, "parameters": {"code": code}}) + "\n" for code in cases]
        result = run([sys.executable, PROGRAMS, "evaluate", "-"], "".join(lines), self.folder)
        replies = result.stdout.splitlines()[1:]
        self.assertEqual(len(replies), len(cases), result.stderr)
        for reply, text in zip(replies, cases.values()):
            value = json.loads(reply).get(field, "")
            self.assertIn(text, value["text"] if field == "panic" else value, reply)

    def test_streams_survive_loss(self):
        self.expect(0, "echo", "--seeds", "1..2", "--set", "links.default.loss=1 %")

    def test_a_transfer_takes_at_most_a_fifth_more_than_its_link_needs(self):
        words = ["--set", "properties=[NoPanic]", "--set", "duration=100 s", "--set"]
        for kilobits, delay in [(100, 5), (2_000, 400), (100_000, 20)]:
            link = f"links.default={{delay: {delay} ms, bandwidth: {kilobits} kbit/s}}"
            seconds = 600 * 8 / kilobits + 4 * delay / 1_000
            self.expect(0, "transfer", *words, link, word=str(1.2 * seconds))
        link = "links.default={delay: {uniform: [1 ms, 50 ms]}, loss: 20 %, duplicate: 10 %}"
        self.expect(0, "transfer", *words, link, "--seeds", "1..4", word="30")

    def test_everyday_file_work_is_that_of_linux(self):
        self.expect(0, "everyday", word=everyday_files.work())

    def test_aiohttp_and_httpx(self):
        packages = self.folder / "packages"
        shutil.copytree(compiled_adapter(), packages)
        install = [sys.executable, "-m", "pip", "install", "--target", packages]
        self.assertEqual(run([*install, "aiohttp==3.14.5", "httpx==0.29.0"]).returncode, 0)
        self.expect(
            0, "-", "--verify", file=PROGRAMS.with_name("web_program.py"), PYTHONPATH=packages
        )

    def test_no_modules_of_the_adapter_import_each_other(self):
        imports = {}
        for file in (ADAPTER / "nocturne").glob("*.py"):
            code = re.sub(r"(?s)if TYPE_CHECKING:.*?\n\n", "", file.read_text())
            found = re.findall(r"from \.(\w*) import (.*)", code)
            imports[file.stem] = [
                each for one, names in found for each in (one or names).split(", ")
            ]
        graphlib.TopologicalSorter(imports).prepare()

    def test_a_crash_resets_a_stream(self):
        self.expect(0, "reset", "--set", "crashes=[{node: replica 1, at: 90 ms, restart: 99 ms}]")

    def test_datagrams_wait_during_a_sleep(self):
        self.expect(0, "datagrams")

    def test_only_the_seed_decides_a_run(self):
        self.expect(0, "chance", "--seeds", "1..4", "--verify")

    def test_as_completed_starts_coroutines_in_their_order(self):
        self.expect(0, "in_order")

    def test_files_meet_a_power_loss(self):
        words = ["--seeds", "1..2", "--set", "stores.files.delay=1 ms"]
        words += ["--set", "crashes=[{node: replicas, at: 100 ms, restart: 200 ms}]"]
        self.expect(0, "files", *words)
        self.expect(0, "files", *words, word="job")
        self.assertIn("AssertionError", self.expect(1, "files", *words, word="unsynced"))

    def test_a_failed_request_must_have_no_effect(self):
        clients = "clients={count: 3, mix: {read: 3, write: 1}, load: {model: closed, commands: 6}}"
        words = ["--set", "properties=[Linearizable]", "--set", clients]
        words += ["--set", "duration=200 ms"]
        self.expect(0, "register", *words, word="unknown")
        self.assertIn("Linearizable is violated", self.expect(1, "register", *words, word="failed"))

    def test_failures_are_named(self):
        cases = {
            "asyncio.create_task(fail_in_cycle())": "KeyError: False (asyncio_programs.py:",
            "asyncio.get_running_loop().run_in_executor(None, int, 'x') and None": "ValueError",
            "__import__('ast').parse('if x:')": "from asyncio_programs.py:",
            "sys.exit(3)": "SystemExit: 3 (",
            "os._exit(3)": "SystemExit: 3",
        }
        self.expect_replies("panic", cases)

    def test_a_busy_loop_shows_its_stack_and_ends(self):
        command = [sys.executable, PROGRAMS, "evaluate", "spin()"]
        options = {"env": {**os.environ, "PYTHONPATH": str(ADAPTER)}, "text": True}
        with Popen(command, stdin=PIPE, stdout=PIPE, stderr=PIPE, **options) as child:
            print(json.dumps({**START, "parameters": {}}), file=child.stdin, flush=True)
            self.assertEqual(child.stderr.readline(), "spinning\n")
            child.send_signal(signal.SIGQUIT)
            # The pipe ends only when the node's process has ended too.
            self.assertIn(" in spin", child.communicate(timeout=30)[1])

    def test_the_real_world_is_refused(self):
        cases = {
            "asyncio.open_connection(*address(0, 80), ssl=True)": "TLS",
            "__import__('_socket').socket()": "a real socket",
            "__import__('threading').Thread().start()": "threads",
            "asyncio.to_thread(time.sleep, 1)": "a job of an executor",
            "__import__('logging').FileHandler('log')": "open /node/log",
            "setattr(__import__('ssl').SSLContext(), 'keylog_filename', 'a.py')": "this open",
            "__import__('linecache').getline('probe.yaml', 1)": "this open",
            "open('data', 'w')": "files=True",
        }
        self.expect_replies("refused", cases)
        code = "__import__('socket').create_connection(address(1, 80))"
        self.assertIn("a blocking socket", self.expect(65, "evaluate", word=code))

    def test_a_failure_names_what_the_machine_lacks(self):
        output = self.expect(1, "evaluate", word="asyncio.open_connection('example.org', 80)")
        self.assertIn("the host example.org", output)

    def test_plain_calls_are_those_of_linux(self):
        self.expect(0, "plain", word=plain_calls.work())

    def test_time_passes_in_a_loop_that_reads_the_clock(self):
        self.expect(0, "timed_loop")

    @unittest.skipUnless(ctypes.CDLL(None).syscall(444, None, 0, 1) > 0, "needs Landlock")
    def test_compiled_code_cannot_write_a_real_file(self):
        self.expect_replies("panic", {"int(str(create_in_c()) + '!')": "'-1!'"})

    def test_nodes_cannot_share_what_an_import_has_drawn(self):
        (self.folder / "library.py").write_text("import uuid\nID = str(uuid.uuid4())")
        source, file = PROGRAMS.read_text(), self.folder / "node.py"
        file.write_text("import nocturne\nnocturne.sandbox('library')\n" + source)
        self.assertIn("that library draws", self.expect(65, "chance", file=file))
        file.write_text(source.replace("str(uuid.uuid4())", "__import__('library').ID"))
        self.expect(0, "chance", file=file)

    def test_step_functions_do_not_import_asyncio(self):
        code = "import nocturne, sys; nocturne.sandbox('gzip'); print('asyncio' in sys.modules)"
        self.assertEqual(run([sys.executable, "-c", code]).stdout, "False\n")
