/// Resource limits. A search that reaches a limit is inconclusive about undecided properties.
package struct SearchLimits: Sendable {
  /// The limit that ended a search.
  package enum Reason: String, Sendable {
    case states
    case memory
    /// ``SearchLimits/shouldStop`` returned true.
    case time
    case depth
  }

  /// The maximum number of distinct states. A search may overshoot by a few thousand.
  package var states: Int
  /// The memory limit for the search's data and the system's own tables.
  package var bytes: Int
  /// The maximum depth, counted as in TLC: an initial state has depth 1.
  package var depth: Int
  /// Polled periodically. If it reads the clock, the point of stopping is not deterministic.
  package var shouldStop: @Sendable () -> Bool
  /// Called periodically with the number of distinct states found so far.
  package var onProgress: @Sendable (_ distinct: Int) -> Void = { _ in }
  /// The memory that the search causes outside its own tables, such as for a child process.
  package var otherBytes: @Sendable () -> Int = { 0 }

  package init(
    states: Int = .max, bytes: Int = .max, depth: Int = .max,
    shouldStop: @escaping @Sendable () -> Bool = { false }
  ) {
    self.states = states
    self.bytes = bytes
    self.depth = depth
    self.shouldStop = shouldStop
  }

  /// Returns the first of the state, memory and time limits that a search has exceeded.
  package func firstExceededLimit(states count: Int, bytes used: Int) -> Reason? {
    count > states ? .states : used + otherBytes() > bytes ? .memory : shouldStop() ? .time : nil
  }
}
