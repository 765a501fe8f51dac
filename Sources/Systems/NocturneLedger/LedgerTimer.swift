import NocturneKit

/// The timers of clients and replicas.
@Canonical
@Labelled(
  "due", "retry", "think", "resend", "fan-out", "request", "view-change", "summary", "tick", "halt",
  "review", "poll", "query", "not-yet", "project")
package enum LedgerTimer: Labelled {
  /// The next request of an open-loop client is due. The engine fires this timer.
  case due
  /// A client's request has timed out.
  case retry(lane: UInt16)
  /// The think time of a closed-loop client is over.
  case think(request: UInt64)
  case resend
  /// The delay before a replica sends a slot's outcomes to clients is over.
  case fanOut(slot: UInt64, level: OutcomeReport.FinalityLevel)
  case request
  case viewChange
  /// The replica must write its periodic summary of rejected requests.
  case summary
  /// A replica reviews its health and its mode.
  case tick
  /// A halted replica repeats its proof and its report.
  case halt
  /// The first governor has waited long enough for reports.
  case review
  /// A subscriber sends SUBSCRIBE to the next replica.
  case poll
  /// A client's read has timed out.
  case query(read: UInt64)
  /// A replica has held the query with this hash for T_q.
  case notYet(query: Digest)
  /// A replica repeats a failed write of its view.
  case project

  package var slot: UInt64 { if case .fanOut(let slot, _) = self { slot } else { 0 } }
}
