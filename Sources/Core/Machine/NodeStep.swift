import NocturneDeterminism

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
    self.node = node
    self.isByzantine = isByzantine
    self.state = state
    self.input = input
    self.effects = effects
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
  public var messages: [(message: N.S.Message, to: NodeSet)] { effects.flatMap(\.sentMessages) }
}

extension Effect {
  /// The messages that the effect sends, each with its receivers.
  @inlinable
  package var sentMessages: [(message: S.Message, to: NodeSet)] {
    switch self {
    case .send(let message, let receiver): [(message, [receiver])]
    case .broadcast(let message, let receivers): [(message, receivers)]
    case .byzantine(let effects):
      effects.compactMap {
        guard case .message(let message, let receivers, _, _) = $0 else { return nil }
        return (message, receivers)
      }
    default: []
    }
  }
}

/// Something that happens to a node.
public enum NodeEvent<N: Node> {
  case step(NodeStep<N>)
  case crash(NodeID)
}
