public import Determinism

/// Clock skew and drift of some nodes, from a given time on.
///
/// A node's clock follows the fault that started last; on a tie, the later fault in the plan. Skew
/// makes the clock jump. Drift only changes its rate.
public struct ClockFault: Hashable, Sendable {
  public var nodes: NodeSet
  /// The offset from true time, in microseconds. A positive skew puts the clock ahead.
  public var skew: Int64
  /// The rate error, in parts per billion. A positive drift makes the clock run fast.
  public var drift: Int64
  public var from: Ticks

  public init(_ nodes: NodeSet, skew: Int64 = 0, drift: Int64 = 0, from: Ticks = .zero) {
    self.nodes = nodes
    self.skew = skew
    self.drift = drift
    self.from = from
  }
}
