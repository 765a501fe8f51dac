public import Determinism

/// The times that decide the measurement window.
///
/// After a warm-up the window ends with the load, so it holds the steady state only. Without one it lasts from the
/// start of the load until the load is over and the last answer has come.
public struct MeasurementPlan: Sendable {
  let from: Ticks
  let hasWarmup: Bool
  let loadEnd: Ticks?
  /// The clients of a closed load, and the commands of each. The load lasts until all are sent.
  public var closedLoads: [(clients: NodeSet, commands: Int)] = []
  public var clients = NodeSet()

  /// A plan from the start of the load, the end of the warm-up, and the end of an open load.
  public init(start: Ticks = .zero, warmup: Ticks = .zero, end: Ticks? = nil) {
    (from, hasWarmup, loadEnd) = (max(start, warmup), warmup > start, end)
  }

  /// Whether an instant in microseconds is in the window.
  func contains(_ time: UInt64) -> Bool {
    !hasWarmup || from <= Ticks(time) && Ticks(time) < loadEnd ?? .never
  }
}
