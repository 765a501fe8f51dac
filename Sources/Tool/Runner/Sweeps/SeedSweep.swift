import NocturneTemporalLogic
import NocturneKit
import NocturneHost
import NocturneOutcomes
import Synchronization

/// Runs a range of seeds in parallel. The results do not depend on the number of threads.
package struct SeedSweep: Sendable {
  private let executor: Executor
  private let scenarioCase: ScenarioCase
  private let path: String
  private let crypto: CryptoMode
  let seeds: SeedRange
  /// The number of threads.
  let jobs: Int
  /// The sweep stops after this many failing seeds, if set.
  var failFast: UInt64?

  /// Receives increments of progress, in thousandths of a run.
  var progress: (@Sendable (UInt64) -> Void)?

  /// `overrides` are those that the case has besides the ones of the command line.
  package init(
    _ scenarioCase: ScenarioCase, of input: LoadedScenario, with overrides: [Setting] = [],
    seeds: SeedRange, jobs: Int, failFast: UInt64? = nil,
    progress: (@Sendable (UInt64) -> Void)? = nil
  ) {
    executor = input.executor(for: scenarioCase, with: overrides)
    self.scenarioCase = scenarioCase
    path = input.path
    crypto = input.cryptoMode(of: scenarioCase.scenario)
    self.seeds = seeds
    self.jobs = jobs
    self.failFast = failFast
    self.progress = progress
  }

  /// The sweep stops after this many traps.
  static let maxTraps = 100

  /// Passes each record to `body`, in seed order. `body` returns whether the seed fails.
  ///
  /// - Returns: The seeds that trapped, or whose child process failed.
  package func runSeeds(_ body: (RunRecord) -> Bool) throws(RunFailure) -> [RuntimeFailure] {
    var traps: [RuntimeFailure] = []
    var ran: UInt64 = 0
    var failures: UInt64 = 0
    let count = UInt64(seeds.count)
    while ran < count {
      // Small chunks waste less work when a failure stops the sweep.
      let maxSize = failFast == nil ? max(64, jobs * 16) : jobs * 4
      let size = Int(min(count - ran, UInt64(maxSize)))
      let results = runChunk(from: seeds.first + ran, size)
      for result in results {
        defer { ran += 1 }
        guard let result else { continue }
        // A failed child ends the sweep, because each further failure might take a whole timeout.
        if case .failure(.trap(let failure)) = result { return traps + [failure] }
        if let record = try result.get() {
          if !record.isSpoiledByInterrupt, body(record) { failures += 1 }
        } else {
          let request = RunRequest(seed: seeds.first + ran, crypto: crypto)
          traps.append(try executor.locateTrap(in: scenarioCase, request))
          failures += 1
        }
        if failures >= failFast ?? .max || traps.count >= Self.maxTraps { return traps }
      }
      if results.count < size { break }
    }
    return traps
  }

  /// Returns the run of a seed up to its trap; nil if it has none.
  func record(before trap: RuntimeFailure) -> RunRecord? {
    if Interrupt.isRequested { return nil }
    let request = RunRequest(seed: trap.seed, crypto: crypto)
    return executor.outcome(of: scenarioCase, request, endingAt: trap)?.record
  }

  /// Runs `size` seeds in parallel. A seed that traps has a nil record, and one that Ctrl-C has
  /// left behind has no result.
  private func runChunk(from first: UInt64, _ size: Int) -> [Result<RunRecord?, RunFailure>?] {
    let hasFailed = Atomic(false)
    return executor.inParallel(count: size, jobs: jobs) {
      Interrupt.isRequested || hasFailed.load(ordering: .relaxed)
    } _: { executor, index, isProbe in
      var request = RunRequest(seed: first + UInt64(index), crypto: crypto)
      let done = Atomic<UInt64>(0)
      let thousandth = max(scenarioCase.scenario.duration.microseconds / 1_000, 1)
      let reach: @Sendable (Ticks) -> Void = { time in
        let share = min(time.microseconds / thousandth, 1_000)
        if isProbe { return }
        progress?(share - done.exchange(share, ordering: .relaxed))
      }
      request.progress = reach
      defer { reach(.never) }
      let result = Result { () throws(RunFailure) in
        try executor.run(scenarioCase, request, path: path)?.record
      }
      if case .failure = result { hasFailed.store(true, ordering: .relaxed) }
      return result
    }
  }
}

extension RunRecord {
  /// Whether the signal that stops this command seems to have ended the user's program in this run.
  /// A scheduler sends it to all processes of a job, and that is no bug.
  var isSpoiledByInterrupt: Bool {
    Interrupt.isRequested
      && properties.contains {
        $0.result.violation?.signature?.starts(with: /your program (was killed|exited)/) == true
      }
  }
}
