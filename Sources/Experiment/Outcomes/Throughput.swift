import NocturneDeterminism

/// The requests that completed in the measurement window.
@Canonical
package struct Throughput: Canonical {
  /// The earliest start of the window in any run; `Ticks.never` if there are no runs.
  package var from = Ticks.never
  /// The latest end of the window in any run.
  package var until = Ticks.zero
  /// The length of the window, summed over the runs.
  package var time = Ticks.zero
  /// The number of requests that completed in the window.
  package var completed: UInt64 = 0
  /// The number of requests that should complete in the window at the offered rate; nil unless the
  /// load is open-loop.
  package var demanded: UInt64?

  package init() {}

  /// Whether the system served an open-loop load to within 3 %; nil for other loads.
  package var keepsUp: Bool? { demanded.map { completed >= $0 - $0 / 33 } }

  mutating func merge(_ other: Self) {
    from = min(from, other.from)
    until = max(until, other.until)
    time = time + other.time
    completed &+= other.completed
    if let more = other.demanded { demanded = (demanded ?? 0) &+ more }
  }
}
