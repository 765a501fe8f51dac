import NocturneDeterminism

/// An exact rate: `count` events per `span`, in lowest terms.
package struct Rate: Hashable, Sendable {
  package let count: UInt64
  package let span: Ticks

  /// - Precondition: `count` and `span` are positive.
  package init(_ count: UInt64, per span: Ticks) {
    precondition(count > 0 && span > .zero, "a rate needs a positive count and span")
    var left = count
    var right = span.microseconds
    while right != 0 { (left, right) = (right, left % right) }
    self.count = count / left
    self.span = Ticks(span.microseconds / left)
  }
}

extension Rate: CustomStringConvertible {
  /// The exact rate in the syntax of scenario files, such as `200/s` or `1 per 3 s`.
  package var description: String {
    for (unit, length) in Self.units {
      let (product, overflow) = count.multipliedReportingOverflow(by: length)
      if !overflow, product % span.microseconds == 0 {
        return "\(product / span.microseconds)/\(unit)"
      }
    }
    return "\(count) per \(durationText(span))"
  }

  private static let units: [(String, UInt64)] = [
    ("s", 1_000_000), ("min", 60_000_000), ("h", 3_600_000_000), ("ms", 1_000),
  ]

  /// Parses a rate such as `200/s`, `12.5/min` or `1 per 3 s`.
  init(parsing text: String) throws(ScalarParseError) {
    let hint = "write a rate as in '200/s', '1/min' or '1 per 3 s'"
    guard let (number, rest) = Decimal.parsePrefix(of: text[...]) else {
      throw ScalarParseError(.badValue, "expected a rate, found '\(text.prefix(60))'", hint: hint)
    }
    let span: Int64
    let trimmed = rest.drop { $0 == " " }
    if trimmed.hasPrefix("/") {
      let unit = trimmed.dropFirst().drop { $0 == " " }
      let hasNumber = Decimal.parsePrefix(of: unit) != nil
      span = try QuantityKind.duration.parse(hasNumber ? String(unit) : "1 \(unit)")
    } else if trimmed.hasPrefix("per ") {
      span = try QuantityKind.duration.parse(String(trimmed.dropFirst(4).drop { $0 == " " }))
    } else {
      throw ScalarParseError(.badUnit, "'\(text.prefix(60))' has no time unit", hint: hint)
    }
    guard number.coefficient > 0, span > 0,
      let power = Decimal.powerOfTen(number.scale), let count = UInt64(exactly: number.coefficient),
      let scale = UInt64(exactly: power)
    else { throw ScalarParseError(.outOfRange, "'\(text.prefix(60))' is out of range", hint: hint) }
    let (product, overflow) = UInt64(span).multipliedReportingOverflow(by: scale)
    guard !overflow else {
      throw ScalarParseError(.outOfRange, "'\(text.prefix(60))' has too many digits", hint: hint)
    }
    self.init(count, per: Ticks(product))
  }
}
