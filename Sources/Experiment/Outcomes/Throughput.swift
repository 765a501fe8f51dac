public import Determinism

/// The requests that completed in the measurement window.
@Canonical
public struct Throughput: Canonical {
  /// The earliest start of the window in any run; `Ticks.never` if there are no runs.
  public var from = Ticks.never
  /// The latest end of the window in any run.
  public var until = Ticks.zero
  /// The length of the window, summed over the runs.
  public var time = Ticks.zero
  /// The number of requests that completed in the window.
  public var completed: UInt64 = 0
  /// The number of requests that should complete in the window at the offered rate; nil unless the
  /// load is open-loop.
  public var demanded: UInt64?

  public init() {}

  /// Whether the system served an open-loop load to within 3 %; nil for other loads.
  public var keepsUp: Bool? { demanded.map { completed >= $0 - $0 / 33 } }

  mutating func merge(_ other: Self) {
    (from, until, time) = (min(from, other.from), max(until, other.until), time + other.time)
    completed &+= other.completed
    if let more = other.demanded { demanded = (demanded ?? 0) &+ more }
  }
}
