import NocturneKit
import NocturneOutcomes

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

  /// - Parameter afterKnownPanics: Whether a known panic may have kept runs from checking anything.
  func gaps(in account: CaseAccount, afterKnownPanics: Bool) -> [Requirement] {
    let scenario = scenarioCase.scenario
    var demands = scenario.demandsOnHunt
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
