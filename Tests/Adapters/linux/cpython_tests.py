"""Runs one module of CPython's own tests, each test in a process, and prints their outcomes."""

import contextlib
import os
import re
import signal
import sys
import unittest
import warnings

# These move megabytes, compute for long, crash on purpose, or repeat a test with another backend.
LEFT_OUT = re.compile(
    r"(?i)cve|abort|crash|stress|large|huge|zerocopy|udplite|interruptedsend|testNoArgFunctions"
    r"|above_fd_setsize|many_processes|no_leaking|tight_loops|send_?file|nopoll|\.(select|poll)EventLoop"
)
SECONDS_FOR_A_TEST = 45


def flatten(suite):
    for each in suite:
        yield from flatten(each) if isinstance(each, unittest.TestSuite) else [each]


def run(test, report):
    own, result = os.getpid(), unittest.TestResult()
    os.setpgid(0, 0)
    for descriptor in range(3):
        os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)
    unittest.TestSuite([test]).run(result)
    troubles = [text for _, text in result.errors + result.failures]
    reasons = re.findall(r"(?m)^[\w.]+(?:Error|Exception|Expired)\b.*", "".join(troubles))
    outcome = "pass"
    if troubles or result.skipped:
        outcome = f"fail {reasons[:1]}" if troubles else f"skip {result.skipped[0][1]!a}"
    # A test may have forked.
    if os.getpid() == own:
        with open(report, "w") as file:
            file.write(outcome[:200])
    os._exit(0)


def main(module):
    from test import support

    warnings.simplefilter("ignore")
    support.use_resources, support.verbose = [], 0
    tests = flatten(unittest.defaultTestLoader.loadTestsFromName(f"test.{module}"))
    child = 0
    signal.signal(signal.SIGALRM, lambda *_: os.killpg(child, signal.SIGKILL))
    for index, test in enumerate(each for each in tests if not LEFT_OUT.search(each.id())):
        report = os.path.abspath(f"{index}.txt")
        os.mkdir(str(index))
        if (child := os.fork()) == 0:
            signal.signal(signal.SIGALRM, signal.SIG_DFL)
            os.chdir(str(index))
            run(test, report)
        signal.alarm(SECONDS_FOR_A_TEST)
        outcome = f"fail with the status {os.waitpid(child, 0)[1]}"
        signal.alarm(0)
        with contextlib.suppress(OSError):
            os.killpg(child, signal.SIGKILL)
        with contextlib.suppress(OSError), open(report) as file:
            outcome = file.read()
        os.write(1, f"result: {test.id()} {outcome}\n".encode())


if __name__ == "__main__":
    main(sys.argv[1])
