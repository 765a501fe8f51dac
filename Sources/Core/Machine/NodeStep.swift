public import Determinism

/// One step of a node.
///
/// A monitor sees the step when the node takes it. If the step costs CPU time, a crash during that
/// time can still lose its effects.
public struct NodeStep<N: Node> {
  public let node: NodeID
  public let isByzantine: Bool
  /// The node's state after the step.
  public let state: N
  public let input: Input<N.S>
  /// The step's effects, in order. A restart begins with the facts about its durable records.
  /// Only a simulation has `measure` effects.
  public let effects: [Effect<N.S>]

  public init(node: NodeID, isByzantine: Bool, state: N, input: Input<N.S>, effects: [Effect<N.S>])
  {
    (self.node, self.isByzantine, self.state) = (node, isByzantine, state)
    (self.input, self.effects) = (input, effects)
  }

  /// The facts that the step emitted and did not retract, in order.
  public var facts: [N.S.Fact] {
    var facts: [N.S.Fact] = []
    for case .observe(let fact, let change) in effects where change != .unlatch {
      facts.append(fact)
    }
    return facts
  }

  /// The messages that the step sent, in order, including those of Byzantine behaviours.
  public var messages: [(message: N.S.Message, to: NodeSet)] {
    var messages: [(message: N.S.Message, to: NodeSet)] = []
    for effect in effects {
      switch effect {
      case .send(let message, let receiver): messages.append((message, [receiver]))
      case .broadcast(let message, let receivers): messages.append((message, receivers))
      case .byzantine(let forged):
        for case .message(let message, let receivers, _, _) in forged {
          messages.append((message, receivers))
        }
      default: break
      }
    }
    return messages
  }
}

/// Something that happens to a node.
public enum NodeEvent<N: Node> {
  case step(NodeStep<N>)
  case crash(NodeID)
}
