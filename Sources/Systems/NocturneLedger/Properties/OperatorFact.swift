import NocturneKit

/// The facts about coherence, modes, halts and observers.
///
/// Nodes emit the first group. `OperatorTracker` derives the second.
@Canonical @Labelled @Facts
package enum OperatorFact: Facts {
  case domainState(replica: UInt16, slot: UInt64, domain: Int, digest: Digest)
  case lagAlarm(replica: UInt16, peer: UInt16)
  case quarantined(replica: UInt16, peer: UInt16)
  case tick(replica: UInt16, hold: UInt16)
  case entered(replica: UInt16, mode: ReplicaMode, onTick: Bool)
  case served(replica: UInt16, mode: ReplicaMode, service: ReplicaService)
  case halted(
    replica: UInt16, epoch: UInt32, conflict: UInt64, final: UInt64, accused: Int, faults: Int)
  case accused(replica: UInt16)
  case resuming(replica: UInt16, cut: UInt64, execution: Digest, conflict: UInt64)
  case began(replica: UInt16, asAgreed: Bool, unanswered: Int)
  case member(replica: UInt16, epoch: UInt32, replicas: Int, faults: Int, removed: Int)
  case addressed(replica: UInt16, disturbed: Bool)
  case observed(replica: UInt16, height: UInt64)
  case stops(replica: UInt16)

  case faulty(replica: UInt16)
  case withinBound(epoch: UInt32)
  case mode(replica: UInt16, mode: ReplicaMode)
  case recovering(replica: UInt16)
  case switched(replica: UInt16, ticks: UInt16, hold: UInt16)
  case resumed(cut: UInt64, execution: Digest, uncontested: UInt64)
  case execAfterResume(epoch: UInt32, slot: UInt64, execution: Digest)

  package static let pulsed = [
    "tick", "entered", "served", "resuming", "began", "addressed", "observed", "switched",
    "resumed",
  ]
  /// A crash must not count as the end of a halt or of a recovery.
  package static let durable = ["mode", "recovering"]
}

extension OperatorFact: FeatureFact {
  static let firstProposition = LedgerProjection.corePropositions.count

  static let summaries = [
    "A replica computed this digest for a domain after a slot.",
    "A replica raised the alarm that a peer is more than lag slots behind.",
    "A replica holds a peer's ANCHOR that contradicts a final slot.",
    "A replica's health timer fired. `hold` is the least number of ticks between mode changes.",
    "A replica entered a mode: 0 SYNC_WS, 1 DEGRADED_SOFT, 2 SYNC_FV, 3 DEGRADED_HARD.",
    "A replica sent a proposal or PREPARE (0), a committed outcome (1), or a final outcome (2).",
    "A replica halted on a proof of a conflict at a slot. `final` is its last final slot.",
    "A proof of a fork names this replica as Byzantine.",
    "A replica accepted a RESUME that keeps the slots up to `cut`.",
    "A replica began a new epoch. `unanswered` commands of its final slots were cut without a receipt.",
    "A replica starts in an epoch, from which `removed` of the `replicas` are excluded.",
    "A replica got a message from an observer; `disturbed` is 1 if that had any effect.",
    "An observer saw a correct replica's last durable slot.",
    "This replica has crashed or paused for good.",
    "This replica is Byzantine, or has a store that loses acknowledged data.",
    "At most f members of this epoch are faulty.",
    "A replica is in this mode.",
    "A replica is in DEGRADED_SOFT or SYNC_FV. After GST only replicas of the core count.",
    "A replica changed its mode on a tick, after `ticks` ticks in the old one (at most `hold`).",
    "A replica accepted a RESUME. Slots up to `uncontested` were final and had no rival.",
    "A replica executed a slot in an epoch after the first.",
  ]
}

extension Context<Ledger> {
  mutating func observe(_ fact: OperatorFact) { observe(.operators(fact)) }
}
