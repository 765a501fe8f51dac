"""Our Promela version of the shipped model `paxos`, with the same states and the same invariant."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations

ACCEPTORS, BALLOTS, VALUES = range(3), range(3), (1, 2)
QUORUMS = list(combinations(ACCEPTORS, 2))
# A variable holds a ballot's index plus 1, and 0 stands for no ballot or no value.
VARIABLES = """
byte answered[3], lastBallot[3], lastValue[3]; /* by acceptor */
bit begun[3]; byte proposal[3]; /* by ballot */
bit promised[9]; byte toldBallot[9], toldValue[9], vote[9]; /* by acceptor and ballot */
"""


def is_chosen(value: int) -> str:
    return " || ".join(
        f"vote[{3 * one + ballot}] == {value} && vote[{3 * other + ballot}] == {value}"
        for ballot in BALLOTS
        for one, other in QUORUMS
    )


def may_propose(ballot: int, value: int) -> str:
    """A quorum has promised, and has told of no vote, or of this value as its latest vote."""

    def allows(one: int, other: int) -> str:
        latest = " || ".join(
            f"toldBallot[{a}] >= toldBallot[{b}] && toldValue[{a}] == {value}"
            for a, b in [(one, other), (other, one)]
        )
        none = f"!toldBallot[{one}] && !toldBallot[{other}]"
        return f"promised[{one}] && promised[{other}] && ({none} || {latest})"

    return " || ".join(allows(3 * one + ballot, 3 * other + ballot) for one, other in QUORUMS)


def steps(ballot: int) -> Iterator[str]:
    number, proposal = ballot + 1, f"proposal[{ballot}]"
    yield f"begun[{ballot}] = 1"
    for value in VALUES:
        yield f"!{proposal} && ({may_propose(ballot, value)}) -> {proposal} = {value}"
    for own in ACCEPTORS:
        answered, message = f"answered[{own}]", 3 * own + ballot
        yield (
            f"begun[{ballot}] && {answered} < {number} -> {answered} = {number}; "
            f"promised[{message}] = 1; toldBallot[{message}] = lastBallot[{own}]; "
            f"toldValue[{message}] = lastValue[{own}]"
        )
        yield (
            f"{proposal} && {answered} <= {number} -> {answered} = {number}; "
            f"lastBallot[{own}] = {number}; lastValue[{own}] = {proposal}; "
            f"vote[{message}] = {proposal}"
        )


def paxos() -> str:
    """One process, each of whose steps asserts `Agreement`."""
    agreement = f"assert(!(({is_chosen(1)}) && ({is_chosen(2)})))"
    options = "".join(
        f":: d_step {{ {step}; {agreement} }}\n" for ballot in BALLOTS for step in steps(ballot)
    )
    return f"{VARIABLES}active proctype protocol() {{\ndo\n{options}od\n}}\n"
