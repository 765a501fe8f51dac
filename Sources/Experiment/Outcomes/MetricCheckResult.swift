import NocturneDeterminism

/// A measured metric, compared with the scenario's expectation.
@Canonical
package struct MetricCheckResult: Canonical {
  /// The name of the metric, such as `visible.p50`.
  package var name: String
  /// The raw value of a ``MetricUnit``.
  package var unit: String
  /// The value, rounded to an integer; nil if it was not measured.
  package var value: UInt64?
  package var limit: MetricBound
  package var isMet: Bool
  /// Whether unfinished requests make the value a lower bound.
  package var isLowerBound = false
  /// Whether the expectation cannot be evaluated, because requests are unfinished, samples are too
  /// few, or a resource limit stopped the run.
  package var isUndecided = false
  /// Whether the metric is a percentile with too few samples. It is then only known to be between
  /// the highest percentile that has enough, and the maximum.
  package var hasFewSamples = false
  /// For a count that some seed misses: the lowest such seed. ``value`` is then that seed's.
  package var seed: UInt64?

  /// Whether a system that gets stuck can miss it.
  var demandsProgress: Bool {
    ![MetricUnit.count, .bytes].map(\.rawValue).contains(unit)
      || name == "censored" || !limit.isMet(by: 0)
  }

  package init(name: String, unit: String, value: UInt64?, limit: MetricBound, isMet: Bool) {
    self.name = name
    self.unit = unit
    self.value = value
    self.limit = limit
    self.isMet = isMet
  }

  /// Evaluates an expectation on `report`. `unit` is used only if the report lacks the metric.
  package init(name: String, unit: String, limit: MetricBound, in report: CaseReport) {
    let figure = report.metricValue(name, against: limit)
    self.init(
      name: name, unit: figure?.unit.rawValue ?? unit, value: figure?.value, limit: limit,
      isMet: figure?.meets(limit) ?? false)
    isLowerBound = figure?.upperBound != nil
    isUndecided = figure?.isUndecided(against: limit) ?? false
    let parts = name.split(separator: ".").map(String.init)
    if figure == nil, parts.count == 2, LatencyRecord.figureNames.contains(parts[1]),
      var range = report.highestKnownPercentile(of: parts[0]),
      let maximum = report.metricValue(parts[0] + ".max")
    {
      range.upperBound = maximum.upperBound ?? maximum.value
      isMet = range.meets(limit)
      isUndecided = range.isUndecided(against: limit)
      hasFewSamples = true
      if limit.isUpper, !isMet, !isUndecided {
        value = range.value
        isLowerBound = true
      }
    }
    // If a limit stopped the run, counts are lower bounds, and other metrics could rise or fall.
    if report.limit != nil, figure?.unit != .count || !limit.isMet(by: .max) {
      isMet = false
      isUndecided = true
    }
  }
}

extension CaseReport {
  /// The highest percentile of a latency that has enough samples, or else its minimum.
  package func highestKnownPercentile(of stage: String) -> MetricValue? {
    (LatencyRecord.percentiles.map(\.name).reversed() + ["min"]).lazy
      .compactMap { metricValue("\(stage).\($0)") }.first
  }
}
