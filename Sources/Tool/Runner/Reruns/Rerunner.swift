import NocturneHost
import NocturneKit
import NocturneOutcomes

/// Runs a failure again: with a changed scenario, with other seeds, or from its saved file.
struct Rerunner {
  /// A run without an outcome, because a node has trapped or the user's program has failed.
  struct BrokenRun {
    let scenario: Scenario
    let request: RunRequest
    let breakdown: Executor.Breakdown
  }

  let executor: Executor
  /// The number of threads. The results do not depend on it.
  var jobs = 1
  /// A search ends when ``count`` reaches this.
  var maxRuns = Int.max
  /// A search ends when ``work`` reaches this.
  var maxWork = UInt64.max
  /// If false, a broken run only counts as one that does not show the failure.
  var endsAtBrokenRun = true
  var isStopped: () -> Bool = { Interrupt.isRequested }
  /// Ends a run of a search before its end.
  var cutsRunShort: (@Sendable () -> Bool)? = { Interrupt.isRequested }
  /// Called once for each run of a search.
  var advance: () -> Void = {}
  /// The number of runs in all searches.
  var count = 0
  /// Their cost, in events.
  private(set) var work: UInt64 = 0
  private(set) var brokenRun: BrokenRun?

  init(_ executor: Executor) { self.executor = executor }

  var system: SystemEntry { executor.system }
  var canContinue: Bool { count < maxRuns && work < maxWork && brokenRun == nil && !isStopped() }

  /// Makes one run outside a search. Returns nil if it is broken.
  ///
  /// - Parameter purpose: Distinguishes it from other such runs after a trap.
  func run(_ scenario: Scenario, _ request: RunRequest, for purpose: String) -> RunOutcome? {
    try? executor.part("\(purpose) after \(count)").attempt(scenario, request).get()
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
      // A run that looks for a trap forks, so no other thread may be at work.
      let isAlone: Bool = jobs == 1 || request.property == RuntimeFailure.property
      let size = isAlone ? 1 : min(max(done, 1), jobs * 4)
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
        case .failure(.stopped): return nil
        case .failure(let breakdown):
          guard endsAtBrokenRun else { break }
          if Interrupt.isRequested { return nil }
          brokenRun = BrokenRun(scenario: scenario, request: request, breakdown: breakdown)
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

  private func results(of requests: [RunRequest], in scenario: Scenario) -> [Executor.Attempt] {
    var executor = executor
    executor.isStopped = cutsRunShort
    let run: @Sendable (Int) -> Executor.Attempt = { [executor, count] index in
      executor.part("run \(count + index + 1)").attempt(scenario, requests[index])
    }
    if requests.count == 1 { return [run(0)] }
    return parallelMap(count: requests.count, jobs: jobs, run).map { $0 ?? .failure(.stopped) }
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
