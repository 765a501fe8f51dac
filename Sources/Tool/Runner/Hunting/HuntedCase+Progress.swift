import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

// The simulator decides progress. A hunt only chooses whether a run has a liveness phase.
extension HuntedCase {
  /// Whether the hunt adds `RequestsAnswered` to a run.
  func awaitsAnswers(in scenario: Scenario) -> Bool {
    demandsAnswers && !scenario.excusesProgress
      && schema.isPropertyApplicable(RequestWaits.property, scenario.parameters, scenario.cluster)
  }

  /// Takes the demands of progress from a run whose added faults are among those beside which the
  /// system claims only safety. A formula that names `crashed` says itself what it expects then.
  ///
  /// - Returns: The formulas that stay for their safety, and whose stalls do not count.
  func excuseProgress(in scenario: inout Scenario, addedTo written: Scenario) -> [String] {
    guard scenario.excusesProgress, !written.excusesProgress else { return [] }
    func isExcused(_ demand: ProgressDemand) -> Bool { demand.isLiveness && !demand.namesCrashed }
    scenario = keeping(in: scenario) { !isExcused($0) || $0.hasSafetyPart }
    return scenario.properties.filter { isExcused(demand(of: $0)) }
  }

  /// Returns the scenario with only those of its properties whose demands pass a test.
  func keeping(in scenario: Scenario, where isKept: (ProgressDemand) -> Bool) -> Scenario {
    var edited = scenario
    edited.chosenProperties = scenario.properties.filter { isKept(demand(of: $0)) }
    edited.asksForCoverage = false
    return (try? edited.validated()) ?? scenario
  }

  /// Makes a run that demands progress.
  func runWithProgress(
    _ scenario: Scenario, _ recipe: HuntRecipe, simulate: (Scenario) -> Run
  ) -> Run {
    let checked = scenario.properties.compactMap { demands[$0] }
    let needsPhase = checked.contains { $0.awaitsHealing || recipe.endsFaults && $0.isLiveness }
    guard scenario.liveness == nil, needsPhase || awaitsAnswers(in: scenario) else {
      return simulate(scenario)
    }
    if !recipe.endsFaults {
      // The scenario's progress is due without any help. Only a formula that names `healed` needs
      // the phase. So do unanswered requests, because the scenario's faults may never end.
      var plain = simulate(scenario)
      let hasOpenRequests = demandsAnswers && plain.excuseUnansweredRequests()
      guard needsPhase || hasOpenRequests, !plain.hasNewSymptom, plain.undecided.isEmpty,
        let healed = addingPhase(to: scenario, recipe)
      else { return plain }
      var run = doubtingEndOfPartition(simulate(healed))
      // Only its needs show whether a failure with a known symptom is that bug.
      let found = run.failures.filter(\.isAlone).map(\.property)
      run.failures += plain.failures.filter { !found.contains($0.property) }
      return run
    }
    if let healed = addingPhase(to: scenario, recipe) {
      return doubtingEndOfPartition(simulate(healed))
    }
    var short = scenario
    short.settle = 1
    var run = simulate(short)
    run.undemanded = run.failures.filter { $0.verdict == .presumablyViolated }.map(\.property)
    run.failures.removeAll { $0.verdict == .presumablyViolated }
    run.undecided = []
    run.record?.measured.progress = nil
    return run
  }

  /// Returns nil if no liveness phase is possible.
  private func addingPhase(to scenario: Scenario, _ recipe: HuntRecipe) -> Scenario? {
    // The system's own deadline does not allow for the delays and timeouts of a calm run.
    let liftsDeadline = recipe.strategy == .calm && schema.implements.contains(.deadline)
    let healed = try? scenario.addingLivenessPhase(
      deadline: liftsDeadline ? scenario.timeBeyondBound : nil)
    guard scenario.properties.contains(where: { demands[$0]?.needsLivenessPhase == true }),
      healed?.liveness?.after == scenario.duration
    else { return healed }
    // A formula about `healed` would otherwise see that fact for only one instant.
    return healed?.lasting(until: scenario.duration + scenarioCase.scenario.duration - Ticks(1))
  }

  /// An added liveness phase ends every partition, but a property may rely on a permanent one.
  private func doubtingEndOfPartition(_ run: Run) -> Run {
    guard !run.failures.isEmpty, scenarioCase.scenario.staysPartitioned,
      let healing = run.scenario?.liveness?.after
    else { return run }
    let late = run.failures.map(\.property).filter {
      guard let result = run.result(of: $0), result.verdict != .inconclusive else { return false }
      return result.violation?.microseconds ?? result.pendingSince ?? .max >= healing.microseconds
    }
    var run = run
    run.failures.removeAll { late.contains($0.property) }
    run.doubt = late.first.map {
      let reason = "\($0) fails after the hunt has ended the permanent partition"
      return Requirement($0, uncheckedBecause: reason + "; add 'liveness:' if it may end")
    }
    return run
  }
}
