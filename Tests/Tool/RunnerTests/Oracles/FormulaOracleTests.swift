import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneRunner
import NocturneTestScale
import Testing

@Suite("Random formulas against a direct evaluation")
struct FormulaOracleTests {
  @Test("'check' gives each formula the verdict that the fair runs give it")
  func verdicts() throws {
    // The first formula that holds only by fairness is among the 19th to the 26th.
    try FormulaOracle.compare(formulas: TestScale.count(120, quick: 26), firstSeed: 1)
  }

  @Test(
    "An endless loop on FIFO links is decided", .needsFullScale,
    arguments: [3_001_327, 4_000_086])
  func loops(seed: UInt64) throws {
    var coverage = Coverage()
    try FormulaOracle.compare(seed: seed, &coverage)
    #expect(coverage["formulas"] > 0)
  }
}

@Suite("Many random formulas against a direct evaluation", .slow)
struct FormulaOracleTestsSlow {
  @Test("10,000 formulas get the verdicts that the fair runs give them", arguments: 1...4)
  func verdicts(part: Int) throws {
    try FormulaOracle.compare(formulas: 2_500, firstSeed: UInt64(part) * 1_000_000)
  }
}

/// Compares the verdicts of `check` on one table with those of ``Tableau``.
private struct FormulaOracle {
  let table: Table
  let graph: RunGraph
  var formulas: [RandomFormula]

  static func compare(seed: UInt64, _ coverage: inout Coverage) throws {
    let table = Table(seed: seed)
    guard let graph = RunGraph(table, limit: 200), graph.edges.count >= 12 else { return }
    var dice = Dice(seed)
    let formulas = (0..<dice.pick([1, 4, 8])).map { _ in RandomFormula(table, &dice) }
    var oracle = Self(table: table, graph: graph, formulas: formulas)
    try oracle.compare(&coverage)
  }

  static func compare(formulas count: Int, firstSeed: UInt64) throws {
    var coverage = Coverage()
    var seed = firstSeed
    while coverage["formulas"] < count {
      try compare(seed: seed, &coverage)
      seed += 1
    }
    #expect(coverage["refused"] < coverage["formulas"], "\(coverage)")
    if count >= 1_000 { #expect(coverage["holds only by chance"] > 0, "\(coverage)") }
    coverage.expect(
      percentOf: "formulas",
      [
        "holds": 25, "violated": 25, "holds only by fairness": 2, "violated by a loop": 8,
        "past": 15, "forall x: ": 8, "forall x in 0..1: ": 2, "count or exists": 8, "fifo": 15,
        "restart": 3, "crashed": 1, "drop": 3, "violated within a budget": 10,
        "inconclusive within a budget": 3,
      ])
  }

  private mutating func compare(_ coverage: inout Coverage) throws {
    guard let unlimited = try loadAcceptedFormulas(&coverage) else { return }
    let budget = "\(table.seed % 3)"
    var searches = [
      ("unlimited timers", try unlimited.check()),
      ("--reduce por", try unlimited.check { $0.options.usesPartialOrderReduction = true }),
      ("--reduce sets", try unlimited.check { $0.usesSets = .always }),
    ]
    if table.hasTimers { searches.append(("timers: \(budget)", try load(timers: budget).check())) }
    for (index, formula) in formulas.enumerated() {
      let isViolated = isViolated(formula)
      let needsCoins = !isViolated && self.isViolated(formula, fairCoins: false)
      coverage.count("holds only by chance", if: needsCoins)
      count(formula, isViolated: isViolated, &coverage)
      for (number, (search, outcome)) in searches.enumerated() {
        let property = try #require(outcome.record.properties.first { $0.name == "P\(index)" })
        let verdict = property.verdict == .vacuous ? .holds : property.verdict
        func report(_ problem: String) {
          Issue.record(
            """
            seed \(table.seed), \(search): P\(index) = \(formula.text) is \(verdict), but \(problem)
            premise: \(property.premise ?? "none"); limit: \(outcome.record.limit ?? "none")
            \(table.scenario(timers: "unlimited", formulas.map(\.text)))
            \(table.text)
            """)
        }
        let hasBudget = number == 3
        if hasBudget { coverage.count("\(verdict) within a budget") }
        // The reference treats coins as the checker does, so it has the same doubtful run.
        if verdict == .inconclusive, property.premise?.contains("probability 0") == true, isViolated
        {
          coverage.count("doubted for a pattern of flips", if: number == 0)
        } else if hasBudget
          ? verdict == .violated && !isViolated : verdict != (isViolated ? .violated : .holds)
        {
          report(isViolated ? "a fair run violates it" : "it holds on all fair runs")
        } else if verdict == .holds, !hasBudget, needsCoins != (property.premise != nil) {
          report("its premise is \(property.premise ?? "missing")")
        } else if verdict == .violated {
          let (stem, loop) = try word(of: #require(property.example))
          coverage.count("violated by a loop", if: number == 0 && loop.count > 1)
          if formula.instances.allSatisfy({ $0.formula.holds(stem: stem, loop: loop, x: $0.x) }) {
            report("it holds on its counterexample")
          }
        }
      }
    }
  }

  private func isViolated(
    _ formula: RandomFormula, assumingFairness: Bool = true, fairCoins: Bool = true
  ) -> Bool {
    formula.instances.contains {
      var tableau = Tableau($0.formula, x: $0.x)
      return tableau.isViolated(on: graph, assumingFairness: assumingFairness, fairCoins: fairCoins)
    }
  }

  private func count(_ formula: RandomFormula, isViolated: Bool, _ coverage: inout Coverage) {
    coverage.count("formulas")
    coverage.count(isViolated ? "violated" : "holds")
    coverage.count(
      "holds only by fairness", if: !isViolated && self.isViolated(formula, assumingFairness: false)
    )
    coverage.count("past", if: formula.body.parts.contains(where: \.isPast))
    coverage.count(formula.quantifier.rawValue, if: formula.quantifier != .none)
    coverage.count("count or exists", if: formula.text.contains(" y: "))
    coverage.count("crashed", if: formula.text.contains("crashed"))
    coverage.count("fifo", if: table.isFIFO)
    coverage.count("restart", if: table.restarts > 0)
    coverage.count("drop", if: table.drops > 0)
  }

  private func load(timers: String) throws(RunFailure) -> TextScenario {
    try TextScenario(
      table.scenario(timers: timers, formulas.map(\.text)), [TableSystem.entry(table)])
  }

  /// Removes the formulas that the parser refuses. Returns nil if none is left.
  private mutating func loadAcceptedFormulas(_ coverage: inout Coverage) throws -> TextScenario? {
    let firstLine = table.scenario(timers: "", []).split(separator: "\n").count + 1
    while !formulas.isEmpty {
      do { return try load(timers: "unlimited") } catch {
        guard case .diagnostics(let diagnostics) = error,
          let refusal = diagnostics.first(where: { $0.severity == .error }),
          refusal.position.line >= firstLine
        else { throw error }
        formulas.remove(at: refusal.position.line - firstLine)
        coverage.count("refused")
      }
    }
    return nil
  }

  /// The letters of a counterexample. A run without a step in its loop ends.
  private func word(of example: ExampleTrace) throws -> (stem: [Int], loop: [Int]) {
    var stem = [0]
    var loop = [Int]()
    var facts = LastingFacts()
    try #require(!example.events.isEmpty)
    for event in example.events
    where event.action != "drop" {
      var pulsed = 0
      let node = event.node.last?.wholeNumberValue ?? 0
      if ["crash", "start"].contains(event.action) {
        facts.setDown(event.action == "crash", node: node)
      }
      for fact in TableSystem.Fact.all {
        if event.facts.contains("+\(fact)") { facts.emit(fact, at: node, table) }
        if event.facts.contains("-\(fact)") { facts.retract(fact) }
        if event.facts.contains("\(fact)") { pulsed |= fact.bit }
      }
      if event.step > example.stem ?? .max {
        loop.append(facts.letter | pulsed)
      } else {
        stem.append(facts.letter | pulsed)
      }
    }
    return (stem, loop.isEmpty ? [facts.letter] : loop)
  }
}
