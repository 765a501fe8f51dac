import NocturneClassics
import NocturneDeterminism
import Dispatch
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneModelChecking

/// Runs the workers on real threads, or sequentially in reverse order.
struct TestPool: WorkerPool {
  let count: Int
  var isReversed = false

  func run(_ body: @escaping @Sendable (Int) -> Void) {
    if isReversed {
      for number in (0..<count).reversed() { body(number) }
    } else {
      DispatchQueue.concurrentPerform(iterations: count, execute: body)
    }
  }
}

@Suite("Search with several workers")
struct ParallelSearchTests {
  /// Describes a result for comparison.
  static func summary(_ exploration: Exploration) -> String {
    "\(exploration.counts) \(exploration.properties) \(String(describing: exploration.deadlock))"
  }

  @Test("The result is independent of the number of workers and the round size")
  func sameOnRandomSystems() throws {
    let properties = RandomWalkTests.properties
    for seed in UInt64(1)...TestScale.count(60, quick: 12) {
      let system = RandomSystem(
        seed: seed, states: 200, branching: 6, hasConstraint: seed % 2 == 0)
      var options = SearchOptions()
      options.stopsAtViolation = seed % 3 == 0
      options.stateComparison = [.fingerprint64, .fingerprint128, .exact][Int(seed % 3)]
      let alone = Self.summary(try ModelChecker(system).explore(properties, options))
      for workers in [2, 3, 7] {
        options.workers = TestPool(count: workers, isReversed: workers == 3)
        options.round = 8
        options.batch = 3
        let together = Self.summary(try ModelChecker(system).explore(properties, options))
        #expect(together == alone, "seed \(seed), \(workers) workers")
      }
    }
  }

  @Test("Two workers give the same counts and counterexample for two-phase commit")
  func sameOnTwoPhaseCommit() throws {
    let managers = TestScale.count(5, quick: 4)
    for needed in [managers, managers - 1] {
      let system = TwoPhaseCommit(managers: managers, preparedNeeded: needed)
      var options = SearchOptions()
      let alone = try ModelChecker(system).explore(TwoPhaseCommit.checked, options)
      options.workers = TestPool(count: 2)
      options.round = TestScale.count(512, quick: 128)
      let together = try ModelChecker(system).explore(TwoPhaseCommit.checked, options)
      #expect(Self.summary(together) == Self.summary(alone))
      #expect((alone["Consistent"]?.path == nil) == (needed == managers))
    }
  }

  @Test("The state limit stops at the same state with any number of workers")
  func sameLimit() throws {
    var options = SearchOptions()
    options.limits = SearchLimits(states: 5_000)
    let system = TwoPhaseCommit(managers: 5)
    let alone = try ModelChecker(system).explore([], options)
    options.workers = TestPool(count: 2)
    let together = try ModelChecker(system).explore([], options)
    #expect(alone.limit == .states && Self.summary(together) == Self.summary(alone))
  }
}
