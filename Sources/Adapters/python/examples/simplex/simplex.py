"""Simplex (Chan and Pass, "Simplex Consensus", TCC 2023), with seven planted bugs.

In each view, the leader proposes a block. A replica sends VOTE for the first proposal that skips no
view without cause, and NULL when its timer fires. A quorum of either kind ends the view. A replica
that sees the VOTEs before it has sent NULL sends FINAL. A quorum of FINALs commits the block.

Unlike the paper's, these replicas rest while no request waits.
"""

from __future__ import annotations

from pathlib import Path

from ledger import GENESIS, Ledger, digest

from nocturne import (
    MILLISECOND,
    Context,
    Cost,
    Fact,
    FromScenario,
    Message,
    Mutant,
    Node,
    Parameter,
    Property,
    Spec,
    Tally,
    Tuning,
    message,
    serve,
    timer,
    verify_certificate,
)

FACTS = {"VOTE": "sentVote", "NULL": "sentNull", "FINAL": "sentFinal"}


class Replica(Node):
    def __init__(self) -> None:
        self.view = 0
        self.has_timer = False
        self.ledger = Ledger()
        self.tally = Tally()
        self.signed: dict[tuple[str, int], int] = {}  # This replica's block, by kind and view.
        self.proposals: dict[int, int] = {}  # The leader's first block, by view.
        genesis = {"kind": "VOTE", "view": 0, "block": GENESIS, "signatures": []}
        self.certificates = {("VOTE", 0): genesis}
        self.final = (0, GENESIS)  # The highest view with a quorum of FINALs, and its block.

    def on_start(self, ctx: Context) -> None:
        for kind, view, block, content in ctx.durable("wal"):
            self.signed[kind, view] = block
            if kind == "FINAL":
                self.certificates["VOTE", view] = content
            elif content:
                self.ledger.add(content)
        self.enter_next_view(ctx)

    def on_request(self, ctx: Context, client: int, request: int, operation: dict) -> None:
        self.ledger.submit(ctx, client, request, operation)
        self.begin_view(ctx)

    # Views

    def reasons(self, view: int) -> list[dict]:
        """The certificates that allow a view: VOTEs, and NULLs for each view since. Or none."""
        nulls: list[dict] = []
        for earlier in reversed(range(view)):
            if ("VOTE", earlier) in self.certificates:
                return [self.certificates["VOTE", earlier], *nulls]
            if ("NULL", earlier) not in self.certificates:
                break
            nulls.append(self.certificates["NULL", earlier])
        return []

    def enter_next_view(self, ctx: Context) -> None:
        later = [view + 1 for _, view in self.certificates if view >= self.view]
        allowed = [view for view in later if self.reasons(view)]
        if allowed:
            self.view, self.has_timer = max(allowed), False
            ctx.cancel_timer("view")
            self.begin_view(ctx)
        self.vote_if_justified(ctx)

    def begin_view(self, ctx: Context) -> None:
        if self.ledger.waiting and not self.has_timer:
            self.has_timer = True
            ctx.set_timer("view", ctx.parameters["timeout"])
            if leader(ctx, self.view) == ctx.me and ("PROPOSE", self.view) not in self.signed:
                self.propose(ctx)

    def propose(self, ctx: Context) -> None:
        reasons = self.reasons(self.view)
        block = child(reasons[0], self.view, self.ledger.next_batch(ctx, reasons[0]["block"]))
        self.log(ctx, "PROPOSE", self.view, digest(block))
        ctx.end_phase("queue", self.view)
        ctx.broadcast("PROPOSE", proposal(ctx, block, reasons), round=self.view)

    @timer("view")
    def on_timeout(self, ctx: Context, key: int) -> None:
        view, self.has_timer = self.view, False
        if not self.ledger.waiting:
            return
        self.begin_view(ctx)
        if ("NULL", view) not in self.signed and ("FINAL", view) not in self.signed:
            ctx.count("timeouts")
            self.cast(ctx, "NULL", view, 0)
        elif not ctx.mutant("noResend"):
            # The paper's links lose nothing. Here, the others may have missed any of these.
            for certificate in self.reasons(view):
                ctx.send(ctx.others, "CERTIFICATE", certificate, round=view)
            for kind in FACTS:
                if (kind, view) in self.signed:
                    self.send_ballot(ctx, kind, view)
        self.commit(ctx)

    # Ballots

    @message("PROPOSE")
    def on_proposal(self, ctx: Context, sender: int, body: dict) -> None:
        block = body["block"]
        if ctx.verify(body["signature"], block, "PROPOSE", by=leader(ctx, block["view"])):
            self.proposals.setdefault(block["view"], self.ledger.add(block))
            for certificate in body["reasons"]:
                self.on_certificate(ctx, sender, certificate)
            self.vote_if_justified(ctx)

    def vote_if_justified(self, ctx: Context) -> None:
        view = self.view
        if view not in self.proposals or ("VOTE", view) in self.signed:
            return
        block = self.ledger.blocks[self.proposals[view]]
        parent = self.certificates.get(("VOTE", block["parentView"]))
        if not parent or parent["block"] != block["parent"] or parent["view"] >= view:
            return
        skipped = range(parent["view"] + 1, view)
        if all(("NULL", each) in self.certificates for each in skipped) or ctx.mutant("skipGaps"):
            ctx.emit("extended", view, parent["view"])
            self.cast(ctx, "VOTE", view, self.proposals[view])

    def cast(self, ctx: Context, kind: str, view: int, block: int) -> None:
        self.log(ctx, kind, view, block)
        self.send_ballot(ctx, kind, view)

    def log(self, ctx: Context, kind: str, view: int, block: int) -> None:
        self.signed[kind, view] = block
        content = None
        if kind == "VOTE" and not ctx.mutant("blocksNotStored"):
            content = self.ledger.blocks[block]  # If all crash, only the voters still have it.
        elif kind == "FINAL":
            content = self.certificates["VOTE", view]  # Without NULL, only this ends the view.
        ctx.write("wal", [kind, view, block, content], wait=not ctx.mutant("noWal"))

    def send_ballot(self, ctx: Context, kind: str, view: int) -> None:
        ctx.emit(FACTS[kind], ctx.me, view, self.signed[kind, view])
        ctx.broadcast(kind, ballot(ctx, kind, view, self.signed[kind, view]), round=view)

    @message("VOTE")
    @message("NULL")
    @message("FINAL")
    def on_ballot(self, ctx: Context, sender: int, body: dict) -> None:
        kind, view, block = body["kind"], body["view"], body["block"]
        if (
            kind == "NULL"
            and not self.ledger.waiting
            and ("FINAL", self.final[0]) in self.certificates
        ):
            # The sender still waits for a request, which this replica may have committed.
            ctx.send(sender, "CERTIFICATE", self.certificates["FINAL", self.final[0]], round=view)
        if (kind, view) not in self.certificates:
            signatures = self.tally.add(ctx, body["signature"], [view, block], kind, by=sender)
            if signatures:
                self.accept(ctx, certificate_of(body, signatures))

    # Certificates

    @message("CERTIFICATE")
    def on_certificate(self, ctx: Context, sender: int, body: dict) -> None:
        kind, value, signatures = body["kind"], [body["view"], body["block"]], body["signatures"]
        if (kind, body["view"]) in self.certificates:
            return
        if ctx.mutant("repeatedSigners"):
            valid = [by for by, each in signatures if ctx.verify(each, value, kind, by=by)]
            is_valid = len(valid) >= ctx.quorum
        else:
            is_valid = verify_certificate(ctx, signatures, value, kind)
        if is_valid:
            self.accept(ctx, body)

    def accept(self, ctx: Context, certificate: dict) -> None:
        kind, view, block = certificate["kind"], certificate["view"], certificate["block"]
        self.certificates[kind, view] = certificate
        if kind == "FINAL":
            ctx.emit("finalized", view)
            ctx.end_phase("finalize", view)
            self.final = max(self.final, (view, block))
            self.commit(ctx)
            return
        ctx.send(ctx.others, "CERTIFICATE", certificate, round=view)
        if kind == "VOTE":
            ctx.emit("notarized", view, block)
            ctx.end_phase("notarize", view)
            gave_up = ("NULL", view) in self.signed and not ctx.mutant("finalAfterNull")
            if view >= self.view and not gave_up and ("FINAL", view) not in self.signed:
                self.cast(ctx, "FINAL", view, block)
        self.enter_next_view(ctx)

    # Missing blocks

    def commit(self, ctx: Context) -> None:
        missing = self.ledger.commit(ctx, self.final[1])
        if missing:
            ctx.send(ctx.others, "FETCH", {"block": missing}, round=self.view)

    @message("FETCH")
    def on_fetch(self, ctx: Context, sender: int, body: dict) -> None:
        blocks, wanted = [], body["block"]
        while wanted in self.ledger.blocks and len(blocks) < 16:
            blocks.append(self.ledger.blocks[wanted])
            wanted = blocks[-1]["parent"]
        if blocks:
            ctx.send(sender, "BLOCKS", blocks, round=self.view)

    @message("BLOCKS")
    def on_blocks(self, ctx: Context, sender: int, blocks: list) -> None:
        known = len(self.ledger.blocks)
        for block in blocks:
            self.ledger.add(block)
        if len(self.ledger.blocks) > known:
            self.commit(ctx)

    def forge(self, ctx: Context, seen):
        """What a Byzantine replica can sign in its last two views."""
        for view in range(max(1, self.view - 1), self.view + 1):
            blocks = [each for each in self.ledger.blocks.values() if each["view"] == view]
            parents = [
                each
                for (kind, at), each in self.certificates.items()
                if kind == "VOTE" and at < view
            ]
            for parent in parents[-2:] if leader(ctx, view) == ctx.me else ():
                blocks.append({**child(parent, view, []), "rival": True})
                yield Message("PROPOSE", proposal(ctx, blocks[-1], [parent]), view)
            choices = [(kind, digest(each)) for kind in ("VOTE", "FINAL") for each in blocks]
            for kind, block in [("NULL", 0), *choices]:
                own = ballot(ctx, kind, view, block)
                yield Message(kind, own, view)
                padded = [[ctx.me, own["signature"]]] * ctx.quorum
                yield Message("CERTIFICATE", certificate_of(own, padded), view)

    def resign(self, ctx: Context, message: Message) -> Message | None:
        """Signs a changed message again. The signatures of other replicas stay as they are."""
        body = message.body
        if message.type == "PROPOSE":
            # Real clients sign their requests. So a leader can repeat one, but cannot invent one.
            if any(each not in self.ledger.requests.values() for each in body["block"]["batch"]):
                return None
            body = proposal(ctx, body["block"], body["reasons"])
        elif message.type in FACTS:
            body = ballot(ctx, body["kind"], body["view"], body["block"])
        elif message.type == "CERTIFICATE":
            own = [ctx.me, ballot(ctx, body["kind"], body["view"], body["block"])["signature"]]
            signatures = [own if each[:1] == [ctx.me] else each for each in body["signatures"]]
            body = certificate_of(body, signatures)
        return message._replace(body=body)


def leader(ctx: Context, view: int) -> int:
    return ctx.leader(view, default=view % ctx.n)


def child(parent: dict, view: int, batch: list) -> dict:
    """A block on top of the block of this certificate."""
    return {"view": view, "parentView": parent["view"], "parent": parent["block"], "batch": batch}


def proposal(ctx: Context, block: dict, reasons: list) -> dict:
    return {"block": block, "reasons": reasons, "signature": ctx.sign(block, "PROPOSE")}


def ballot(ctx: Context, kind: str, view: int, block: int) -> dict:
    return {"kind": kind, "view": view, "block": block, "signature": ctx.sign([view, block], kind)}


def certificate_of(ballot: dict, signatures: list) -> dict:
    return {**{key: ballot[key] for key in ("kind", "view", "block")}, "signatures": signatures}


PROPERTIES = [
    Property("Agreement", "forall h: G (count b: committed(height: h, block: b) <= 1)"),
    Property("SameOrder", "forall p: G (count q: executed(position: p, request: q) <= 1)"),
    Property(
        "Progress",
        "forall q: G (invoked(request: q) -> F (answered(request: q) | abandoned(request: q)))",
    ),
    Property("OneVote", "forall r, v: G (count b: sentVote(replica: r, view: v, block: b) <= 1)"),
    Property("OneNotarized", "forall v: G (count b: notarized(view: v, block: b) <= 1)"),
    Property(
        "NullOrFinal",
        "forall r, v: G (sentNull(replica: r, view: v) -> !sentFinal(replica: r, view: v))",
    ),
    Property(
        "NoFinalSkipped",
        "forall v, p: G (extended(view: v, parent: p)"
        " -> !(exists w: (finalized(view: w) & p < w & w < v)))",
    ),
]

if __name__ == "__main__":
    serve(
        Replica,
        "simplex",
        about="Simplex consensus under a key-value store",
        stores=["wal"],
        clients="kv",
        ask_all=True,
        implements=["leaders", "payload", "oneVoteEach"],
        parameters=[
            Parameter("timeout", 150 * MILLISECOND, "three message delays", duration=True),
            Parameter("batch", 100, "the most requests in a block"),
        ],
        facts=[
            *(Fact(name, "replica", "view", "block") for name in FACTS.values()),
            Fact("extended", "view", "parent"),
            Fact("notarized", "view", "block"),
            Fact("finalized", "view"),
            Fact("committed", "height", "block"),
            Fact("executed", "position", "request"),
        ],
        properties=PROPERTIES,
        tuning=Tuning(
            ranges={"batch": (1, 2)},
            lemmas=["OneVote", "OneNotarized", "NullOrFinal", "NoFinalSkipped"],
        ),
        spec=Spec(
            Path(__file__).with_name("Voting.tla"),
            constants={
                name: FromScenario(name.lower()) for name in ("Correct", "Byzantine", "Quorum")
            },
            facts={"votes": "sentVote", "nulls": "sentNull", "finals": "sentFinal"},
            invariants=["Safe"],
        ),
        mutants=[
            Mutant("finalAfterNull", breaks="NullOrFinal"),
            Mutant("noWal", breaks="OneVote"),
            Mutant("skipGaps", breaks="NoFinalSkipped"),
            Mutant("repeatedSigners", breaks="OneNotarized"),
            Mutant("noResend", breaks="Progress"),
            Mutant("noDedup", breaks="Linearizable"),
            Mutant("blocksNotStored", breaks="Progress"),
        ],
        costs=[Cost("sign"), Cost("verify"), Cost("execute", about="one request")],
        counters=["timeouts"],
        gauges=["waiting"],
        phases=["queue", "notarize", "finalize", "reply"],
    )
