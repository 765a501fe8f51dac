import Scenarios

/// Searches other seeds for a run that violates the same property with fewer faults.
///
/// Removing a fault changes a seed's whole run, so an unnecessary fault can seem necessary. This
/// search tries the scenario with no fault or one fault. It also tries lossy links, because a
/// schedule can express loss without a fault.
struct FewerFaultsSearch {
  /// The documents to try, those with the fewest faults first.
  private let documents: [ScenarioDocument]

  /// The number of seeds per document.
  private static let seeds: UInt64 = 24
  private static let losses = ["10 %", "30 %"]

  /// Prepares variants of the unscripted `document` with fewer than `limit` faults.
  ///
  /// - Parameter addsLoss: Whether to try lossy links too.
  init(of document: ScenarioDocument, below limit: Int, addsLoss: Bool = true) {
    let faults = document.faults
    // Keep no fault, or one. The reverse order prefers a crash to a Byzantine node.
    let kept = [nil] + (limit > 1 ? faults.reversed().map(Optional.some) : [])
    documents = kept.flatMap { fault in
      var reduced = document
      reduced.removeFaults(faults.filter { $0 != fault })
      return [reduced]
        + (addsLoss ? Self.losses : []).map { loss in
          var lossy = reduced
          lossy.setField("links", "{default: {delay: {uniform: [1 ms, 10 ms]}, loss: \(loss)}}")
          return lossy
        }
    }
  }

  /// Returns the first run that violates the property.
  func findFailingRun(_ runner: inout CandidateRunner) -> FailingRun? {
    for document in documents {
      guard let scenario = CandidateRunner.parseScenario(document, runner.systems) else { continue }
      for seed in 1...Self.seeds where runner.canContinue {
        runner.seed = seed
        if let run = runner.reproduceFailure(document, scenario, nil) { return run }
      }
    }
    return nil
  }
}
