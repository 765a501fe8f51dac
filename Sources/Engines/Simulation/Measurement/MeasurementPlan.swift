import NocturneDeterminism

/// Defines the time window in which throughput and latency are measured.
///
/// With a warm-up, the window covers only the steady state: it ends when the load ends. Without a
/// warm-up, it lasts from the start of the load until the load has ended and the last reply has
/// come.
package struct MeasurementPlan: Sendable {
  let from: Ticks
  let hasWarmup: Bool
  let loadEnd: Ticks?
  /// The closed-loop clients, and the number of commands that each sends.
  package var closedLoads: [(clients: NodeSet, commands: Int)] = []
  package var clients = NodeSet()

  /// Takes the start of the load, the end of the warm-up, and the end of an open-loop load.
  package init(start: Ticks = .zero, warmup: Ticks = .zero, end: Ticks? = nil) {
    from = max(start, warmup)
    hasWarmup = warmup > start
    loadEnd = end
  }

  /// Whether an instant in microseconds is in the window.
  func windowContains(_ time: UInt64) -> Bool {
    !hasWarmup || from <= Ticks(time) && Ticks(time) < loadEnd ?? .never
  }
}
