public import Determinism

/// An entry of `byzantine:`: colluding nodes and their behaviours during an interval of time.
public struct ByzantineGroup: Hashable, Sendable {
  public internal(set) var nodes: NodeSet
  /// The behaviours, applied in order.
  public internal(set) var behaviours: [Behaviour]
  public internal(set) var from: Ticks
  public internal(set) var until: Ticks

  /// A Byzantine behaviour with its options.
  public struct Behaviour: Hashable, Sendable {
    /// The behaviour's name, such as `silent`.
    public internal(set) var kind: String
    /// The option values, in the order of the system's schema.
    public internal(set) var options: Parameters
  }
}
