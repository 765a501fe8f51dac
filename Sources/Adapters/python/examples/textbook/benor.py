"""Consensus on a bit without any timeout. Coins break ties, so it ends with probability 1.

Source: Ben-Or, "Another Advantage of Free Choice" (1983), section 3.
"""

from nocturne import Context, Fact, Mutant, Node, Property, message, serve


class Replica(Node):
    def on_start(self, ctx: Context) -> None:
        # The values that have arrived, by type of message and round. Some are early.
        self.inbox: dict[tuple[str, int], list] = {}
        self.has_decided = False
        ctx.emit("started", ctx.me)
        self.begin(ctx, "REPORT", 1, ctx.me % 2)

    def begin(self, ctx: Context, type: str, round: int, value) -> None:
        """Sends this node's value for a phase, and waits for those of the others."""
        self.phase = type, round
        ctx.broadcast(type, {"round": round, "value": value}, round=round)

    @message("REPORT")
    def on_report(self, ctx: Context, sender: int, body: dict) -> None:
        self.collect(ctx, "REPORT", body)

    @message("PROPOSE")
    def on_propose(self, ctx: Context, sender: int, body: dict) -> None:
        self.collect(ctx, "PROPOSE", body)

    def collect(self, ctx: Context, type: str, body: dict) -> None:
        self.inbox.setdefault((type, body["round"]), []).append(body["value"])
        # Up to f nodes may be dead, so nobody can wait for more than n - f.
        while not self.has_decided and len(self.inbox.get(self.phase, [])) >= ctx.n - ctx.f:
            values = self.inbox.pop(self.phase)
            type, round = self.phase
            if type == "REPORT":
                # Only one bit can have a majority, so the proposals of a round never conflict.
                majority = next((bit for bit in (0, 1) if 2 * values.count(bit) > ctx.n), None)
                self.begin(ctx, "PROPOSE", round, majority)
            else:
                self.end_round(ctx, round, [value for value in values if value is not None])

    def end_round(self, ctx: Context, round: int, proposals: list[int]) -> None:
        # Every other node sees one of f + 1 proposals, and so takes this bit to the next round.
        if len(proposals) > ctx.f:
            self.on_decide(ctx, ctx.me, proposals[0])
        elif proposals and not ctx.mutant("alwaysFlips"):
            self.begin(ctx, "REPORT", round + 1, proposals[0])
        else:
            self.begin(ctx, "REPORT", round + 1, ctx.choose(2))

    @message("DECIDE")
    def on_decide(self, ctx: Context, sender: int, value: int) -> None:
        if self.has_decided:
            return
        self.has_decided = True
        ctx.emit("decided", ctx.me, value)
        # The sender may have died in the middle of its broadcast, so each node passes it on.
        if sender == ctx.me or not ctx.mutant("neverRelays"):
            ctx.send(ctx.others, "DECIDE", value)


if __name__ == "__main__":
    serve(
        Replica,
        "benor",
        about="Ben-Or's randomised consensus",
        fault_model="crash",
        implements=["oneVoteEach"],
        assumes={"links": "reliable", "timing": "asynchronous"},
        facts=[Fact("started", "node"), Fact("decided", "node", "value")],
        properties=[
            Property("Agreement", "G (count v: decided(value: v) <= 1)"),
            Property(
                "Termination",
                "forall r: G (started(node: r) -> F (decided(node: r) | crashed(node: r)))",
            ),
        ],
        mutants=[Mutant("alwaysFlips", "Agreement"), Mutant("neverRelays", "Termination")],
    )
