/// An invariant or a reachability property.
///
/// It is evaluated on each initial state, and on each step together with its target state. This
/// includes steps that leave the state constraint.
public struct LetterProperty: Sendable {
  /// Whether the condition must hold everywhere or somewhere.
  public enum Quantity: Hashable, Sendable {
    /// An invariant of states or steps.
    case always
    /// The condition is reachable; guards against vacuity.
    case sometimes
  }

  public let name: String
  public let quantity: Quantity
  public let condition: LetterCondition

  public init(_ name: String, _ quantity: Quantity, _ condition: LetterCondition) {
    (self.name, self.quantity, self.condition) = (name, quantity, condition)
  }

  /// Creates an invariant.
  public static func always(_ name: String, _ condition: LetterCondition) -> LetterProperty {
    LetterProperty(name, .always, condition)
  }

  /// Creates a reachability property.
  public static func sometimes(_ name: String, _ condition: LetterCondition) -> LetterProperty {
    LetterProperty(name, .sometimes, condition)
  }
}
