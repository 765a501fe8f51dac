//! The protocol of node.py.

use nocturne::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Serialize, Deserialize)]
struct Vote {
    value: u8,
    by: usize,
    signature: Signature,
}

#[derive(Default, Serialize)]
struct Replica {
    voted: bool,
    decided: bool,
}

fn sign(ctx: &Context, value: u8) -> Vote {
    Vote { value, by: ctx.me(), signature: ctx.sign("vote", value) }
}

impl Node for Replica {
    fn new(_: &mut Context) -> Self {
        Self::default()
    }

    fn step(&mut self, ctx: &mut Context, input: Input) {
        match input {
            Input::Message { from: 0, message } if message.kind == "PROPOSE" && !self.voted => {
                self.voted = true;
                ctx.send(0, Message::new("VOTE", sign(ctx, message.decode().unwrap())));
            }
            Input::Message { message, .. } if message.kind == "CERT" && !self.decided => {
                let mut votes: Vec<Vote> = message.decode().unwrap();
                let value = votes[0].value;
                votes.retain(|vote| ctx.verify(&vote.signature, vote.by, "vote", value));
                let signers = BTreeSet::from_iter(votes.iter().map(|vote| vote.by));
                self.decided = signers.len() >= ctx.parameter("signers");
                if self.decided {
                    ctx.emit("decided", value);
                }
            }
            _ => {}
        }
    }

    fn state(&self) -> Description {
        describe(self)
    }

    fn forge(&self, ctx: &Context, seen: &[Message]) -> Vec<Message> {
        let mut forged = vec![Message::new("PROPOSE", 0), Message::new("PROPOSE", 1)];
        let votes: Vec<Vote> = seen.iter().flat_map(Message::decode).collect();
        for one in &votes {
            let own = &sign(ctx, one.value);
            forged.push(Message::new("CERT", [own, one]));
            let others = votes.iter().filter(|other| other.value == one.value && other.by < one.by);
            forged.extend(others.map(|other| Message::new("CERT", [own, other, one])));
        }
        forged
    }
}

fn main() -> std::io::Result<()> {
    serve::<Replica>(&System {
        name: "certified",
        messages: &["PROPOSE", "VOTE", "CERT"],
        facts: &[Fact { name: "decided", fields: &["value"], lifetime: Lifetime::Latched }],
        parameters: &[Parameter::integer("signers", 3, "the size of a certificate")],
        ..System::default()
    })
}
