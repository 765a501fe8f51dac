import NocturneDeterminism

extension Probability {
  /// Reads `0.5 %`, `200 ppm`, or a fraction `1/200`, which is rounded to the nearest part per
  /// billion.
  init(parsing text: String) throws(ScalarParseError) {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false)
    guard parts.count == 2 else {
      let share = try QuantityKind.probability.parse(text)
      self = Probability(partsPerBillion: UInt64(share)) ?? .never
      return
    }
    let hint = "write a probability as in '0.5 %' or '1/200'"
    let trimmed = parts.map { part in
      String(part.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
    }
    guard let top = UInt64(trimmed[0]), let bottom = UInt64(trimmed[1]),
      trimmed.allSatisfy(\.isDigits)
    else {
      throw ScalarParseError(
        .badValue, "expected a probability, found '\(text.prefix(60))'", hint: hint)
    }
    guard bottom > 0, top <= bottom else {
      throw ScalarParseError(.outOfRange, "'\(text.prefix(60))' is not between 0 and 1", hint: hint)
    }
    let scaled = UInt128(top) * UInt128(Self.certainty) + UInt128(bottom) / 2
    self = Probability(partsPerBillion: UInt64(scaled / UInt128(bottom))) ?? .always
  }

  /// The probability in percent, exactly: `0.5 %`.
  var percentText: String { "\(decimalText(UInt64(partsPerBillion), scale: 7)) %" }

  /// - Precondition: `percent` is from 0 to 100.
  package init(percent: Int) {
    self = Probability(partsPerBillion: UInt64(percent) * 10_000_000) ?? .always
  }
}
