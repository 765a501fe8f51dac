import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

/// Compares the checker with ``GraphOracle`` on random graphs, formulas and fairness constraints.
enum RandomGraphs {
  struct Tally {
    var holds = 0
    var violated = 0
    var decomposed = 0
    var tooLarge = 0
    var walks = 0
    var ends = 0
    var different: [String] = []
  }

  /// Checks one random formula on several graphs, with both the checker and the oracle.
  static func compare(seed: UInt64, graphs: Int, past: Bool, _ tally: inout Tally) throws {
    var random = RandomFormulas(seed: seed)
    let formula = formula(past: past, &random)
    let opposite = random.store.make(.not, formula)
    let automaton = try #require(Automaton.translate(opposite, in: random.store))
    let checkers = try [StutteringPolicy.never, .inDeadlocks, .everywhere].map {
      try GraphChecker(formula, in: random.store, stuttering: $0)
    }
    for number in 0..<graphs {
      var graph = SmallGraph.random(&random)
      var checker = checkers[random.below(3)]
      if graph.hasDeadlock(checker.stuttering) {
        graph.stutters = graph.stutters.map { $0 ?? 0 }
        if checker.stuttering == .never { checker = checkers[1] }
      }
      let stuttering = checker.stuttering
      guard let oracle = GraphOracle(graph, automaton, stuttering) else {
        tally.tooLarge += 1
        continue
      }
      let result = try checker.check(&graph)
      let isViolated = result.verdict == .violated
      let index = "seed \(seed), graph \(number), \(random.store.formatFormula(formula))"
      if isViolated != oracle.hasRun() { tally.different.append(index) }
      if isViolated { tally.violated += 1 } else { tally.holds += 1 }
      if result.counts.decompositions > 0 { tally.decomposed += 1 }
      if let walk = result.lasso {
        if walk.cycle[0].isStutter { tally.ends += 1 }
        let sooner = ending(before: walk, on: graph, stuttering) { walk in
          let evidence = try? walk.verify(
            against: formula, in: random.store, on: &graph, stuttering: stuttering)
          return evidence != nil
        }
        if let sooner { tally.different.append("\(index): \(sooner)") }
      }
      for _ in 0..<4 {
        guard let walk = walk(graph, stuttering, &random) else { continue }
        tally.walks += 1
        let evidence = try? walk.verify(
          against: formula, in: random.store, on: &graph, stuttering: stuttering)
        if evidence != nil, !isViolated { tally.different.append("\(index): \(walk)") }
      }
    }
  }

  /// A random formula. Half are `!(G F p & G F q)`, so that the automaton has acceptance marks.
  private static func formula(past: Bool, _ random: inout RandomFormulas) -> FormulaID {
    if random.below(2) == 0 { return random.formula(size: 6, past: past) }
    let recurring = (0..<2).map { _ in
      let goal = random.formula(size: 1 + random.below(3), past: past)
      return random.store.make(.always, random.store.make(.eventually, goal))
    }
    return random.store.make(.not, random.store.make(.and, recurring))
  }

  /// Finds a counterexample that is shorter than `walk`, and stutters forever within five steps.
  private static func ending(
    before walk: LassoPath, on graph: SmallGraph, _ stuttering: StutteringPolicy,
    refutes: (LassoPath) -> Bool
  ) -> LassoPath? {
    let steps = graph.allSteps(stuttering)
    var paths = graph.initialStates.map { (steps: [LassoPath.Step](), end: $0) }
    for _ in 0..<min(5, walk.stem.count + walk.cycle.count - 1) {
      for (path, end) in paths {
        guard let (stay, isStutter) = steps[end].last, isStutter else { continue }
        let walk = LassoPath(stem: path, cycle: [LassoPath.Step(from: end, stay, isStutter: true)])
        if refutes(walk) { return walk }
      }
      paths = paths.flatMap { path, end in
        steps[end].map { (path + [LassoPath.Step(from: end, $0, isStutter: $1)], $0.target) }
      }
    }
    return nil
  }

  /// Walks at random until the path closes a cycle.
  private static func walk(
    _ graph: SmallGraph, _ stuttering: StutteringPolicy, _ random: inout RandomFormulas
  ) -> LassoPath? {
    let steps = graph.allSteps(stuttering)
    var path: [LassoPath.Step] = []
    var index: Int = graph.initialStates[0]
    for _ in 0..<12 {
      let (step, isStutter) = steps[index][random.below(steps[index].count)]
      path.append(LassoPath.Step(from: index, step, isStutter: isStutter))
      index = step.target
      // Continue half of the time, to get longer cycles.
      guard let first = path.firstIndex(where: { $0.source == index }), random.below(2) == 0
      else { continue }
      return LassoPath(stem: Array(path[..<first]), cycle: Array(path[first...]))
    }
    return nil
  }
}

@Suite("Formulas on random graphs")
struct RandomGraphTests {
  @Test("Agrees with a naive emptiness check", arguments: [false, true])
  func same(past: Bool) throws {
    var tally = RandomGraphs.Tally()
    for seed in UInt64(1)...20 {
      try RandomGraphs.compare(seed: seed, graphs: 12, past: past, &tally)
    }
    #expect(tally.different == [])
    #expect(tally.holds > 50 && tally.violated > 50 && tally.decomposed > 10, "\(tally)")
    #expect(tally.ends > 20, "\(tally)")
  }
}

@Suite("Formulas on many random graphs", .slow)
struct RandomGraphTestsSlow {
  @Test("Agrees with a naive emptiness check", arguments: [false, true])
  func same(past: Bool) throws {
    var tally = RandomGraphs.Tally()
    for seed in UInt64(1_000)..<1_300 {
      try RandomGraphs.compare(seed: seed, graphs: 40, past: past, &tally)
    }
    #expect(tally.different == [])
    #expect(tally.holds > 2_000 && tally.violated > 2_000 && tally.decomposed > 500, "\(tally)")
    #expect(tally.tooLarge < 1_000, "\(tally)")
  }
}
