import NocturneDeterminism

/// A change that a step made to one field of a node's state.
///
/// The changes of a step, applied in order, turn the state before it into the state after it.
@Canonical
public struct StateChange: Canonical {
  /// The field's path for people, such as `slots[2].votes`.
  public var path: String
  /// The old value in one line; nil if the step added the field.
  public var before: String?
  /// The new value in one line; nil if the step removed the field.
  public var after: String?
  /// The keys that lead to the field. An index counts the earlier changes of the same step.
  public var keys: [String] = []
  /// The new value in full; empty if the step removed the field.
  public var value: [ValuePart] = []

  package init(_ path: String, before: String?, after: String?) {
    self.path = path
    self.before = before
    self.after = after
  }
}

/// One part of a value, such as a node's state. A value lists its parts in preorder.
@Canonical
public struct ValuePart: Canonical {
  /// How a part holds other parts.
  @Canonical
  package enum Shape: Canonical {
    case scalar, list, set, map, record
  }

  /// The number of containers around this part.
  public var depth: UInt8
  /// The field's name, the index, the map's key, or the member of a set.
  public var key: String
  package var shape: Shape
  /// The text of a scalar. For a container, the text before its parts, such as `[` or `Vote(`.
  public var text: String

  package init(depth: UInt8, key: String, shape: Shape, text: String) {
    self.depth = depth
    self.key = key
    self.shape = shape
    self.text = text
  }
}
