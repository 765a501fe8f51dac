public import Determinism
import Machine

/// One figure that the scenario expects.
@Canonical
public struct FigureSummary: Canonical {
  /// The figure, such as `visible.p50`.
  public var name: String
  /// Its unit: `us`, `count`, `perSecondMilli`, `bytes`.
  public var unit: String
  /// The value, rounded to a whole number; nil when the runs give none.
  public var value: UInt64?
  /// The values that are expected.
  public var limit: FigureLimit
  /// Whether the value is one of them.
  public var isMet: Bool
  /// Whether unfinished requests make the value a lower bound.
  public var isLowerBound = false
  /// Whether unfinished requests, too few samples or a limit leave the expectation undecided.
  public var isUndecided = false
  /// Whether it is a percentile with too few samples for a value. The minimum and the maximum then bound it.
  public var hasFewSamples = false

  /// A figure beside its expectation.
  public init(name: String, unit: String, value: UInt64?, limit: FigureLimit, isMet: Bool) {
    self.name = name
    self.unit = unit
    self.value = value
    self.limit = limit
    self.isMet = isMet
  }

  /// A figure of a case beside its expectation; the unit is the one to name when the case has no such figure.
  public init(name: String, unit: String, limit: FigureLimit, in report: CaseReport) {
    let figure = report.figure(name)
    self.init(
      name: name, unit: figure?.unit.rawValue ?? unit, value: figure?.value, limit: limit,
      isMet: figure?.meets(limit) ?? false)
    isLowerBound = figure?.ceiling != nil
    isUndecided = figure?.leavesOpen(limit) ?? false
    let parts = name.split(separator: ".").map(String.init)
    if figure == nil, parts.count == 2, LatencyRecord.figureNames.contains(parts[1]),
      var range = report.figure(parts[0] + ".min"), let most = report.figure(parts[0] + ".max")
    {
      range.ceiling = most.ceiling ?? most.value
      (isMet, isUndecided, hasFewSamples) = (range.meets(limit), range.leavesOpen(limit), true)
    }
    // In a run that was cut short, a count is a lower bound, and other figures can still move either way.
    if report.limit != nil, figure?.unit != .count || !limit.isMet(by: .max) {
      (isMet, isUndecided) = (false, true)
    }
  }
}
