"""The adapter's declarations of connections, spares and the operator's requests."""

import test_verdicts

# Replica 0 sends 1, 2 and 3 on each connection. Replica 1 reports any other order.
STREAM = """
    def __init__(self): self.next = None
    def on_connected(self, ctx, peer):
        assert self.next is None
        self.next = 1
        for number in (1, 2, 3) if ctx.me == 0 else (): ctx.send(peer, "NUMBER", number)
    def on_disconnected(self, ctx, peer):
        assert self.next is not None
        if ctx.me == 1 and self.next == 2: ctx.emit("blink", 0)
        self.next = None
    @message("NUMBER")
    def on_number(self, ctx, peer, number):
        ctx.emit("good" if number == self.next else "bad")
        self.next += 1
"""
LINKS = """
n: 2
duration: 1 s
links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
check: {budgets: {drop: 1, duplicate: 1, crash: 1, restart: 1}}
"""
MEMBERS = """
    def on_start(self, ctx): self.members = {r for r in range(ctx.n) if r not in ctx.spares}
    @operator("add", member=True)
    def add(self, ctx, member):
        self.members.add(member)
        ctx.emit("good")
    @operator("count")
    def count(self, ctx): ctx.emit("chose", len(self.members))
"""


class ConnectionTests(test_verdicts.NodeTest):
    def test_a_reset_after_the_first_message_is_found_and_replays(self):
        self.write(STREAM, LINKS + 'formulas: {P: "G !blink"}\n', "connections=True")
        self.text(0, "run", "n.yaml")
        self.text(0, "check", "n.yaml", "--bounds", "drop=0,crash=0,restart=0")
        self.text(1, "check", "n.yaml", "--bounds", "crash=0,restart=0", "--save", "found.yaml")
        lossy = ["--set", "seeds=1..30", "--set", "links.default.loss=30 %"]
        self.text(0, "shrink", "n.yaml", *lossy, "--out", "shrunk.yaml")
        for name in ("found.yaml", "shrunk.yaml"):
            self.assertIn("- reset: ", (self.folder / name).read_text())
            self.assertIn(
                "the connection between replica 0 and replica 1 is reset",
                self.text(0, "replay", name),
            )


class OperatorTests(test_verdicts.NodeTest):
    def write_scenario(self, fields):
        head = 'n: 3\nf: 0\nduration: 1 s\nspares: replica 2\nformulas: {P: "G !chose(value: 3)"}\n'
        self.write(MEMBERS, head + fields, 'implements=["spares"]')

    def test_requests_arrive_in_their_time_in_a_run_and_in_any_order_in_a_search(self):
        self.write_scenario(
            "operator: [{at: 1 ms, request: count}, "
            "{at: 2 ms, request: add, member: replica 2, to: replica 1}]\n"
            "check: {timers: 0}\n"
        )
        self.text(0, "run", "n.yaml")
        self.text(1, "run", "n.yaml", "--set", "operator.0.at=3 ms")
        self.text(
            0, "run", "n.yaml", "--set", "operator.0={at: 3 ms, request: count, to: replica 0}"
        )
        self.text(1, "check", "n.yaml", "--save", "found.yaml")
        self.text(0, "run", "found.yaml")
