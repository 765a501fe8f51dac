public import Determinism

/// The part of a ``RunRecord`` that a seed sweep keeps for each seed.
@Canonical
public struct SeedSummary: Canonical {
  public var seed: UInt64
  public var traceDigest: String
  public var shapeDigest: String
  public var events: UInt64
  public var virtualUs: UInt64
  public var ending: RunRecord.EndReason
  /// Whether the seed by itself meets the expectations on properties.
  public var isMet: Bool
  /// The scenario fields that were drawn at random.
  public var drawn: [ScenarioFieldValue]

  /// The defaults that the system derived from other scenario fields.
  public var computed: [ScenarioFieldValue]

  /// The run's latency and throughput; nil if it had no requests.
  public var sample: SeedPerformance?

  public init(_ record: RunRecord, isMet: Bool) {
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
public struct SeedPerformance: Canonical {
  public var seed: UInt64
  public var p50: UInt64?
  public var p99: UInt64?
  /// Whether so many requests are unfinished that the 99th percentile has no upper bound.
  public var hasOpenTail = false
  /// Completed requests per 1,000 s; nil if the measurement window is empty.
  public var perSecondMilli: UInt64?
  /// Requests offered for each thousand that completed.
  public var offeredMilli: UInt64? = 1_000

  public init(seed: UInt64, p50: UInt64?, p99: UInt64?) {
    (self.seed, self.p50, self.p99) = (seed, p50, p99)
  }
}
