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
  }

  private var counts: [UnsummarisedRejections] = []

  func encode(into writer: inout CanonicalWriter) {
    for entry in counts {
      writer.put(entry.interval)
      writer.put(entry.count)
    }
    writer.put(UInt32(counts.count))
  }

  private mutating func allocateIndex(of replica: UInt16) -> Int {
    while counts.count <= Int(replica) { counts.append(UnsummarisedRejections()) }
    return Int(replica)
  }

  mutating func recordRejection(_ replica: UInt16, _ reason: RequestNack.Reason) {
    switch reason {
    case .badSignature, .malformed, .unknownKey: counts[allocateIndex(of: replica)].count += 1
    case .busy, .modeBlocked, .rateLimited: break  // Authenticated requests are not summarised.
    }
  }

  mutating func recordRestart(_ kept: LedgerFact.RecoveredLedger) {
    counts[allocateIndex(of: kept.replica)] = UnsummarisedRejections(interval: kept.interval)
  }

  /// Records a summary, and returns the fields of the proposition `summary`.
  ///
  /// The replica's clock may be fast, so a summary may come half an interval early.
  mutating func recordSummary(_ summary: LedgerFact.RejectionCount, at time: UInt64) -> FactValues {
    let index = allocateIndex(of: summary.replica)
    let before = counts[index]
    counts[index] = UnsummarisedRejections(interval: summary.interval + 1)
    let end = Ticks(summary.length) * (summary.interval + 1)
    let half = summary.length / 2
    return FactValues(
      UInt64(summary.replica), summary.interval, before.interval, UInt64(summary.count),
      before.count, time, end.microseconds > half ? end.microseconds - half : 0)
  }
}
