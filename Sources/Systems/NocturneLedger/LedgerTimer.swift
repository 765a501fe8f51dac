public import Machine

/// The timers of replicas and clients.
@Canonical
@Labelled("due", "retry", "think", "resend", "fan-out", "request", "view-change", "summary")
public enum LedgerTimer: Labelled {
  /// At a client in open loop: its next request is due. The engine fires it.
  case due
  /// At a client: the request of a lane has waited too long.
  case retry(lane: UInt16)
  /// At a client in closed loop: it has thought long enough about the outcome of a request.
  case think(request: UInt64)
  /// At a replica: nothing has moved for a while.
  case resend
  /// At a replica: the outcomes of a slot leave for clients and subscribers.
  case fanOut(slot: UInt64, level: OutcomeReport.Level)
  /// At a backup: a command was not executed in time.
  case request
  /// At a replica: a quorum changes the view, and the new one does not begin.
  case viewChange
  /// At a replica: an interval in which it rejected requests unjudged is over.
  case summary

  /// The slot of a fan-out; otherwise 0.
  public var slot: UInt64 {
    switch self {
    case .fanOut(let slot, _): slot
    case .due, .retry, .think, .resend, .request, .viewChange, .summary: 0
    }
  }
}
