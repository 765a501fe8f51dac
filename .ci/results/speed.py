"""Measures the rows of .ci/benchmarks/rows.toml. Each function gives one table of the page."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from statistics import median_low
from typing import NamedTuple

import promela
from data_files import ROOT, Row
from timing import Usage, WrongAnswer, median, timed
from workloads import COMMANDS, ROWS, filled, value_at, workspace


class Figure(NamedTuple):
    """A row of results/speed.csv. `ours` and `theirs` are in `unit`."""

    work: str
    command: str
    unit: str
    ours: float
    ours_mb: float | None = None
    peer: str = ""
    theirs: float | None = None
    theirs_mb: float | None = None
    amount: int | None = None
    counted: str = ""

    @property
    def cells(self) -> Row:
        ratio = self.theirs / self.ours if self.theirs else None
        return {name: cell(value) for name, value in {**self._asdict(), "ratio": ratio}.items()}


def cell(value: object) -> str:
    return "" if value is None else str(round(value, 3) if isinstance(value, float) else value)


def compared(work: str, command: str, ours: Usage, peer: str, theirs: Usage) -> Figure:
    return Figure(work, command, "s", *ours[:2], peer, *theirs[:2])


def commands(program: Path, rounds: int) -> Iterator[Figure]:
    """Two figures for each row: that of the small input, and that of the large one."""
    with workspace(program) as space:
        for row in COMMANDS.values():
            for size in row.sizes:
                cost = median_low(space.run(row, size) for _ in range(rounds))
                figure = Figure(row.work, filled(row.run, size), "s", cost.seconds, cost.megabytes)
                yield figure._replace(amount=cost.amount, counted=row.unit)


def bench(program: Path, rounds: int, titles: dict[str, str]) -> Iterator[Figure]:
    """Rows of nocturne-bench. It exits with 1 if a row misses its target."""
    os.environ["NOCTURNE_BENCH"] = str(program)
    words = [str(ROOT / ".ci/benchmarks/bench"), *titles, "--rounds", str(rounds), "--json"]
    usage = timed(words, exits=[0, 1])
    if "{" not in usage.output:
        raise WrongAnswer(".ci/benchmarks/bench has failed; run it alone to see why")
    # `.ci/setup` prints what it installs before the answer.
    rows = usage._replace(output=usage.output[usage.output.index("{") :]).answer["rows"]
    for name, title in titles.items():
        row = next(each for each in rows if each["name"] == name)
        if row["peer"] is None:
            raise WrongAnswer(f"{name}: {row['peerName']} is missing or has failed")
        ours, theirs = row["ours"] / 1000, row["peer"] / 1000
        yield Figure(title, name, "ns", ours, peer=row["peerName"], theirs=theirs)


def languages(program: Path, rounds: int) -> Iterator[Figure]:
    """One scenario with the nodes in Swift and in Python. The two take turns."""
    python, seeds = COMMANDS["python"], ROWS["languages"]["seeds"]
    swift = python._replace(run=ROWS["languages"]["swift"])
    with workspace(program) as space:
        pairs = [(space.run(swift, seeds), space.run(python, seeds)) for _ in range(rounds)]
    costs = [median_low(side) for side in zip(*pairs)]
    for work, row, cost in zip(["Swift", "Python"], [swift, python], costs):
        figure = Figure(work, filled(row.run, seeds), "s", cost.seconds, cost.megabytes)
        yield figure._replace(amount=cost.amount, counted=row.unit)


def paxos(program: Path, rounds: int) -> Iterator[Figure]:
    """Whole processes take turns. SPIN has the options of two-phase commit in nocturne-bench."""
    run = "check paxos --property Agreement --workers 1"
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch)
        (folder / "model.pml").write_text(promela.paxos())
        timed(["spin", "-a", "model.pml"], folder)
        timed(["gcc", "-O3", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=4096", "-opan", "pan.c"], folder)
        pairs = [
            (
                timed([program, *run.split(), "--json"], folder),
                timed([folder / "pan", "-m100000", "-w22"], folder),
            )
            for _ in range(rounds)
        ]
    ours, theirs = (median(usages) for usages in zip(*pairs))
    count = ours.answer["distinct"]
    if f" {count} states, stored" not in theirs.output or "errors: 0" not in theirs.output:
        raise WrongAnswer(f"SPIN has not proved {count} states\n{theirs.output[-1000:]}")
    yield compared("Paxos", run, ours, "SPIN", theirs)._replace(amount=count, counted="states")


def revision(checkout: Path) -> str:
    return timed(["git", "rev-parse", "--short=7", "HEAD"], checkout).output.strip()


def tlc(program: Path, jar: Path, examples: Path) -> Iterator[Figure]:
    """Each model is checked once, because TLC needs about a minute for it."""
    for name, module in ROWS["tlc"].items():
        config = examples / "specifications" / name
        words = ["spec", "check", module, "--config", config.name, "--no-expect", "--workers", "1"]
        ours = timed([program, *words, "--json"], config.parent)
        with tempfile.TemporaryDirectory() as states:
            java = ["java", "-XX:+UseSerialGC", "-Xmx3g", "-cp", str(jar), "tlc2.TLC"]
            options = ["-workers", "1", "-metadir", states, "-config", config.name]
            theirs = timed([*java, *options, module], config.parent)
        count = ours.answer["distinct"]
        if f" {count} distinct states found, 0 " not in theirs.output:
            raise WrongAnswer(f"{name}: TLC has not found {count} states\n{theirs.output[-500:]}")
        version = re.search(r"Version (\S+)", theirs.output)
        peer = f"TLC {version[1]}" if version else "TLC"
        work = f"{config.stem} at {revision(examples)}"
        figure = compared(work, shlex.join(words), ours, peer, theirs)
        yield figure._replace(amount=count, counted="states")


def porcupine(program: Path, checkout: Path, rounds: int) -> Iterator[Figure]:
    with tempfile.TemporaryDirectory() as scratch:
        tests = Path(scratch, "tests")
        timed(["go", "test", "-c", "-o", tests], checkout)
        for row in ROWS["porcupine"]:
            # One of Jepsen's logs is empty, and Porcupine has no test for it.
            files = [
                f for f in sorted(checkout.glob(f"test_data/{row['files']}")) if f.stat().st_size
            ]
            words = ["history", "check", "--model", row["model"]]
            pairs = [
                (
                    timed([program, *words, *files, "--json"], exits=[0, 1]),
                    timed([tests, "-test.v", "-test.run", row["tests"]], checkout),
                )
                for _ in range(rounds)
            ]
            ours, theirs = (median(usages) for usages in zip(*pairs))
            verdicts = [each["verdict"] for each in ours.answer["histories"]]
            decided = sum(verdict in ("holds", "violated") for verdict in verdicts)
            if not 0 < decided == theirs.output.count("--- PASS"):
                raise WrongAnswer(f"{row['files']}: the two have not decided the same histories")
            peer, text = f"Porcupine {revision(checkout)}", " ".join([*words, row["files"]])
            figure = compared(row["work"], text, ours, peer, theirs)
            yield figure._replace(amount=decided, counted="histories")


def sizes(program: Path) -> Iterator[Figure]:
    """The bytes of a ledger's files for each event, before and after compression."""
    for case, work in ROWS["sizes"].items():
        words = ["run", "noc-storage-size", "--case", case]
        with tempfile.TemporaryDirectory() as scratch:
            ledger = Path(scratch, "ledger")
            answer = timed([program, *words, "--ledger", ledger, "--json"]).answer
            data = b"".join(f.read_bytes() for f in sorted(ledger.rglob("*")) if f.is_file())
        events = value_at("cases.0.load.completed", answer)
        # Not with `lzma`: Linux would count this process's peak memory for each later child.
        xz = subprocess.run(["xz", "-9"], input=data, stdout=subprocess.PIPE, check=True)
        plain, packed = len(data) / events, len(xz.stdout) / events
        figure = Figure(work, shlex.join(words), "B", plain, peer="xz -9", theirs=packed)
        yield figure._replace(amount=events, counted="events")


def latencies(program: Path) -> Iterator[Figure]:
    """The scenario expects the latencies that were measured on a real deployment."""
    run = "run noc-four-continents"
    (case,) = timed([program, *run.split(), "--json"]).answer["cases"]
    for each in case["figures"]:
        if each["unit"] == "us":
            ours, theirs = each["value"] / 1000, each["expected"] / 1000
            work = each["name"].removesuffix(".mean")
            yield Figure(work, run, "ms", ours, peer="BFT-SMaRt", theirs=theirs)
