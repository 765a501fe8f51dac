"""One view of Minimmit: with 5f + 1 replicas, one round of votes finalizes a block.

Source: Chou, Lewis-Pye and O'Grady, "Minimmit: Fast Finality with Even Faster Blocks" (2025).
"""

from nocturne import (
    MILLISECOND,
    Context,
    Fact,
    Message,
    Mutant,
    Node,
    Property,
    message,
    serve,
    timer,
)

LEADER = 0
BLOCKS = (0, 1)
# A ballot is a vote for a block, or this one, which gives up the view.
NULLIFY = 2


class Replica(Node):
    def on_start(self, ctx: Context) -> None:
        # The replicas that have cast each ballot.
        self.signers: list[set[int]] = [set(), set(), set()]
        self.proposal: int | None = None
        self.vote: int | None = None
        self.has_nullified = False
        self.has_left = False
        ctx.set_timer("timeout", 100 * MILLISECOND)
        if ctx.me == LEADER:
            self.proposal = ctx.choose(len(BLOCKS))
            ctx.send(ctx.others, "PROPOSE", self.proposal)
            self.advance(ctx)

    @message("PROPOSE")
    def on_propose(self, ctx: Context, sender: int, block: int) -> None:
        if sender == LEADER and block in BLOCKS and self.proposal is None:
            self.proposal = block
            self.advance(ctx)

    @message("VOTE")
    def on_vote(self, ctx: Context, sender: int, block: int) -> None:
        if block in BLOCKS:
            self.count(ctx, sender, block)
            self.advance(ctx)

    @message("NULLIFY")
    def on_nullify(self, ctx: Context, sender: int, body: None) -> None:
        self.count(ctx, sender, NULLIFY)
        self.advance(ctx)

    @timer("timeout")
    def on_timeout(self, ctx: Context, key: int) -> None:
        if self.is_free():
            self.cast(ctx, NULLIFY)
        self.advance(ctx)

    def is_free(self) -> bool:
        return self.vote is None and not self.has_nullified

    def count(self, ctx: Context, sender: int, ballot: int) -> None:
        small = 1 if ctx.mutant("notarizesEarly") and ballot != NULLIFY else 2 * ctx.f + 1
        large = small if ctx.mutant("finalizesEarly") else ctx.n - ctx.f
        signers = self.signers[ballot]
        if sender in signers or len(signers) == (small if ballot == NULLIFY else large):
            return
        signers.add(sender)
        if len(signers) == small and ballot == NULLIFY:
            ctx.emit("nullified")
        elif len(signers) == small:
            ctx.emit("notarized", ballot)
        if len(signers) == large and ballot != NULLIFY:
            ctx.emit("finalized", ballot)

    def cast(self, ctx: Context, ballot: int) -> None:
        if ballot == NULLIFY:
            self.has_nullified = True
            ctx.send(ctx.others, "NULLIFY", None)
        else:
            self.vote = ballot
            ctx.send(ctx.others, "VOTE", ballot)
        self.count(ctx, ctx.me, ballot)

    def advance(self, ctx: Context) -> None:
        if self.has_left:
            return
        small = 2 * ctx.f + 1
        if self.proposal is not None and self.is_free():
            self.cast(ctx, self.proposal)
        # So many replicas are against our block that it cannot become final.
        against = (
            set() if self.vote is None else self.signers[NULLIFY] | self.signers[1 - self.vote]
        )
        if len(against) >= small and not self.has_nullified:
            self.cast(ctx, NULLIFY)
        notarized = [block for block in BLOCKS if len(self.signers[block]) >= small]
        if notarized and self.is_free():
            self.cast(ctx, notarized[0])
        if notarized or len(self.signers[NULLIFY]) >= small:
            self.has_left = True
            ctx.cancel_timer("timeout")

    def forge(self, ctx: Context, seen) -> list[Message]:
        signed = [Message(type, block) for type in ("PROPOSE", "VOTE") for block in BLOCKS]
        return [*signed, Message("NULLIFY", None)]


if __name__ == "__main__":
    serve(
        Replica,
        "minimmit",
        about="One view of Minimmit",
        fault_model="byzantine",
        implements=["oneVoteEach"],
        assumes={"resilience": "5f+1"},
        facts=[Fact("notarized", "block"), Fact("nullified"), Fact("finalized", "block")],
        properties=[
            Property("Agreement", "G (finalized -> count b: notarized(block: b) <= 1)"),
            Property("NotNullified", "G !(finalized & nullified)"),
        ],
        mutants=[Mutant("finalizesEarly", "NotNullified"), Mutant("notarizesEarly", "Agreement")],
    )
