import NocturneKit

/// Searches other seeds for a run that violates the same property with fewer faults.
///
/// Removing a fault changes a seed's whole run, so an unnecessary fault can seem necessary. This
/// search tries the scenario with no fault or one fault. It also tries lossy links, because a
/// schedule can express loss without a fault.
struct FewerFaultsSearch {
  /// The scenarios to try, those with the fewest faults first.
  private let scenarios: [Scenario]

  /// The number of seeds per scenario.
  static let seeds = 24
  private static let delay = (try? Sampler.uniform(low: 1_000, high: 10_000)).map {
    Delay("{uniform: [1 ms, 10 ms]}", $0)
  }

  /// Prepares variants of the unscripted `scenario` with fewer than `limit` faults.
  ///
  /// - Parameter addsLoss: Whether to try lossy links too.
  init(of scenario: Scenario, below limit: Int, addsLoss: Bool = true) {
    // Keep no fault, or one. The reverse order prefers a crash to a Byzantine node.
    let kept = [nil] + (0..<(limit > 1 ? scenario.faultCount : 0)).reversed().map(Optional.some)
    scenarios = kept.flatMap { fault in
      var reduced = scenario
      reduced.keepOnlyFault(fault)
      return [reduced]
        + (addsLoss ? [10, 30] : []).map { percent in
          var lossy = reduced
          lossy.keepOnlyOrderOfLinks()
          lossy.defaultLink.delay = Self.delay
          lossy.add(lossy.faultOfDefaultLink(.loss(Probability(percent: percent))))
          return lossy
        }
    }
  }

  /// Returns the first run that violates the property.
  func findFailingRun(_ runner: inout CandidateRunner) -> FailingRun? {
    for edited in scenarios where runner.rerunner.canContinue {
      guard let scenario = try? edited.reloaded(),
        let run = runner.reproduceFailure(scenario, nil, seeds: Array(1...UInt64(Self.seeds)))
      else { continue }
      return run
    }
    return nil
  }
}
