public import Machine

/// Decides which of a client's timed-out requests it sends again.
///
/// Under overload every request times out, and resending them all would take the capacity that is
/// left. So a request is sent again only if it seems lost: a later one has been answered, or none
/// has been answered for a whole timeout. In such a silence, only a few requests probe at a time.
///
/// - Source: the loss detection of RACK-TLP (RFC 8985), with Karn's rule for resent requests.
@Canonical
public struct RetryBudget: Canonical {
  /// The budget's record of one request in flight.
  @Canonical
  public struct Entry: Canonical {
    /// The numbers of its first and its latest transmission.
    fileprivate var first: UInt64
    fileprivate var latest: UInt64
    /// The client's answers so far, when the request's timer was set.
    fileprivate var answers: UInt64
    fileprivate var isProbe = false
  }

  /// The most probes at a time. A client with no more requests in flight needs no budget.
  public static let maxProbes = 8

  private var transmissions: UInt64 = 0
  private var answers: UInt64 = 0
  /// The latest transmission that is known to have been answered.
  private var answered: UInt64 = 0
  private var probes = 0
  /// Whether a request has found no free probe, since one was last given up.
  private var isProbeWanted = false

  public init() {}

  /// Records the first transmission of a request.
  public mutating func didSend() -> Entry {
    transmissions += 1
    return Entry(first: transmissions, latest: transmissions, answers: answers)
  }

  /// Records that a request is complete.
  public mutating func didComplete(_ entry: Entry) {
    answers += 1
    answered = max(answered, entry.isProbe ? entry.latest : entry.first)
    if entry.isProbe { probes -= 1 }
  }

  /// Returns whether to send a request again, now that it has timed out.
  public mutating func allowsRetry(_ entry: inout Entry) -> Bool {
    let (isSilent, wasProbe) = (entry.answers == answers, entry.isProbe)
    (entry.answers, entry.isProbe) = (answers, false)
    if wasProbe { probes -= 1 }
    if entry.latest > answered {
      guard isSilent else { return false }
      // The requests take turns, because the probes may be the ones that cannot complete.
      if probes == Self.maxProbes || wasProbe && isProbeWanted {
        isProbeWanted = !wasProbe
        return false
      }
      (probes, entry.isProbe) = (probes + 1, true)
    }
    transmissions += 1
    entry.latest = transmissions
    return true
  }
}
