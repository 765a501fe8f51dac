#!/usr/bin/env python3
"""Measures the commands of .ci/benchmarks/rows.toml with a release build. It needs Linux.

  growth        fails if time or memory grows faster than the job
  instructions  fails if a small input needs over 20 % more instructions than on record
  record        puts the instructions on record, for this toolchain
  compare       runs the large inputs in turn with --other; above 1, PROGRAM is faster or smaller
  workers       the elapsed time of two workers, as a share of that of one; it needs an idle machine

Every task fails if a command gives a wrong answer. measure.py writes the table of the page.
"""

from __future__ import annotations

import argparse
import statistics
import sys
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from functools import partial

import growth
import instructions
from timing import WrongAnswer, existing_path
from workloads import COMMANDS, Command, Cost, Workspace, workspace

# Measures a row. It returns whether the row has passed, and its figures.
Task = Callable[[Command], tuple[bool, str]]


def shown(cost: Cost) -> str:
    return f"{cost.seconds:5.2f} s {cost.megabytes:4.0f} MB"


def check_growth(space: Workspace, rounds: int, start: Cost, row: Command) -> tuple[bool, str]:
    """Other load can spoil a round, so a row fails only if it fails in every round."""
    for _ in range(rounds):
        small, large = (space.run(row, size) for size in row.sizes)
        factors = growth.growth(start, small, large)
        if has_passed := max(factors.values()) <= growth.LIMIT:
            break
    return has_passed, (
        f"{shown(small)}, {large.amount / small.amount:4.1f} times the job {shown(large)}; "
        f"per item: time {factors['seconds']:.2f}, memory {factors['megabytes']:.2f}"
    )


def check_instructions(space: Workspace, counts: dict[str, int], row: Command) -> tuple[bool, str]:
    if row.name not in counts:
        return False, "no count is on record; add it with the task 'record'"
    ratio = instructions.count(space, row) / counts[row.name]
    return ratio <= instructions.LIMIT, f"{ratio:.2f} times the instructions on record"


def record(space: Workspace, toolchain: str, row: Command) -> tuple[bool, str]:
    counts = {**instructions.recorded(toolchain), row.name: instructions.count(space, row)}
    instructions.record(toolchain, {name: counts[name] for name in COMMANDS if name in counts})
    return True, f"{counts[row.name]:,} instructions"


def in_turn(rounds: int, field: str, *sides: Callable[[], Cost]) -> tuple[Cost, Cost]:
    """The round in which the ratio of the two sides is the median."""
    pairs = [(sides[0](), sides[1]()) for _ in range(rounds)]
    by_ratio = {getattr(pair[1], field) / getattr(pair[0], field): pair for pair in pairs}
    return by_ratio[statistics.median_low(by_ratio)]


def compare(spaces: Sequence[Workspace], rounds: int, row: Command) -> tuple[bool, str]:
    sides = (partial(space.run, row, row.sizes[1]) for space in spaces)
    ours, other = in_turn(rounds, "seconds", *sides)
    text = f"{shown(ours)}, the other {shown(other)}; ratios {other.seconds / ours.seconds:.2f}"
    text += f" and {other.megabytes / ours.megabytes:.2f}"
    if ours.amount != other.amount:
        text += f"; but {ours.amount:,} and {other.amount:,} {row.unit}"
    return True, text


def workers(space: Workspace, rounds: int, row: Command) -> tuple[bool, str]:
    sides = (partial(space.run, row, row.sizes[1], count) for count in (1, 2))
    one, two = in_turn(rounds, "elapsed", *sides)
    if one.amount != two.amount:
        raise WrongAnswer(f"one worker has made {one.amount} {row.unit}, and two {two.amount}")
    return True, (
        f"{one.elapsed:5.2f} s with one worker, {two.elapsed:5.2f} s with two: "
        f"{two.elapsed / one.elapsed:.0%}, for {two.seconds / one.seconds:.2f} times the CPU time"
    )


def parse_options() -> argparse.Namespace:
    layout = argparse.RawDescriptionHelpFormatter
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=layout)
    add = parser.add_argument
    add("task", choices=["growth", "instructions", "record", "compare", "workers"])
    add("program", type=existing_path, metavar="PROGRAM")
    add("--other", type=existing_path, metavar="PROGRAM", help="the second program of 'compare'")
    add("--only", nargs="+", choices=COMMANDS, metavar="ROW", help="some of: %(choices)s")
    add("--rounds", type=int, choices=range(1, 100), default=3, metavar="N", help="default: 3")
    options = parser.parse_args()
    if (options.task == "compare") != bool(options.other):
        parser.error("'compare' needs --other, and no other task takes it")
    options.rows = [COMMANDS[name] for name in options.only or COMMANDS]
    if options.task == "workers":
        options.rows = [row for row in options.rows if "$workers" in row.run]
        if len(options.rows) < len(options.only or []):
            parser.error("'workers' takes only rows whose command has $workers")
    return options


def make_task(options: argparse.Namespace, spaces: Sequence[Workspace]) -> Task:
    space, rounds = spaces[0], options.rounds
    if options.task == "growth":
        start = min(space.run(COMMANDS["start"], 1) for _ in range(5))
        return partial(check_growth, space, rounds, start)
    if options.task == "compare":
        return partial(compare, spaces, rounds)
    if options.task == "workers":
        return partial(workers, space, rounds)
    toolchain = instructions.toolchain()
    if options.task == "record":
        return partial(record, space, toolchain)
    if not (counts := instructions.recorded(toolchain)):
        sys.exit(f"no counts are on record for {toolchain}; add them with the task 'record'")
    return partial(check_instructions, space, counts)


def main() -> int:
    options, failed = parse_options(), []
    with ExitStack() as stack:
        programs = filter(None, [options.program, options.other])
        task = make_task(options, [stack.enter_context(workspace(each)) for each in programs])
        for row in options.rows:
            try:
                has_passed, text = task(row)
            except WrongAnswer as error:
                has_passed, text = False, str(error)
            print(f"{'' if has_passed else 'FAILED':6} {row.name:16} {text}", flush=True)
            failed += [] if has_passed else [row.name]
    print(f"{len(failed)} of {len(options.rows)} rows failed", *failed, sep=", ")
    return 1 if failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except WrongAnswer as error:
        sys.exit(f"error: {error}")
