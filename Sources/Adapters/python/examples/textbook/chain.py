"""A register on a chain of replicas, which works while one of them lives.

Updates flow from the head to the tail, and the tail answers. Under synchrony, a replica that misses
its heartbeat is certainly dead. So each replica repairs the chain itself, without a master.

Source: van Renesse and Schneider, "Chain Replication for Supporting High Throughput and
Availability" (2004), section 3.
"""

from nocturne import MILLISECOND, Context, Mutant, Node, Property, message, serve, timer

HEARTBEAT = 40 * MILLISECOND
# It must be longer than a heartbeat and the longest delay together.
TIMEOUT = 60 * MILLISECOND


class Replica(Node):
    def on_start(self, ctx: Context) -> None:
        self.chain = list(range(ctx.n))
        self.history: list[dict] = []
        self.value = None
        for peer in ctx.others:
            ctx.set_timer("suspect", TIMEOUT, key=peer)
        self.beat(ctx)

    def successor(self, ctx: Context):
        """The next replica that is alive; None at the tail."""
        return next((peer for peer in self.chain if peer > ctx.me), None)

    def on_request(self, ctx: Context, client: int, request: int, operation: dict) -> None:
        head, tail = self.chain[0], self.chain[-1]
        known = next((update for update in self.history if update["request"] == request), None)
        if operation["op"] == "read":
            if ctx.me == tail or ctx.mutant("readsAnywhere"):
                ctx.reply(client, request, self.value)
        elif known and ctx.me == tail:
            # The client asks again, because an earlier tail died before it answered.
            self.pass_on(ctx, known)
        elif not known and ctx.me == head:
            is_write = operation["op"] == "write"
            succeeds = is_write or operation["expected"] == self.value
            update = {
                "position": len(self.history),
                "client": client,
                "request": request,
                "value": operation["value"] if succeeds else self.value,
                "result": None if is_write else succeeds,
            }
            self.on_update(ctx, ctx.me, update)

    @message("UPDATE")
    def on_update(self, ctx: Context, sender: int, update: dict) -> None:
        # The links keep the order, so any other position is an update that has come before.
        if update["position"] == len(self.history):
            self.history.append(update)
            self.value = update["value"]
            self.pass_on(ctx, update)

    def pass_on(self, ctx: Context, update: dict) -> None:
        successor = self.successor(ctx)
        if successor is None:
            ctx.reply(update["client"], update["request"], update["result"])
        else:
            ctx.send(successor, "UPDATE", update)

    # The failure detector.

    @timer("beat")
    def beat(self, ctx: Context, key: int = 0) -> None:
        ctx.send(ctx.others, "HEARTBEAT")
        ctx.set_timer("beat", HEARTBEAT)

    @message("HEARTBEAT")
    def on_heartbeat(self, ctx: Context, sender: int, body: None) -> None:
        if sender in self.chain:
            ctx.set_timer("suspect", TIMEOUT, key=sender)

    @timer("suspect")
    def suspect(self, ctx: Context, peer: int) -> None:
        was_successor = peer == self.successor(ctx)
        self.chain.remove(peer)
        # The dead replica may not have passed on all that it got.
        if was_successor and not ctx.mutant("neverResends"):
            for update in self.history:
                self.pass_on(ctx, update)


if __name__ == "__main__":
    serve(
        Replica,
        "chain",
        about="Chain replication",
        fault_model="crash",
        implements=["oneVoteEach"],
        assumes={
            "links": "reliable",
            "fifo": True,
            "timing": "synchronous",
            "replicas": {"dead": "all"},
        },
        clients="register",
        ask_all=True,
        properties=[
            Property("Answers", "forall q: G (invoked(request: q) -> F answered(request: q))")
        ],
        mutants=[Mutant("readsAnywhere", "Linearizable"), Mutant("neverResends", "Answers")],
    )
