#!/usr/bin/env python3
"""Measures PROGRAM, and makes the tables of results/measurements.md anew. It needs Linux.

A table whose peer or models are not given keeps its rows, with their commit and machine.
Without PROGRAM, nothing is measured, and the page is only filled from the data files.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from functools import partial
from itertools import islice
from pathlib import Path

import data_files
import page
import speed
from timing import OtherLoad, WrongAnswer, existing_path, timed
from workloads import ROWS


def parse_options() -> argparse.Namespace:
    path = existing_path
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("program", nargs="?", type=path, metavar="PROGRAM", help="a release build of this commit")
    add("--bench", type=path, metavar="PROGRAM", help="a release build of nocturne-bench")
    add("--tlc", type=path, metavar="JAR", help="tla2tools.jar")
    add("--examples", type=path, metavar="FOLDER", help="a checkout of tlaplus/Examples")
    add("--porcupine", type=path, metavar="FOLDER", help="a checkout of anishathalye/porcupine")
    add("--only", nargs="+", choices=page.PARTS, metavar="TABLE", help="some of: %(choices)s")
    add("--short", action="store_true", help="try a small part of each table, and write nothing")
    options = parser.parse_args()
    if options.examples and not options.tlc:
        parser.error("--examples needs --tlc")
    if not options.program and any(vars(options).values()):
        parser.error("the options need PROGRAM")
    for name in options.only or []:
        if missing := missing_options(name, options):
            parser.error(f"the table '{name}' needs {missing}")
    return options


def missing_options(table: str, options: argparse.Namespace) -> str:
    needs = {
        "engines": ["bench"],
        "porcupine": ["porcupine"],
        "tlc": ["tlc", "examples"],
        "tlc-own": ["bench"],
        "specs": ["tlc"],
    }
    return " and ".join(f"--{each}" for each in needs.get(table, []) if not vars(options)[each])


def record(table: str, figures: Iterator[speed.Figure], is_short: bool) -> None:
    """Replaces one table in results/speed.csv. `figures` measures each row as it is read."""
    load, origin = OtherLoad(), data_files.origin()
    measured = list(islice(figures, 1 if is_short else None))
    origin["machine"] += " under other load" * load.is_high
    rows = [] if is_short else [row for row in data_files.read("speed") if row["table"] != table]
    rows += [{"table": table, **figure.cells, **origin} for figure in measured]
    data_files.write("speed", sorted(rows, key=lambda row: row["table"]), not is_short)


def script(*words: str | Path, text: str | None = None) -> None:
    """Runs a script that writes its own data file."""
    if code := subprocess.run(words, input=text, text=True, check=False).returncode:
        raise WrongAnswer(f"{words[0]} exited with {code}")


def claims(program: Path, is_short: bool) -> None:
    """The file is written even if a verdict differs from its prediction."""
    usage = timed([program, "claims", *["FN-01"] * is_short, "--run", "--json"], exits=[0, 1])
    script(".ci/results/claims.py", *["--short"] * is_short, text=usage.output)
    if differing := usage.answer["counts"]["differ"]:
        raise WrongAnswer(f"{differing} claims did not get the predicted verdict")


def tables(options: argparse.Namespace) -> dict[str, Callable[[], None]]:
    """The function that measures each table. The quick ones come first."""

    def short(words: str) -> list[str]:
        return words.split() if options.short else []

    program, rounds = options.program, 1 if options.short else 3
    engines = dict(islice(ROWS["engines"].items(), 1 if options.short else None))
    figures = {
        "latencies": speed.latencies(program),
        "sizes": speed.sizes(program),
        "commands": speed.commands(program, rounds),
        "languages": speed.languages(program, rounds),
        "paxos": speed.paxos(program, 1 if options.short else 15),
        "porcupine": speed.porcupine(program, options.porcupine, rounds),
        "tlc": speed.tlc(program, options.tlc, options.examples),
        "engines": speed.bench(options.bench, rounds, engines),
        "tlc-own": speed.bench(options.bench, 1, ROWS["tlc-own"]),
    }
    mutants = partial(script, ".ci/results/mutants.py", program)
    planted = partial(script, ".ci/benchmarks/hunt-benchmark.py", program, "--record")
    specs = partial(script, ".ci/checks/specs.py", options.tlc)
    return {
        **{name: partial(record, name, rows, options.short) for name, rows in figures.items()},
        "claims": partial(claims, program, options.short),
        "proofs": partial(mutants, "pipeline", *short("--short 5 --only neverRetry")),
        "mutants": partial(mutants, "hunt", "--starts=1", *short("--short 1 --only votesTwice")),
        "planted": partial(planted, "--set=all", "--seconds=10", *short("--only abd.ignoresTags")),
        "specs": partial(specs, *short("Fairness_repaired"), "--nocturne", program, "--table"),
    }


def main() -> int:
    options, failures = parse_options(), 0
    os.chdir(data_files.ROOT)
    for name, measure in tables(options).items() if options.program else []:
        if name not in (options.only or [name]):
            continue
        if missing := missing_options(name, options):
            print(f"'{name}' keeps its rows, because it needs {missing}", file=sys.stderr)
            continue
        print(f"measuring '{name}'", file=sys.stderr)
        try:
            measure()
        except (WrongAnswer, OSError) as error:
            print(f"error: measuring '{name}' has failed: {error}", file=sys.stderr)
            failures += 1
    if not options.short:
        file = data_files.FOLDER / "measurements.md"
        file.write_text(page.filled(file.read_text(encoding="utf-8")), encoding="utf-8")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
