import Testing

@testable import NocturneTemporalLogic

@Suite("Counterexamples on graphs")
struct LassoTests {
  /// The reason why a walk is not a counterexample; nil if it is valid.
  static func flaw(
    _ walk: LassoPath, of text: String, on graph: SmallGraph,
    _ stuttering: StutteringPolicy = .never
  ) throws -> LassoError? {
    var store = FormulaStore()
    let formula = try Vectors.formula(text, into: &store)
    var graph = graph
    do throws(LassoError) {
      _ = try walk.verify(
        against: formula, in: store, on: &graph, stuttering: stuttering)
      return nil
    } catch { return error }
  }

  /// The walk through states of ``GraphCheckerTests/intermittentlyEnabled(_:)``.
  static func walk(_ stem: [Int], _ cycle: [Int]) -> LassoPath {
    let graph = GraphCheckerTests.intermittentlyEnabled(.weak)
    let states = stem + cycle + cycle.prefix(1)
    let steps = zip(states, states.dropFirst()).map { source, target in
      LassoPath.Step(
        from: source, graph.steps[source].first { $0.target == target } ?? GraphStep(to: target))
    }
    return LassoPath(
      stem: Array(steps.prefix(stem.count)), cycle: Array(steps.dropFirst(stem.count)))
  }

  @Test("A valid counterexample is accepted")
  func right() throws {
    let graph = GraphCheckerTests.intermittentlyEnabled(.weak)
    #expect(try Self.flaw(Self.walk([], [0, 2]), of: "G F b", on: graph) == nil)
    #expect(try Self.flaw(Self.walk([0, 1], [0, 2]), of: "G F b", on: graph) == nil)
  }

  @Test("An invalid walk is rejected, with the reason")
  func wrong() throws {
    let graph = GraphCheckerTests.intermittentlyEnabled(.weak)
    func flaw(_ walk: LassoPath, _ text: String = "G F b") throws -> LassoError? {
      try Self.flaw(walk, of: text, on: graph)
    }
    #expect(try flaw(LassoPath(stem: [], cycle: [])) == .noCycle)
    #expect(try flaw(Self.walk([0], [])) == .noCycle)
    #expect(try flaw(Self.walk([], [2, 0])) == .notInitial(state: 2))
    #expect(try flaw(Self.walk([0], [1, 2])) == .noSuchStep(position: 1))
    var walk = Self.walk([], [0, 2])
    walk.cycle[1].source = 1
    #expect(try flaw(walk) == .gap(position: 1))
    walk = Self.walk([], [0, 2])
    walk.cycle.removeLast()
    #expect(try flaw(walk) == .gap(position: 1))
    walk = Self.walk([0, 2], [0, 2])
    walk.stem.removeLast()
    #expect(try flaw(walk) == .gap(position: 1))
    walk = Self.walk([], [0, 2])
    walk.cycle[0].step.letter = 1
    #expect(try flaw(walk) == .noSuchStep(position: 0))
    walk = Self.walk([], [0, 2])
    walk.cycle[0].step.taken = 1
    #expect(try flaw(walk) == .noSuchStep(position: 0))
    #expect(try flaw(Self.walk([], [0, 1])) == .formulaHolds)
    #expect(try flaw(Self.walk([0, 1], [0, 2]), "O b | F b") == .formulaHolds)
  }

  @Test("A walk that violates weak or strong fairness is rejected")
  func unfair() throws {
    let strong = GraphCheckerTests.intermittentlyEnabled(.strong)
    #expect(
      try Self.flaw(Self.walk([], [0, 2]), of: "G F b", on: strong) == .unfair(.strong("act")))
    // With the action enabled in state 2 too, weak fairness is enough.
    var weak = GraphCheckerTests.intermittentlyEnabled(.weak)
    weak.enabled[2] = 1
    #expect(try Self.flaw(Self.walk([], [0, 2]), of: "G F b", on: weak) == .unfair(.weak("act")))
    #expect(try Self.flaw(Self.walk([0, 1], [0, 2, 0, 1]), of: "G F a", on: strong) == nil)
  }

  @Test("Stuttering steps are accepted only where allowed")
  func stutters() throws {
    var graph = SmallGraph([[GraphStep(to: 1)], []])
    graph.stutters = [2, nil]
    let walk = LassoPath(
      stem: [], cycle: [.init(from: 0, GraphStep(to: 0, letter: 2), isStutter: true)])
    #expect(try Self.flaw(walk, of: "F a", on: graph, .everywhere) == nil)
    for stuttering in [StutteringPolicy.never, .inDeadlocks] {
      #expect(
        try Self.flaw(walk, of: "F a", on: graph, stuttering) == .noSuchStep(position: 0))
    }
    var other = walk
    other.cycle[0].step.letter = 0
    #expect(try Self.flaw(other, of: "F a", on: graph, .everywhere) == .noSuchStep(position: 0))
    other = walk
    other.cycle[0].isStutter = false
    #expect(try Self.flaw(other, of: "F a", on: graph, .everywhere) == .noSuchStep(position: 0))
    graph.steps[0] = []
    #expect(try Self.flaw(walk, of: "F a", on: graph, .inDeadlocks) == nil)
  }

  @Test("Shortening minimises the cycle and the stem")
  func shortened() {
    #expect(
      Self.walk([0, 2, 0], [2, 0, 2, 0]).withShortestStemAndCycle() == Self.walk([], [0, 2]))
    #expect(
      Self.walk([0, 1, 0, 2], [0, 1, 0, 2]).withShortestStemAndCycle()
        == Self.walk([], [0, 1, 0, 2]))
    #expect(
      Self.walk([0, 1, 0], [2, 0]).withShortestStemAndCycle() == Self.walk([0, 1], [0, 2]))
    #expect(Self.walk([0], [1, 0]).withShortestStemAndCycle() == Self.walk([], [0, 1]))
    #expect(
      LassoPath(stem: [], cycle: []).withShortestStemAndCycle() == LassoPath(stem: [], cycle: []))
  }
}
