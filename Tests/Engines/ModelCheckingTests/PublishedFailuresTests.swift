import ModelChecking
import TemporalLogic
import Testing

/// Small systems on which other model checkers once gave a wrong answer, as they published it themselves.
@Suite("What others have published that they got wrong")
struct PublishedFailuresTests {
  struct Failure: Sendable, CustomTestStringConvertible {
    /// Where it was published.
    var source: String
    var system: RelationSystem
    /// Formulas, and whether they hold.
    var formulas: KeyValuePairs<String, Bool>

    var testDescription: String { source }
  }

  /// Violations that were reported and are none: of fairness, or of runs that are not fair.
  static let falseAlarms: [Failure] = [
    // A step of one action is one of another, too, and a cycle there and back seemed to be without it.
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
    // A step that may change nothing was taken for one that does.
    Failure(
      source: "fabracht/tla-rs#63",
      system: RelationSystem(
        count: 4, initial: 0, facts: ["three": { $0 == 3 }],
        fair: [("grow", .weak, { $0 < 3 && $0...($0 + 1) ~= $1 })],
        next: { $0...($0 + 1) ~= $1 }),
      formulas: ["F three": true, "F !three & G !three": false]),
  ]

  /// A seat is free (0), or held in one of two ways, and can be given back in those from which `released` leads.
  static func seat(_ strength: Fairness.Strength, released: Set<Int>) -> RelationSystem {
    RelationSystem(
      count: 3, initial: 0, facts: ["held": { $0 > 0 }, "first": { $0 == 1 }],
      fair: [("release", strength, { released.contains($0) && $1 == 0 })],
      next: { $1 > 0 || released.contains($0) })
  }

  /// Two seats, a bit each, that are taken and given back; `fair` says of whose steps something is demanded.
  static func seats(_ fair: [(String, Fairness.Strength, RelationSystem.Relation)])
    -> RelationSystem
  {
    RelationSystem(
      count: 4, initial: 0, facts: ["held0": { $0 & 1 > 0 }, "held1": { $0 & 2 > 0 }],
      fair: fair.map { (name: $0.0, strength: $0.1, relation: $0.2) },
      next: { ($0 ^ $1).nonzeroBitCount == 1 })
  }

  /// Cycles that no fair run stays in were reported, and fairness was judged of all states that lead to each other, where
  /// those of the violation are fewer; demands for each of several things were not understood.
  static let unfairCycles: [Failure] = [
    Failure(
      source: "fabracht/tla-rs#59, a seat that can always be given back",
      system: seat(.weak, released: [1, 2]), formulas: ["G (held -> F !held)": true]),
    Failure(
      source: "fabracht/tla-rs#59, a seat that can be given back again and again",
      system: seat(.weak, released: [1]),
      formulas: ["G (held -> F !held)": false, "G F first -> G F !held": false]),
    Failure(
      source: "fabracht/tla-rs#59, the same with strong fairness",
      system: seat(.strong, released: [1]),
      // It may still be held in the other way for ever.
      formulas: ["G (held -> F !held)": false, "G F first -> G F !held": true]),
    Failure(
      source: "fabracht/tla-rs#59, a demand for each seat",
      system: seats([
        ("release0", .weak, { $0 & 1 > $1 & 1 }), ("release1", .weak, { $0 & 2 > $1 & 2 }),
      ]),
      formulas: ["G (held0 -> F !held0)": true, "G (held1 -> F !held1)": true]),
    Failure(
      source: "fabracht/tla-rs#59, one demand for both",
      system: seats([("release", .weak, { $0 > $1 })]),
      formulas: ["G (held0 -> F !held0)": false, "G F !(held0 & held1)": true]),
  ]

  /// Violations that were not found: runs that stay where they are, and formulas that were left out in silence.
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

  /// True or false, and anything next.
  static let coin = RelationSystem(
    count: 2, initial: 0, facts: ["x": { $0 == 1 }], next: { _, _ in true })

  @Test("The answer is right here", arguments: falseAlarms + unfairCycles + misses)
  func answers(failure: Failure) throws {
    for (formula, holds) in failure.formulas {
      let result = try LivenessTests.judge(formula, on: failure.system, .everywhere)
      #expect(result.verdict == (holds ? .holds : .violated), "\(formula)")
      #expect((result.run == nil) == holds)
    }
  }

  /// TLC missed this one in some runs with several workers, and told it with steps that nobody needs.
  @Test("A violation is found every time, by the same shortest run, whatever the number of workers")
  func everyTime() throws {
    let property = try TemporalProperty("G (x -> G (!x -> G !x))")
    for round in 0..<100 {
      var options = SearchOptions()
      options.workers = TestPool(count: 1 + round % 4)
      let judgement = try ModelChecker(Self.coin).judge(
        [property], stuttering: .everywhere, options)
      let run = try #require(judgement.properties[0].run)
      #expect(run.stem.map(\.row) == [[1], [0], [1]] && run.cycle.map(\.row) == [[1]])
    }
  }

  /// fabracht/tla-rs#64: all states that lead to each other were shown as one cycle, in an order in which none leads to
  /// the next.
  @Test("A cycle that is shown is one, and no longer than it has to be")
  func realCycle() throws {
    let system = RelationSystem(
      count: 3, initial: 0, facts: ["zero": { $0 == 0 }],
      next: { $1 == ($0 + 1) % 3 || $0 + $1 == 0 })
    for stuttering in [Stuttering.everywhere, .whereStuck] {
      let run = try #require(try LivenessTests.judge("F G !zero", on: system, stuttering).run)
      #expect(run.stem.isEmpty && run.cycle.map(\.row) == [[0]])
    }
    let round = try #require(try LivenessTests.judge("G (!zero -> G !zero)", on: system).run)
    #expect(round.stem.map(\.row) == [[1], [2], [0]])
  }
}
