import NocturneKit
import NocturneHost
import NocturneSimulation
import NocturneOutcomes
import NocturneReporting

extension LoadedScenario {
  /// Violations after this step get no causal history, because recording it takes too much memory.
  private static let maxExplainedStep: UInt64 = 500_000
  /// The most steps of a long history, and of the page of `replay`.
  package static let maxTracedSteps = 10_000

  /// Adds a short causal history to the first unexpected violation, and the cause of a stall.
  ///
  /// With `includesExpected`, an expected violation counts too. With `isLong`, each such violation
  /// gets its whole history.
  package func addCausalHistories(
    _ scenarioCase: ScenarioCase, _ report: inout CaseReport, includesExpected: Bool,
    isLong: Bool = false
  ) throws(RunFailure) {
    if Interrupt.isRequested { return }
    if let failure = report.mainFailure, !failure.isExpected, let seed = failure.firstSeed {
      report.faultScope.causeOfStall = causeOfStall(failure.name, in: scenarioCase, seed: seed)
    }
    let main = report.mainViolation?.name
    for (index, property) in report.properties.enumerated() where isLong || property.name == main {
      guard property.verdict == .violated, includesExpected || !property.isExpected,
        let seed = property.firstSeed
      else { continue }
      report.properties[index].past = try causalHistory(
        scenarioCase, seed: seed, of: property.name, isLong: isLong)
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
    _ scenarioCase: ScenarioCase, seed: UInt64, of property: String, isLong: Bool = false
  ) throws(RunFailure) -> CausalPast? {
    var request = makeTraceRequest(scenarioCase, seed: seed, property)
    request.goal = .knownViolation
    let first = try runUpToTrap(scenarioCase, request).outcome
    guard let violation = first.record.properties.first?.result.violation,
      let history = first.journal?.history, first.narration == nil
    else { return nil }
    if request.keptEvents == nil {
      return ServerLog.past(first.captured, of: violation, isLong: isLong)
    }
    // Some of the traced events had no effect, and are not shown.
    let traced = isLong ? Self.maxTracedSteps : 3 * CausalPast.maxSteps
    let wanted = CausalPast.eventsToTrace(history, violation, atMost: traced)
    request.keptEvents = wanted.events
    return CausalPast(
      try runUpToTrap(scenarioCase, request).outcome.captured, violation, older: wanted.older,
      maxSteps: isLong ? traced : CausalPast.maxSteps)
  }

  /// A run that records the causes of all events until a violation, and traces none of them yet.
  func makeTraceRequest(_ scenarioCase: ScenarioCase, seed: UInt64, _ property: String)
    -> RunRequest
  {
    var request = RunRequest(
      seed: seed, crypto: cryptoMode(of: scenarioCase.scenario), captured: 1..<Self.maxExplainedStep
    )
    request.property = property
    request.isJournalled = true
    request.keptEvents = []
    // The logs of whole servers say more than their packets, and need every event.
    if !scenarioCase.scenario.roles.isEmpty { request.keptEvents = nil }
    request.maxEvents = Self.maxExplainedStep - 1
    return request
  }
}
