"""A register with compare-and-set on a primary and its backups, with timers and a store.

The primary applies each request, stores its state and sends it to the backups. It answers when a
quorum has stored that state. There is no failover: while the primary is down, clients wait.
"""

from nocturne import MILLISECOND, Context, Node, Parameter, message, serve, timer

PRIMARY = 0


class Replica(Node):
    def on_start(self, ctx: Context) -> None:
        # `results` has the result of each request, so that a repeated request has no effect.
        empty: dict = {"version": 0, "value": None, "results": {}}
        self.state = (ctx.durable("disk") or [empty])[-1]
        self.writing: dict[int, dict] = {}  # The states on their way to the disk, by ticket.
        self.stored = [0] * ctx.n  # The version that each replica has acknowledged.
        self.waiting: dict[int, tuple[int, int]] = {}  # The client and the version, by request.

    def on_request(self, ctx: Context, client: int, request: int, operation: dict) -> None:
        if ctx.me != PRIMARY:
            # The planted bug: a backup that is not in the quorum may have an old value.
            if operation["op"] == "read" and ctx.parameters["backupReads"]:
                ctx.reply(client, request, self.state["value"])
            return
        if str(request) not in self.state["results"]:
            value, result = apply(self.state["value"], operation)
            results = {**self.state["results"], str(request): result}
            self.state = {"version": self.state["version"] + 1, "value": value, "results": results}
        self.waiting[request] = client, self.state["version"]
        self.replicate(ctx)

    @timer("resend")
    def replicate(self, ctx: Context, key: int = 0) -> None:
        self.save(ctx)
        ctx.set_timer("resend", ctx.parameters["resend"])

    def save(self, ctx: Context) -> None:
        self.writing[ctx.write("disk", self.state)] = self.state

    def on_stored(self, ctx: Context, ticket: int) -> None:
        state = self.writing.pop(ticket)
        if ctx.me == PRIMARY:
            # Only now: after a crash, the primary must not give this version another value.
            ctx.send(ctx.others, "UPDATE", state)
            self.on_ack(ctx, PRIMARY, state["version"])
        else:
            ctx.send(PRIMARY, "ACK", state["version"])

    def on_store_failed(self, ctx: Context, ticket: int) -> None:
        del self.writing[ticket]  # The primary's timer causes another write.

    @message("UPDATE")
    def on_update(self, ctx: Context, sender: int, state: dict) -> None:
        if state["version"] >= self.state["version"]:
            self.state = state
            self.save(ctx)

    @message("ACK")
    def on_ack(self, ctx: Context, sender: int, version: int) -> None:
        self.stored[sender] = max(self.stored[sender], version)
        committed = sorted(self.stored)[-ctx.quorum]
        for request, (client, needed) in list(self.waiting.items()):
            if needed <= committed:
                ctx.reply(client, request, self.state["results"][str(request)])
                del self.waiting[request]
        if not self.waiting:
            ctx.cancel_timer("resend")


def apply(value, operation: dict) -> tuple:
    """Returns the register's next value and the operation's result."""
    if operation["op"] == "read":
        return value, value
    if operation["op"] == "write":
        return operation["value"], None
    return (operation["value"], True) if value == operation["expected"] else (value, False)


if __name__ == "__main__":
    serve(
        Replica,
        "register",
        about="A register with compare-and-set on a primary and its backups",
        fault_model="crash",
        implements=["oneVoteEach"],
        assumes={"replicas": {"progress": {"dead": 0}}},  # It is only safe if the primary dies.
        stores=["disk"],
        clients="register",
        parameters=[
            Parameter("backupReads", False, "whether a backup answers reads from its own state"),
            Parameter("resend", 50 * MILLISECOND, "how long the primary waits", duration=True),
        ],
    )
