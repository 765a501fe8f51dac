public import Determinism

/// The resource limits of a run. Reaching a limit makes the run inconclusive.
public struct RunLimits: Hashable, Sendable {
  /// The maximum number of events, such as deliveries and timeouts.
  public internal(set) var events: UInt64
  /// The memory limit in bytes.
  public internal(set) var memory: UInt64
  public internal(set) var virtualTime: Ticks
}
