import NocturneCryptography
import NocturneDeterminism
import NocturneMachine

/// Runs single steps of nodes, outside any simulation.
struct NodeRunner<N: Node> {
  /// The result of a step for one combination of the node's choices.
  struct Outcome {
    var node: N
    var nextTicket: UInt32
    var effects: [Effect<N.S>]
    var log: [String]
    /// The answers to the node's calls of `choose`.
    var choices: [Int]
    var readsClock: Bool
    /// Whether the step has called `work`.
    var takesTime: Bool
    /// The number of file calls that have failed. Each costs one store fault.
    var failedWrites: Int
    /// The choices that have offered only some of their options.
    var sampled: [String]
    /// Whether a request of a measured client has got an answer or an error.
    var hasAnswer = false

    /// A search compares effects, and metrics must not change its result.
    fileprivate mutating func extractMetrics() {
      for case .measure(let metric) in effects {
        switch metric {
        case .milestone(.reached, _): hasAnswer = true
        default: break
        }
      }
      effects.removeAll { if case .measure = $0 { true } else { false } }
    }
  }

  private let members: [Cluster<N>.Member]
  /// Apart from the members, because to read a member would copy its node.
  private let keys: [SigningKey?]
  private let cryptographer: CryptoProvider
  private let coalitions: [NodeSet]
  /// The most file calls that can fail in one step.
  var maxFailedWrites = 0
  /// The clients whose outcomes say whether they have got an answer.
  var measured = NodeSet()

  /// - Parameter coalitions: Sets of Byzantine nodes that share their keys.
  init(_ cluster: Cluster<N>, _ cryptographer: CryptoProvider, coalitions: [NodeSet]) {
    members = cluster.members
    self.cryptographer = cryptographer
    self.coalitions = coalitions
    keys = cluster.members.map(\.key)
  }

  func initialState(of id: NodeID) -> N { members[Int(id.index)].node }

  func stores(of id: NodeID) -> [String] { members[Int(id.index)].stores }

  /// Makes the context of one step. Its choices follow `answers`, and are 0 after their end.
  func makeContext(as id: NodeID, at time: Ticks, nextTicket: UInt32 = 0, answers: [Int] = [])
    -> Context<N.S>
  {
    var context = Context<N.S>(
      cryptographer: cryptographer, costs: CostModel(),
      choices: .scripted(answers: answers, alternatives: []))
    for owner in coalitions.filter({ $0.contains(id) }).joined() where owner != id {
      if let key = keys[Int(owner.index)] { context.grantKey(key, of: owner, to: id) }
    }
    context.beginStep(as: id, at: time, key: keys[Int(id.index)], nextTicket: nextTicket)
    context.beginExploring()
    return context
  }

  /// Runs a step with the given answers to its choices.
  ///
  /// - Returns: The outcome, and the number of options of each choice.
  func run(
    _ input: Input<N.S>, on node: N, as id: NodeID, at time: Ticks, nextTicket: UInt32,
    answers: [Int], isLogged: Bool = false
  ) -> (outcome: Outcome, options: [Int]) {
    var context = makeContext(as: id, at: time, nextTicket: nextTicket, answers: answers)
    context.allowFailedWrites(maxFailedWrites)
    context.collectsMetrics = measured.contains(id)
    if isLogged { context.logLines = [] }
    var node = node
    node.step(input, &context)
    let options = context.alternatives
    var outcome = Outcome(
      node: node, nextTicket: context.nextTicketNumber, effects: context.effects,
      log: context.logLines ?? [],
      choices: options.indices.map { $0 < answers.count ? answers[$0] : 0 },
      readsClock: context.hasReadClock, takesTime: context.cost != .zero,
      failedWrites: context.failedWrites, sampled: context.sampledSubjects)
    if context.collectsMetrics { outcome.extractMetrics() }
    return (outcome, options)
  }

  /// Runs a step once for each combination of choices. The list is incomplete after a stop.
  func outcomes(
    of input: Input<N.S>, on node: N, as id: NodeID, at time: Ticks, nextTicket: UInt32,
    mustStop: () -> Bool
  ) -> [Outcome] {
    var outcomes: [Outcome] = []
    var next: [Int]? = []
    while let answers = next, !mustStop() {
      let (outcome, options) = run(
        input, on: node, as: id, at: time, nextTicket: nextTicket, answers: answers)
      outcomes.append(outcome)
      next = Self.combination(after: outcome.choices, options)
    }
    return outcomes
  }

  /// Returns the next answers in lexicographic order; nil after the last.
  private static func combination(after answers: [Int], _ options: [Int]) -> [Int]? {
    var answers = answers
    while let last = answers.popLast() {
      if last + 1 < options[answers.count] { return answers + [last + 1] }
    }
    return nil
  }
}
