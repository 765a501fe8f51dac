/// An exact decimal number: `coefficient / 10^scale`.
///
/// Arithmetic reports overflow and never rounds.
struct Decimal: Hashable, Sendable {
  /// The maximum number of digits in a literal. The product of two literals fits in `Int128`.
  static let maxDigits = 18

  var coefficient: Int128
  /// The number of digits after the decimal point.
  var scale: Int

  init(_ number: Int128) {
    coefficient = number
    scale = 0
  }

  private init(coefficient: Int128, scale: Int) {
    self.coefficient = coefficient
    self.scale = scale
  }

  /// Parses a leading number such as `13.3` or `1_000`, without sign or exponent.
  ///
  /// - Returns: The number and the remaining text; nil if there is no number or it is too long.
  static func parsePrefix(of text: Substring) -> (number: Decimal, rest: Substring)? {
    var number = Decimal(0)
    var digits = 0
    var rest = text
    var inFraction = false
    while let character = rest.unicodeScalars.first {
      if let digit = Int128(digit: character) {
        digits += 1
        guard digits <= maxDigits else { return nil }
        number.coefficient = number.coefficient * 10 + digit
        if inFraction { number.scale += 1 }
      } else if character == "_", digits > 0, !inFraction, isDigit(secondCharacter(of: rest)) {
        // Skip the digit separator.
      } else if character == ".", digits > 0, !inFraction, isDigit(secondCharacter(of: rest)) {
        inFraction = true
      } else {
        break
      }
      rest = Substring(rest.unicodeScalars.dropFirst())
    }
    return digits > 0 ? (number, rest) : nil
  }

  private static func secondCharacter(of text: Substring) -> Unicode.Scalar? {
    text.unicodeScalars.dropFirst().first
  }

  private static func isDigit(_ scalar: Unicode.Scalar?) -> Bool {
    scalar.map { ("0"..."9").contains($0) } ?? false
  }

  /// The product, nil if it overflows.
  func times(_ other: Decimal) -> Decimal? {
    let (product, overflow) = coefficient.multipliedReportingOverflow(by: other.coefficient)
    return overflow ? nil : Decimal(coefficient: product, scale: scale + other.scale)
  }

  /// The sum, nil if it overflows.
  func plus(_ other: Decimal) -> Decimal? {
    let wanted = max(scale, other.scale)
    guard let left = rescaledCoefficient(to: wanted),
      let right = other.rescaledCoefficient(to: wanted)
    else { return nil }
    let (sum, overflow) = left.addingReportingOverflow(right)
    return overflow ? nil : Decimal(coefficient: sum, scale: wanted)
  }

  var negated: Decimal { Decimal(coefficient: -coefficient, scale: scale) }

  /// Multiplies by a fraction and converts the result to an integer, without rounding.
  func exactInteger(times numerator: Int128, over denominator: Int128) -> IntegerConversionResult {
    let (top, overflow) = coefficient.multipliedReportingOverflow(by: numerator)
    guard !overflow, let power = Self.powerOfTen(scale) else { return .tooLarge }
    let (bottom, overflowBelow) = power.multipliedReportingOverflow(by: denominator)
    guard !overflowBelow else { return .tooLarge }
    guard top % bottom == 0 else { return .fraction }
    return Int64(exactly: top / bottom).map(IntegerConversionResult.number) ?? .tooLarge
  }

  private func rescaledCoefficient(to wanted: Int) -> Int128? {
    guard let power = Self.powerOfTen(wanted - scale) else { return nil }
    let (product, overflow) = coefficient.multipliedReportingOverflow(by: power)
    return overflow ? nil : product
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
  /// The value of an ASCII digit.
  fileprivate init?(digit: Unicode.Scalar) {
    guard ("0"..."9").contains(digit) else { return nil }
    self = Int128(digit.value - 48)
  }
}

/// Writes `number / 10^scale` without trailing zeros.
func decimalText(_ number: UInt64, scale: Int) -> String {
  var digits = String(number)
  guard scale > 0 else { return digits }
  if digits.utf8.count <= scale {
    digits = String(repeating: "0", count: scale + 1 - digits.utf8.count) + digits
  }
  var fraction = digits.suffix(scale)
  let whole = digits.dropLast(scale)
  while fraction.hasSuffix("0") { fraction.removeLast() }
  return fraction.isEmpty ? String(whole) : "\(whole).\(fraction)"
}
