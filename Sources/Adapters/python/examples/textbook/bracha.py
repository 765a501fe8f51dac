"""Reliable broadcast: all correct nodes deliver one value or none, even if the sender is Byzantine.

Source: Bracha, "Asynchronous Byzantine Agreement Protocols" (1987), section 2.
"""

from nocturne import Context, Fact, Message, Mutant, Node, Property, Tuning, message, serve

SENDER = 0
VALUES = (0, 1)


class Replica(Node):
    def on_start(self, ctx: Context) -> None:
        self.has_echoed = self.is_ready = self.has_delivered = False
        # The nodes that have sent each message, by value.
        self.echoes: list[set[int]] = [set() for _ in VALUES]
        self.readies: list[set[int]] = [set() for _ in VALUES]
        ctx.emit("started", ctx.me)
        if ctx.me == SENDER:
            value = ctx.choose(len(VALUES))
            ctx.emit("sent", value)
            ctx.broadcast("INITIAL", value)

    @message("INITIAL")
    def on_initial(self, ctx: Context, sender: int, value: int) -> None:
        if sender == SENDER and value in VALUES and not self.has_echoed:
            self.has_echoed = True
            ctx.broadcast("ECHO", value)

    @message("ECHO")
    def on_echo(self, ctx: Context, sender: int, value: int) -> None:
        if value not in VALUES:
            return
        self.echoes[value].add(sender)
        # Two quorums share a correct node, so only one value can get this far.
        if len(self.echoes[value]) >= ctx.quorum:
            self.become_ready(ctx, value)

    @message("READY")
    def on_ready(self, ctx: Context, sender: int, value: int) -> None:
        if value not in VALUES:
            return
        self.readies[value].add(sender)
        count = len(self.readies[value])
        # One of f + 1 nodes is correct, so it is safe to join them.
        enough = ctx.f if ctx.mutant("joinsTooEarly") else ctx.f + 1
        if count >= enough and not ctx.mutant("neverJoins"):
            self.become_ready(ctx, value)
        # Of 2f + 1 nodes, f + 1 are correct. Every other correct node will join those.
        if count >= 2 * ctx.f + 1 and not self.has_delivered:
            self.has_delivered = True
            ctx.emit("delivered", ctx.me, value)

    def become_ready(self, ctx: Context, value: int) -> None:
        if not self.is_ready:
            self.is_ready = True
            ctx.broadcast("READY", value)

    def forge(self, ctx: Context, seen) -> list[Message]:
        return [Message(type, value) for type in ("INITIAL", "ECHO", "READY") for value in VALUES]


if __name__ == "__main__":
    serve(
        Replica,
        "bracha",
        about="Bracha's reliable broadcast",
        fault_model="byzantine",
        implements=["oneVoteEach"],
        assumes={"links": "reliable", "timing": "asynchronous"},
        facts=[Fact("started", "node"), Fact("sent", "value"), Fact("delivered", "node", "value")],
        properties=[
            Property("Agreement", "G (count v: delivered(value: v) <= 1)"),
            Property("Integrity", "forall v: G (sent & delivered(value: v) -> sent(value: v))"),
            Property("Validity", "G (sent -> F (delivered | crashed(node: 0)))"),
            Property(
                "Totality",
                "forall r: G (started(node: r) & delivered"
                " -> F (delivered(node: r) | crashed(node: r)))",
            ),
        ],
        mutants=[Mutant("joinsTooEarly", "Integrity"), Mutant("neverJoins", "Totality")],
        tuning=Tuning(integers=(-(2**63), 2**63 - 1)),
    )
