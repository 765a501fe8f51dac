import NocturneClassics
import NocturneKit

/// The models that `check` explores without a scenario.
package enum Models {
  /// All models, in the order in which `list` shows them.
  package static let all = modules.reduce(Registry(ModelEntry.classics)) { all, line in
    all.adding(line.name, ModelEntry(line.name, module: line.module, about: line.about))
  }

  /// The modules of `specs/`. Their configurations define their variants and bounds.
  private static let modules: [(name: String, module: String, about: String)] = [
    ("raft", "Raft", "Raft with three servers"),
    ("raft-membership", "RaftMembership", "Raft's single-server membership changes"),
    ("teleport", "Teleport", "two concurrent teleports of state between nodes"),
    ("handover", "Handover", "a subscriber's switch from history to live events"),
    ("hysteresis-pub", "HysteresisPub", "the circuit breaker of one replica"),
    ("xavier-argmax", "XavierArgmax", "the choice of the state of greatest utility"),
    ("projection", "Projection", "a read model that follows the ledger"),
    ("fairness-forms", "Fairness", "three formulas for L1: every command is eventually final"),
    ("phoenix-store", "PhoenixStore", "the durability of events that clients see"),
    ("write-path", "WritePath", "the steps from a command to its broadcast, with crashes"),
    ("xavier-pbft", "XavierPBFT", "the agreement of replicas on the batch of a slot"),
    ("event-ledger", "EventLedger", "the order and uniqueness of a session's events"),
    ("receipts", "Receipts", "the receipts of discarded commands"),
    ("magneto-coherence", "MagnetoCoherence", "the detection of replicas that diverge"),
    ("hysteresis", "Hysteresis", "the modes of a cluster"),
    ("hard-halt", "HardHalt", "the halt on the proof of a fork"),
    ("resurrection", "Resurrection", "the recovery from a halt"),
    ("shadowcat", "Shadowcat", "observers that must not disturb the ledger"),
    ("nocturne-system", "NocturneSystem", "the operators together, as a refinement of EventLedger"),
    ("mtor-gossip", "MtorGossip", "the spread of FLATNET's intents among neighbours"),
    ("mtor-order", "MtorOrder", "the order of FLATNET's intents"),
    ("mtor-merge", "MtorMerge", "the merge of the sides of a partition"),
    ("mtor-reconstruct", "MtorReconstruct", "the reconstruction of earlier states from the log"),
    ("mtor-algebra", "MtorAlgebra", "the ring axioms for intents"),
    ("rta-task", "RtaTask", "the leases and payments of the market's tasks"),
    ("rta-attest", "RtaAttest", "the proofs that workers have their GPUs"),
    ("rta-failover", "RtaFailover", "the time that a failover takes"),
    ("vote-once", "VoteOnce", "the agreement of the example signed-vote"),
  ]
}
