import NocturneDeterminism
import NocturneOutcomes

extension PaperFigure.Mark {
  /// The mark in the words of reports.
  var text: String {
    switch self {
    case .chosen: "follows from inputs that we chose"
    case .emerges: "emerges"
    case .contradicted: "contradicted"
    }
  }
}

extension PaperFigureResult {
  /// The mark with its reason; INCONCLUSIVE or NOT CONFIRMED if the runs do not confirm it.
  var markText: String {
    if let confirmedMark { return "\(confirmedMark.text): \(figure.why)" }
    if check.isUndecided { return "INCONCLUSIVE: the run ended too early" }
    if check.value == nil { return "NOT CONFIRMED: the figure has no value" }
    return figure.mark == .contradicted
      ? "NOT CONFIRMED: the scenario expects every run to disagree with the paper"
      : "NOT CONFIRMED: the scenario expects every run to agree with the paper"
  }

  /// The paper's value beside the measured one.
  var comparisonText: String {
    let stated = (figure.quote.map { "'\($0)', which we read as " } ?? "") + check.expectedText
    return "\(figure.name): \(figure.source) says \(stated); the run gives \(check.valueText)"
  }

  /// The comparison and the mark.
  var sentence: String { "\(comparisonText); \(markText)" }
}

extension MetricCheckResult {
  var valueText: String {
    guard let value else { return hasFewSamples ? "unknown (too few samples)" : "none" }
    return (isLowerBound ? "≥ " : "") + NumberFormat.withUnit(value, unit: unit)
      + (isUndecided ? " so far" : "")
  }

  var expectedText: String { limit.text(unit: unit) }

  /// The same without trailing zeros, such as `≤ 500 ms`.
  var shortExpectedText: String {
    limit.text {
      unit == MetricUnit.microseconds.rawValue
        ? durationText(Ticks($0))
        : NumberFormat.withUnit($0, unit: unit).replacing(".000/s", with: "/s")
    }
  }

  /// The unmet expectation in a sentence, with advice if it is undecided.
  var missedSentence: String {
    let advice =
      switch (hasFewSamples, isUndecided) {
      case (true, true): " Send more requests, or run more seeds."
      case (true, false):
        limit.isUpper ? " Even a lower percentile misses that." : " No sample meets that."
      case (false, true):
        " Unfinished requests leave that inconclusive: let the run last longer than the load."
      case (false, false) where value == nil && name.hasSuffix("availability"):
        " It counts seconds, and there were requests for less than one."
      case (false, false) where limit == .equal(limit.expected, tolerance: 0) && unit == "us":
        value ?? .max < limit.expected ? " For an upper bound, write 'at most'." : ""
      case (false, false): ""
      }
    let place = seed.map { " in seed \($0)" } ?? ""
    return "\(name) is \(valueText)\(place), but the scenario expects \(expectedText).\(advice)"
  }
}

extension [MetricCheckResult] {
  /// The figures beside their expectations; empty without figures.
  ///
  /// In a search, a figure without a value is not known. In a run, it misses its expectation.
  func table(title: String, isOfSearch: Bool = false) -> [Block] {
    func isUnknown(_ figure: Element) -> Bool { isOfSearch && figure.value == nil }
    let columns: [Table.Column<Element>] = [
      .left("figure", \.name), .right("value") { isUnknown($0) ? "not known" : $0.valueText },
      .right("expected", \.expectedText),
      .left("met") { isUnknown($0) ? nil : $0.isMet ? "yes" : $0.isUndecided ? "undecided" : "NO" },
    ]
    return isEmpty ? [] : [.section(title, isOpen: !allSatisfy(\.isMet)) { Table(self, columns) }]
  }
}

extension MetricBound {
  func text(unit: String) -> String { text { NumberFormat.withUnit($0, unit: unit) } }

  fileprivate func text(_ format: (UInt64) -> String) -> String {
    let value = format(expected)
    return switch self {
    case .equal(_, 0): value
    case .equal(_, let tolerance): "\(value) ± \(format(tolerance))"
    case .atLeast: "≥ \(value)"
    case .atMost: "≤ \(value)"
    case .above: "> \(value)"
    case .below: "< \(value)"
    }
  }
}
