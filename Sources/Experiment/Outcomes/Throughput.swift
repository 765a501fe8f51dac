public import Determinism
import Machine

/// The requests that completed in the measurement window.
@Canonical
public struct Throughput: Canonical {
  /// The start of the window, in the run where it is earliest; `Ticks.never` if there are no runs.
  public var from = Ticks.never
  /// The end of the window, in the run where it is latest.
  public var until = Ticks.zero
  /// The length of the window, summed over the runs.
  public var time = Ticks.zero
  /// The requests that completed in it.
  public var completed: UInt64 = 0
  /// The requests that complete in it if the system keeps up with an open load; nil for other loads.
  public var demanded: UInt64?

  /// No window.
  public init() {}

  /// Whether an open load was served, to within 3 %; nil for other loads.
  public var keepsUp: Bool? { demanded.map { completed >= $0 - $0 / 33 } }

  mutating func merge(_ other: Self) {
    (from, until, time) = (min(from, other.from), max(until, other.until), time + other.time)
    completed &+= other.completed
    if let more = other.demanded { demanded = (demanded ?? 0) &+ more }
  }
}
