import NocturneDeterminism

/// A record of a Byzantine node's misbehaviour. The engine uses it to mark forged messages and to
/// count faults.
public enum ByzantineEffect<S: System> {
  /// Sends a message that the honest node would not have sent, or not at this time.
  ///
  /// The message leaves at once, and `after` is added to the link's delay.
  case message(S.Message, to: NodeSet, after: Ticks, by: BehaviourSet)
  /// A message to or from these nodes was dropped.
  case withheld(from: NodeSet, by: BehaviourSet)
  /// The node tampered with its own state.
  case tampered(by: BehaviourSet)
  /// A Byzantine behaviour was triggered, but changed no message and no state.
  case noEffect(by: BehaviourSet)

  /// The behaviours that have changed something.
  public var injected: BehaviourSet {
    switch self {
    case .message(_, _, _, let behaviours), .withheld(_, let behaviours), .tampered(let behaviours):
      behaviours
    case .noEffect: []
    }
  }
}

extension ByzantineEffect: Equatable {}
extension ByzantineEffect: Sendable {}

/// A bit set of a run's Byzantine behaviours, such as the behaviours that changed a message.
@frozen
@Canonical
public struct BehaviourSet: OptionSet, Hashable, Canonical {
  /// The maximum number of behaviours in a run.
  public static let capacity = 64

  public let rawValue: UInt64

  @inlinable
  public init(rawValue: UInt64) { self.rawValue = rawValue }

  /// Creates a set of one behaviour.
  ///
  /// - Precondition: `number` is in `0..<capacity`.
  @inlinable
  public init(_ number: Int) {
    precondition((0..<Self.capacity).contains(number), "behaviour number \(number)")
    rawValue = 1 << UInt64(number)
  }

  /// The indices of the behaviours in the set, ascending.
  public var numbers: [Int] {
    (0..<Self.capacity - rawValue.leadingZeroBitCount).filter { rawValue >> UInt64($0) & 1 == 1 }
  }
}
