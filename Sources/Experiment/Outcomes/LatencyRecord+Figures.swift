public import Determinism

extension LatencyRecord {
  /// A percentile with fewer samples above it is a matter of luck and not shown.
  public static let samplesNeeded: UInt64 = 10

  /// The percentiles that reports show, with their names in documents and in tables.
  public static let percentiles: [(name: String, title: String, percentile: Percentile)] = [
    ("p50", "p50", .p50), ("p90", "p90", .p90), ("p95", "p95", .p95), ("p99", "p99", .p99),
    ("p999", "p99.9", .p999), ("p9999", "p99.99", .p9999),
  ]

  /// All requests, the unfinished ones with their ages. The mean, the percentiles and the maximum are taken from it.
  public var all: Histogram {
    var all = histogram
    all.merge(unfinished)
    return all
  }

  /// The percentile in microseconds, or nil when fewer than ``samplesNeeded`` samples lie above it.
  public func reportable(_ percentile: Percentile) -> UInt64? {
    let all = all
    return all.samplesAbove(percentile) >= Self.samplesNeeded ? all.value(at: percentile) : nil
  }

  /// The percentile if no unfinished request ever finishes.
  func ceiling(_ percentile: Percentile) -> UInt64 {
    var worst = self
    worst.unfinished = Histogram(digits: histogram.digits)
    worst.unfinished.record(.max, count: unfinished.count)
    return worst.all.value(at: percentile) ?? .max
  }

  /// The mean, rounded to the nearest microsecond.
  public var mean: UInt64? {
    let all = all
    return all.isEmpty ? nil : FigureValue(.microseconds, all.sum, over: all.count).value
  }

  mutating func merge(_ other: Self) {
    histogram.merge(other.histogram)
    unfinished.merge(other.unfinished)
  }

  static let figureNames = ["count", "min", "mean"] + percentiles.map(\.name) + ["max"]

  func figure(_ name: String) -> FigureValue? {
    if name == "count" { return FigureValue(.count, histogram.count) }
    guard let least = histogram.min else { return nil }
    switch name {
    case "min": return time(all.min, atMost: least)
    case "mean": return time(mean, atMost: .max)
    case "max": return time(all.max, atMost: .max)
    default:
      guard let rank = Self.percentiles.first(where: { $0.name == name })?.percentile else {
        return nil
      }
      // Equal samples have every percentile, however few they are.
      return time(
        least == histogram.max ? all.value(at: rank) : reportable(rank), atMost: ceiling(rank))
    }
  }

  private func time(_ value: UInt64?, atMost ceiling: UInt64) -> FigureValue? {
    var figure = value.map { FigureValue(.microseconds, $0) }
    if !unfinished.isEmpty, ceiling != value { figure?.ceiling = ceiling }
    return figure
  }
}
