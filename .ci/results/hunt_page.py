"""The page results/hunt.md, which compares `hunt` with plain seeds at equal cost."""

from __future__ import annotations

from typing import NamedTuple

from mutant_runs import table


class Search(NamedTuple):
    """One search for a mutant. Its times are CPU seconds; `cpu` is infinite after a miss."""

    limit: int
    cpu: float
    strategy: str = ""
    violated: str = ""

    @property
    def has_found(self) -> bool:
        # The system limits each process alone, so a search can end a little late.
        return self.cpu <= self.limit

    @property
    def time(self) -> str:
        return f"{self.cpu:.2f}" if self.has_found else f"> {self.limit}"

    @property
    def bug(self) -> list[str]:
        return [self.strategy, self.violated] if self.has_found else ["", ""]


class Row(NamedTuple):
    mutant: str
    hunt: Search
    seeds: Search
    # A second hunt with more time, after a miss. No total counts it.
    longer: Search | None = None


class System(NamedTuple):
    name: str
    scenario: str
    rows: list[Row]


def common_limit(rows: list[Row]) -> int:
    limits = {search.limit for row in rows for search in (row.hunt, row.seeds)}
    if len(limits) != 1:
        raise ValueError(f"searches with different limits cannot be compared: {sorted(limits)}")
    return limits.pop()


def totals(rows: list[Row]) -> list[int]:
    hunted = sum(row.hunt.has_found for row in rows)
    return [len(rows), hunted, sum(row.seeds.has_found for row in rows)]


def comparison(systems: list[System], rows: list[Row], limit: int) -> str:
    titles = ["system", "scenario", "mutants"]
    titles += [f"found by `hunt` in {limit} s", f"by plain seeds in {limit} s"]
    lines = [[each.name, f"`{each.scenario}`", *totals(each.rows)] for each in systems]
    both = [row for row in rows if row.hunt.has_found and row.seeds.has_found]
    sooner = sum(row.seeds.cpu < row.hunt.cpu for row in both)
    return f"""{table(titles, [*lines, ["all", "", *totals(rows)]])}
The scenarios of HotStuff and Tendermint have no faults, so plain seeds inject none there.
The `all-faults` scenarios draw their own faults for each seed.
Of the {len(both)} mutants that both searches find, plain seeds find {sooner} sooner.
"""


def details(system: System) -> str:
    titles = ["mutant", "`hunt`", "plain seeds", "strategy", "violated"]
    lines = [[row.mutant, row.hunt.time, row.seeds.time, *row.hunt.bug] for row in system.rows]
    return f"\n## {system.name}\n{table(titles, lines)}"


def longer_hunts(systems: list[System]) -> str:
    lines = [
        [system.name, row.mutant, row.longer.limit, row.longer.time, *row.longer.bug]
        for system in systems
        for row in system.rows
        if row.longer
    ]
    if not lines:
        return ""
    return f"""
## With more time

These are the mutants that the hunt missed above, in a longer hunt.
Plain seeds did not get this time, so the table is no comparison.
{table(["system", "mutant", "limit", "`hunt`", "strategy", "violated"], lines)}"""


def page(systems: list[System], command: str, starts: int) -> str:
    rows = [row for system in systems for row in system.rows]
    limit = common_limit(rows)
    basis = "from one start" if starts == 1 else f"as the median of {starts} starts"
    return f"""# Hunting the mutants

For each mutant, `hunt` and plain seeds get the same scenario and the same {limit} CPU seconds.
A mutant counts as found if the search knows a bug and its needs by then, without shrinking.
{comparison(systems, rows, limit)}
## Method

Made by `{command}`.
Each figure below is in CPU seconds, {basis}. `> {limit}` means that nothing was found in {limit} s.
One start is `nocturne hunt SCENARIO --set mutant=NAME --seed START --fail-fast 1`.
Plain seeds add `--strategy seeds`.

Some mutants need another scenario. Those of the ledger that act only after a fork are hunted in
`noc-fork-faults`, and Tendermint's `ordersByArrival` gets three clients.
Four mutants only make a system slow, so they need a deadline: `sendsWholeHistory` is hunted in
`tendermint-slow-links`, `pullsFromAll` in `mtr-slow-links`, and the market's `queuesWithoutLimit`
and `trustsClock` in `rta-one-router`. These three scenarios have no faults.
{"".join(map(details, systems))}{longer_hunts(systems)}"""
