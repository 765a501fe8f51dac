import NocturneDeterminism
import NocturneTemporalLogic
import Testing

@testable import NocturneModelChecking

@Suite("Reductions")
struct ReductionTests {
  /// Generates properties that read one proposition each.
  static func properties(_ random: inout RandomStream) -> [StateProperty] {
    (0..<(1 + Int(random.randomBelow(2)))).map { number in
      let all: UInt64 = 1 << random.randomBelow(5)
      return random.randomBelow(2) == 0
        ? .sometimes("\(number)", PropositionalFormula(all: all))
        : .always("\(number)", PropositionalFormula(reads: all) { $0 & all != all })
    }
  }

  static func options(orders: Bool = false, symmetry: Bool = false) -> SearchOptions {
    var options = SearchOptions()
    options.usesPartialOrderReduction = orders
    options.usesSymmetry = symmetry
    options.stopsAtViolation = false
    return options
  }

  @Test("A reduced search is independent of the number of workers")
  func workers() throws {
    for seed in UInt64(1)...20 {
      var random = RandomStream(seed: seed, name: "reduction", index: 0)
      let properties = Self.properties(&random)
      let program = RandomProgram(seed: seed, processes: 4, locals: 4, isSymmetric: seed % 2 == 0)
      var options = Self.options(symmetry: true)
      let alone = try ModelChecker(program).explore(properties, options)
      options.workers = TestPool(count: 3)
      options.round = 8
      options.batch = 3
      let together = try ModelChecker(program).explore(properties, options)
      #expect(
        ParallelSearchTests.summary(together) == ParallelSearchTests.summary(alone), "seed \(seed)")
    }
  }

  @Test("Unsound uses of reductions are rejected")
  func refusals() throws {
    let symmetric = RandomProgram(seed: 2, isSymmetric: true)
    #expect(throws: ExplorationError.self) {
      try ModelChecker(symmetric).checkTemporal([], stuttering: .inDeadlocks)
    }
    let bounded = RandomSystem(seed: 1, hasConstraint: true)
    #expect(throws: ExplorationError.self) {
      try ModelChecker(bounded).explore([], Self.options(orders: true))
    }
  }
}
