"""The machine of a server in Go. It needs NOCTURNE, and Go on the PATH."""

import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from support import count

HERE = Path(__file__).resolve().parent
LINKS = {"links": {"default": {"delay": "1 ms"}}}


def answers(text):
    return re.findall(r"(?m)(?:^|  )= (.*)", text)


def random_script(dice):
    """Lines for timers.go. An alarm expires at an odd multiple of 5 ms, and so never at a line."""
    at, lines = 0, []
    for _ in range(dice.randint(10, 60)):
        at += dice.choice([0, 0, 10, 10, 20, 500])
        delay = 5 + 10 * dice.randrange(dice.choice([5, 50, 500, 5000]))
        lines.append((at, dice.randrange(15), delay if dice.random() < 0.75 else 0))
    return lines


def rings(script):
    """The plain model: an alarm rings after its delay, unless a line for it comes first."""
    for index, (at, alarm, delay) in enumerate(script):
        changes = [time for time, other, _ in script[index + 1 :] if other == alarm]
        if delay and all(time > at + delay for time in changes):
            yield f"{alarm} {at + delay}"


@unittest.skipUnless(sys.platform == "linux", "Linux is the oracle")
class MachineTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.folder.chmod(0o777)
        # Another user may be unable to reach the original.
        cls.program = shutil.copy(os.environ["NOCTURNE"], cls.folder)
        build = [os.environ["NOCTURNE"], "build", ".", "--out", cls.folder / "server"]
        subprocess.run(build, cwd=HERE, check=True)

    def printed(self, code, *command, **variables):
        done = subprocess.run(
            command,
            cwd=self.folder,
            env={**os.environ, **variables},
            capture_output=True,
            text=True,
        )
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertFalse((self.folder / "real").exists())
        return done.stdout + done.stderr

    def simulated(self, *arguments, code=0, verb="replay --trace log", prefix=(), **fields):
        role = {"args": arguments, "restart": "1 h", "count": fields.pop("count", 1)}
        role["files"] = fields.pop("files", {})
        scenario = {"name": "s", "system": "server", "roles": {"s": role}, **fields}
        (self.folder / "s.yaml").write_text(json.dumps(scenario))
        words = [*verb.split(), "s.yaml", "--node", "./server"]
        return self.printed(code, *prefix, self.program, *words)

    def test_the_real_machine_changes_no_answer(self):
        others = ["env", "HOME=/x", "USER=x", "TZ=Asia/Tokyo", "LANG=de_DE", "TMPDIR=."]
        others += ["taskset", "--cpu-list", str(min(os.sched_getaffinity(0)))]
        if os.geteuid() == 0:
            others += ["setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups"]
        found = answers(self.simulated("ask", count=2))
        self.assertEqual(found, answers(self.simulated("ask", count=2, prefix=others)))
        for line in (
            "early 1000 1000 2030/node s0",
            "early 1000 1001 2030/node s1",
            "ids 1000 1000 1000 1000 1000",
            "user &{1000 1000 node  /node} <nil>",
            "now 2030-01-01 00:00:00 +0000 UTC UTC",
            "file 2030-01-01 00:00:00 +0000 UTC 1000",
            "clock 1893456000",
            "memory 16 <nil>",
            "memory 12288 cannot allocate memory",
        ):
            self.assertIn(line, found)

    def test_a_scenario_sets_the_date(self):
        found = answers(self.simulated("ask", date="2028-02-29T23:59:58Z"))
        self.assertIn("now 2028-02-29 23:59:58 +0000 UTC UTC", found)
        self.assertIn("not a date", self.simulated("ask", code=65, date="2027-02-29"))

    @unittest.skipUnless(shutil.which("strace"), "it needs strace")
    def test_a_node_opens_no_real_file_and_asks_for_no_identity(self):
        trace = self.folder / "calls"
        self.simulated(
            "ask", prefix=["strace", "--follow-forks", "--output-separately", "-o", trace]
        )
        logs = [each.read_text() for each in self.folder.glob("calls.*")]
        nodes = [each.partition('execve("./server"')[2] for each in logs]
        log = "".join(each for each in nodes if "= early" in each)
        self.assertIn("write(", log)
        forbidden = r"(?m)^(?:open|get\w*[ug]id|getppid|gettime|\w*stat|uname|readlink|socket).*"
        self.assertEqual(re.findall(forbidden, log), [])

    def on_linux(self, *arguments):
        subprocess.run(
            ["go", "build", "-buildvcs=false", "-o", self.folder / "plain"], cwd=HERE, check=True
        )
        return answers(self.printed(0, "./plain", *arguments, PLAIN="yes"))

    def test_plain_calls_give_the_results_of_linux(self):
        linux = self.on_linux("calls")
        self.assertGreater(len(linux), 25)
        self.assertEqual(answers(self.simulated("calls")), linux)

    def test_random_calls_on_names_and_open_folders_give_the_results_of_linux(self):
        seeds = count(100, quick=20)
        linux = self.on_linux("paths", str(seeds))
        self.assertEqual(len(linux), 80 * seeds)
        found = answers(self.simulated("paths", str(seeds), duration="60 s"))
        for pair in zip(found, linux):
            self.assertEqual(*pair)
        self.assertEqual(len(found), len(linux))

    def test_random_changes_of_size_give_the_results_of_linux(self):
        seeds = count(200, quick=30)
        linux = self.on_linux("space", str(seeds))
        self.assertEqual(len(linux), 12 * seeds)
        self.assertEqual(answers(self.simulated("space", str(seeds), duration="60 s")), linux)

    def test_random_timers_and_deadlines_agree_with_a_plain_model(self):
        for seed in range(count(10, quick=2)):
            dice = random.Random(seed)
            scripts = {f"s{node}": random_script(dice) for node in range(20)}
            files = {
                host: "\n".join(" ".join(map(str, line)) for line in script)
                for host, script in scripts.items()
            }
            found = answers(self.simulated("timers", count=20, files=files, duration="100 s"))
            expected = [f"{host} {ring}" for host in scripts for ring in rings(scripts[host])]
            self.assertCountEqual(found, expected, f"seed {seed}")

    def test_what_the_machine_lacks_fails_and_is_listed(self):
        log = self.simulated("lack")
        self.assertRegex(
            log, "(?s)= name true.*network is unreachable.*not supported.*not implemented"
        )
        lacks = json.loads(self.simulated("lack", verb="run --json --quiet"))["cases"][0]["lacks"]
        self.assertEqual(
            [each.partition(" (")[0] for each in lacks],
            [
                *("IPv6", "a Unix socket", "a route to 192.0.2.1", "another program"),
                *("the host updates.example.org", "the socket option 103 of level 17"),
                "the system call 266",
            ],
        )
        for verb in ("run", "hunt --runs 3"):
            self.assertIn("machines lack: IPv6, a Unix socket", self.simulated("lack", verb=verb))
        for network, last in [("none", "another program"), ("tcp", "a route to 192.0.2.1")]:
            failure = " ".join(self.simulated("lack", network, code=1, verb="run").split())
            self.assertIn(f"it had asked for {last}, which its machine lacks", failure)

    def test_no_call_from_assembly_code_is_lost(self):
        sync, exit_group, reboot = "162", "231", "169"
        self.assertIn("use fsync", self.simulated("raw", sync, code=65, verb="run"))
        self.assertIn("code 3", self.simulated("raw", exit_group, code=1, verb="run"))
        self.assertIn("the system call 169", self.simulated("raw", reboot, verb="run"))

    def test_time_passes_in_a_loop_that_reads_the_clock(self):
        log = self.simulated("loop")
        self.assertRegex(log, r"(?s) 100\.000 ms [^=]*= half.* 150\.\d+ ms [^=]*= loop 150ms")

    def test_a_stream_backs_off(self):
        cut = {"from": "1 s", "until": "31 s", "sides": ["replica 0", "replica 1"]}
        log = self.simulated("resend", count=2, duration="60 s", partitions=[cut], **LINKS)
        # Linux waits for 0.2 s, and doubles that each time.
        self.assertIn("arrival 52", answers(log))

    def test_a_start_by_hand_fails(self):
        self.assertIn("only Nocturne can start it", self.printed(64, "./server", "ask"))

    def test_only_cgo_gets_its_hint(self):
        folder = Path(tempfile.mkdtemp(dir=self.folder))
        (folder / "c").mkdir()
        (folder / "go.mod").write_text("module m\ngo 1.19\n")
        (folder / "c/c.go").write_text('package c\nimport "C"\nfunc F() {}\n')
        for text, needs in [('import "m/c"\nvar _ = c.F', True), ("var _ = typo", False)]:
            (folder / "main.go").write_text(f"package main\n{text}\nfunc main() {{}}\n")
            build = [os.environ["NOCTURNE"], "build", ".", "--out", "out"]
            done = subprocess.run(build, cwd=folder, capture_output=True, text=True)
            self.assertNotEqual(done.returncode, 0)
            self.assertEqual("needs cgo" in done.stderr, needs, done.stderr)
