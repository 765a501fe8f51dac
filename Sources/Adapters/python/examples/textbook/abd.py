"""An atomic register with many writers, without consensus.

Each operation asks a majority for the newest value, and then stores a value at a majority.
One replica acts for each client, so a repeated request takes effect once.

Source: Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems" (1995);
for many writers, Lynch and Shvartsman (FTCS 1997).
"""

from dataclasses import dataclass, field

from nocturne import Context, Fact, Model, Mutant, Node, Property, message, serve


class Register(Model):
    """Only reads and writes: compare-and-set would need consensus."""

    operations = ("read", "write")

    def generate(self, name: str, number: int) -> dict:
        return {"op": "write", "value": number} if name == "write" else {"op": "read"}

    def apply(self, state, operation: dict) -> tuple:
        return (operation["value"], None) if operation["op"] == "write" else (state, state)


@dataclass
class Call:
    """A request that this replica performs for its client."""

    client: int
    operation: dict
    copies: list = field(default_factory=list)
    acknowledgements: int = 0
    result: object = None


class Replica(Node):
    def on_start(self, ctx: Context) -> None:
        # A tag orders the writes: a counter, and the request to break ties.
        self.copy: dict = {"tag": [0, 0], "value": None}
        self.calls: dict[int, Call] = {}

    def on_request(self, ctx: Context, client: int, request: int, operation: dict) -> None:
        if client % ctx.n == ctx.me and request not in self.calls:
            self.calls[request] = Call(client, operation)
            ctx.emit("began", ctx.me, request)
            ctx.broadcast("QUERY", request)

    @message("QUERY")
    def on_query(self, ctx: Context, sender: int, request: int) -> None:
        ctx.send(sender, "COPY", {"request": request, "copy": self.copy})

    @message("COPY")
    def on_copy(self, ctx: Context, sender: int, body: dict) -> None:
        request = body["request"]
        call = self.calls[request]
        call.copies.append(body["copy"])
        if len(call.copies) != ctx.quorum:
            return
        newest = max(call.copies, key=lambda copy: copy["tag"])
        if call.operation["op"] == "write":
            newest = {"tag": [newest["tag"][0] + 1, request], "value": call.operation["value"]}
        else:
            call.result = newest["value"]
            if ctx.mutant("noWriteBack"):
                return self.finish(ctx, request)
        # A read stores its value too. Otherwise a later read could find an older one.
        ctx.broadcast("STORE", {"request": request, "copy": newest})

    @message("STORE")
    def on_store_message(self, ctx: Context, sender: int, body: dict) -> None:
        if body["copy"]["tag"] > self.copy["tag"] or ctx.mutant("ignoresTags"):
            self.copy = body["copy"]
        ctx.send(sender, "ACK", body["request"])

    @message("ACK")
    def on_ack(self, ctx: Context, sender: int, request: int) -> None:
        # Reliable links duplicate nothing, so counting is enough.
        self.calls[request].acknowledgements += 1
        if self.calls[request].acknowledgements == ctx.quorum:
            self.finish(ctx, request)

    def finish(self, ctx: Context, request: int) -> None:
        call = self.calls[request]
        ctx.emit("finished", ctx.me, request)
        ctx.reply(call.client, request, call.result)


if __name__ == "__main__":
    serve(
        Replica,
        "abd",
        about="The atomic register of Attiya, Bar-Noy and Dolev",
        fault_model="crash",
        implements=["oneVoteEach"],
        assumes={
            "links": "reliable",
            "timing": "asynchronous",
            "replicas": {"progress": {"dead": 0}},  # A client waits for ever if its replica dies.
            "clients": {"dead": "all"},
        },
        clients=Register(),
        ask_all=True,
        facts=[Fact("began", "node", "request"), Fact("finished", "node", "request")],
        properties=[
            Property(
                "WaitFree",
                "forall r, q: G (began(node: r, request: q)"
                " -> F (finished(node: r, request: q) | crashed(node: r)))",
            )
        ],
        mutants=[Mutant("noWriteBack", "Linearizable"), Mutant("ignoresTags", "Linearizable")],
    )
