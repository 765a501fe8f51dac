/// How long an observed fact is true. Nodes say it, and properties read it.
public enum FactChange: UInt8, Sendable {
  /// For the step that observes it.
  case pulse
  /// From this step on.
  case latch
  /// No longer.
  case unlatch
}
