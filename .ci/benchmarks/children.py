#!/usr/bin/env python3
"""children.py PROGRAM: the speed and the memory of nodes in a child process, for the signed vote in Python and Go.

The CPU time is that of Nocturne and all its children, including their starts and the runs that a second process repeats."""

import json
import os
import statistics
import subprocess
import sys
import tempfile

GATES = {"python": 20_000, "go": 30_000}


def sweep(folder, seeds):
    """Returns the steps per CPU second, and the peak memory of the largest process in MB."""
    words = [
        "./nocturne",
        "run",
        "vote",
        "--case",
        "correct",
        "--set",
        "n=10",
        "--seeds",
        f"1..{seeds}",
        "--jobs",
        "1",
        "--json",
    ]
    child = subprocess.Popen(words, cwd=folder, stdout=subprocess.PIPE)
    report = json.load(child.stdout)
    _, status, used = os.wait4(child.pid, 0)
    if status != 0:
        sys.exit(f"{' '.join(words)} has failed")
    # The steps are the ten starts of each run, and the deliveries.
    steps = 10 * seeds + report["cases"][0]["messages"]["delivered"]
    return steps / (used.ru_utime + used.ru_stime), used.ru_maxrss / 1024


def measure(program, language, parent):
    subprocess.run(
        [program, "new", "system", "Vote", "--language", language, "--folder", parent],
        check=True,
        stdout=subprocess.DEVNULL,
    )
    folder = os.path.join(parent, "Vote")
    sweep(folder, 100)  # The first call builds the Go program.
    short, long = [sweep(folder, 1_000) for _ in range(3)], sweep(folder, 8_000)
    speed, memory = statistics.median(rate for rate, _ in short), max(size for _, size in short)
    is_met = speed >= GATES[language] and long[1] <= 1.2 * memory
    print(
        f"| {language} | {speed:,.0f} | {GATES[language]:,} | {memory:.0f} MB | {long[1]:.0f} MB | {'yes' if is_met else 'no'} |"
    )
    return is_met


if __name__ == "__main__":
    print(
        "| child | steps per CPU second | gate | memory, 1,000 seeds | 8,000 seeds | met |\n|---|---:|---:|---:|---:|---|"
    )
    with tempfile.TemporaryDirectory() as python, tempfile.TemporaryDirectory() as go:
        program = os.path.abspath(sys.argv[1])
        sys.exit(0 if all([measure(program, "python", python), measure(program, "go", go)]) else 1)
