"""A replica that restarts asks the others for their state. Each also greets them at its start."""

from nocturne import Fact, Node, Parameter, Property, message, serve, timer


class Replica(Node):
    def on_start(self, ctx):
        ctx.send(ctx.others, "HELLO")
        # A crash may have come before the first write was durable.
        if ctx.durable("disk") or ctx.now > 0:
            self.ask(ctx)
        else:
            ctx.write("disk", 1, wait=True)

    @timer("retry")
    def ask(self, ctx, key=0):
        if ctx.parameters["asks"] != "never":
            ctx.send(ctx.others, "ASK")
        if ctx.parameters["asks"] == "again":
            ctx.set_timer("retry", 20_000)

    @message("HELLO")
    def on_hello(self, ctx, sender, body):
        ctx.emit("heard", sender)

    @message("ASK")
    def on_ask(self, ctx, sender, body):
        ctx.send(sender, "STATE")

    @message("STATE")
    def on_state(self, ctx, sender, body):
        ctx.cancel_timer("retry")
        ctx.emit("recovered", ctx.me)


serve(
    Replica,
    "recovery",
    fault_model="crash",
    assumes={"replicas": {"dead": 0}, "storage": ["process-crash"]},
    stores=["disk"],
    facts=[Fact("recovered", "node"), Fact("heard", "node")],
    parameters=[Parameter("asks", "again", words=["again", "once", "never"])],
    properties=[Property("Declared", "F recovered")],
)
