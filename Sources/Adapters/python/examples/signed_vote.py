"""Agreement on one value: the leader proposes, each replica votes once, and a quorum decides."""

from nocturne import Context, Fact, Message, Node, Parameter, message, serve

LEADER = 0


class Replica(Node):
    """A node changes only in its handlers. So it can be simulated, replayed and explored."""

    def __init__(self) -> None:
        self.has_voted = False
        self.has_decided = False
        # The replicas that have voted, by value (0 or 1).
        self.votes: list[set[int]] = [set(), set()]

    def on_start(self, ctx: Context) -> None:
        if ctx.me == LEADER:
            ctx.broadcast("PROPOSE", signed(ctx, 0, "propose"))

    @message("PROPOSE")
    def on_propose(self, ctx: Context, sender: int, body: dict) -> None:
        if sender != LEADER or not is_valid(ctx, body, "propose", LEADER):
            return
        value = body["value"]
        # `votesOnce` is false in the scenario's case `broken`: a replica votes for every proposal.
        if self.has_voted if ctx.parameters["votesOnce"] else ctx.me in self.votes[value]:
            return
        self.has_voted = True
        ctx.send(ctx.others, "VOTE", signed(ctx, value, "vote"))
        self.count_vote(ctx, value, ctx.me)

    @message("VOTE")
    def on_vote(self, ctx: Context, sender: int, body: dict) -> None:
        if not self.has_decided and is_valid(ctx, body, "vote", sender):
            self.count_vote(ctx, body["value"], sender)

    def count_vote(self, ctx: Context, value: int, voter: int) -> None:
        self.votes[value].add(voter)
        if not self.has_decided and ctx.stake_of(self.votes[value]) >= ctx.quorum:
            self.has_decided = True
            ctx.emit("decided", value)

    def forge(self, ctx: Context, seen):
        """What a Byzantine replica can sign. `run` samples these; `check` tries them all."""
        for value in (0, 1):
            yield Message("PROPOSE", signed(ctx, value, "propose"))
            yield Message("VOTE", signed(ctx, value, "vote"))

    def resign(self, ctx: Context, changed: Message) -> Message:
        """Signs a message that `hunt` has changed, so that it passes the check of signatures."""
        return changed._replace(body=signed(ctx, changed.body["value"], changed.type.lower()))


def signed(ctx: Context, value: int, tag: str) -> dict:
    # The tag keeps a signed proposal from passing for a signed vote.
    return {"value": value, "signature": ctx.sign(value, tag)}


def is_valid(ctx: Context, body: dict, tag: str, signer: int) -> bool:
    value = body.get("value")
    return value in (0, 1) and ctx.verify(body.get("signature"), value, tag, by=signer)


if __name__ == "__main__":
    serve(
        Replica,
        "signed-vote",
        about="One round of signed votes on a leader's proposal",
        facts=[Fact("decided", "value")],
        parameters=[Parameter("votesOnce", True, "whether a replica votes only once")],
    )
