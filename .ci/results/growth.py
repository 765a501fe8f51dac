"""Decides whether the cost of a command grows faster than its job."""

from __future__ import annotations

from workloads import Cost

# Each item of the large input may cost this many times as much as one of the small input.
# A cost that grows with the square gives 10, and one of n log n about 1.3.
LIMIT = 1.5
# Commands differ in what their start costs. So a cost is noise if it exceeds that of the measured
# start by less than these multiples of it.
NOISE = {"seconds": 2.0, "megabytes": 0.5}


def growth(start: Cost, small: Cost, large: Cost) -> dict[str, float]:
    """By what factors the time and the memory for each item rise, without those of starting."""

    def net(cost: Cost, field: str) -> float:
        total, base = getattr(cost, field), getattr(start, field)
        return float(max(total - base, NOISE[field] * base))

    job = large.amount / small.amount
    return {field: net(large, field) / net(small, field) / job for field in NOISE}
