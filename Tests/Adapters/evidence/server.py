"""Replica 0 holds a register, and sends a note on each request to the others."""

from nocturne import Fact, Node, Parameter, message, serve


class Server(Node):
    def on_start(self, ctx):
        self.value = None
        self.results = {}
        self.is_stuck = False

    def on_request(self, ctx, client, request, operation):
        if ctx.me != 0:
            return
        if str(request) in self.results:
            self.is_stuck = ctx.parameters["deadlock"]
        else:
            self.results[str(request)] = self.apply(operation)
            ctx.send(ctx.others, "NOTE", request)
        if not self.is_stuck and not ctx.parameters["mute"]:
            ctx.reply(client, request, self.results[str(request)])

    def apply(self, operation):
        if operation["op"] == "read":
            return self.value
        if operation["op"] == "cas" and self.value != operation["expected"]:
            return False
        self.value = operation["value"]
        return None if operation["op"] == "write" else True

    @message("NOTE")
    def on_note(self, ctx, sender, body):
        ctx.emit("noted")
        ctx.send(0, "ACK", 0)

    @message("ACK")
    def on_ack(self, ctx, sender, body):
        pass


serve(
    Server,
    "server",
    fault_model="crash",
    clients="register",
    facts=[Fact("noted")],
    parameters=[Parameter("mute", False), Parameter("deadlock", False)],
)
