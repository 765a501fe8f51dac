import Testing

@testable import NocturneTemporalLogic

@Suite("Formulas on graphs")
struct GraphCheckerTests {
  static func check(
    _ text: String, on graph: SmallGraph, _ stuttering: StutteringPolicy = .never
  ) throws -> GraphCheckResult {
    var store = FormulaStore()
    let formula = try Vectors.formula(text, into: &store)
    var graph = graph
    return try GraphChecker(formula, in: store, stuttering: stuttering).check(&graph)
  }

  /// A graph with two cycles. The cycle 0, 1 takes the fair action and emits `b`. The cycle 0, 2
  /// does not. The action is enabled only in state 0.
  static func intermittentlyEnabled(_ strength: Fairness.Strength) -> SmallGraph {
    SmallGraph(
      [
        [GraphStep(to: 1, letter: 2, taken: 1), GraphStep(to: 2)], [GraphStep(to: 0)],
        [GraphStep(to: 0)],
      ], fairness: [Fairness("act", strength)])
  }

  @Test("Only strong fairness forces an intermittently enabled action")
  func strengths() throws {
    let weak = try Self.check("G F b", on: Self.intermittentlyEnabled(.weak))
    #expect(weak.verdict == .violated)
    #expect(weak.lasso?.cycle.map(\.source) == [0, 2])
    #expect(weak.lasso?.stem == [])
    let strong = try Self.check("G F b", on: Self.intermittentlyEnabled(.strong))
    #expect(strong.verdict == .holds && strong.lasso == nil)
    #expect(strong.counts.decompositions == 1)
  }

  @Test("Stuttering forever is fair only if no fair action is enabled")
  func stuttering() throws {
    let step = GraphStep(to: 1, letter: 1, taken: 1)
    var graph = SmallGraph([[step], []], fairness: [])
    graph.enabled = [0, 0]
    graph.steps[0][0].taken = 0
    let lazy = try Self.check("F a", on: graph, .everywhere)
    #expect(lazy.lasso?.cycle == [.init(from: 0, GraphStep(to: 0), isStutter: true)])
    #expect(try Self.check("F a", on: graph, .inDeadlocks).verdict == .holds)
    graph = SmallGraph([[step], []], fairness: [.weak("step")])
    #expect(try Self.check("F a", on: graph, .everywhere).verdict == .holds)
    let late = try Self.check("G F a", on: graph, .everywhere)
    #expect(late.lasso?.cycle == [.init(from: 1, GraphStep(to: 1), isStutter: true)])
  }

  @Test("A deadlock is an error unless the state may stutter")
  func deadlocks() throws {
    var graph = SmallGraph([[GraphStep(to: 1)], []])
    graph.stutters[1] = 1
    #expect(throws: GraphError.deadlock(state: 1)) { try Self.check("G !a", on: graph) }
    let stuck = try Self.check("G !a", on: graph, .inDeadlocks)
    #expect(stuck.lasso?.stem.map(\.source) == [0])
    #expect(stuck.lasso?.cycle.map(\.source) == [1])
    #expect(try Self.check("G !a", on: graph, .everywhere).verdict == .violated)
    graph.stutters[1] = nil
    for stuttering in [StutteringPolicy.inDeadlocks, .everywhere] {
      #expect(throws: GraphError.deadlock(state: 1)) {
        try Self.check("G !a", on: graph, stuttering)
      }
    }
  }

  /// Every run violates `0`, so this formula holds exactly if no fair run exists.
  @Test("Where no run is fair, everything holds, and the formula 0 shows it")
  func noFairRun() throws {
    for strength in [Fairness.Strength.weak, .strong] {
      var graph = SmallGraph([[GraphStep(to: 0)]], fairness: [Fairness("never taken", strength)])
      #expect(try Self.check("0", on: graph).verdict == .violated)
      graph.enabled[0] = 1
      #expect(try Self.check("0", on: graph).verdict == .holds)
      #expect(try Self.check("G F a", on: graph, .everywhere).verdict == .holds)
    }
  }

  @Test("A run may begin in several states, and each is visited once")
  func severalStarts() throws {
    var graph = SmallGraph([
      [GraphStep(to: 1)], [GraphStep(to: 1)], [GraphStep(to: 0)], [GraphStep(to: 3, letter: 1)],
    ])
    graph.initialStates = [0, 1, 2, 0]
    let result = try Self.check("G !a", on: graph)
    #expect(result.verdict == .holds)
    let counts = result.counts
    #expect((counts.states, counts.transitions, counts.components) == (3, 3, 3))
    graph.initialStates.append(3)
    #expect(try Self.check("G !a", on: graph).lasso?.cycle.map(\.source) == [3])
  }

  @Test("A step that takes a disabled action traps")
  func takesWhatIsDisabled() async {
    await #expect(processExitsWith: .failure) {
      var graph = SmallGraph([[GraphStep(to: 0, taken: 1)]], fairness: [.weak("act")])
      graph.enabled = [0]
      _ = try GraphCheckerTests.check("G a", on: graph)
    }
  }

  @Test("A graph without initial states is vacuous")
  func emptyGraph() throws {
    var graph = SmallGraph([])
    graph.initialStates = []
    #expect(try Self.check("G a", on: graph).verdict == .vacuous)
    #expect(try Self.check("G a", on: graph).counts == SearchStatistics())
  }

  @Test("Rejects unknown propositions, and more than 64 propositions or constraints")
  func refusals() throws {
    var graph = SmallGraph([[GraphStep(to: 0)]])
    #expect(throws: GraphError.unknownProposition("d")) { try Self.check("G d", on: graph) }
    graph.fairness = (0..<64).map { .strong("\($0)") }
    #expect(try Self.check("G !a", on: graph).verdict == .holds)
    graph.fairness.append(.weak("64"))
    #expect(throws: GraphError.tooManyFairnessConstraints(count: 65)) {
      try Self.check("G a", on: graph)
    }
    graph.fairness = []
    graph.propositions = (0..<65).map { "p\($0)" }
    #expect(throws: GraphError.tooManyPropositions(count: 65)) { try Self.check("1", on: graph) }
  }

  @Test("Any state limit below the product's size gives an inconclusive result")
  func limits() throws {
    var store = FormulaStore()
    let formula = try Vectors.formula("G F b", into: &store)
    var graph = Self.intermittentlyEnabled(.strong)
    let whole = try GraphChecker(formula, in: store, stuttering: .never).check(&graph)
    for maxStates in 0...whole.counts.states {
      let checker = try GraphChecker(
        formula, in: store, stuttering: .never, maxStates: maxStates)
      let result = try checker.check(&graph)
      let isWhole = maxStates == whole.counts.states
      #expect(result.verdict == (isWhole ? .holds : .inconclusive))
      #expect(isWhole || result.counts.states == maxStates)
    }
  }

  @Test("Marks and fairness count on any edge of a cycle", arguments: 0..<4)
  func anyEdge(index: Int) throws {
    for other in 0..<4 {
      for strength in [Fairness.Strength.weak, .strong] {
        var graph = SmallGraph(
          (0..<4).map { [GraphStep(to: ($0 + 1) % 4)] },
          fairness: [Fairness("act", strength), .weak("act here")])
        graph.steps[index][0].letter = 1
        graph.steps[other][0].taken = 3
        graph.enabled = [0, 0, 0, 0]
        graph.enabled[other] = 3
        let result = try Self.check("F G !a", on: graph)
        #expect(result.lasso?.stem == [] && result.lasso?.cycle.count == 4)
        // The letter `a` enables two edges of the automaton.
        #expect(result.counts.states == 4 && result.counts.transitions == 5)
        graph.steps[index][0].letter = 0
        #expect(try Self.check("F G !a", on: graph).verdict == .holds)
        graph.enabled[index] = 3
        graph.enabled[(index + 1) % 4] = 3
        graph.steps[other][0].taken = 0
        let isFair = try Self.check("0", on: graph).verdict == .violated
        #expect(isFair == (strength == .weak))
      }
    }
  }

  @Test("Checks formulas with past operators")
  func past() throws {
    // An a precedes every b, except on the run that goes directly to state 2.
    let graph = SmallGraph([
      [GraphStep(to: 1, letter: 1), GraphStep(to: 2)], [GraphStep(to: 1, letter: 2)],
      [GraphStep(to: 2, letter: 2)],
    ])
    let result = try Self.check("G (b -> O a)", on: graph)
    #expect(
      result.lasso?.propositionTrace(graph.propositions) == Word(prefix: [[]], cycle: [["b"]]))
    #expect(try Self.check("G (b -> Y (O (a | H !a)))", on: graph).verdict == .holds)
  }

  /// From each state i of a line one gets to i + 1, and by the action i back to i - 1; the action 0
  /// is never taken. Without state 0 the action 1 is never taken, and so on, so that only the last
  /// state is left.
  @Test("Strong fairness decomposes an SCC once per constraint", arguments: [1, 2, 10, 64])
  func cascade(constraints: Int) throws {
    func graph(endless: Bool) -> SmallGraph {
      var steps = (0..<constraints).map { state in
        [GraphStep(to: state + 1)]
          + (state == 0 ? [] : [GraphStep(to: state - 1, taken: 1 << UInt64(state))])
      }
      steps.append([GraphStep(to: constraints - 1)] + (endless ? [GraphStep(to: constraints)] : []))
      var graph = SmallGraph(steps, fairness: (0..<constraints).map { .strong("\($0)") })
      graph.enabled[0] = 1
      return graph
    }
    let result = try Self.check("F a", on: graph(endless: true))
    #expect(result.lasso?.stem.count == constraints)
    #expect(result.lasso?.cycle.map(\.source) == [constraints])
    #expect(result.counts.decompositions == constraints)
    #expect(try Self.check("F a", on: graph(endless: false)).verdict == .holds)
  }
}
