import NocturneModelChecking
import NocturneTemporalLogic
import Testing

/// Small systems on which other model checkers gave wrong answers, from their bug trackers.
@Suite("Published bugs of other model checkers")
struct PublishedFailuresTests {
  struct Failure: Sendable, CustomTestStringConvertible {
    /// The bug report.
    var source: String
    var system: RelationSystem
    /// Formulas, and whether they hold.
    var formulas: KeyValuePairs<String, Bool>

    var testDescription: String { source }
  }

  /// Violations that were reported in error.
  static let falseAlarms: [Failure] = [
    // One step can take two actions. A cycle wrongly seemed not to take the fair action.
    Failure(
      source: "tlaplus/tlaplus#201",
      system: RelationSystem(
        count: 3, initial: 0, facts: [:], fair: [("a", .weak, { $1 == ($0 + 1) % 3 })],
        next: { _, _ in true }),
      formulas: ["G F a": true, "F G a": false]),
    Failure(
      source: "tlaplus/tlaplus#604",
      system: RelationSystem(
        count: 4, initial: 0, facts: ["never": { _ in false }],
        fair: [("next", .weak, { _, _ in true })], next: { _, _ in true }),
      formulas: ["G (false -> F never)": true, "F true": true, "G (true -> F never)": false]),
    Failure(
      source: "tlaplus/tlaplus#1037",
      system: RelationSystem(
        count: 6, initial: 1, facts: ["one": { $0 == 1 }, "five": { $0 == 5 }],
        fair: [("next", .weak, { _, _ in true })], next: { $1 == min($0 + 1, 5) }),
      formulas: ["one -> F G five": true, "one -> X F G one": false]),
    // A stuttering step was counted as taking the fair action.
    Failure(
      source: "fabracht/tla-rs#63",
      system: RelationSystem(
        count: 4, initial: 0, facts: ["three": { $0 == 3 }],
        fair: [("grow", .weak, { $0 < 3 && $0...($0 + 1) ~= $1 })],
        next: { $0...($0 + 1) ~= $1 }),
      formulas: ["F three": true, "F !three & G !three": false]),
  ]

  /// A lock is free (0), or held in mode 1 or 2. It can be released from the modes in `released`.
  static func lock(_ strength: Fairness.Strength, released: Set<Int>) -> RelationSystem {
    RelationSystem(
      count: 3, initial: 0, facts: ["held": { $0 > 0 }, "first": { $0 == 1 }],
      fair: [("release", strength, { released.contains($0) && $1 == 0 })],
      next: { $1 > 0 || released.contains($0) })
  }

  /// Two locks, one bit each, with the given fairness conditions.
  static func twoLocks(_ fair: [(String, Fairness.Strength, RelationSystem.Relation)])
    -> RelationSystem
  {
    RelationSystem(
      count: 4, initial: 0, facts: ["held0": { $0 & 1 > 0 }, "held1": { $0 & 2 > 0 }],
      fair: fair.map { (name: $0.0, strength: $0.1, relation: $0.2) },
      next: { ($0 ^ $1).nonzeroBitCount == 1 })
  }

  /// Unfair cycles were reported, because fairness was checked on the whole strongly connected
  /// component. Quantified fairness conditions were also mishandled.
  static let unfairCycles: [Failure] = [
    Failure(
      source: "fabracht/tla-rs#59, a lock that can always be released",
      system: lock(.weak, released: [1, 2]), formulas: ["G (held -> F !held)": true]),
    Failure(
      source: "fabracht/tla-rs#59, a lock whose release is enabled intermittently",
      system: lock(.weak, released: [1]),
      formulas: ["G (held -> F !held)": false, "G F first -> G F !held": false]),
    Failure(
      source: "fabracht/tla-rs#59, the same with strong fairness",
      system: lock(.strong, released: [1]),
      // The lock may still be held in mode 2 forever.
      formulas: ["G (held -> F !held)": false, "G F first -> G F !held": true]),
    Failure(
      source: "fabracht/tla-rs#59, fairness for each lock",
      system: twoLocks([
        ("release0", .weak, { $0 & 1 > $1 & 1 }), ("release1", .weak, { $0 & 2 > $1 & 2 }),
      ]),
      formulas: ["G (held0 -> F !held0)": true, "G (held1 -> F !held1)": true]),
    Failure(
      source: "fabracht/tla-rs#59, one fairness condition for both locks",
      system: twoLocks([("release", .weak, { $0 > $1 })]),
      formulas: ["G (held0 -> F !held0)": false, "G F !(held0 & held1)": true]),
  ]

  /// Missed violations: stuttering runs, and formulas that were silently ignored.
  static let misses: [Failure] = [
    Failure(
      source: "fabracht/tla-rs#62, nothing has to happen",
      system: RelationSystem(
        count: 2, initial: 0, facts: ["one": { $0 == 1 }], next: { $0 == 0 && $1 == 1 }),
      formulas: ["F one": false, "F G one": false, "G (one -> G one)": true]),
    Failure(
      source: "fabracht/tla-rs#62, what holds from some time on",
      system: RelationSystem(
        count: 2, initial: 0, facts: ["one": { $0 == 1 }],
        fair: [("next", .weak, { _, _ in true })], next: { $0 != $1 }),
      formulas: ["F one": true, "G F one": true, "F G one": false]),
    Failure(
      source: "tlaplus/tlaplus#710, #971",
      system: coin, formulas: ["G (x -> G (!x -> G !x))": false, "G (x -> F !x)": false]),
  ]

  /// A Boolean variable that may take any value in each step.
  static let coin = RelationSystem(
    count: 2, initial: 0, facts: ["x": { $0 == 1 }], next: { _, _ in true })

  @Test("The verdict is correct", arguments: falseAlarms + unfairCycles + misses)
  func answers(failure: Failure) throws {
    for (formula, holds) in failure.formulas {
      let result = try LivenessTests.check(formula, on: failure.system, .everywhere)
      #expect(result.verdict == (holds ? .holds : .violated), "\(formula)")
      #expect((result.path == nil) == holds)
    }
  }

  /// With several workers, TLC sometimes missed this violation or reported needless steps.
  @Test("Any number of workers always finds the same shortest counterexample")
  func everyTime() throws {
    let property = try TemporalProperty("G (x -> G (!x -> G !x))")
    for round in 0..<100 {
      var options = SearchOptions()
      options.workers = TestPool(count: 1 + round % 4)
      let outcome = try ModelChecker(Self.coin).checkTemporal(
        [property], stuttering: .everywhere, options)
      let run = try #require(outcome.properties[0].path)
      #expect(run.stemSteps.map(\.row) == [[1], [0], [1]] && run.loopSteps.map(\.row) == [[1]])
    }
  }

  /// fabracht/tla-rs#64: a strongly connected component was printed as a cycle, although
  /// consecutive states were not connected.
  @Test("A reported cycle is a real cycle of minimal length")
  func realCycle() throws {
    let system = RelationSystem(
      count: 3, initial: 0, facts: ["zero": { $0 == 0 }],
      next: { $1 == ($0 + 1) % 3 || $0 + $1 == 0 })
    for stuttering in [StutteringPolicy.everywhere, .inDeadlocks] {
      let run = try #require(try LivenessTests.check("F G !zero", on: system, stuttering).path)
      #expect(run.stemSteps.isEmpty && run.loopSteps.map(\.row) == [[0]])
    }
    let round = try #require(try LivenessTests.check("G (!zero -> G !zero)", on: system).path)
    #expect(round.stemSteps.map(\.row) == [[1], [2], [0]])
  }
}
