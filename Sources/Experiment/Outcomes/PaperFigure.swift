import NocturneDeterminism

/// A figure that a paper states, with the mark that a scenario gives it.
@Canonical
package struct PaperFigure: Canonical {
  /// The relation between the paper's figure and a run.
  @Canonical
  package enum Mark: CaseIterable, Canonical {
    /// The run agrees with the paper, because the scenario's inputs were chosen to give the figure.
    case chosen
    /// The run agrees with the paper, and no input was chosen for that.
    case emerges
    /// The run disagrees with the paper.
    case contradicted
  }

  /// The name of the metric, such as `visible.p50`.
  package var name: String
  /// The raw value of a ``MetricUnit``.
  package var unit: String
  /// The values that agree with the paper.
  package var says: MetricBound
  /// The place in the paper, such as `FLATNET 4.1`.
  package var source: String
  /// The mark that the scenario declares. The runs may not confirm it.
  /// The paper's own words, if `says` is derived from them.
  package var quote: String?
  package var mark: Mark
  /// The reason for the mark.
  package var why: String

  package init(
    name: String, unit: String, says: MetricBound, source: String, quote: String?, mark: Mark,
    why: String
  ) {
    self.name = name
    self.unit = unit
    self.says = says
    self.source = source
    self.quote = quote
    self.mark = mark
    self.why = why
  }

  /// Compares the figure with a case. The result is met if the case confirms the mark.
  ///
  /// A contradiction needs as much evidence as an agreement. If each seed has its own value, all
  /// must be on the same side of `says`. A figure without a value confirms no mark.
  func check(in report: CaseReport) -> MetricCheckResult {
    func compare(_ limit: MetricBound) -> MetricCheckResult {
      MetricCheckResult(name: name, unit: unit, limit: limit, in: report)
    }
    var result = compare(says)
    if mark == .contradicted {
      let sides = says.complement.map(compare)
      result = sides.first(where: \.isMet) ?? sides.first(where: \.isUndecided) ?? sides[0]
      result.limit = says
    }
    if result.value == nil {
      result.isMet = false
      result.isUndecided = report.limit != nil
    }
    return result
  }
}

/// A paper's figure, compared with the runs of a case.
@Canonical
package struct PaperFigureResult: Canonical {
  /// The figure as the scenario declares it.
  package var figure: PaperFigure
  /// The measured value, and whether it confirms the mark.
  package var check: MetricCheckResult

  /// The mark; nil unless the runs confirm it.
  package var confirmedMark: PaperFigure.Mark? { check.isMet ? figure.mark : nil }
}

extension MetricBound {
  /// The one or two bounds that together allow exactly the values that this bound excludes.
  fileprivate var complement: [MetricBound] {
    switch self {
    case .equal(let value, let tolerance):
      [.above(value + tolerance)] + (value > tolerance ? [.below(value - tolerance)] : [])
    case .atLeast(let value): [.below(value)]
    case .atMost(let value): [.above(value)]
    case .above(let value): [.atMost(value)]
    case .below(let value): [.atLeast(value)]
    }
  }
}
