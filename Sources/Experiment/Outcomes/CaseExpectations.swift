import NocturneTemporalLogic

/// The verdicts and metric values that a scenario expects of one case.
package struct CaseExpectations: Sendable {
  /// Properties that are not listed get ``VerdictExpectation/implicit``.
  package var properties: [(name: String, expectation: VerdictExpectation)] = []
  /// The bound on each metric, and the unit of the bound.
  package var figures: [(name: String, unit: String, limit: MetricBound)] = []
  /// The figures that a paper states.
  package var paper: [PaperFigure] = []
  package var demands = CaseDemands()

  package init() {}

  package func expectedVerdict(_ name: String) -> VerdictExpectation {
    properties.first { $0.name == name }?.expectation
      ?? .byDefault(for: name, isNamed: demands.properties.contains(name))
  }
}
