"""A queue on one server, with a model of its own."""

from nocturne import Model, Node, Parameter, serve


class Queue(Model):
    operations = ("push", "pop")
    initial = ()

    def generate(self, name, number):
        return {"op": name, "value": number} if name == "push" else {"op": name}

    def apply(self, state, operation):
        if operation["op"] == "push":
            return state + [operation["value"]], None
        return state[1:], state[0] if state else None


class Server(Node):
    def __init__(self):
        self.items, self.results = [], {}

    def on_request(self, ctx, client, request, operation):
        if ctx.me != 0:
            return
        bug = ctx.parameters["bug"]
        if request not in self.results or bug == "repeats":
            self.results[request] = None
            if operation["op"] == "push":
                self.items.append(operation["value"])
            elif self.items:
                self.results[request] = self.items.pop(-1 if bug == "stack" else 0)
        ctx.reply(client, request, self.results[request])


if __name__ == "__main__":
    bug = Parameter("bug", "none", words=["none", "stack", "repeats"])
    serve(Server, "queue", fault_model="crash", clients=Queue(), parameters=[bug])
