//! Agreement on one value: the leader proposes, each replica votes once, and a quorum decides.

use nocturne::{Context, Fact, Input, Lifetime, Message, Node, Parameter, Signature, System};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

const LEADER: usize = 0;

/// The body of both messages.
#[derive(Serialize, Deserialize)]
struct Signed {
    value: usize,
    signature: Signature,
}

/// A replica changes only in `step`. So it can be simulated, replayed and explored.
#[derive(Default, Serialize)]
struct Replica {
    /// False in the scenario's case "broken", where a replica votes for every proposal.
    votes_once: bool,
    has_voted: bool,
    has_decided: bool,
    /// The replicas that have voted, by value (0 or 1).
    votes: [BTreeSet<usize>; 2],
}

impl Node for Replica {
    fn new(ctx: &mut Context) -> Self {
        Self { votes_once: ctx.parameter("votesOnce"), ..Self::default() }
    }

    fn step(&mut self, ctx: &mut Context, input: Input) {
        match input {
            Input::Start { .. } if ctx.me() == LEADER => {
                ctx.broadcast(ctx.all(), sign(ctx, "PROPOSE", 0));
            }
            Input::Message { from, message } => {
                match (message.kind.as_str(), verified_value(ctx, from, &message)) {
                    ("PROPOSE", Some(value)) if from == LEADER => self.vote(ctx, value),
                    ("VOTE", Some(value)) if !self.has_decided => self.count_vote(ctx, value, from),
                    _ => {}
                }
            }
            _ => {}
        }
    }

    fn state(&self) -> nocturne::Description {
        nocturne::describe(self)
    }

    /// The messages that a Byzantine replica can sign. `run` samples them; `check` tries them all.
    fn forge(&self, ctx: &Context, _seen: &[Message]) -> Vec<Message> {
        (0..2).flat_map(|value| [sign(ctx, "PROPOSE", value), sign(ctx, "VOTE", value)]).collect()
    }

    /// Signs a message that `hunt` has changed, so that it passes the check of signatures.
    fn resign(&self, ctx: &Context, changed: Message) -> Option<Message> {
        Some(sign(ctx, &changed.kind, changed.decode::<Signed>().ok()?.value))
    }
}

impl Replica {
    fn vote(&mut self, ctx: &mut Context, value: usize) {
        if self.votes_once && self.has_voted || self.votes[value].contains(&ctx.me()) {
            return;
        }
        self.has_voted = true;
        ctx.broadcast(ctx.others(), sign(ctx, "VOTE", value));
        self.count_vote(ctx, value, ctx.me());
    }

    fn count_vote(&mut self, ctx: &mut Context, value: usize, voter: usize) {
        self.votes[value].insert(voter);
        if !self.has_decided && ctx.stake_of(self.votes[value].clone()) >= ctx.quorum() {
            self.has_decided = true;
            ctx.emit("decided", value);
        }
    }
}

/// The kind is signed too. That keeps a signed proposal from passing for a signed vote.
fn sign(ctx: &Context, kind: &str, value: usize) -> Message {
    Message::new(kind, Signed { value, signature: ctx.sign(kind, value) })
}

fn verified_value(ctx: &Context, from: usize, message: &Message) -> Option<usize> {
    let Signed { value, signature } = message.decode().ok()?;
    (value <= 1 && ctx.verify(&signature, from, &message.kind, value)).then_some(value)
}

fn main() -> std::io::Result<()> {
    nocturne::serve::<Replica>(&System {
        name: "signed-vote",
        about: "One round of signed votes on a leader's proposal",
        messages: &["PROPOSE", "VOTE"],
        resigns: true,
        // The events that formulas can name.
        facts: &[Fact { name: "decided", fields: &["value"], lifetime: Lifetime::Latched }],
        parameters: &[Parameter::boolean("votesOnce", true, "whether a replica votes only once")],
        ..System::default()
    })
}
