import NocturneDeterminism

/// The growth that a scenario expects of a figure: the exponent e in `figure ≈ c · n^e`.
@Canonical
package struct ScalingLaw: Canonical {
  /// The name of the metric, such as `messages.sent`.
  package var figure: String
  /// The raw value of a ``MetricUnit``.
  package var unit: String
  /// The lowest exponent that meets the expectation, in thousandths; nil if there is no bound.
  package var lowest: Int64?
  /// The highest exponent that meets the expectation, in thousandths; nil if there is no bound.
  package var highest: Int64?
  /// The growth that a paper states, for comparison.
  package var paper: Growth?

  package init(figure: String, unit: String, lowest: Int64?, highest: Int64?, paper: Growth?) {
    self.figure = figure
    self.unit = unit
    self.paper = paper
    self.lowest = lowest
    self.highest = highest
  }

  /// An order of growth.
  @Canonical
  package enum Growth: CaseIterable, Canonical {
    case constant, logarithmic, linear, linearithmic, quadratic

    /// The name in scenario files and reports.
    package var text: String {
      switch self {
      case .constant: "1"
      case .logarithmic: "log n"
      case .linear: "n"
      case .linearithmic: "n log n"
      case .quadratic: "n^2"
      }
    }

    /// Returns the curve's value at a positive `size`, up to a constant factor.
    package func value(at size: UInt64) -> UInt128 {
      let size = UInt128(size)
      return switch self {
      case .constant: 1
      case .logarithmic: UInt128(LogLogFit.logarithm(size))
      case .linear: size
      case .linearithmic: size * UInt128(LogLogFit.logarithm(size))
      case .quadratic: size * size
      }
    }
  }
}

/// A least-squares fit of a straight line to logarithms. It uses integers, so that all machines
/// give the same verdict.
enum LogLogFit {
  /// Returns the slope in thousandths; nil if a coordinate is 0, or if all x are equal.
  static func exponent(_ points: [(x: UInt128, y: UInt128)]) -> Int64? {
    guard points.allSatisfy({ $0.x > 0 && $0.y > 0 }) else { return nil }
    var sumX: Int128 = 0
    var sumY: Int128 = 0
    var sumXX: Int128 = 0
    var sumXY: Int128 = 0
    for point in points {
      let x = logarithm(point.x)
      let y = logarithm(point.y)
      sumX += x
      sumY += y
      sumXX = sumXX + x * x
      sumXY = sumXY + x * y
    }
    let count = Int128(points.count)
    let variance = count * sumXX - sumX * sumX
    let covariance = count * sumXY - sumX * sumY
    guard variance > 0 else { return nil }
    return Int64(clamping: (covariance * 2_000 + covariance.signum() * variance) / (2 * variance))
  }

  /// Returns log2 of a positive number, with 32 fractional bits. Each squaring gives one bit.
  static func logarithm(_ value: UInt128) -> Int128 {
    var result = Int128(127 - value.leadingZeroBitCount)
    // A number from 1 to 2, with 63 fractional bits.
    var mantissa = (value << value.leadingZeroBitCount) >> 64
    for _ in 0..<32 {
      mantissa = (mantissa * mantissa) >> 63
      let bit = mantissa >> 64
      result = result * 2 + Int128(bit)
      mantissa = mantissa >> bit
    }
    return result
  }
}
