"""An unmodified server in Go, with a client in Python. It needs NOCTURNE, and Go on the PATH."""

import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from support import compiled_adapter

HERE = Path(__file__).resolve().parent
CRASH = "crashes=[{node: replica 0, at: 400 ms, restart: 700 ms}]"
STOP = "operator=[{request: sigterm, member: replica 0, at: 400 ms}]"
LOG = "replay --trace log"


class RoleTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        build = [os.environ["NOCTURNE"], "build", ".", "--out", cls.folder / "store"]
        subprocess.run(build, cwd=HERE, check=True)

    def nocturne(self, code, words, *settings, node=None):
        command = [os.environ["NOCTURNE"], *words.split(), HERE / "store.yaml"]
        command += ["--node", node or shlex.join([sys.executable, str(HERE / "client.py")])]
        command += [] if node else ["--role", "store=./store"]
        command += [f"--set={each}" for each in settings]
        variables = {**os.environ, "PYTHONPATH": str(compiled_adapter())}
        done = subprocess.run(
            command, cwd=self.folder, env=variables, capture_output=True, text=True
        )
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_a_role_gets_its_settings_only_inside_the_simulation(self):
        log = self.nocturne(0, LOG)
        variables = "[HOME=/node USER=node TZ=UTC SYNC=yes LD_PRELOAD=store0.so GOMAXPROCS=4]"
        self.assertIn(
            f"[store /etc/store/0.conf] {variables} store0 [127.0.0.1/8 10.0.0.1/16]", log
        )
        self.assertLess(log.index("> ready(node: 0, port: 80)"), log.index("starts on app1"))
        self.assertNotRegex(log, "TCP|the client gets|ld.so")

    def test_only_a_power_loss_is_silent(self):
        self.assertIn("RefusedError", self.nocturne(0, LOG, CRASH, "assumes.storage=process-crash"))
        log = self.nocturne(0, LOG, CRASH, "assumes.storage=power-loss")
        self.assertNotIn("RefusedError", log.rpartition("starts on store0")[0])

    def test_no_peer_reaches_the_loopback(self):
        files = "roles.store.files={/etc/store/0.conf: 'localhost:80'}"
        self.assertIn("RefusedError", self.nocturne(1, LOG, files, "settle=1"))

    def test_a_lost_write_is_shown_with_its_crash(self):
        lazy, run = "roles.store.environment.SYNC=never", "run --seeds 1..4"
        self.nocturne(0, run + " --verify", CRASH)
        self.nocturne(0, run, CRASH, lazy, "assumes.storage=process-crash")
        text = self.nocturne(1, run, CRASH, lazy, "assumes.storage=power-loss")
        self.assertRegex(
            text, r"(?s)Linearizable is violated.*! power loss.*! lost: .*'data/value'"
        )
        page = self.folder / re.search("page: (.*)", text)[1]
        self.assertIn("listening on port 80", page.read_text())

    def test_sigterm_is_no_failure_and_a_supervisor_restarts(self):
        log = self.nocturne(0, LOG, STOP, "roles.store.restart=300 ms")
        self.assertRegex(log, "(?s)it is terminated.*exited with code 0.*Refused.*starts on store0")
        text = self.nocturne(1, "run", STOP, "settle=1")
        self.assertEqual(re.findall(r"verdict: (\w+) \S*violated", text), ["Answers"])

    def test_a_fatal_message_is_part_of_the_failure(self):
        text = " ".join(self.nocturne(1, "run", "roles.store.files={}", "settle=1").split())
        self.assertRegex(text, "exited with code 1: .* open /etc/store/0.conf: no such file")

    def test_a_supervisor_excuses_only_the_listed_codes(self):
        loop = ("roles.store.files={}", "roles.store.restart=300 ms", "formulas=off")
        self.assertIn("NoPanic is violated", self.nocturne(1, "run", *loop))
        text = self.nocturne(2, "run", *loop, "roles.store.exitCodes=[1]")
        self.assertIn("starts the role 'app', was never emitted", " ".join(text.split()))

    def test_a_hunt_whose_client_never_starts_is_inconclusive(self):
        self.nocturne(2, "hunt --runs 3", "roles.store.facts.ready=typo", "formulas=off")

    def test_python_exits_as_on_linux(self):
        subprocess.run([sys.executable, HERE / "graceful.py", "real"], cwd=self.folder, check=True)
        role = shlex.join([sys.executable, str(HERE / "graceful.py")])
        self.nocturne(0, "replay --files stopped", STOP, "formulas=off", node=role)
        written = (self.folder / "stopped/store0/node/steps").read_text()
        self.assertEqual(written, (self.folder / "steps").read_text())
        self.assertIn("2030-01-01", (self.folder / "stopped/store0/node/log").read_text())

    def test_the_files_of_any_step_can_be_written(self):
        self.nocturne(0, "replay --until 1 --files early")
        self.nocturne(0, "replay --files late", "crashes=[{node: replica 0, at: 1 s}]", "settle=1")
        self.assertEqual((self.folder / "early/store0/etc/store/0.conf").read_text(), "10.0.0.1:80")
        self.assertFalse((self.folder / "early/store0/node/data/value").exists())
        self.assertGreater(int((self.folder / "late/store0/node/data/value").read_text()), 0)
        self.assertTrue((self.folder / "late/store0/node/data/empty").is_dir())
        self.nocturne(64, "replay --files late")

    def test_a_mapping_follows_its_file_as_on_linux(self):
        subprocess.run(["go", "build", "-o", self.folder / "real", "."], cwd=HERE, check=True)
        linux = subprocess.check_output(["./real", "mappings"], cwd=self.folder, text=True)
        log = self.nocturne(1, LOG, "roles.store.args=[mappings]", "settle=1")
        self.assertEqual(re.findall("view .*", log), linux.splitlines())

    def test_mistakes_in_a_role_are_refused(self):
        for setting, message in [
            ("roles.store.command=/bin/sh", "command"),
            ("n=3", "the roles have 1"),
            ("roles.store.facts.ready=port {number}", "only its fact's fields"),
            ("roles.store.files={a: x, a/b: y}", "ENOTDIR"),
            ("roles={other: {count: 1}}", "no such role"),
        ]:
            self.assertIn(message, self.nocturne(65, "run", setting))
