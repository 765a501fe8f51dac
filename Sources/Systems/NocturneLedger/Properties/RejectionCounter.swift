import NocturneKit

/// Counts the unauthenticated requests that each replica has dropped since its last REJECTSUMMARY.
///
/// A restart resets the count, because the replica's own count is volatile.
struct RejectionCounter: Sendable {
  private struct UnsummarisedRejections {
    /// The earliest time interval that the replica's next summary may cover.
    var interval: UInt64 = 0
    /// The number of dropped requests that no summary covers yet.
    var count: UInt64 = 0
    /// The time of the first of them, in microseconds.
    var since: UInt64 = 0
  }

  private var counts: [UnsummarisedRejections] = []

  func encode(into writer: inout CanonicalWriter) {
    for entry in counts {
      writer.put(entry.interval)
      writer.put(entry.count)
      writer.put(entry.since)
    }
    writer.put(UInt32(counts.count))
  }

  private mutating func allocateIndex(of replica: UInt16) -> Int {
    while counts.count <= Int(replica) { counts.append(UnsummarisedRejections()) }
    return Int(replica)
  }

  mutating func recordRejection(_ replica: UInt16, _ reason: RequestNack.Reason, at time: UInt64) {
    switch reason {
    case .badSignature, .malformed, .unknownKey:
      let index = allocateIndex(of: replica)
      if counts[index].count == 0 { counts[index].since = time }
      counts[index].count += 1
    case .busy, .modeBlocked, .rateLimited: break  // Authenticated requests are not summarised.
    }
  }

  mutating func recordRestart(_ kept: LedgerFact.RecoveredLedger) {
    counts[allocateIndex(of: kept.replica)] = UnsummarisedRejections(interval: kept.interval)
  }

  /// Records a summary, and returns the fields of the proposition `summary`.
  ///
  /// A summary is due one interval after its first request. The replica's timers may be fast, so
  /// it may come half an interval early.
  mutating func recordSummary(_ summary: LedgerFact.RejectionCount, at time: UInt64) -> FactValues {
    let index = allocateIndex(of: summary.replica)
    let before = counts[index]
    counts[index] = UnsummarisedRejections(interval: summary.interval + 1)
    return FactValues(
      UInt64(summary.replica), summary.interval, before.interval, UInt64(summary.count),
      before.count, time, before.since.saturatingSum(with: summary.length / 2))
  }
}
