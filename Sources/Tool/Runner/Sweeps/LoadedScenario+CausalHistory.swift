package import NocturneKit
import Simulation
package import Outcomes
package import Reporting

extension LoadedScenario {
  /// Violations after this step get no causal history, because recording it takes too much memory.
  private static let maxExplainedStep: UInt64 = 500_000

  /// Adds the causal history to each unexpected violation, and optionally to expected violations.
  package func addCausalHistories(
    _ scenarioCase: ScenarioCase, _ report: inout CaseReport, includesExpected: Bool
  ) throws(RunFailure) {
    for index in report.properties.indices {
      let property = report.properties[index]
      guard property.verdict == .violated, includesExpected || !property.isExpected,
        let seed = property.firstSeed
      else { continue }
      report.properties[index].past = try causalHistory(scenarioCase, seed: seed, of: property.name)
    }
  }

  /// Returns space-time diagrams for up to three violations. Without any, returns one overview.
  package func diagrams(of report: RunReport) -> [(name: String, diagram: SpaceTimeDiagram)] {
    let ordered = report.cases.filter { !$0.isMet } + report.cases.filter(\.isMet)
    let violated = ordered.filter { $0.mainViolation != nil }.prefix(3)
    return (violated.isEmpty ? ordered.prefix(1) : violated).compactMap { item in
      guard let scenarioCase = cases.first(where: { $0.name == item.name }) else { return nil }
      guard var property = item.mainViolation, let seed = property.firstSeed else {
        return overviewDiagram(scenarioCase, seed: report.seeds.first).map { (item.name, $0) }
      }
      property.past =
        property.past ?? (try? causalHistory(scenarioCase, seed: seed, of: property.name))
      // Skip the diagram if this build does not reproduce the recorded violation.
      guard property.past?.events == property.result.violation?.step else { return nil }
      return SpaceTimeDiagram(property).map { (item.name, $0) }
    }
  }

  /// Returns a diagram of 32 events, starting at the first fault, or else at the first request.
  private func overviewDiagram(_ scenarioCase: ScenarioCase, seed: UInt64) -> SpaceTimeDiagram? {
    guard
      let all = try? run(
        scenarioCase, seed: seed, captured: 1..<20_001,
        until: scenarioCase.scenario.faultWindows.allSatisfy(\.isConstant) ? 500 : 20_000
      ).captured
    else { return nil }
    let start =
      all.firstIndex { ["cut", "crash", "pause"].contains($0.action) } ?? all.firstIndex {
        $0.action == "client"
      } ?? 0
    let shown = Array(all[start...].prefix(32))
    return SpaceTimeDiagram(
      shown, caption: "A window of seed \(seed): steps \(start + 1) to \(start + shown.count).")
  }

  /// Returns the causal history of a violation; nil if there is none, or it comes too late.
  ///
  /// The seed runs twice: to find the causal events, and then to capture their state changes.
  private func causalHistory(
    _ scenarioCase: ScenarioCase, seed: UInt64, of property: String
  ) throws(RunFailure) -> CausalPast? {
    var request = RunRequest(
      seed: seed, crypto: cryptoMode(of: scenarioCase.scenario), captured: 1..<Self.maxExplainedStep
    )
    request.property = property
    request.isJournalled = true
    request.keptEvents = []
    let first = try run(scenarioCase, request)
    guard let violation = first.record.properties.first?.result.violation,
      violation.step < Self.maxExplainedStep, let history = first.journal?.history
    else { return nil }
    let wanted = CausalPast.eventsToTrace(history, violation)
    request.keptEvents = wanted.events
    let second = try run(scenarioCase, request)
    return CausalPast(second.captured, violation, older: wanted.older)
  }
}
