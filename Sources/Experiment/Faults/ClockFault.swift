import NocturneDeterminism

/// Clock skew and drift of some nodes, from a given time on.
///
/// A node's clock follows the fault that started last; on a tie, the later fault in the plan. Skew
/// makes the clock jump. Drift only changes its rate.
package struct ClockFault: Hashable, Sendable {
  package var nodes: NodeSet
  /// The offset from true time, in microseconds. A positive skew puts the clock ahead.
  package var skew: Int64
  /// The rate error, in parts per billion. A positive drift makes the clock run fast.
  package var drift: Int64
  package var from: Ticks

  package init(_ nodes: NodeSet, skew: Int64 = 0, drift: Int64 = 0, from: Ticks = .zero) {
    self.nodes = nodes
    self.skew = skew
    self.drift = drift
    self.from = from
  }
}
