import Cryptography
import Determinism
import Faults
import Machine

/// The messages that one Byzantine node can forge in a search.
struct ForgeableMessages<S: System>: Sendable {
  /// Messages that a correct node sends later in the run, in order. Each enables more forgeries.
  var overheard: [(message: S.Message, sender: NodeID)] = []
  /// Validly signed forgeries. Element `i` is available after `i` messages were overheard.
  var messages: [[S.Message]] = []
  /// Forgeries with invalid signatures of other nodes, indexed like `messages`.
  var badlySigned: [[S.Message]] = []
  /// Whether predicted messages were left out of `overheard`, which weakens the adversary.
  var omitsPredictions = false

  /// The messages that the other nodes send at their start, followed by `overheard`.
  let observed: [S.Message]

  init(_ fixed: [S.Message]) { (messages, badlySigned, observed) = ([fixed], [[]], []) }

  /// Lists the messages that `forger` can forge; none if they are unknown or too many.
  @_semantics("optimize.sil.specialize.generic.never")
  init<N: Forging>(
    by forger: NodeID, in cluster: Cluster<N>, _ cryptographer: CryptoProvider
  ) where N.S == S {
    let members = cluster.members
    var observed: [S.Message] = []
    for node in members.indices.map({ NodeID($0) }) where node != forger {
      var other = members[Int(node.index)].node
      var context = cluster.makeInitialContext(of: node, cryptographer)
      other.step(.start(durable: []), &context)
      for effect in context.effects {
        switch effect {
        case .send(let message, _), .broadcast(let message, _): observed.append(message)
        default: break
        }
      }
      overheard += other.predictedMessages(&context).map { ($0, node) }
    }
    // The checker supports at most two overheard messages, which must have the same sender.
    omitsPredictions = Set(overheard.map(\.sender)).count > 1 || overheard.count > 2
    if omitsPredictions { overheard = [] }
    for count in 0...overheard.count {
      if count > 0 { observed.append(overheard[count - 1].message) }
      let node = members[Int(forger.index)].node
      var own = cluster.makeInitialContext(of: forger, cryptographer)
      messages.append(node.signableMessages(given: observed, &own))
      badlySigned.append(node.badlySignedMessages(given: observed, &own))
    }
    self.observed = observed
  }
}

extension Cluster {
  /// Makes a context for a node at time 0, outside any engine.
  func makeInitialContext(of node: NodeID, _ cryptographer: CryptoProvider) -> Context<N.S> {
    var context = Context<N.S>(
      cryptographer: cryptographer, costs: CostModel(),
      choices: .scripted(answers: [], alternatives: []))
    context.beginStep(as: node, at: .zero, key: members[Int(node.index)].key, nextTicket: 0)
    return context
  }
}
