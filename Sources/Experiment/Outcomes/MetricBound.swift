import NocturneDeterminism

/// An expected value or bound for a metric, such as `at most 200 ms`.
@Canonical
package enum MetricBound: Hashable, Canonical {
  case equal(UInt64, tolerance: UInt64)
  case atLeast(UInt64)
  case atMost(UInt64)
  case above(UInt64)
  case below(UInt64)

  /// The number that reports show as expected.
  package var expected: UInt64 {
    switch self {
    case .equal(let value, _), .atLeast(let value), .atMost(let value), .above(let value),
      .below(let value):
      value
    }
  }

  /// The allowed deviation from ``expected``; 0 for inequalities.
  package var tolerance: UInt64 { if case .equal(_, let tolerance) = self { tolerance } else { 0 } }

  /// The name of the relation in JSON and CSV.
  package var relationName: String {
    switch self {
    case .equal: "equal"
    case .atLeast: "at-least"
    case .atMost: "at-most"
    case .above: "above"
    case .below: "below"
    }
  }

  package func isMet(by value: UInt64) -> Bool { isMet(by: UInt128(value), over: 1) }

  /// Compares a fraction with the limit exactly, without rounding.
  func isMet(by numerator: UInt128, over denominator: UInt64) -> Bool {
    let bound = UInt128(expected) * UInt128(denominator)
    switch self {
    case .equal(_, let tolerance):
      let distance = numerator > bound ? numerator - bound : bound - numerator
      return distance <= UInt128(tolerance) * UInt128(denominator)
    case .atLeast: return numerator >= bound
    case .atMost: return numerator <= bound
    case .above: return numerator > bound
    case .below: return numerator < bound
    }
  }
}
