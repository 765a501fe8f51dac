public import Determinism

/// The resource limits of a run. Reaching a limit makes the run inconclusive.
public struct RunLimits: Hashable, Sendable {
  /// The maximum number of events, such as deliveries and timeouts.
  public internal(set) var events: UInt64
  /// The memory limit in bytes.
  public internal(set) var memory: UInt64
  public internal(set) var virtualTime: Ticks

  /// The most events while virtual time stands still. A scenario that changes ``events`` has no
  /// such limit.
  public func eventsInOneInstant(nodes: Int) -> UInt64 {
    events == 20_000_000 ? 250_000 + 8 * UInt64(nodes * nodes) : .max
  }
}
