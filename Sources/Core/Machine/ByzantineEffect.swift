public import Determinism

/// An effect that only a Byzantine node has. Its wrapper reports it, so that the engine can mark
/// forged messages and count faults.
public enum ByzantineEffect<S: System> {
  /// Sends a message that the honest node would not have sent, or not at this time.
  ///
  /// It leaves at once, and `after` is added to the link's delay.
  case message(S.Message, to: NodeSet, after: Ticks, by: BehaviourSet)
  /// A message to or from these nodes was dropped.
  case withheld(from: NodeSet, by: BehaviourSet)
  /// The node tampered with its own state.
  case altered(by: BehaviourSet)
  /// A behaviour tried to act, without effect.
  case missed(by: BehaviourSet)
}

extension ByzantineEffect: Equatable {}
extension ByzantineEffect: Sendable {}

/// A set of a run's behaviours, by number, such as those that changed a message.
@frozen
@Canonical
public struct BehaviourSet: OptionSet, Hashable, Canonical {
  /// How many behaviours there may be in a run.
  public static let capacity = 32

  /// A bit for each behaviour.
  public let rawValue: UInt32

  /// Some behaviours.
  @inlinable
  public init(rawValue: UInt32) { self.rawValue = rawValue }

  /// One behaviour.
  ///
  /// - Precondition: The number is from 0 up to, not including, ``capacity``.
  @inlinable
  public init(_ number: Int) {
    precondition((0..<Self.capacity).contains(number), "behaviour number \(number)")
    rawValue = 1 << UInt32(number)
  }

  /// The numbers, ascending.
  public var numbers: [Int] { (0..<Self.capacity).filter { rawValue >> UInt32($0) & 1 == 1 } }
}
