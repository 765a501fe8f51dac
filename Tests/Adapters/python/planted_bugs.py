"""Two independent pairs of nodes. In each, one node asks until the other answers.

Each argument plants a bug in a pair, as PAIR:EFFECT:TRIGGER. The pairs have their own properties.
"""

import os
import sys

from nocturne import Fact, Node, Property, message, serve, timer

BUGS = {int(pair): rest for pair, *rest in (each.split(":") for each in sys.argv[1:])}
# Without a back-off, one long outage costs more than all other runs of a hunt.
BACKS_OFF = not os.getenv("NOCTURNE_FULL")


def must(condition):
    assert condition


class Replica(Node):
    def on_start(self, ctx):
        self.pair, self.requests = ctx.me // 2, 0
        self.tries = 0
        self.has_restarted = bool(ctx.durable("disk"))
        ctx.write("disk", "started")
        if ctx.me % 2 == 0:
            ctx.emit("asked", self.pair)
            self.ask(ctx, 0)

    @timer("retry")
    def ask(self, ctx, key):
        ctx.send(ctx.me + 1, "ASK")
        ctx.set_timer("retry", 20_000 << self.tries // 10 if BACKS_OFF else 20_000)
        self.tries += 1

    @message("ASK")
    def on_ask(self, ctx, sender, body):
        self.requests += 1
        effect, trigger = BUGS.get(self.pair, (None, "never"))
        triggers = {"always": True, "repeat": self.requests > 1, "restart": self.has_restarted}
        triggers["race"] = ctx.now % 5 < 2
        if triggers.get(trigger):
            if effect == "stall":
                return
            self.fail(ctx, effect)
        ctx.send(sender, "DONE")

    def fail(self, ctx, effect):
        if effect == "wrong":
            ctx.emit("wrong", self.pair)
        elif effect == "exit":
            os._exit(3 + self.pair)
        elif self.pair == 0:
            must(self.pair > 0)
        else:
            must(self.pair == 0)

    @message("DONE")
    def on_done(self, ctx, sender, body):
        ctx.cancel_timer("retry")
        ctx.emit("done", self.pair)


serve(
    Replica,
    "pairs",
    fault_model="crash",
    assumes={"replicas": {"dead": 0}},
    stores=["disk"],
    facts=[Fact(name, "pair") for name in ("asked", "done", "wrong")],
    properties=[
        each
        for pair in (0, 1)
        for each in (
            Property(f"Right{pair}", f"G !wrong(pair: {pair})"),
            Property(f"Answered{pair}", f"G (asked(pair: {pair}) -> F done(pair: {pair}))"),
        )
    ],
)
