/// The way in which emitting a fact changes its truth value.
public enum FactChange: UInt8, Sendable {
  /// The fact is true for this step only.
  case pulse
  /// The fact is true from this step on.
  case latch
  /// The fact is false from this step on.
  case unlatch
}
