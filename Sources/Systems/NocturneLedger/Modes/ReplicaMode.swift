import NocturneKit

/// A replica's mode of operation (`Protocol.md`, "Modes").
@Labelled("SYNC_WS", "DEGRADED_SOFT", "SYNC_FV", "DEGRADED_HARD")
package enum ReplicaMode: UInt8, CaseIterable, Labelled, FactValue, CustomStringConvertible {
  /// SYNC_WS: normal operation.
  case normal
  /// DEGRADED_SOFT: the replica follows the log, but sends no PREPARE and serves no client.
  case degraded
  /// SYNC_FV: the replica takes part in ordering, and sends only final outcomes.
  case verifying
  /// DEGRADED_HARD: the replica holds the proof of a fork, and waits for the governors.
  case halted

  /// The name that the paper gives the mode.
  package var description: String { labelText }

  package var factValue: UInt64 { UInt64(rawValue) }

  /// Whether the replica accepts requests and queries, and takes part in ordering.
  var isServing: Bool { self == .normal || self == .verifying }

  func mayShow(_ level: OutcomeReport.FinalityLevel) -> Bool {
    self == .normal || self == .verifying && level == .final
  }
}

/// A kind of message that a replica may send only in some modes.
package enum ReplicaService: UInt8, Canonical, FactValue {
  case vote, committedOutcome, finalOutcome

  package var factValue: UInt64 { UInt64(rawValue) }
}
