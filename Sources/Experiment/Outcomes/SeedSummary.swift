public import Determinism
import Machine

/// One seed in short.
@Canonical
public struct SeedSummary: Canonical {
  /// The seed.
  public var seed: UInt64
  /// Its trace digest.
  public var traceDigest: String
  /// Its shape digest.
  public var shapeDigest: String
  /// Its events.
  public var events: UInt64
  /// Its virtual time in microseconds.
  public var virtualUs: UInt64
  /// Why its run ended.
  public var ending: RunRecord.Ending
  /// Whether the seed by itself meets the expectations on properties.
  public var isMet: Bool
  /// What the seed has drawn of the scenario.
  public var drawn: [DrawnValue]

  /// What the system has worked out of the scenario where the file is silent.
  public var computed: [DrawnValue]

  /// The latency of its requests; nil if it had none.
  public var sample: SeedSample?

  /// A seed in short.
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
    sample = SeedSample(seed: seed, p50: all?.value(at: .p50), p99: all?.value(at: .p99))
    sample?.hasOpenTail =
      !latency.unfinished.isEmpty && latency.ceiling(.p99) == Histogram.greatestValue
    sample?.perSecondMilli = record.throughput.time == .zero ? nil : record.perSecondMilli
    sample?.offeredMilli = record.load.offered * 1_000 / max(record.load.completed, 1)
  }
}

/// What comparisons need of one seed: latencies in microseconds, nil if no request completed.
@Canonical
public struct SeedSample: Canonical {
  /// The seed.
  public var seed: UInt64
  /// The median.
  public var p50: UInt64?
  /// The 99th percentile.
  public var p99: UInt64?
  /// Whether so many requests are unfinished that the 99th percentile has no upper bound.
  public var hasOpenTail = false
  /// The throughput in thousandths of a request per second; nil if the measurement window is empty.
  public var perSecondMilli: UInt64?
  /// Requests offered for each thousand that completed.
  public var offeredMilli: UInt64? = 1_000

  /// The latencies of a seed.
  public init(seed: UInt64, p50: UInt64?, p99: UInt64?) {
    (self.seed, self.p50, self.p99) = (seed, p50, p99)
  }
}
