import NocturneDeterminism

extension LatencyRecord {
  /// A percentile is reported only if this many samples are above it. With fewer, it is noise.
  package static let samplesNeeded: UInt64 = 10

  /// The percentiles that reports show, with their JSON keys and column titles.
  package static let percentiles: [(name: String, title: String, percentile: Percentile)] = [
    ("p50", "p50", .p50), ("p90", "p90", .p90), ("p95", "p95", .p95), ("p99", "p99", .p99),
    ("p999", "p99.9", .p999), ("p9999", "p99.99", .p9999),
  ]

  /// The latencies of all requests. An unfinished request counts with its waiting time so far.
  package var all: Histogram {
    var all = histogram
    all.merge(unfinished)
    return all
  }

  /// The percentile in microseconds; nil if fewer than ``samplesNeeded`` samples are above it.
  package func percentileIfEnoughSamples(_ percentile: Percentile) -> UInt64? {
    let all = all
    return all.sampleCountAbove(percentile) >= Self.samplesNeeded ? all.value(at: percentile) : nil
  }

  /// Returns the percentile in the worst case, in which unfinished requests never finish.
  func worstCasePercentile(_ percentile: Percentile) -> UInt64 {
    var worst = self
    worst.unfinished = Histogram(digits: histogram.digits)
    worst.unfinished.record(.max, count: unfinished.count)
    return worst.all.value(at: percentile) ?? .max
  }

  /// The mean, rounded to the nearest microsecond.
  package var mean: UInt64? {
    let all = all
    return all.isEmpty ? nil : MetricValue(.microseconds, all.sum, over: all.count).value
  }

  mutating func merge(_ other: Self) {
    histogram.merge(other.histogram)
    unfinished.merge(other.unfinished)
  }

  static let figureNames = ["count", "min", "mean"] + percentiles.map(\.name) + ["max"]

  func metricValue(_ name: String) -> MetricValue? {
    let minimum = histogram.min ?? .max
    switch name {
    case "min": return makeLatencyMetric(all.min, atMost: minimum)
    case "mean": return makeLatencyMetric(mean, atMost: .max)
    case "max": return makeLatencyMetric(all.max, atMost: .max)
    default:
      guard let rank = Self.percentiles.first(where: { $0.name == name })?.percentile else {
        return nil
      }
      // If all samples are equal, every percentile is known, even with few samples.
      return makeLatencyMetric(
        minimum == histogram.max ? all.value(at: rank) : percentileIfEnoughSamples(rank),
        atMost: worstCasePercentile(rank))
    }
  }

  private func makeLatencyMetric(_ value: UInt64?, atMost upperBound: UInt64) -> MetricValue? {
    var figure = value.map { MetricValue(.microseconds, $0) }
    if !unfinished.isEmpty, upperBound != value { figure?.upperBound = upperBound }
    return figure
  }
}
