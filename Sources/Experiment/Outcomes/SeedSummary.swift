import NocturneDeterminism

/// The part of a ``RunRecord`` that a seed sweep keeps for each seed.
@Canonical
package struct SeedSummary: Canonical {
  package var seed: UInt64
  package var traceDigest: String
  package var shapeDigest: String
  package var events: UInt64
  package var virtualUs: UInt64
  package var ending: RunRecord.EndReason
  /// Whether the seed by itself meets the expectations on properties.
  package var isMet: Bool
  /// The scenario fields that were drawn at random.
  package var drawn: [ScenarioFieldValue]

  /// The defaults that the system derived from other scenario fields.
  package var computed: [ScenarioFieldValue]

  /// The run's latency and throughput; nil if it had no requests.
  package var sample: SeedPerformance?

  package init(_ record: RunRecord, isMet: Bool) {
    seed = record.seed
    traceDigest = record.traceDigest
    shapeDigest = record.shapeDigest
    events = record.events
    virtualUs = record.virtualUs
    ending = record.ending
    self.isMet = isMet
    drawn = record.drawn
    computed = record.computed
    guard record.load.offered > 0, let latency = record.measured.clientLatency else { return }
    let all = latency.histogram.isEmpty ? nil : latency.all
    sample = SeedPerformance(seed: seed, p50: all?.value(at: .p50), p99: all?.value(at: .p99))
    sample?.hasOpenTail =
      !latency.unfinished.isEmpty
      && latency.worstCasePercentile(.p99) == Histogram.maxTrackableValue
    sample?.perSecondMilli = record.throughput.time == .zero ? nil : record.perSecondMilli
    sample?.offeredMilli = record.load.offered * 1_000 / max(record.load.completed, 1)
  }
}

/// The latency and throughput of one seed, for comparison with a baseline.
///
/// Percentiles are in microseconds, and nil if no request completed.
@Canonical
package struct SeedPerformance: Canonical {
  package var seed: UInt64
  package var p50: UInt64?
  package var p99: UInt64?
  /// Whether so many requests are unfinished that the 99th percentile has no upper bound.
  package var hasOpenTail = false
  /// Completed requests per 1,000 s; nil if the measurement window is empty.
  package var perSecondMilli: UInt64?
  /// Requests offered for each thousand that completed.
  package var offeredMilli: UInt64? = 1_000

  package init(seed: UInt64, p50: UInt64?, p99: UInt64?) {
    self.seed = seed
    self.p50 = p50
    self.p99 = p99
  }
}
