import Determinism
import TemporalLogic
import Testing

@testable import ModelChecking

@Suite("Reductions")
struct ReductionTests {
  /// Generates properties that read few propositions, so that some actions are invisible.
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
    (options.usesPartialOrderReduction, options.usesSymmetry) = (orders, symmetry)
    options.stopsAtViolation = false
    return options
  }

  /// Shows that the comparisons with the unreduced search are able to fail.
  @Test("A false independence declaration changes the verdict, and the audit detects it")
  func falseIndependence() throws {
    // Process 0 sets variable 0. Process 1 sets variable 1, unless variable 0 is set.
    var race = RandomProgram(
      processes: 2,
      moves: [
        .init(process: 0, from: 0, to: 2, written: (0, 1)),
        .init(process: 1, from: 0, to: 2, guarded: (0, 0), written: (1, 1)),
      ])
    let property = [StateProperty.always("never d", PropositionalFormula(all: 0, none: 0b1000))]
    let honest = try ModelChecker(race).explore(property, Self.options(orders: true))
    #expect(honest.properties[0].verdict == .violated)
    #expect(SystemAudit(race).violations == [])
    race.omitsDependencies = true
    let misled = try ModelChecker(race).explore(property, Self.options(orders: true))
    #expect(misled.properties[0].verdict == .holds)
    #expect(SystemAudit(race).violations.first == "move 0 disables move 1 in 0 0 0 0")
  }

  @Test("A stubborn set includes the enablers of its disabled actions")
  func enablers() throws {
    // Process 0 sets variable 0. Process 1 sets variable 1 in its second step, unless variable 0 is
    // set.
    let race = RandomProgram(
      processes: 2,
      moves: [
        .init(process: 0, from: 0, to: 2, written: (0, 1)),
        .init(process: 1, from: 0, to: 2),
        .init(process: 1, from: 2, to: 3, guarded: (0, 0), written: (1, 1)),
      ])
    let property = [StateProperty.always("never d", PropositionalFormula(all: 0, none: 0b1000))]
    let outcome = try ModelChecker(race).explore(property, Self.options(orders: true))
    #expect(outcome.properties[0].verdict == .violated)
  }

  @Test("Independent processes reduce to one interleaving")
  func oneOrder() throws {
    let moves = (0..<4).flatMap { process in
      (2..<5).map { RandomProgram.Move(process: process, from: $0, to: $0 + 1) }
        + [RandomProgram.Move(process: process, from: 0, to: 2)]
    }
    let program = ModelChecker(RandomProgram(processes: 4, moves: moves))
    #expect(try program.explore([], Self.options()).counts.distinct == 625)
    #expect(try program.explore([], Self.options(orders: true)).counts.distinct == 17)
    let formula = try [TemporalProperty("F c")]
    let outcome = try program.checkTemporal(
      formula, stuttering: .inDeadlocks, Self.options(orders: true))
    #expect(outcome.counts.distinct == 17 && outcome.properties[0].verdict == .violated)
  }

  @Test("Correct independence declarations pass the audit")
  func audit() {
    for seed in UInt64(1)...30 {
      let audit = SystemAudit(RandomProgram(seed: seed, isSymmetric: seed % 2 == 0))
      #expect(audit.violations == [] && audit.states > 0, "seed \(seed)")
    }
  }

  @Test("A reduced search is independent of the number of workers")
  func workers() throws {
    for seed in UInt64(1)...20 {
      var random = RandomStream(seed: seed, name: "reduction", index: 0)
      let properties = Self.properties(&random)
      let program = RandomProgram(seed: seed, processes: 4, locals: 4, isSymmetric: seed % 2 == 0)
      var options = Self.options(orders: true, symmetry: true)
      let alone = try ModelChecker(program).explore(properties, options)
      options.workers = TestPool(count: 3)
      (options.round, options.batch) = (8, 3)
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
    // A formula with a step proposition is checked without reduction.
    let pulse = try ModelChecker(RandomProgram(seed: 1)).checkTemporal(
      [TemporalProperty("G F e")], stuttering: .inDeadlocks, Self.options(orders: true))
    #expect(!pulse.isReduced)
  }
}
