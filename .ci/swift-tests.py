#!/usr/bin/env python3
"""swift-tests.py -c MODE [--filter REGEX]… [--skip REGEX]: runs the built tests, with progress.

Swift Testing prints the failures and the last line. The progress and the reasons for skipped tests
come from its event stream. It fails if a filter matches no test, or if the tests do not end.
"""

import argparse
import collections
import json
import os
import re
import subprocess
import sys
import tempfile
import threading
import time

PROGRESS_SECONDS = 15
BANNER = re.compile(
    r"\S+ (Test run started|Testing Library Version|Target Platform|Test run with 0 tests)"
)


class Tally:
    """The state of a test run, read from a file of events that is still growing."""

    def __init__(self, events):
        self.events, self.partial_line = events, b""
        self.tests, self.ended, self.skipped = set(), set(), {}
        self.cases, self.ended_cases, self.is_complete = 0, 0, False

    def update(self):
        *lines, self.partial_line = (self.partial_line + self.events.read()).split(b"\n")
        for line in lines:
            record = json.loads(line)["payload"]
            kind, test = record["kind"], record.get("testID")
            if kind == "function":
                self.tests.add(record["id"])
                self.cases += len(record.get("_testCases", []))
            elif kind == "runEnded":
                self.is_complete = True
            elif kind == "testCaseEnded":
                self.ended_cases += 1
            elif kind == "testEnded" and test in self.tests:
                self.ended.add(test)
            elif kind == "testSkipped" and test in self.tests:
                reason = re.search(r' skipped: "(.*)"$', record["messages"][0]["text"])
                self.skipped[test] = reason[1] if reason else "no reason is given"

    def print_progress(self, seconds):
        self.update()
        left = self.tests - self.ended - self.skipped.keys()
        # A parallel run reports the ends of most tests last, but those of arguments at once.
        if self.ended_cases < self.cases:
            print(f"{self.ended_cases:,} of {self.cases:,} test cases after {seconds:.0f} s")
        elif left:
            done = len(self.tests) - len(left)
            waiting = f"; waiting for {describe(left)}" if len(left) <= 2 else ""
            print(f"{done:,} of {len(self.tests):,} tests after {seconds:.0f} s{waiting}")

    def print_skipped(self):
        by_reason = collections.defaultdict(list)
        for test, reason in self.skipped.items():
            by_reason[reason].append(test)
        for reason, tests in sorted(by_reason.items()):
            print(f"Skipped {describe(tests)}: {reason}")


def describe(tests):
    """Names a few tests in a form that works as a filter, or counts many."""
    if len(tests) > 3:
        return f"{len(tests)} tests"
    return ", ".join(sorted(test.partition(".")[2].partition("(")[0] for test in tests))


def print_output(process):
    for line in process.stdout:
        if line.strip() and not BANNER.match(line):
            print(line, end="")


def test_command(mode):
    # `swift test` locks the build folder, so nothing could be built beside it.
    if sys.platform == "linux":
        return [f".build/{mode}/nocturnePackageTests.xctest", "--testing-library", "swift-testing"]
    return ["swift", "test", "-c", mode, "--skip-build", "--disable-xctest"]


def require_all_tests(tally, filters):
    for word in filters:
        if not any(re.search(word, test) for test in tally.tests):
            sys.exit(
                f"error: no test matches '{word}'. 'swift test list --skip-build' prints the names;"
                " those that end in Slow need '.ci/long slow-tests'"
            )
    if not tally.is_complete:
        sys.exit("error: the process has ended before the last test; does a test call 'exit'?")
    if not tally.ended:
        sys.exit("error: no test has run")


def run(arguments, events):
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("-c", required=True)
    parser.add_argument("--filter", action="append", default=[])
    options, others = parser.parse_known_args(arguments)
    command = [*test_command(options.c), "--quiet", *others]
    command += [word for each in options.filter for word in ("--filter", each)]
    command += ["--event-stream-version", "0", "--event-stream-output-path", events.name]
    # Swift Testing takes every pipe for a terminal.
    if not sys.stdout.isatty():
        os.environ["NO_COLOR"] = "1"
    tally, start = Tally(events), time.monotonic()
    with subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace"
    ) as process:
        printer = threading.Thread(target=print_output, args=[process], daemon=True)
        printer.start()
        printer.join(PROGRESS_SECONDS)
        while printer.is_alive():
            tally.print_progress(time.monotonic() - start)
            printer.join(PROGRESS_SECONDS)
    tally.update()
    tally.print_skipped()
    # Swift Testing exits with 69 if it finds no test.
    if process.returncode in (0, 69):
        require_all_tests(tally, options.filter)
    return process.returncode


if __name__ == "__main__":
    sys.stdout.reconfigure(line_buffering=True)
    try:
        with tempfile.NamedTemporaryFile(buffering=0) as events:
            sys.exit(run(sys.argv[1:], events))
    except re.error as error:
        sys.exit(f"error: cannot read the filter '{error.pattern}': {error}")
    except KeyboardInterrupt:
        sys.exit(130)
