/// An exact decimal number: `coefficient / 10^scale`.
///
/// Arithmetic reports overflow and never rounds.
struct Decimal: Hashable, Sendable {
  /// The maximum number of digits in a decimal literal.
  static let maxDigits = 18

  var coefficient: Int128
  /// The number of digits after the decimal point.
  var scale: Int

  init(_ coefficient: Int128, scale: Int = 0) {
    self.coefficient = coefficient
    self.scale = scale
  }

  /// The product, nil if it overflows.
  func times(_ other: Decimal) -> Decimal? {
    coefficient.times(other.coefficient).map { Decimal($0, scale: scale + other.scale) }
  }

  /// The sum, nil if it overflows.
  func plus(_ other: Decimal) -> Decimal? {
    let wanted = max(scale, other.scale)
    guard let left = Self.powerOfTen(wanted - scale)?.times(coefficient),
      let right = Self.powerOfTen(wanted - other.scale)?.times(other.coefficient)
    else { return nil }
    let (sum, overflow) = left.addingReportingOverflow(right)
    return overflow ? nil : Decimal(sum, scale: wanted)
  }

  var negated: Decimal { Decimal(-coefficient, scale: scale) }

  /// Multiplies by a fraction and converts the result to an integer, without rounding.
  func exactInteger(times numerator: Int128, over denominator: Int128) -> IntegerConversionResult {
    guard let top = coefficient.times(numerator),
      let bottom = Self.powerOfTen(scale)?.times(denominator)
    else { return .tooLarge }
    guard top % bottom == 0 else { return .fraction }
    return Int64(exactly: top / bottom).map(IntegerConversionResult.number) ?? .tooLarge
  }

  /// Returns 10^exponent; nil if it is out of range.
  static func powerOfTen(_ exponent: Int) -> Int128? {
    guard (0...37).contains(exponent) else { return nil }
    return (0..<exponent).reduce(1) { power, _ in power * 10 }
  }
}

/// The result of converting a decimal number to an integer exactly.
enum IntegerConversionResult: Hashable, Sendable {
  case number(Int64)
  case fraction
  case tooLarge
}

extension Int128 {
  /// The product, nil if it overflows.
  fileprivate func times(_ other: Int128) -> Int128? {
    let (product, overflow) = multipliedReportingOverflow(by: other)
    return overflow ? nil : product
  }
}
