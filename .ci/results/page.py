"""Fills the generated parts of results/measurements.md from the data files beside it.

A part lies between the lines `<!-- generated: NAME -->` and `<!-- end -->`. The text around
the parts is edited in the page itself.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Sequence

from data_files import Row, read
from hunt_rows import LONGER_HUNT

PART = re.compile(r"(?ms)^(<!-- generated: (\S+) -->\n).*?^(<!-- end -->)$")


def table(titles: Sequence[str], lines: Iterable[Sequence[object]]) -> str:
    head, *body = ("| " + " | ".join(map(str, line)) + " |\n" for line in [titles, *lines])
    return head + "|---" * len(titles) + "|\n" + "".join(body)


def number(value: float | str) -> str:
    """Three significant digits, without an exponent."""
    rounded = float(f"{float(value):.3g}")
    return f"{rounded:,.0f}" if rounded >= 100 else f"{rounded:g}"


def listed(words: Sequence[object]) -> str:
    *first, last = map(str, words)
    return f"{', '.join(first)} and {last}" if first else last


def origin(rows: Sequence[Row]) -> str:
    """Says on which machine the rows were measured. Only the data files have the commits."""
    places = Counter(f"on {row['machine']}" for row in rows if row.get("machine"))
    if not places:
        return ""
    if len(places) == 1:
        return f"\nThis was measured {next(iter(places))}.\n"
    parts = [f"{count} {place}" for place, count in places.most_common()]
    return f"\nOf the {len(rows)} rows in the data file, we measured {listed(parts)}.\n"


def grouped(rows: Sequence[Row], column: str) -> dict[str, list[Row]]:
    return {row[column]: [r for r in rows if r[column] == row[column]] for row in rows}


def commands(rows: list[Row]) -> str:
    def line(work: str, pair: list[Row]) -> list[str]:
        large = f"{int(pair[-1]['amount']):,} {pair[-1]['counted']}"
        times = ", ".join(f"{float(row['ours']):.2f}" for row in pair)
        return [work, large, times, ", ".join(f"{float(row['ours_mb']):.0f}" for row in pair)]

    titles = ["work", "large input", "CPU s: small, large", "MB: small, large"]
    return table(titles, (line(*each) for each in grouped(rows, "work").items()))


def languages(rows: list[Row]) -> str:
    def line(row: Row) -> list[str]:
        events, seconds = int(row["amount"]), float(row["ours"])
        return [row["work"], f"{events:,}", f"{seconds:.2f}", number(events / seconds)]

    return table(["nodes", "events", "CPU s", "events a second"], map(line, rows))


def comparison(rows: list[Row]) -> str:
    def cost(row: Row, side: str) -> str:
        time = row[side] and f"{number(row[side])} {row['unit']}"
        memory = row[f"{side}_mb"] and f"{float(row[f'{side}_mb']):.0f} MB"
        return ", ".join(filter(None, [time, memory]))

    def line(row: Row) -> list[str]:
        size = (
            f"{int(row['amount']):,} {row['counted']}" if row["amount"] else f"`{row['command']}`"
        )
        ratio = f"{float(row['ratio']):.{1 if float(row['ratio']) >= 1 else 2}f}"
        return [
            f"{row['work']} ({size})",
            cost(row, "ours"),
            row["peer"],
            cost(row, "theirs"),
            ratio,
        ]

    return table(["work", "Nocturne", "peer", "peer's cost", "ratio"], map(line, rows))


def sizes(rows: list[Row]) -> str:
    def line(row: Row) -> list[str]:
        plain, packed = float(row["ours"]), float(row["theirs"])
        case = f"`{row['command'].split()[-1]}`"
        return [case, row["work"], f"{plain:,.0f}", f"{packed:,.0f}", f"{plain / packed:.1f}:1"]

    return table(["case", "events", "bytes", "after `xz -9`", "ratio"], map(line, rows))


def latencies(rows: list[Row]) -> str:
    sides = {rows[0]["peer"]: "theirs", "Nocturne": "ours"}
    lines = [[name, *(f"{float(row[side]):.1f}" for row in rows)] for name, side in sides.items()]
    error = max(abs(float(row["ours"]) / float(row["theirs"]) - 1) for row in rows)
    titles = ["mean latency in ms", *(row["work"] for row in rows)]
    return f"{table(titles, lines)}\nThe largest difference is {error * 100:.1f} %.\n"


def mutants(rows: list[Row]) -> str:
    def has_found(row: Row, search: str) -> bool:
        return row[search][:1] not in ("", ">")

    (limit,) = grouped(rows, "limit in CPU s")
    searches = "hunt", "plain seeds"
    lines = [
        [system, len(own), *(sum(has_found(row, each) for row in own) for each in searches)]
        for system, own in {**grouped(rows, "system"), "all": rows}.items()
    ]
    titles = ["system", "mutants", f"found by `hunt` in {limit} s", f"by plain seeds in {limit} s"]
    both = [row for row in rows if all(has_found(row, each) for each in searches)]
    sooner = sum(float(row["plain seeds"]) < float(row["hunt"]) for row in both)
    (starts,) = grouped(rows, "starts")
    text = "Each search ran once." if starts == "1" else f"We took the median of {starts} searches."
    text += f" Of the {len(both)} mutants that both find, plain seeds find {sooner} sooner."
    if longer := [row for row in rows if row["longer hunt"]]:
        late = sum(has_found(row, "longer hunt") for row in longer)
        text += f" A hunt of {LONGER_HUNT} s finds {late} of the {len(longer)} missed ones."
        text += " Plain seeds did not get that time."
    return f"{table(titles, lines)}\n{text}\n"


def planted(rows: list[Row]) -> str:
    def line(name: str, own: list[Row]) -> list[object]:
        runs = [list(map(int, row["failing runs by seed"].split())) for row in own]
        by_seed = listed([sum(map(bool, seed)) for seed in zip(*runs)])
        return [name, len(own), by_seed, sum(map(all, runs)), sum(map(any, runs))]

    (limit,) = grouped(rows, "limit in CPU s")
    titles = ["set", "bugs", f"found by each seed in {limit} s", "by every seed", "by at least one"]
    return table(titles, (line(*each) for each in {**grouped(rows, "set"), "all": rows}.items()))


def proofs(rows: list[Row]) -> str:
    def line(question: str, own: list[Row]) -> list[object]:
        proved = sum(row["result"] == "proved" for row in own)
        states, seconds = (sum(int(row[each]) for row in own) for each in ("states", "CPU s"))
        answer = own[0]["answer"].partition(". ")[0].rstrip(".") + "."
        return [question, answer, f"{proved} of {len(own)}", f"{states:,}", seconds or "<1"]

    lines = (line(*each) for each in grouped(rows, "question").items())
    caught = sum(row["planted bugs"].count(" violates ") for row in rows)
    text = f"With bugs planted in these cases, {caught} searches found a counterexample."
    return f"{table(['question', 'answer', 'cases proved', 'states', 'CPU s'], lines)}\n{text}\n"


def claims(rows: list[Row]) -> str:
    counts = Counter(row["verdict"] for row in rows)
    designs = "as published", "as repaired"
    surprises = sum(any("BUT PREDICTED" in row[each] for each in designs) for row in rows)
    text = f"Of the {len(rows)} claims, {surprises or 'none'} got an unexpected verdict."
    return f"{table(['verdict', 'claims'], sorted(counts.items()))}\n{text}\n"


def specs(rows: list[Row]) -> str:
    counts = Counter(row["verdict"] for row in rows)
    return (
        f"Of the {len(rows)} configurations, TLC finds that {counts['holds']} hold and "
        f"{counts['violated']} are violated, and it refuses {counts['refused']}.\n"
    )


# For each part: its data file, and how it is shown. speed.csv names the part in each row.
PARTS: dict[str, tuple[str, Callable[[list[Row]], str]]] = {
    "commands": ("speed", commands),
    "languages": ("speed", languages),
    "engines": ("speed", comparison),
    "paxos": ("speed", comparison),
    "tlc": ("speed", comparison),
    "tlc-own": ("speed", comparison),
    "porcupine": ("speed", comparison),
    "latencies": ("speed", latencies),
    "sizes": ("speed", sizes),
    "mutants": ("hunt", mutants),
    "planted": ("hunt-benchmark", planted),
    "proofs": ("pipeline", proofs),
    "claims": ("claims", claims),
    "specs": ("specs", specs),
}


def part(name: str) -> str:
    file, show = PARTS[name]
    rows = [row for row in read(file) if row.get("table", name) == name]
    return show(rows) + origin(rows) if rows else "This has not been measured.\n"


def filled(page: str) -> str:
    return PART.sub(lambda found: f"{found[1]}\n{part(found[2])}\n{found[3]}", page)
