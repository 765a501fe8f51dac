import Cryptography
import Determinism
import Faults
import Machine

/// What a member of a cluster could say as a Byzantine node that says what it likes.
struct Constructions<S: System>: Sendable {
  /// What another one says on the way that it can make use of, in this order.
  var overheard: [(message: S.Message, sender: NodeID)] = []
  /// What it can say from the first, and then after each of that.
  var messages: [[S.Message]] = []
  /// What it can say in the same way though others would have to vouch for it.
  var fabrications: [[S.Message]] = []

  /// All that others say whatever they hear.
  let heard: [S.Message]

  /// Some messages and nothing else.
  init(_ said: [S.Message]) { (messages, fabrications, heard) = ([said], [[]], []) }

  /// Everything that it could say in a small run; nothing where that is not known, or is too much.
  @_semantics("optimize.sil.specialize.generic.never")
  init<N: Forging>(
    by liar: NodeID, in cluster: Cluster<N>, _ cryptographer: Cryptographer
  ) where N.S == S {
    let members = cluster.members
    var heard: [S.Message] = []
    for node in members.indices.map({ NodeID($0) }) where node != liar {
      var other = members[Int(node.index)].node
      var context = cluster.context(of: node, cryptographer)
      other.step(.start(durable: []), &context)
      for effect in context.effects {
        switch effect {
        case .send(let message, _), .broadcast(let message, _): heard.append(message)
        default: break
        }
      }
      overheard += other.foreseen(&context).map { ($0, node) }
    }
    // Only what one says comes in a known order.
    if Set(overheard.map(\.sender)).count > 1 || overheard.count > 2 { overheard = [] }
    for count in 0...overheard.count {
      if count > 0 { heard.append(overheard[count - 1].message) }
      let node = members[Int(liar.index)].node
      var own = cluster.context(of: liar, cryptographer)
      messages.append(node.constructions(hearing: heard, &own))
      fabrications.append(node.fabrications(hearing: heard, &own))
    }
    self.heard = heard
  }
}

extension Cluster {
  /// In which a member speaks by itself, at the beginning.
  func context(of node: NodeID, _ cryptographer: Cryptographer) -> Context<N.S> {
    var context = Context<N.S>(
      cryptographer: cryptographer, prices: CostModel(),
      choices: .scripted(answers: [], alternatives: []))
    context.begin(as: node, at: .zero, key: members[Int(node.index)].key, nextTicket: 0)
    return context
  }
}
