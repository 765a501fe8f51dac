import NocturneTemporalLogic

/// The verdicts and metric values that a scenario expects of one case.
package struct CaseExpectations: Sendable {
  /// Properties that are not listed get ``VerdictExpectation/implicit``.
  package var properties: [(name: String, expectation: VerdictExpectation)] = []
  /// The bound on each metric, and the unit of the bound.
  package var figures: [(name: String, unit: String, limit: MetricBound)] = []
  /// The figures that a paper states.
  package var paper: [PaperFigure] = []
  /// The properties that some seed must exercise, unless they have an expectation.
  package var exercised: [String] = []
  /// Whether some seed must inject each listed fault, unless a figure of its kind may be 0.
  package var requiresFaults = false
  /// The number of a file's events that must have an outcome in each run, unless a figure says how
  /// many requests complete, or a violation is expected.
  package var events = 0
  /// Whether clients that repeat their events must come to the last one, with the same exceptions.
  package var requiresAllEvents = false
  /// The reasons why no seed can check what the scenario asks for.
  package var gaps: [Requirement] = []

  package init() {}

  package func expectedVerdict(_ name: String) -> VerdictExpectation {
    properties.first { $0.name == name }?.expectation
      ?? .byDefault(for: name, isNamed: exercised.contains(name))
  }

  /// Returns everything that the runs have left unchecked, apart from properties and figures.
  package func gaps(in measured: Measurements, runs: UInt64) -> [Requirement] {
    let required = measured.listedFaults.filter { fault in
      requiresFaults
        && !figures.contains { $0.name.hasPrefix("faults.\(fault.kind).") && $0.limit.isMet(by: 0) }
    }
    return gaps + required.compactMap { $0.gap(after: runs) } + lostEvents(in: measured, runs: runs)
  }

  private func lostEvents(in measured: Measurements, runs: UInt64) -> [Requirement] {
    let due = UInt64(events) * runs
    let answered = measured.load.completed + measured.load.rejected
    let unreached = requiresAllEvents ? measured.unreachedEvents : 0
    guard answered < due || unreached > 0, !figures.contains(where: { $0.name == "completed" }),
      !properties.contains(where: { $0.expectation.verdicts.contains(.violated) })
    else { return [] }
    if unreached > 0 {
      if properties.contains(where: { $0.expectation.verdicts == [.presumablyViolated] }) {
        return []
      }
      let reason =
        "the load ended before the last events of the file (\(unreached) without an outcome); "
        + "raise 'duration' or the load, or expect a number of 'completed'"
      return [Requirement("events", uncheckedBecause: reason)]
    }
    let cause =
      measured.load.missed > 0
      ? "a client was down"
      : "raise 'duration' or 'clients.lanes', or expect a number of 'completed'"
    return [
      Requirement(
        "events", uncheckedBecause: "\(due - answered) of \(due) events have no outcome; \(cause)")
    ]
  }
}
