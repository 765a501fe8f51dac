import NocturneTemporalLogic
import NocturneTestScale
import Testing

/// A graph whose weakly fair actions have become pending inputs. Its strong ones stay bits.
private struct PendingInputGraph: FairGraph {
  let graph: SmallGraph
  var propositions: [String] { graph.propositions }
  var fairness: [Fairness] { graph.fairness }
  var initialStates: [Int] { graph.initialStates }
  var hasPendingInputs: Bool { true }

  var inputs: [UInt64] {
    fairness.indices.filter { fairness[$0].strength == .weak }.map { UInt64($0) }
  }

  var inputBits: UInt64 { inputs.reduce(0) { $0 | 1 << $1 } }

  func appendSteps(of state: Int, to steps: inout [GraphStep]) {
    steps += graph.steps[state].enumerated().map {
      GraphStep(to: $1.target, letter: $1.letter, taken: $1.taken & ~inputBits, ordinal: $0)
    }
  }

  func enabledActions(in state: Int) -> UInt64 { graph.enabled[state] & ~inputBits }

  func propositionsWhileStuttering(in state: Int) -> UInt64? { graph.stutters[state] }

  func inputsLeftWaiting(by step: GraphStep, from state: Int) -> [UInt64] {
    inputs.filter {
      graph.enabled[state] >> $0 & 1 == 1 && graph.steps[state][step.ordinal].taken >> $0 & 1 == 0
    }
  }
}

/// One state with a loop for each input. Only the last loop has `a`.
private struct ManyInputs: FairGraph {
  static let count: UInt64 = TestScale.count(100, quick: 66)
  /// The number of inputs that are pending.
  let pending: UInt64
  let propositions = ["a"]
  let fairness: [Fairness] = []
  let initialStates = [0]
  var hasPendingInputs: Bool { true }

  func appendSteps(of state: Int, to steps: inout [GraphStep]) {
    steps += (0..<Self.count).map {
      GraphStep(to: 0, letter: $0 == Self.count - 1 ? 1 : 0, ordinal: Int($0))
    }
  }

  func enabledActions(in state: Int) -> UInt64 { 0 }

  func propositionsWhileStuttering(in state: Int) -> UInt64? { nil }

  func inputsLeftWaiting(by step: GraphStep, from state: Int) -> [UInt64] {
    (0..<pending).filter { $0 != step.ordinal }
  }
}

@Suite("Fairness for pending inputs")
struct PendingInputTests {
  @Test("It agrees with weak fairness on random graphs", arguments: [false, true])
  func random(keepsStrongFairness: Bool) throws {
    var violated = 0
    var savedByFairness = 0
    for seed in UInt64(1)...TestScale.count(300, quick: 30) {
      var random = RandomFormulas(seed: seed)
      var formula = random.formula(size: seed % 2 == 0 ? 6 : 2)
      if seed % 2 == 1 {
        formula = random.store.make(.always, random.store.make(.eventually, formula))
      }
      let checker = try GraphChecker(formula, in: random.store, stuttering: .everywhere)
      for number in 0..<TestScale.count(30, quick: 10) {
        var graph = SmallGraph.random(&random)
        if !keepsStrongFairness { graph.fairness = graph.fairness.map { .weak($0.name) } }
        let inputBits = PendingInputGraph(graph: graph).inputBits
        for state in graph.steps.indices {
          if graph.steps[state].isEmpty {
            graph.enabled[state] = 0
            graph.stutters[state] = 0
          }
          if graph.enabled[state] & inputBits != 0 { graph.stutters[state] = nil }
        }
        var withInputs = PendingInputGraph(graph: graph)
        var unfair = graph
        let expected = try checker.check(&graph).verdict
        #expect(try checker.check(&withInputs).verdict == expected, "seed \(seed), \(number)")
        unfair.enabled = graph.enabled.map { $0 & ~inputBits }
        unfair.steps = graph.steps.map {
          $0.map { GraphStep(to: $0.target, letter: $0.letter, taken: $0.taken & ~inputBits) }
        }
        if expected == .violated { violated += 1 }
        if try checker.check(&unfair).verdict != expected { savedByFairness += 1 }
      }
    }
    #expect(violated > TestScale.count(300, quick: 10))
    #expect(savedByFairness > TestScale.count(20, quick: 1))
  }

  @Test("There may be more than 64 inputs")
  func many() throws {
    var store = FormulaStore()
    let formula = try Vectors.formula("G F a", into: &store)
    let checker = try GraphChecker(formula, in: store, stuttering: .everywhere)
    var all = ManyInputs(pending: ManyInputs.count)
    var allButLast = ManyInputs(pending: ManyInputs.count - 1)
    #expect(try checker.check(&all).verdict == .holds)
    let lasso = try #require(try checker.check(&allButLast).lasso)
    #expect(Set(lasso.cycle.map(\.step.ordinal)) == Set(0..<Int(allButLast.pending)))
  }
}
