import NocturneDeterminism

/// The lowest and the highest value of a figure in any run. An expectation must hold for both.
@Canonical
package struct FigureRange: Canonical {
  /// The name under `expect:`, such as `availability`.
  package var name: String
  package var lowest: UInt64
  package var highest: UInt64
  /// The number of runs in which the figure had a value.
  package var runs: UInt64 = 1

  /// Creates the range of one run.
  package init(_ name: String, _ value: UInt64) {
    self.name = name
    lowest = value
    highest = value
  }

  /// Creates the range of one run for a share, rounded down to parts per billion.
  package init(_ name: String, _ part: UInt64, of whole: UInt64) {
    self.init(name, UInt64(UInt128(part) * 1_000_000_000 / UInt128(max(whole, 1))))
  }

  /// Returns the name of a counter or gauge as figures spell it: `lag-alarms` for `lag alarms`.
  package static func hyphenated(_ name: String) -> String {
    name.split(separator: " ").joined(separator: "-")
  }

  mutating func merge(_ other: Self) {
    lowest = min(lowest, other.lowest)
    highest = max(highest, other.highest)
    runs &+= other.runs
  }
}

/// A statistic of a gauge, over the correct nodes that report it.
package enum GaugeStatistic: String, CaseIterable, Sendable {
  /// The mean of the nodes' final values.
  case last
  case min, max
  /// The mean of the nodes' means over time. Each counts from the node's first report.
  case mean
  /// The extremes in the last quarter of the planned duration.
  case tailMin = "tail.min"
  case tailMax = "tail.max"

  /// Returns the name under `expect:`, such as `gauges.queued-tasks.max`.
  package func figureName(gauge: String) -> String {
    "gauges.\(FigureRange.hyphenated(gauge)).\(rawValue)"
  }
}

extension CaseReport {
  /// Returns the values that a figure has in the seeds; nil if it has no value in some seed.
  ///
  /// - `availability`: the share of the seconds with demand in which a request completed.
  /// - `outage`: the length of the longest ``Outage``.
  /// - `counters.<name>`, `modes.changes`: the sum over the correct nodes.
  /// - `gauges.<name>.<statistic>`: see ``GaugeStatistic``.
  /// - `modes.<mode>.share`: the share of the time that correct nodes spent in any mode.
  /// - `modes.<mode>.first`: the time at which the first correct node entered the mode.
  package func rangeOverSeeds(_ name: String) -> (unit: MetricUnit, values: ClosedRange<UInt64>)? {
    let range = measured.ranges.first { $0.name == name }
    let unit: MetricUnit
    var isZeroIfAbsent = false
    if name.hasPrefix("counters.") {
      unit = .count
      isZeroIfAbsent = runs > 0
    } else if name.hasPrefix("gauges.") {
      unit = .count
    } else if name.hasPrefix("modes."), name.hasSuffix(".share") {
      unit = .partsPerBillion
      isZeroIfAbsent = rangeOverSeeds("modes.changes") != nil
    } else if name.hasPrefix("modes.") {
      unit = name.hasSuffix(".first") ? .microseconds : .count
    } else {
      unit = name == Outage.figure ? .microseconds : .partsPerBillion
    }
    if let range, range.runs == runs { return (unit, range.lowest...range.highest) }
    return isZeroIfAbsent ? (unit, 0...(range?.highest ?? 0)) : nil
  }

  /// Returns a figure of the seed that is worst for `limit`; without a limit, the lowest value.
  func worstValueOverSeeds(_ name: String, against limit: MetricBound?) -> MetricValue? {
    guard let (unit, values) = rangeOverSeeds(name) else { return nil }
    let isHighestWorst = limit.map { $0.isMet(by: values.lowerBound) && !$0.isMet(by: .max) }
    return MetricValue(unit, isHighestWorst == true ? values.upperBound : values.lowerBound)
  }
}
