//! The declarations of the hello.

use crate::wire::micros;
use serde::{Serialize, Serializer};
use serde_json::{json, Value};
use std::time::Duration;

/// Declares a protocol. Nocturne refuses the names that are not declared here.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct System<'a> {
    /// The name in a scenario's `system:`.
    pub name: &'a str,
    #[serde(skip_serializing_if = "str::is_empty")]
    pub about: &'a str,
    pub fault_model: FaultModel,
    /// The rest of the fault model, as in a scenario: `json!({"links": "reliable"})`.
    pub assumes: Value,
    pub messages: &'a [&'a str],
    pub timers: &'a [&'a str],
    pub stores: &'a [&'a str],
    pub facts: &'a [Fact<'a>],
    pub parameters: &'a [Parameter<'a>],
    pub clients: Option<Clients<'a>>,
    /// Makes the links between replicas connections; see [`crate::Input::Connected`].
    pub connections: bool,
    /// Gives each node a file system; see [`crate::Context::open`].
    pub files: bool,
    /// Makes `mutate` call [`crate::Node::resign`].
    pub resigns: bool,
    pub operator: &'a [RequestKind<'a>],
    /// Every scenario checks these, unless it lists its own.
    pub properties: &'a [Property<'a>],
    /// The default of `liveness.within`. A property must use `within`.
    #[serde(skip_serializing_if = "Duration::is_zero", serialize_with = "as_micros")]
    pub deadline: Duration,
    pub mutants: &'a [Mutant<'a>],
    pub spec: Option<Spec<'a>>,
    pub tuning: Option<Tuning<'a>>,
    /// The scenario's fields that the nodes obey: `leaders`, `topology`, `payload` and `spares`.
    /// With `oneVoteEach`, a scenario cannot have `stake`.
    pub implements: &'a [&'a str],
    pub costs: &'a [Cost<'a>],
    pub counters: &'a [&'a str],
    pub gauges: &'a [&'a str],
    /// The names for [`crate::Context::latency`].
    pub stages: &'a [&'a str],
    /// The parts of a client's latency; see [`crate::Context::end_phase`]. The last is the reply.
    pub phases: &'a [&'a str],
}

impl System<'_> {
    pub(crate) fn hello(&self) -> Value {
        let mut fields: serde_json::Map<_, _> = crate::wire::decode(&json!(self));
        fields.retain(|_, value| ![json!(null), json!(false), json!([])].contains(value));
        fields.insert("nocturne".into(), 1.into());
        fields.insert("release".into(), env!("CARGO_PKG_VERSION").into());
        fields.into()
    }
}

/// Decides the defaults of `f` and `quorum`, and how many replies a client awaits.
#[derive(Clone, Copy, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum FaultModel {
    #[default]
    Byzantine,
    Crash,
}

/// An event that formulas can name.
#[derive(Clone, Debug, Serialize)]
pub struct Fact<'a> {
    pub name: &'a str,
    pub fields: &'a [&'a str],
    pub lifetime: Lifetime,
}

/// How long a fact is true.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Lifetime {
    /// For ever.
    Latched,
    /// In one step.
    Pulsed,
    /// Until its node retracts it or crashes.
    Revocable,
    /// Until its node retracts it.
    Durable,
}

/// A value under a scenario's `parameters:`.
#[derive(Clone, Debug, Serialize)]
pub struct Parameter<'a> {
    name: &'a str,
    r#type: Value,
    default: Value,
    about: &'a str,
}

impl<'a> Parameter<'a> {
    pub fn boolean(name: &'a str, default: bool, about: &'a str) -> Self {
        Self { name, r#type: "boolean".into(), default: default.into(), about }
    }

    pub fn integer(name: &'a str, default: u64, about: &'a str) -> Self {
        Self { name, r#type: "integer".into(), default: default.into(), about }
    }

    pub fn duration(name: &'a str, default: Duration, about: &'a str) -> Self {
        Self { name, r#type: "duration".into(), default: micros(default).into(), about }
    }

    /// One of several words. The first is the default.
    pub fn word(name: &'a str, words: &[&str], about: &'a str) -> Self {
        Self { name, r#type: words.into(), default: json!(words.first()), about }
    }
}

/// Adds Nocturne's clients, and the property `Linearizable`.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Clients<'a> {
    #[serde(flatten)]
    pub model: Model<'a>,
    /// Whether the clients send new requests to all replicas by default.
    pub ask_all: bool,
}

/// The clients' operations, and their sequential meaning.
#[derive(Clone, Debug, Serialize)]
#[serde(tag = "model", rename_all = "camelCase")]
pub enum Model<'a> {
    Register,
    Kv,
    Own {
        operations: &'a [&'a str],
        initial: Value,
        /// Makes an operation. The number is unique in a run.
        #[serde(skip)]
        generate: fn(name: String, number: u64) -> Value,
        /// Returns the next state and the result.
        #[serde(skip)]
        apply: fn(state: Value, operation: Value) -> (Value, Value),
    },
}

/// A request that the operator can make. With `member`, each is about one replica.
#[derive(Clone, Debug, Serialize)]
pub struct RequestKind<'a> {
    pub name: &'a str,
    pub member: bool,
}

/// A formula over the system's facts.
#[derive(Clone, Debug, Serialize)]
pub struct Property<'a> {
    pub name: &'a str,
    pub formula: &'a str,
    #[serde(skip_serializing_if = "str::is_empty")]
    pub about: &'a str,
}

/// A planted bug, with the property that it violates. See [`crate::Context::mutant`].
#[derive(Clone, Debug, Serialize)]
pub struct Mutant<'a> {
    pub name: &'a str,
    pub breaks: &'a str,
}

/// An operation that takes virtual CPU time. See [`crate::Context::charge`].
#[derive(Clone, Debug, Serialize)]
pub struct Cost<'a> {
    /// At most 8 characters. A scenario sets the time as `costs.work.NAME`.
    pub name: &'a str,
    #[serde(serialize_with = "as_micros")]
    pub default: Duration,
    pub about: &'a str,
}

/// What `hunt` may change. A correct system must work with every such change.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Tuning<'a> {
    /// The lowest and highest value of integer parameters.
    #[serde(serialize_with = "as_object")]
    pub ranges: &'a [(&'a str, [u64; 2])],
    /// The durations that a run without faults does not need.
    pub resend_timeouts: &'a [&'a str],
    /// The durations after which the nodes replace replica 0 as their primary.
    pub primary_timeouts: &'a [&'a str],
    /// The properties that only a hunt checks by default.
    pub lemmas: &'a [&'a str],
    /// Whether a client needs to reach only f + 1 correct replicas.
    pub clients_need_only_weak_quorum: bool,
    /// The lowest and highest integer that a Byzantine node can send; by default 0 and 2^30.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub integers: Option<[i64; 2]>,
}

/// A TLA+ module with `Init` and `Next`, against which `--spec` checks every step.
///
/// A list is a sequence, an object is a record, and null is the model value `Nil`. See also [`set`].
#[derive(Clone, Debug, Default, Serialize)]
pub struct Spec<'a> {
    /// The module, and then those that it extends.
    pub modules: &'a [Module<'a>],
    pub invariants: &'a [&'a str],
    #[serde(serialize_with = "as_object")]
    pub constants: &'a [(&'a str, Value)],
    #[serde(serialize_with = "as_object")]
    pub variables: &'a [(&'a str, Variable<'a>)],
}

/// A TLA+ file. Use `include_str!` for its text.
#[derive(Clone, Debug, Serialize)]
pub struct Module<'a> {
    pub file: &'a str,
    pub text: &'a str,
}

/// The meaning of a TLA+ variable.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Variable<'a> {
    /// The set of this fact's tuples.
    Fact(&'a str),
    /// Maps each correct replica to this value, and later to its [`crate::Node::abstraction`].
    Initial(Value),
}

/// A set in TLA+. Give its members in a deterministic order.
pub fn set<T: Serialize>(members: impl IntoIterator<Item = T>) -> Value {
    json!({ "$set": Vec::from_iter(members) })
}

/// A constant: `replicas`, `correct`, `byzantine`, `n`, `f`, `quorum`, `stake` or
/// `parameters.NAME`. `stake` maps each replica to its weight.
pub fn from_scenario(name: &str) -> Value {
    json!({ "$scenario": name })
}

fn as_micros<S: Serializer>(time: &Duration, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_u64(micros(*time))
}

fn as_object<S: Serializer>(pairs: &[(&str, impl Serialize)], to: S) -> Result<S::Ok, S::Error> {
    to.collect_map(pairs.iter().map(|(key, value)| (key, value)))
}
