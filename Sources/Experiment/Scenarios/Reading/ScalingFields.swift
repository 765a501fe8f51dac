import Diagnostics
import Outcomes

/// Declares and parses the fields of `scaling:`.
enum ScalingFields {
  /// The lowest and the highest exponent, in thousandths.
  private typealias Exponents = (lowest: Int64?, highest: Int64?, text: String)

  private static let exponent = Field(
    "exponent",
    FieldType<Exponents>.scalar(
      "an exponent or a bound", example: "1.0 +- 0.1",
      parse: { (text, _) throws(ScalarParseError) in try parseExponents(text) }, write: \.text),
    absent: .required(placeholder: (nil, nil, "")),
    "The expected slope of the figure on log-log axes, such as `1.0 +- 0.1` or `at most 0.3`.")
  private static let paper = Field.optional(
    "paper", FieldType<ScalingLaw.Growth>.keyword("curve", spelled: \.text), description: "none",
    "The growth that a paper states. Reports show it beside the fit.")

  private static let against = Field(
    "against", FieldType<String>.textWithMaxLength(1_000), absent: .required(placeholder: ""),
    "A field of `sweep:` whose values are counts, such as `n`.")
  private static let figures = Field(
    "figures",
    FieldType<[ScalingLaw]>.byFigure("a figure's growth", [exponent, paper]) { figure, reader in
      let exponents = reader[exponent]
      return ScalingLaw(
        figure: figure.name, unit: figure.unit.rawValue, lowest: exponents.lowest,
        highest: exponents.highest, paper: reader[paper])
    }, "{}", "The figures to fit, for each named case.")

  static let kind = FieldType<ScalingSettings>.mappingWithFields("scaling", [against, figures]) {
    let settings = ScalingSettings(against: $0[against], laws: $0[figures])
    if settings.laws.isEmpty, !$0.context.diagnostics.hasErrors {
      $0.context.report(
        .noEffect, $0.location(of: figures), "'scaling' has no figure to fit",
        hint:
          "write 'figures: {messages.sent: {exponent: 1.0 +- 0.1}}', or 'scaling: off' in a case")
    }
    return settings
  }

  private static func parseExponents(_ text: String) throws(ScalarParseError) -> Exponents {
    func parse(_ part: Substring, from lowest: Int64 = -100) throws(ScalarParseError) -> Int64 {
      let thousandths = QuantityKind(
        noun: "an exponent", baseUnit: "0.001", example: "1.0 +- 0.1",
        units: [.init("", numerator: 1_000)], range: lowest * 1_000...100_000,
        rangeText: "\(lowest) to 100")
      return try thousandths.parse(part.split(separator: " ").joined(separator: " "))
    }
    for (prefix, make) in ExpectationParser.comparisons where text.hasPrefix(prefix) {
      let value = try parse(text.dropFirst(prefix.count))
      return switch make(0) {
      case .atLeast: (value, nil, text)
      case .above: (value + 1, nil, text)
      case .atMost: (nil, value, text)
      case .below: (nil, value - 1, text)
      case .equal: (value, value, text)
      }
    }
    let parts = text.replacing("±", with: "+-")
      .split(separator: "+-", maxSplits: 1, omittingEmptySubsequences: false)
    let (value, tolerance) = (
      try parse(parts[0]), parts.count > 1 ? try parse(parts[1], from: 0) : 0
    )
    return (value - tolerance, value + tolerance, text)
  }
}
