import NocturneOutcomes

/// The section `scaling:`: the growth of figures over a sweep.
package struct ScalingSettings: Equatable, Sendable {
  /// The swept field, as `sweep:` or the names of the cases write it.
  package var against = ""
  private var figures = Verbatim<[ScalingLaw]>([])

  /// The expected growth of each figure.
  package var laws: [ScalingLaw] { figures.value }

  static let type = FieldType.mapping("scaling", Self()) {
    Field("against", \.against, .textWithMaxLength(1_000), .required)
      .about("A field of `sweep:` whose values are counts, such as `n`.")
    Field(
      "figures", \.figures,
      .byFigure(ExpectedGrowth.type) { figure, growth, _ in
        ScalingLaw(
          figure: figure.name, unit: figure.unit.rawValue, lowest: growth.exponents.lowest,
          highest: growth.exponents.highest, paper: growth.paper)
      }
    )
    .about("The figures to fit, for each named case.")
  } check: { scaling, section in
    guard scaling.laws.isEmpty, !section.context.hasErrors else { return }
    section.report(
      .noEffect, at: \.figures, "'scaling' has no figure to fit",
      hint: "write 'figures: {messages.sent: {exponent: 1.0 +- 0.1}}', or 'scaling: off' in a case")
  }
}

/// An entry of `scaling: figures:`.
private struct ExpectedGrowth: Equatable {
  /// The lowest and the highest exponent, in thousandths.
  struct Exponents: Equatable {
    var lowest, highest: Int64?
    var text = ""
  }

  var exponents = Exponents()
  var paper: ScalingLaw.Growth?

  static let type = FieldType.mapping("a figure's growth", Self()) {
    Field(
      "exponent", \.exponents,
      .scalar(
        "an exponent or a bound", example: "1.0 +- 0.1",
        parse: { (text, _) throws(ScalarParseError) in try parseExponents(text) }, write: \.text),
      .required
    )
    .about(
      "The expected slope of the figure on log-log axes, such as `1.0 +- 0.1` or `at most 0.3`.")
    Field("paper", \.paper, .keyword("curve", spelled: \.text), ifNil: "none")
      .about("The growth that a paper states. Reports show it beside the fit.")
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
      case .atLeast: Exponents(lowest: value, highest: nil, text: text)
      case .above: Exponents(lowest: value + 1, highest: nil, text: text)
      case .atMost: Exponents(lowest: nil, highest: value, text: text)
      case .below: Exponents(lowest: nil, highest: value - 1, text: text)
      case .equal: Exponents(lowest: value, highest: value, text: text)
      }
    }
    let parts = text.replacing("±", with: "+-")
      .split(separator: "+-", maxSplits: 1, omittingEmptySubsequences: false)
    let value = try parse(parts[0])
    let tolerance = parts.count > 1 ? try parse(parts[1], from: 0) : 0
    return Exponents(lowest: value - tolerance, highest: value + tolerance, text: text)
  }
}

/// The place of a case on the curves of `scaling:`.
package struct ScalingPosition: Sendable {
  /// The name of the case without the swept size.
  package let curve: String
  /// The value of the swept field.
  package let size: UInt64
}
