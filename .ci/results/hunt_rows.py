"""The rows of results/hunt.csv, which compare `hunt` with plain seeds at equal cost."""

from __future__ import annotations

from typing import NamedTuple

# The CPU seconds of a second hunt for a missed mutant.
LONGER_HUNT = 60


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
    def bug(self) -> dict[str, str]:
        strategy, violated = (self.strategy, self.violated) if self.has_found else ("", "")
        return {"strategy": strategy, "violated": violated}


class Row(NamedTuple):
    system: str
    mutant: str
    scenario: str
    hunt: Search
    seeds: Search
    # A second hunt with more time, after a miss. No total counts it.
    longer: Search | None = None


def records(rows: list[Row], starts: int, origin: dict[str, str]) -> list[dict[str, object]]:
    limits = {search.limit for row in rows for search in (row.hunt, row.seeds)}
    if len(limits) != 1:
        raise ValueError(f"searches with different limits cannot be compared: {sorted(limits)}")
    return [
        {
            "system": row.system,
            "mutant": row.mutant,
            "scenario": row.scenario,
            "limit in CPU s": row.hunt.limit,
            "hunt": row.hunt.time,
            "plain seeds": row.seeds.time,
            "longer hunt": row.longer.time if row.longer else "",
            **(row.longer or row.hunt).bug,
            "starts": starts,
            **origin,
        }
        for row in rows
    ]
