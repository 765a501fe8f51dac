"""Nodes that notice each kind of fault from the inside. Each property says that one never happens."""

from nocturne import MILLISECOND, Fact, Node, Property, message, serve, timer


class Probe(Node):
    def on_start(self, ctx):
        self.life, self.count = ctx.choose(1_000_000), 0
        self.offset = ctx.now - ctx.monotonic
        self.received = {}
        ctx.emit("correct", ctx.me)
        ctx.emit("size", ctx.n)
        ctx.set_timer("tick", 5 * MILLISECOND)

    @timer("tick")
    def tick(self, ctx, key):
        if abs(ctx.now - ctx.monotonic - self.offset) > 10 * MILLISECOND:
            ctx.emit("jumped")
        self.count += 1
        peer = (ctx.me + 1) % ctx.n
        ctx.emit("sent", ctx.me, peer, self.life * 10 + self.count)
        ctx.send(peer, "M", [self.life, self.count], round=self.count)
        ctx.write("disk", 0)
        if self.count < 4:
            ctx.set_timer("tick", 5 * MILLISECOND)

    @message("M")
    def on_message(self, ctx, sender, body):
        if len(body) != 2 or min(body) < 0:
            return
        life, count = body
        earlier = self.received.setdefault((sender, life), [])
        if count in earlier:
            ctx.emit("duplicated", sender)
        elif count < max(earlier, default=0):
            ctx.emit("reordered", sender)
        earlier.append(count)
        ctx.emit("got", life * 10 + count)

    def on_store_failed(self, ctx, ticket):
        ctx.emit("failed")


ARRIVES = (
    "forall s, r, m: G (sent(by: s, to: r, id: m) & correct(node: r)"
    " -> F{} (got(id: m) | crashed(node: s) | crashed(node: r)))"
)
FORMULAS = {
    "NoLoss": ARRIVES.format(""),
    "NoDelay": ARRIVES.format("[<=11ms]"),
    "NoDuplicate": "forall s: G (correct(node: s) -> !duplicated(by: s))",
    "NoReordering": "forall s: G (correct(node: s) -> !reordered(by: s))",
    "NoJump": "G !jumped",
    "NoError": "G !failed",
    "NoRestart": "forall r: G (crashed(node: r) -> G crashed(node: r))",
    **{
        f"Byzantine{k}": f"forall n: G (size(n: n) & sent -> count r: correct(node: r) >= n - {k})"
        for k in range(3)
    },
    # A Byzantine node may stop too, and then it is down but not dead.
    **{
        f"Dead{k}": f"G (healed -> count r: (crashed(node: r) & correct(node: r)) <= {k})"
        for k in range(3)
    },
    **{f"Down{k}": f"G (healed -> count r: crashed(node: r) <= {k})" for k in range(3)},
}

if __name__ == "__main__":
    facts = [
        Fact("correct", "node"),
        Fact("sent", "by", "to", "id", lifetime="pulsed"),
        Fact("got", "id"),
    ]
    facts += [
        Fact("duplicated", "by"),
        Fact("reordered", "by"),
        Fact("jumped"),
        Fact("failed"),
        Fact("size", "n"),
    ]
    serve(
        Probe,
        "probe",
        stores=["disk"],
        facts=facts,
        properties=[Property(*each) for each in FORMULAS.items()],
    )
