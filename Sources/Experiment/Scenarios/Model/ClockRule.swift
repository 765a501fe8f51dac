public import Determinism

/// A named entry of `clocks:`: the skew and drift of some nodes' clocks.
public struct ClockRule: Hashable, Sendable {
  public internal(set) var name: String
  public internal(set) var nodes: NodeSet
  /// The offset from true time. A positive skew puts the clock ahead.
  public internal(set) var skewMicroseconds: Int64
  /// The rate error. A positive drift makes the clock run fast.
  public internal(set) var driftPartsPerBillion: Int64
  /// The time at which the rule takes effect.
  public internal(set) var from: Ticks
}
