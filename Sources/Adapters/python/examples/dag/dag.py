"""A register on a DAG of blocks, with Byzantine replicas, lost messages and restarts.

In each round, each replica signs one block, whose parents are a quorum of the round before. There
are no other ballots: graph.py reads the order from the edges. Unlike the paper's, these replicas
rest while no request waits.

Source: Babel et al., "Mysticeti: Reaching the Latency Limits with Uncertified DAGs" (NDSS 2025).
"""

from __future__ import annotations

from itertools import combinations

from graph import Graph, digest, is_quorum, leader, winner

from nocturne import (
    MILLISECOND,
    Context,
    Fact,
    Message,
    Node,
    Parameter,
    Property,
    Tuning,
    message,
    serve,
    timer,
)

BLOCK_FIELDS = {"author": int, "round": int, "parents": list, "batch": list}


class Replica(Node):
    def __init__(self) -> None:
        self.graph = Graph()
        self.signed: dict[str, dict] = {}  # The graph's blocks with their signatures, by digest.
        self.orphans: dict[str, dict] = {}  # The same, for blocks that lack a parent.
        self.saved = 0  # So many of `signed` are in the store.
        self.round = 0
        self.latest: str | None = None  # This replica's block of that round.
        self.timed_round = self.expired_round = 0
        self.is_resending = False
        self.requests: dict[int, list] = {}  # Each is [client, request, operation].
        self.proposed: set[int] = set()
        self.results: dict[int, object] = {}
        self.value = None

    def on_start(self, ctx: Context) -> None:
        for self.round, self.latest, blocks in ctx.durable("wal"):
            for signed in blocks:
                self.insert(ctx, signed)
        self.saved = len(self.signed)
        self.advance(ctx)

    # Requests

    def on_request(self, ctx: Context, client: int, request: int, operation: dict) -> None:
        self.requests[request] = [client, request, operation]
        if request in self.results:
            ctx.reply(client, request, self.results[request])
        self.advance(ctx)

    def waiting(self) -> list[int]:
        return [request for request in self.requests if request not in self.results]

    def execute(self, ctx: Context, client: int, request: int, operation: dict) -> None:
        if request in self.results:
            return  # Several replicas have proposed it.
        ctx.emit("executed", len(self.results), request)
        kind = operation["op"]
        matches = kind == "cas" and operation["expected"] == self.value
        self.results[request] = {"read": self.value, "write": None, "cas": matches}[kind]
        if kind == "write" or matches:
            self.value = operation["value"]
        ctx.reply(client, request, self.results[request])

    # Rounds

    def advance(self, ctx: Context) -> None:
        while True:
            for vertex in self.graph.decide(ctx):
                for entry in vertex.batch:
                    self.execute(ctx, *entry)
            # A replica without requests only follows the others.
            if not self.may_end_round(ctx) or not (self.waiting() or self.graph.at(self.round + 1)):
                break
            self.propose(ctx)
        if self.waiting() and not self.is_resending:
            self.is_resending = True
            ctx.set_timer("resend", ctx.parameters["resend"])

    def may_end_round(self, ctx: Context) -> bool:
        """Waits for a quorum. Then waits a while, so that the next block can vote and certify."""
        if self.round == 0 or is_quorum(ctx, self.graph.at(self.round + 1)):
            return True
        parents = self.parents()
        if not is_quorum(ctx, parents):
            return False
        has_leader = any(each.author == leader(ctx, self.round) for each in parents)
        if has_leader and winner(ctx, parents):
            return True
        if self.timed_round < self.round:
            self.timed_round = self.round
            ctx.set_timer("round", ctx.parameters["timeout"])
        return self.expired_round == self.round

    @timer("round")
    def on_timeout(self, ctx: Context, key: int) -> None:
        self.expired_round = self.timed_round
        self.advance(ctx)

    def parents(self) -> list:
        """The first block of each author in this round."""
        first = {each.author: each for each in reversed(self.graph.at(self.round))}
        return [first[author] for author in sorted(first)]

    def propose(self, ctx: Context) -> None:
        parents = [each.digest for each in self.parents()]
        batch = [self.requests[each] for each in self.waiting() if each not in self.proposed]
        self.proposed.update(self.waiting())
        self.round += 1
        block = {"author": ctx.me, "round": self.round, "parents": parents, "batch": batch}
        self.latest = self.insert(ctx, sign(ctx, block))
        # The block's history is stored too, because the others may need to fetch it.
        unsaved, self.saved = list(self.signed.values())[self.saved :], len(self.signed)
        ctx.write("wal", [self.round, self.latest, unsaved], wait=True)
        ctx.emit("proposed", ctx.me, self.round, self.latest)
        self.send_latest(ctx, ctx.others)

    def send_latest(self, ctx: Context, to) -> None:
        if self.latest:
            ctx.send(to, "BLOCK", self.signed[self.latest], round=self.round)

    # Blocks

    @message("BLOCK")
    def on_block(self, ctx: Context, sender: int, signed: dict) -> None:
        if is_authentic(ctx, signed):
            self.receive(ctx, sender, [signed])

    def receive(self, ctx: Context, sender: int, blocks: list[dict]) -> None:
        arrived = {digest(signed["block"]): signed for signed in blocks}
        self.orphans.update(arrived)
        for name in sorted(self.orphans, key=lambda name: self.orphans[name]["block"]["round"]):
            if all(each in self.signed for each in self.orphans[name]["block"]["parents"]):
                signed = self.orphans.pop(name)
                if self.graph.has_valid_parents(ctx, signed["block"]):
                    self.insert(ctx, signed)
        self.advance(ctx)
        if missing := self.missing_ancestors(list(arrived)):
            ctx.send(sender, "FETCH", missing, round=self.round)

    def insert(self, ctx: Context, signed: dict) -> str:
        name = digest(signed["block"])
        if name not in self.signed:
            self.signed[name] = signed
            self.graph.add(ctx, name, signed["block"])
        return name

    # Lost messages

    def missing_ancestors(self, names: list[str]) -> list[str]:
        ancestors: set[str] = set()
        while names:
            if orphan := self.orphans.get(names.pop()):
                names += set(orphan["block"]["parents"]) - ancestors
                ancestors.update(orphan["block"]["parents"])
        return sorted(ancestors.difference(self.signed, self.orphans))

    @message("FETCH")
    def on_fetch(self, ctx: Context, sender: int, names: list) -> None:
        if not is_list_of(str, names):
            return
        if blocks := [self.signed[name] for name in names if name in self.signed]:
            ctx.send(sender, "BLOCKS", blocks, round=self.round)

    @message("BLOCKS")
    def on_blocks(self, ctx: Context, sender: int, blocks: list) -> None:
        if is_list_of(dict, blocks):
            self.receive(ctx, sender, [each for each in blocks if is_authentic(ctx, each)])

    @timer("resend")
    def resend(self, ctx: Context, key: int) -> None:
        self.is_resending = False
        if self.waiting():
            self.send_latest(ctx, ctx.others)
            # A replica that rests resends nothing by itself.
            ctx.send(ctx.others, "POLL", round=self.round)
        self.advance(ctx)

    @message("POLL")
    def on_poll(self, ctx: Context, sender: int, body: None) -> None:
        self.send_latest(ctx, sender)

    # What a Byzantine replica can sign

    def forge(self, ctx: Context, seen):
        """Empty rivals of the latest block, one for each quorum of parents."""
        earlier = [each.digest for each in self.graph.at(self.round - 1)][: ctx.n + ctx.f]
        for parents in combinations(earlier, 0 if self.round == 1 else ctx.quorum):
            rival = {"author": ctx.me, "round": self.round, "parents": list(parents), "batch": []}
            yield Message("BLOCK", sign(ctx, rival), self.round)

    def resign(self, ctx: Context, message: Message) -> Message | None:
        if message.type == "BLOCK":
            return message._replace(body=self.sign_again(ctx, message.body))
        if message.type == "BLOCKS" and is_list_of(dict, message.body):
            return message._replace(body=[self.sign_again(ctx, each) for each in message.body])
        return message

    def sign_again(self, ctx: Context, signed: dict) -> dict:
        if not is_well_formed(signed) or signed["block"]["author"] != ctx.me:
            return signed
        # Real clients sign their requests. So a replica can repeat one, but cannot invent one.
        is_genuine = all(each in self.requests.values() for each in signed["block"]["batch"])
        return sign(ctx, signed["block"]) if is_genuine else signed


def sign(ctx: Context, block: dict) -> dict:
    return {"block": block, "signature": ctx.sign(block, "BLOCK")}


def is_list_of(kind: type, value: object) -> bool:
    return isinstance(value, list) and all(isinstance(each, kind) for each in value)


def is_well_formed(signed: object) -> bool:
    return (
        isinstance(signed, dict)
        and isinstance(block := signed.get("block"), dict)
        and {field: type(value) for field, value in block.items()} == BLOCK_FIELDS
        and is_list_of(str, block["parents"])
    )


def is_authentic(ctx: Context, signed: dict) -> bool:
    return is_well_formed(signed) and ctx.verify(
        signed.get("signature"), signed["block"], "BLOCK", by=signed["block"]["author"]
    )


PROPERTIES = {
    "Agreement": "forall r: G (count b: decided(round: r, block: b) <= 1)",
    "SameOrder": "forall p: G (count q: executed(position: p, request: q) <= 1)",
    "OneBlock": "forall a, r: G (count b: proposed(author: a, round: r, block: b) <= 1)",
    "Progress": "forall q: G (invoked(request: q)"
    " -> F (answered(request: q) | abandoned(request: q)))",
}

if __name__ == "__main__":
    serve(
        Replica,
        "dag",
        about="A register on an uncertified DAG, in the style of Mysticeti",
        fault_model="byzantine",
        assumes={"links": "fair-lossy", "timing": "partially-synchronous"},
        stores=["wal"],
        clients="register",
        ask_all=True,
        implements=["leaders", "oneVoteEach"],
        parameters=[
            Parameter("timeout", 150 * MILLISECOND, "the wait for a leader", duration=True),
            Parameter("resend", 300 * MILLISECOND, "the time between resends", duration=True),
        ],
        facts=[
            Fact("proposed", "author", "round", "block"),
            Fact("decided", "round", "block"),
            Fact("executed", "position", "request"),
        ],
        properties=[Property(*each) for each in PROPERTIES.items()],
        tuning=Tuning(resend_timeouts=["resend", "retry", "retryLimit"]),
    )
