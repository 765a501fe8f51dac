/// The verdicts and figures that a scenario expects of one case.
public struct CaseExpectations: Sendable {
  /// Properties that are not listed get ``VerdictExpectation/implicit``.
  public var properties: [(name: String, expectation: VerdictExpectation)] = []
  /// The limit on each figure, and the unit of the limit.
  public var figures: [(name: String, unit: String, limit: FigureLimit)] = []

  public init() {}

  public func expectation(_ name: String) -> VerdictExpectation {
    properties.first { $0.name == name }?.expectation ?? .implicit
  }
}
