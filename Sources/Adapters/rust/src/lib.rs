//! Lets Nocturne simulate and model-check nodes that are written in Rust.
//!
//! Implement [`Node`], call [`serve()`], and run the program with `nocturne --node PROGRAM`.
//! Nocturne keeps the time, the network, the stores and the randomness. So a node must use no
//! clock, thread, real file or global variable, and must not depend on the order of a hash map.

mod context;
mod describe;
mod files;
mod panics;
mod serve;
mod system;
mod wire;

pub use context::{Context, Signature};
pub use describe::{describe, Description};
pub use files::{Descriptor, File, FileStatus, Open};
pub use serde_json::{json, Value};
pub use serve::{serve, serve_on};
pub use system::*;

use serde::{de::DeserializeOwned, Deserialize, Serialize};

/// One replica. It acts only through the [`Context`]. A panic violates the property `NoPanic`.
pub trait Node {
    /// Makes a node, at the start and after each crash. Its first input is [`Input::Start`].
    fn new(ctx: &mut Context) -> Self;

    /// Handles one input.
    fn step(&mut self, ctx: &mut Context, input: Input);

    /// The state, for `check` and for traces. Most nodes return `nocturne::describe(self)`.
    ///
    /// It must have all that can affect a later step. Otherwise `check` misses runs.
    fn state(&self) -> Description {
        Err(serde::ser::Error::custom("the node does not implement Node::state"))
    }

    /// Lists the messages that the node could send if it were Byzantine.
    ///
    /// They may reuse parts of those that it has seen. More of those must never give fewer.
    fn forge(&self, _ctx: &Context, _seen: &[Message]) -> Vec<Message> {
        Vec::new()
    }

    /// Signs a message that `mutate` has changed, with this node's key. See [`System::resigns`].
    ///
    /// Returns `None` if the node cannot decode or sign it.
    fn resign(&self, _ctx: &Context, _message: Message) -> Option<Message> {
        wire::fail("the system sets `resigns`, so the node must implement Node::resign")
    }

    /// An object with this replica's value for each [`Variable::Initial`] of the [`Spec`].
    fn abstraction(&self) -> Value {
        wire::fail("a variable has no fact, so the node must implement Node::abstraction")
    }
}

/// The cause of a step.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "in", rename_all = "camelCase")]
pub enum Input {
    /// The first input. After a crash, `durable` has what the stores kept, oldest first.
    Start { durable: Vec<Record> },
    /// A message has arrived, without its round, slot and size. `from` is the sender on the link.
    Message {
        from: usize,
        #[serde(flatten)]
        message: Message,
    },
    /// A timer has fired.
    Timer { name: String, key: u64 },
    /// A write is durable.
    Stored {
        #[serde(rename = "of")]
        ticket: u64,
    },
    /// A write has failed. A restart may still find it.
    StoreFailed {
        #[serde(rename = "of")]
        ticket: u64,
    },
    /// A client's request has arrived. A client that gets no reply sends it again.
    Request(Request),
    /// The connection to a peer is open. Until then, messages to it are lost.
    Connected {
        #[serde(rename = "from")]
        peer: usize,
    },
    /// The connection to a peer is reset. Its last messages may be lost.
    Disconnected {
        #[serde(rename = "from")]
        peer: usize,
    },
    /// A request of the operator has arrived; see [`RequestKind`].
    Operator { name: String, member: Option<usize> },
}

/// One value that was written to a store.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Record {
    pub store: String,
    #[serde(rename = "record")]
    pub value: Value,
}

/// A client's operation. Its number is unique in a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    pub client: usize,
    #[serde(rename = "request")]
    pub number: u64,
    pub operation: Value,
}

/// A message between replicas.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Message {
    /// One of [`System::messages`].
    #[serde(rename = "type")]
    pub kind: String,
    pub body: Value,
    /// The round and the slot are for traces, `rounds:` and the bounds of `check`.
    pub round: u64,
    pub slot: u64,
    /// The bytes on a link, from 1 to 2^30. By default, they follow from the body.
    pub size: Option<u64>,
}

impl Message {
    /// Makes a message in round 0 and slot 0. Panics if the body has no JSON form.
    #[track_caller]
    pub fn new(kind: &str, body: impl Serialize) -> Self {
        Self { kind: kind.into(), body: wire::encode(body), ..Self::default() }
    }

    /// The same message in another round and slot.
    #[must_use]
    pub fn at(self, round: u64, slot: u64) -> Self {
        Self { round, slot, ..self }
    }

    /// Reads the body. That can fail, because a Byzantine sender may have changed it.
    pub fn decode<T: DeserializeOwned>(&self) -> serde_json::Result<T> {
        T::deserialize(&self.body)
    }

    /// Appends the message to the first values of an effect.
    fn into_effect(self, mut effect: Vec<Value>) -> Value {
        effect.extend([self.kind.into(), self.body, self.round.into(), self.slot.into()]);
        effect.extend(self.size.map(Value::from));
        effect.into()
    }
}
