/// The value of a metric, such as a percentile or a count per run.
package struct MetricValue: Equatable, Sendable {
  package let unit: MetricUnit
  /// The exact value is `numerator / denominator`.
  let numerator: UInt128
  let denominator: UInt64
  /// The largest value that the metric could reach once unfinished requests finish; nil if exact.
  var upperBound: UInt64?

  init(_ unit: MetricUnit, _ numerator: UInt128, over denominator: UInt64 = 1) {
    precondition(denominator > 0, "the denominator must be positive")
    self.unit = unit
    self.numerator = numerator
    self.denominator = denominator
  }

  package init(_ unit: MetricUnit, _ value: UInt64) { self.init(unit, UInt128(value)) }

  /// The value rounded to the nearest integer. Halves round up.
  package var value: UInt64 {
    let divisor = UInt128(denominator)
    let (whole, rest) = numerator.quotientAndRemainder(dividingBy: divisor)
    return UInt64(clamping: rest * 2 >= divisor ? whole + 1 : whole)
  }

  /// Whether the exact value meets an expectation, however long unfinished requests take.
  package func meets(_ limit: MetricBound) -> Bool {
    limit.isMet(by: numerator, over: denominator) && upperBound.map(limit.isMet) != false
  }

  /// Whether meeting `limit` depends on how long the unfinished requests take.
  func isUndecided(against limit: MetricBound) -> Bool {
    guard let upperBound, !meets(limit) else { return false }
    return [value, upperBound, min(max(limit.expected, value), upperBound)].contains(
      where: limit.isMet)
  }
}

/// The unit of a metric.
package enum MetricUnit: String, CaseIterable, Sendable {
  case microseconds = "us"
  case count
  /// A rate per second, multiplied by 1,000.
  case perSecondMilli
  case bytes
  /// A share, such as that of the time.
  case partsPerBillion
  /// A quotient, multiplied by 10^9.
  case ratio = "ratioNano"
}
