import Outcomes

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
  var statedText: String {
    (figure.quote.map { "'\($0)', which we read as " } ?? "")
      + TextReport.formatExpectedRange(check)
  }
  var measuredText: String { TextReport.formatMetricValue(check) }

  /// The mark with its reason; UNDECIDED or NOT CONFIRMED if the runs do not confirm it.
  var markText: String {
    if let confirmedMark { return "\(confirmedMark.text): \(figure.why)" }
    if check.isUndecided { return "UNDECIDED: the run ended too early" }
    if check.value == nil { return "NOT CONFIRMED: the figure has no value" }
    return figure.mark == .contradicted
      ? "NOT CONFIRMED: the scenario expects every run to disagree with the paper"
      : "NOT CONFIRMED: the scenario expects every run to agree with the paper"
  }

  /// The paper's value beside the measured one.
  var comparisonText: String {
    "\(figure.name): \(figure.source) says \(statedText); the run gives \(measuredText)"
  }

  /// The comparison and the mark.
  var sentence: String { "\(comparisonText); \(markText)" }
}

extension CaseReport {
  /// The sentences about marks that the runs do not confirm.
  var unconfirmedMarkTexts: [String] { paper.filter { !$0.check.isMet }.map(\.sentence) }
}

extension TextReport {
  mutating func appendPaperFigures(_ item: CaseReport) {
    if item.paper.isEmpty { return }
    appendLines(["", "The paper's figures"])
    for result in item.paper {
      appendLines(Text.wrapped(result.comparisonText, indent: 2, hanging: 6))
      appendLines(Text.wrapped(result.markText, indent: 4, hanging: 6))
    }
  }
}
