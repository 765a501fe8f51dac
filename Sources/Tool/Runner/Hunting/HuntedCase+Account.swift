import NocturneKit
import NocturneOutcomes

// The evidence that a hunt needs for a case, and what a run adds to it.
extension HuntedCase {
  /// Returns nil if the run is no evidence for the case.
  func account(of run: Run) -> CaseAccount? {
    guard var record = run.evidence else { return nil }
    // Only the scenario's own faults must act.
    record.listedFaults = listedFaults.compactMap { own in
      record.listedFaults.first(where: own.isSameEntry).map {
        ListedFault(own.name, kind: own.kind, path: own.path, isInjected: $0.isInjected)
      }
    }
    return CaseAccount(record)
  }

  func demand(of property: String) -> ProgressDemand { demands[property] ?? .none }

  /// - Parameter afterKnownPanics: Whether a known panic may have kept runs from checking anything.
  func gaps(in account: CaseAccount, afterKnownPanics: Bool) -> [Requirement] {
    let scenario = scenarioCase.scenario
    var demands = scenario.demands
    demands.events?.areDueInEachRun = false
    // A hunt checks no figure, so an expectation cannot stand in for a property.
    demands.requiresAnyProperty =
      scenario.requiresCoverage && !scenario.properties.contains(where: scenario.mayStayOpen)
    // `--spec` takes every module of a system, and a scenario need not reach them all.
    if !specs.contains(where: account.exercised.contains) {
      demands.properties += specs.filter { !scenario.mayStayOpen($0) }
    }
    demands.properties = demands.properties.withoutDuplicates.filter { !leftOut.contains($0) }
    let checked = scenario.properties.filter { !leftOut.contains($0) }
    let hidden = (checked + specs).withoutDuplicates.filter {
      afterKnownPanics && !account.exercised.contains($0) && !scenario.mayStayOpen($0)
    }
    let progress = checked.filter { demand(of: $0).isLiveness }
    let lacksProgress =
      account.runs > 0 && !progress.isEmpty && !progress.contains(where: account.hasDecided)
    return hidden.map {
      Requirement($0, uncheckedBecause: "no run without a known panic has checked \($0)")
    }
      + (lacksProgress
        ? [
          Requirement("progress", uncheckedBecause: "no run that demands progress came to its end")
        ]
        : [])
      + account.gaps(against: demands).filter {
        !hidden.contains($0.subject) && !(lacksProgress && progress.contains($0.subject))
      }
  }
}
