/// The verdicts and metric values that a scenario expects of one case.
public struct CaseExpectations: Sendable {
  /// Properties that are not listed get ``VerdictExpectation/implicit``.
  public var properties: [(name: String, expectation: VerdictExpectation)] = []
  /// The bound on each metric, and the unit of the bound.
  public var figures: [(name: String, unit: String, limit: MetricBound)] = []
  /// The figures that a paper states.
  public var paper: [PaperFigure] = []

  public init() {}

  public func expectedVerdict(_ name: String) -> VerdictExpectation {
    properties.first { $0.name == name }?.expectation
      ?? (name.hasPrefix(SpecResult.propertyPrefix) ? .implicitForSpec : .implicit)
  }
}
