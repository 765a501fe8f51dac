"""Consensus on one value, with lost messages and restarts. Each replica proposes its own number.

Source: Lamport, "Paxos Made Simple" (2001), section 2.
"""

from nocturne import MILLISECOND, Context, Fact, Mutant, Node, Property, message, serve, timer

TIMEOUT = 50 * MILLISECOND


class Replica(Node):
    def on_start(self, ctx: Context) -> None:
        # `accepted` is a ballot and its value; ballot 0 stands for none.
        # `ballot` is stored too, because a proposer must never use one for two values.
        empty = [0, [0, None], 0]
        self.promised, self.accepted, self.ballot = (ctx.durable("disk") or [empty])[-1]
        if ctx.mutant("forgetsAccepted"):
            self.accepted = [0, None]
        ctx.emit("started", ctx.me)
        self.propose(ctx)

    def save(self, ctx: Context) -> None:
        """The messages that follow leave only when the state is durable."""
        ctx.write("disk", [self.promised, self.accepted, self.ballot], wait=True)

    # The proposer, which also learns the result.

    @timer("propose")
    def propose(self, ctx: Context, key: int = 0) -> None:
        self.ballot = (max(self.ballot, self.promised) // ctx.n + 1) * ctx.n + ctx.me
        self.promises: dict[int, list] = {}
        self.acceptors: set[int] = set()
        self.value = None
        self.save(ctx)
        ctx.broadcast("PREPARE", self.ballot)
        # With different timeouts, two proposers do not interrupt each other for ever.
        ctx.set_timer("propose", TIMEOUT * 2**ctx.me)

    @message("PROMISE")
    def on_promise(self, ctx: Context, sender: int, body: dict) -> None:
        if body["ballot"] != self.ballot or self.value is not None:
            return
        self.promises[sender] = body["accepted"]
        if len(self.promises) >= (ctx.n if ctx.mutant("waitsForAll") else ctx.quorum):
            # The value of the highest ballot may be chosen already, so it must be kept.
            ballot, value = max(self.promises.values(), key=lambda accepted: accepted[0])
            self.value = value if ballot > 0 and not ctx.mutant("proposesOwn") else ctx.me
            ctx.broadcast("ACCEPT", {"ballot": self.ballot, "value": self.value})

    @message("ACCEPTED")
    def on_accepted(self, ctx: Context, sender: int, ballot: int) -> None:
        if ballot != self.ballot:
            return
        self.acceptors.add(sender)
        if len(self.acceptors) >= ctx.quorum:
            ctx.emit("decided", ctx.me, self.value)
            ctx.cancel_timer("propose")

    # The acceptor.

    @message("PREPARE")
    def on_prepare(self, ctx: Context, sender: int, ballot: int) -> None:
        if ballot > self.promised:
            self.promised = ballot
            self.save(ctx)
            ctx.send(sender, "PROMISE", {"ballot": ballot, "accepted": self.accepted})

    @message("ACCEPT")
    def on_accept(self, ctx: Context, sender: int, body: dict) -> None:
        if body["ballot"] >= self.promised:
            self.promised = body["ballot"]
            self.accepted = [body["ballot"], body["value"]]
            self.save(ctx)
            ctx.send(sender, "ACCEPTED", body["ballot"])


if __name__ == "__main__":
    serve(
        Replica,
        "paxos",
        about="Paxos for one value",
        fault_model="crash",
        implements=["oneVoteEach"],
        assumes={
            "links": "fair-lossy",
            "timing": "partially-synchronous",
            "replicas": {"dead": "f", "recovers": True},
        },
        stores=["disk"],
        facts=[Fact("started", "node"), Fact("decided", "node", "value")],
        properties=[
            Property("Agreement", "G (count v: decided(value: v) <= 1)"),
            Property(
                "Termination",
                "forall r: G (started(node: r) -> F (decided(node: r) | crashed(node: r)))",
            ),
        ],
        mutants=[
            Mutant("forgetsAccepted", "Agreement"),
            Mutant("proposesOwn", "Agreement"),
            Mutant("waitsForAll", "Termination"),
        ],
    )
