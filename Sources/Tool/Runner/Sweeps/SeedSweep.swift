package import Cryptography
package import Determinism
import Diagnostics
import Host
package import Outcomes
import Registration
import Scenarios
import Simulation
import Synchronization

/// The seeds of one case, run on several threads; what comes out does not depend on how many.
package struct SeedSweep: Sendable {
  /// The case on its system.
  let run: SeededRun
  /// How signatures are made.
  let crypto: CryptoMode
  /// The seeds.
  let seeds: SeedRange
  /// How many runs are worked on at a time.
  let jobs: Int
  /// After how many failing seeds it ends; nil for never.
  var failFast: UInt64?

  /// Counts thousandths of runs.
  var progress: (@Sendable (UInt64) -> Void)?

  package init(
    run: SeededRun, crypto: CryptoMode, seeds: SeedRange, jobs: Int, failFast: UInt64? = nil,
    progress: (@Sendable (UInt64) -> Void)? = nil
  ) {
    (self.run, self.crypto, self.seeds, self.jobs) = (run, crypto, seeds, jobs)
    (self.failFast, self.progress) = (failFast, progress)
  }

  /// So many traps end a case, because each leaks the memory of its run.
  static let maxTraps = 100

  /// What came of it.
  package struct Outcome {
    /// How many seeds ran, from the first on: fewer than all when it was stopped.
    var ran: UInt64 = 0
    package var traps: [Trap] = []
  }

  /// Runs the seeds in order, some at a time, and hands over each record in order.
  ///
  /// - Parameter body: Takes a record, and says whether its seed fails.
  package func perform(_ body: (RunRecord) -> Bool) throws(SeedFailure) -> Outcome {
    var outcome = Outcome()
    var failures: UInt64 = 0
    let count = UInt64(seeds.count)
    while outcome.ran < count {
      // Where a failure may end the work, little is done ahead.
      let most = failFast == nil ? max(64, jobs * 16) : jobs * 4
      let size = Int(min(count - outcome.ran, UInt64(most)))
      let results = chunk(from: seeds.first + outcome.ran, size)
      for result in results {
        outcome.ran += 1
        if case .failure(.trap(let trap)) = result {
          outcome.traps.append(trap)
          failures += 1
        } else if body(try result.get()) {
          failures += 1
        }
        if failures >= failFast ?? .max || outcome.traps.count >= Self.maxTraps {
          return outcome
        }
      }
      if results.count < size { break }
    }
    return outcome
  }

  private func chunk(from first: UInt64, _ size: Int) -> [Result<RunRecord, SeedFailure>] {
    parallelMap(count: size, jobs: jobs) { index in
      var request = RunRequest(seed: first + UInt64(index), crypto: crypto)
      let done = Atomic<UInt64>(0)
      let thousandth = max(run.one.scenario.duration.microseconds / 1_000, 1)
      let reach: @Sendable (Ticks) -> Void = { time in
        let share = min(time.microseconds / thousandth, 1_000)
        progress?(share - done.exchange(share, ordering: .relaxed))
      }
      request.progress = reach
      defer { reach(.never) }
      return Result { () throws(SeedFailure) in try run.outcome(of: request).record }
    }
  }
}
