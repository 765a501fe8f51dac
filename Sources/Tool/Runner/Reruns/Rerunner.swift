import NocturneHost
import NocturneKit
import NocturneOutcomes

/// Runs a failure again: with a changed scenario, with other seeds, or from its saved file.
struct Rerunner {
  /// A run without an outcome, because a node has trapped or the user's program has failed.
  struct BrokenRun {
    let scenario: Scenario
    let request: RunRequest
    /// Nil after a trap.
    let error: RunError?
  }

  let system: SystemEntry
  /// Identifies the runs after a trap.
  let label: String
  /// The number of threads. The results do not depend on it.
  var jobs = 1
  /// A search ends when ``count`` reaches this.
  var maxRuns = Int.max
  /// A search ends when ``work`` reaches this.
  var maxWork = UInt64.max
  /// If false, a broken run only counts as one that does not show the failure.
  var endsAtBrokenRun = true
  var isStopped: () -> Bool = { Interrupt.isRequested }
  /// Called once for each run of a search.
  var advance: () -> Void = {}
  /// The number of runs in all searches.
  var count = 0
  /// Their cost, in events.
  private(set) var work: UInt64 = 0
  private(set) var brokenRun: BrokenRun?

  init(_ system: SystemEntry, label: String) {
    self.system = system
    self.label = label
  }

  var canContinue: Bool { count < maxRuns && work < maxWork && brokenRun == nil && !isStopped() }

  /// Makes one run outside a search. Returns nil if it is broken.
  ///
  /// - Parameter purpose: Distinguishes it from other such runs after a trap.
  func run(_ scenario: Scenario, _ request: RunRequest, for purpose: String) -> RunOutcome? {
    let label = "\(label), \(purpose) after \(count)"
    return try? system.runUnlessItTraps(scenario, request, label: label)?.get()
  }

  /// Runs one seed after another, and returns the first value that `read` makes of an outcome.
  ///
  /// The first seed runs even if the budget is used up.
  mutating func search<Value>(
    _ scenario: Scenario, _ request: RunRequest, seeds: [UInt64], _ read: (RunOutcome) -> Value?
  ) -> Value? {
    var done = 0
    while done < seeds.count, done == 0 || canContinue {
      // The first batches are small, because most searches end early.
      let size = jobs == 1 ? 1 : min(max(done, 1), jobs * 4)
      let requests = seeds[done...].prefix(size).map(request.with)
      for (request, result) in zip(requests, results(of: requests, in: scenario)) {
        done += 1
        count += 1
        advance()
        switch result {
        case .success(let outcome):
          if outcome.record.isSpoiledByInterrupt { return nil }
          work += outcome.record.work(in: system.schema)
          if let value = read(outcome) { return value }
        case .failure(.schedule): break
        case .failure(.child), nil:
          guard endsAtBrokenRun else { break }
          if Interrupt.isRequested { return nil }
          brokenRun = BrokenRun(scenario: scenario, request: request, error: result?.error)
          return nil
        }
      }
      if Interrupt.isRequested { break }
    }
    return nil
  }

  /// Returns the run of the first seed that shows the symptom. Only its property is checked.
  mutating func find(
    _ symptom: Symptom, in scenario: Scenario, _ request: RunRequest, seeds: [UInt64],
    where isWanted: (FailingRun) -> Bool = { _ in true }
  ) -> FailingRun? {
    search(scenario, request.looking(for: symptom), seeds: seeds) { outcome in
      FailingRun(scenario, outcome, showing: symptom).flatMap { isWanted($0) ? $0 : nil }
    }
  }

  private func results(of requests: [RunRequest], in scenario: Scenario)
    -> [Result<RunOutcome, RunError>?]
  {
    let run: @Sendable (Int) -> Result<RunOutcome, RunError>? = { [system, label, count] index in
      let label = "\(label), run \(count + index + 1) with seed \(requests[index].seed)"
      return system.runUnlessItTraps(scenario, requests[index], label: label)
    }
    if requests.count == 1 { return [run(0)] }
    return parallelMap(count: requests.count, jobs: jobs, run).map { $0 ?? nil }
  }
}

extension SystemEntry {
  /// Returns nil if a node traps.
  ///
  /// - Parameter label: Unique within the command, and the same after a restart.
  func runUnlessItTraps(_ scenario: Scenario, _ request: RunRequest, label: String)
    -> Result<RunOutcome, RunError>?
  {
    func attempt() -> Result<RunOutcome, RunError>? {
      Traps.runUnlessKnownToTrap(label) {
        Result { () throws(RunError) in try run(scenario, request) }
      }
    }
    Traps.detectTrapsInForks { _ in _ = attempt() }
    return attempt()
  }
}

extension RunRequest {
  /// The request with another seed.
  func with(seed: UInt64) -> RunRequest {
    var request = self
    request.seed = seed
    return request
  }

  /// The request for a run that checks only this symptom's property, and ends when it shows.
  func looking(for symptom: Symptom) -> RunRequest {
    var request = self
    request.property = symptom.property
    request.known.removeAll { $0 == symptom }
    return request
  }
}

extension UInt64 {
  /// The seeds that follow this one by these distances.
  func seeds(at offsets: some Sequence<Int>) -> [UInt64] {
    offsets.map { (self + UInt64($0)) % SeedRange.limit }
  }
}

extension Result {
  fileprivate var error: Failure? { if case .failure(let error) = self { error } else { nil } }
}
