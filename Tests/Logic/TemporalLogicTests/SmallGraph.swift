import NocturneDeterminism
import NocturneTemporalLogic

/// An explicit graph.
struct SmallGraph: FairGraph {
  var propositions = ["a", "b", "c"]
  var fairness: [Fairness] = []
  var initialStates = [0]
  /// The steps of each state.
  var steps: [[GraphStep]]
  /// The fair actions enabled in each state.
  var enabled: [UInt64]
  /// The letter of each state's stuttering step.
  var stutters: [UInt64?]

  /// Each state enables exactly the actions of its steps, and stutters with the empty letter.
  init(_ steps: [[GraphStep]], fairness: [Fairness] = []) {
    self.steps = steps
    self.fairness = fairness
    enabled = steps.map { $0.reduce(0) { $0 | $1.taken } }
    stutters = steps.map { _ in 0 }
  }

  mutating func appendSteps(of state: Int, to steps: inout [GraphStep]) {
    steps += self.steps[state]
  }

  mutating func enabledActions(in state: Int) -> UInt64 { enabled[state] }
  mutating func propositionsWhileStuttering(in state: Int) -> UInt64? { stutters[state] }
}

extension SmallGraph {
  /// A random graph with at most 8 states and 3 fairness constraints.
  static func random(_ random: inout RandomFormulas) -> SmallGraph {
    let count = 1 + random.below(8)
    let constraints = random.below(4)
    func bits(_ count: Int, oneIn odds: Int, _ random: inout RandomFormulas) -> UInt64 {
      (0..<count).reduce(0) { $0 | (random.below(odds) == 0 ? 1 << UInt64($1) : 0) }
    }
    let steps = (0..<count).map { _ in
      (0..<random.below(4)).map { _ in
        GraphStep(
          to: random.below(count), letter: bits(3, oneIn: 2, &random),
          taken: bits(constraints, oneIn: 3, &random))
      }
    }
    var graph = SmallGraph(
      steps,
      fairness: (0..<constraints).map { Fairness("\($0)", random.below(3) == 0 ? .weak : .strong) })
    for state in 0..<count {
      graph.enabled[state] |= bits(constraints, oneIn: 4, &random)
      graph.stutters[state] = random.below(5) == 0 ? nil : bits(3, oneIn: 2, &random)
    }
    if random.below(3) == 0 { graph.initialStates.append(random.below(count)) }
    return graph
  }

  /// The steps of each state, including stuttering steps.
  func allSteps(_ stuttering: StutteringPolicy) -> [[(step: GraphStep, isStutter: Bool)]] {
    steps.indices.map { state in
      var all = steps[state].map { ($0, false) }
      if stuttering == .everywhere || stuttering == .inDeadlocks && all.isEmpty,
        let letter = stutters[state]
      {
        all.append((GraphStep(to: state, letter: letter), true))
      }
      return all
    }
  }

  /// Whether some state has no step, not even a stuttering step.
  func hasDeadlock(_ stuttering: StutteringPolicy) -> Bool {
    allSteps(stuttering).contains { $0.isEmpty }
  }
}
