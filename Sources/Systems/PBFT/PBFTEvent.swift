import NocturneKit

/// A step of the protocol that a replica reports to its application.
public enum PBFTEvent: Sendable {
  /// The replica sent its PREPREPARE or PREPARE for the first time.
  case voted(ProposalBody)
  /// The replica has a prepared certificate for the proposal.
  case prepared(ProposalBody)
  case decided(slot: UInt64, batch: Digest)
  /// The replica has reached the state after `slot`, by execution, recovery or state transfer.
  case executed(slot: UInt64, execution: Digest)
  /// The slot's record, or a snapshot at the slot, is durable.
  case durable(slot: UInt64, execution: Digest)
  /// All slots up to this one are durable.
  case height(slot: UInt64)
  case anchored(slot: UInt64, execution: Digest)
  /// The replica has durably left all earlier views.
  case view(UInt32)
  /// The replica chose the batch that a new view carries over, among the prepared candidates.
  case resolved(view: UInt32, chosen: ProposalBody, candidates: [ProposalBody])
  case snapshotStored(slot: UInt64)
  /// Compaction or a state transfer has removed slots from the log.
  case logTruncated
  /// Crash recovery has executed the stored slots again.
  case logReplayed
  case phaseEnded(PBFTPhase, slot: UInt64)
}

/// A part of a slot's latency. The raw value is an index into ``names``.
public enum PBFTPhase: UInt8, Sendable {
  case queue, prePrepare, prepare, commit, store, anchor

  /// The value for `System.phases`. The last phase ends at the client.
  public static let names = [
    "queue", "pre-prepare", "prepare", "commit", "store", "anchor", "delivery",
  ]
}

extension Metric {
  static func voted(slots: UInt32) -> Metric { .count("slots voted for", by: slots) }
}
