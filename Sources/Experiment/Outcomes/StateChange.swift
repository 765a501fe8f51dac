public import Determinism
import Machine

/// A change that a step made to one field of a node's state.
@Canonical
public struct StateChange: Canonical {
  /// The dotted path of the field.
  public var path: String
  /// The old value; nil if the step added the field.
  public var before: String?
  /// The new value; nil if the step removed the field.
  public var after: String?

  public init(_ path: String, before: String?, after: String?) {
    self.path = path
    self.before = before
    self.after = after
  }
}
