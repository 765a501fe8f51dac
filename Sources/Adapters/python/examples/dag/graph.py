"""The graph of blocks, and the rules that order it. Nothing here sends a message.

A block *votes* for the leader's block among its parents. A block *certifies* a leader's block if a
quorum of its parents vote for it. So round r + 1 votes on round r, and round r + 2 certifies it.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable
from typing import NamedTuple

from nocturne import Context

# In place of a digest: no vote, no certificate, or a round whose leader is skipped.
NOTHING = "nothing"


def digest(block: dict) -> str:
    return hashlib.sha256(json.dumps(block, sort_keys=True).encode()).hexdigest()[:16]


def leader(ctx: Context, round: int) -> int:
    return ctx.leader(round, default=round % ctx.n)


class Vertex(NamedTuple):
    digest: str
    author: int
    round: int
    parents: list[str]
    batch: list
    votes_for: str
    certifies: str


def is_quorum(ctx: Context, vertices: Iterable[Vertex]) -> bool:
    """An author who equivocates counts once."""
    return len({each.author for each in vertices}) >= ctx.quorum


def winner(ctx: Context, voters: list[Vertex]) -> str | None:
    """The block that a quorum votes for. That may be NOTHING; without a quorum, it is None."""
    for choice in sorted({each.votes_for for each in voters}):
        if is_quorum(ctx, (each for each in voters if each.votes_for == choice)):
            return choice
    return None


class Graph:
    """Holds a block only together with its whole causal history."""

    def __init__(self) -> None:
        self.vertices: dict[str, Vertex] = {}
        self.rounds: dict[int, list[Vertex]] = {}
        self.decided_round = 0
        self.ordered: set[str] = set()

    def at(self, round: int) -> list[Vertex]:
        return self.rounds.get(round, [])

    def has_valid_parents(self, ctx: Context, block: dict) -> bool:
        parents = [self.vertices[each] for each in block["parents"]]
        return (
            all(each.round == block["round"] - 1 for each in parents)
            and len({each.author for each in parents}) == len(parents)
            and (block["round"] == 1 or len(parents) >= ctx.quorum)
        )

    def add(self, ctx: Context, name: str, block: dict) -> None:
        parents = [self.vertices[each] for each in block["parents"]]
        last_leader = leader(ctx, block["round"] - 1)
        vote = next((each.digest for each in parents if each.author == last_leader), NOTHING)
        vertex = Vertex(name, **block, votes_for=vote, certifies=winner(ctx, parents) or NOTHING)
        self.vertices[name] = vertex
        self.rounds.setdefault(vertex.round, []).append(vertex)

    def decide(self, ctx: Context) -> list[Vertex]:
        """Decides as many further rounds as possible. Returns the blocks to execute, in order."""
        decisions: dict[int, str | None] = {}
        for round in range(max(self.rounds, default=0), self.decided_round, -1):
            decisions[round] = self.directly(ctx, round) or self.by_anchor(round, decisions)
        sequence = []
        while decision := decisions.get(self.decided_round + 1):
            self.decided_round += 1
            ctx.emit("decided", self.decided_round, decision)
            if decision != NOTHING:
                sequence += self.order_history(decision)
        return sequence

    def directly(self, ctx: Context, round: int) -> str | None:
        # If a quorum has not voted, there can never be a certificate.
        if winner(ctx, self.at(round + 1)) == NOTHING:
            return NOTHING
        # Two quorums share a correct voter, so all certificates are for the same block.
        certificates = [each for each in self.at(round + 2) if each.certifies != NOTHING]
        return certificates[0].certifies if is_quorum(ctx, certificates) else None

    def by_anchor(self, round: int, decisions: dict[int, str | None]) -> str | None:
        """Commits if a later leader's block, the anchor, has a certificate in its history.

        After a direct commit at any replica, every block from three rounds later on has one.
        """
        later = (decisions[each] for each in sorted(decisions) if each >= round + 3)
        anchor = next((each for each in later if each != NOTHING), None)
        if anchor is None:
            return None
        history = self.history(anchor, lambda each: each.round > round)
        certified = (each.certifies for each in history if each.round == round + 2)
        return next((each for each in certified if each != NOTHING), NOTHING)

    def order_history(self, tip: str) -> list[Vertex]:
        fresh = self.history(tip, lambda each: each.digest not in self.ordered)
        self.ordered.update(each.digest for each in fresh)
        return sorted(fresh, key=lambda each: (each.round, each.digest))

    def history(self, tip: str, includes) -> list[Vertex]:
        """The causal history of a block, as far as `includes` is true."""
        found, stack = {}, [tip]
        while stack:
            vertex = self.vertices[stack.pop()]
            if vertex.digest not in found and includes(vertex):
                found[vertex.digest] = vertex
                stack += vertex.parents
        return list(found.values())
