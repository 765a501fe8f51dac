import NocturneKit
import NocturneOutcomes
import NocturneSimulation

// The evidence that a hunt needs for a case, and what a run adds to it.
extension HuntedCase {
  /// Returns nil if the run is no evidence for the case.
  func account(of run: Run) -> CaseAccount? {
    guard var record = run.evidence else { return nil }
    let hasAddedTwin =
      run.scenario?.faultPlan.twins.count ?? 0 > scenarioCase.scenario.faultPlan.twins.count
    // Only the scenario's own faults must act.
    record.listedFaults = listedFaults.compactMap { own in
      // That twin may have acted for an attacker that cannot.
      let isDoubtful = hasAddedTwin && own.path.hasPrefix("byzantine") && !own.isInjected
      return record.listedFaults.first(where: own.isSameEntry).map {
        ListedFault(
          own.name, kind: own.kind, path: own.path, isInjected: $0.isInjected && !isDoubtful)
      }
    }
    return CaseAccount(record)
  }

  func demand(of property: String) -> ProgressDemand { demands[property] ?? .none }

  /// Chooses the event that shows best that the system works, and says it in words.
  func findSignOfService() -> (sign: SignOfService, text: String)? {
    let scenario = scenarioCase.scenario
    if scenario.awaitsAnswers { return (.success, "the first success") }
    func sign(of goals: [[String]]) -> (sign: SignOfService, text: String)? {
      let facts = schema.emittedFacts
      let labels = goals.map { names in facts.indices.filter { names.contains(facts[$0]) } }
        .filter { !$0.isEmpty }.withoutDuplicates
      let words = labels.map {
        "the first " + $0.map { "'\(facts[$0])'" }.joined(separator: " or ")
      }
      return labels.isEmpty
        ? nil : (.facts(labels.map { $0.map { UInt8($0) } }), words.joined(separator: " and "))
    }
    let mustHold = scenario.properties.filter { name in
      !scenario.mayStayOpen(name) && !scenario.allows(.violated, for: name)
        && !scenario.allows(.presumablyViolated, for: name)
    }
    // A formula that only a fault exercises cannot say when the system begins to work.
    let goals = mustHold.filter { !profile.vacuous.contains($0) }.map {
      demand(of: $0).awaitedFacts
    }
    let anyGoal = mustHold.flatMap { demand(of: $0).awaitedFacts }
    if let awaited = sign(of: goals) ?? sign(of: [anyGoal]) { return awaited }
    let connects = profile.sightings.contains {
      $0.kind == .connection && scenario.demands.requires($0)
    }
    return connects
      ? (.connection, "the first connection of a client")
      : sign(of: scenario.roles.compactMap(\.value.awaitedFact).map { [$0] })
  }

  /// - Parameter afterKnownPanics: Whether a known panic may have kept runs from checking anything.
  /// - Parameter hasFoundBug: Whether the hunt has failed, and so may have ended before any fault.
  func gaps(in account: CaseAccount, afterKnownPanics: Bool, hasFoundBug: Bool) -> [Requirement] {
    let scenario = scenarioCase.scenario
    var demands = scenario.demandsOnHunt
    demands.requiresAnyFault = scenario.requiresCoverage && !hasFoundBug
    demands.signOfService = service?.text
    // `--spec` takes every module of a system, and a scenario need not reach them all.
    if !specs.contains(where: account.exercised.contains) {
      demands.properties += specs.filter { !scenario.mayStayOpen($0) }
    }
    demands.properties = demands.properties.withoutDuplicates.filter { !leftOut.contains($0) }
    let checked = scenario.properties.filter { !leftOut.contains($0) }
    demands.progress = checked.filter { demand(of: $0).isLiveness }
    if afterKnownPanics {
      demands.hiddenByKnownPanics = (checked + specs).withoutDuplicates.filter {
        !scenario.mayStayOpen($0)
      }
    }
    return account.gaps(against: demands)
  }
}
