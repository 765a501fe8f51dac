import NocturneDeterminism

/// The happens-before relation of a run. Events are numbered from 1.
///
/// - Source: Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System* (1978).
package struct CausalHistory: Equatable, Sendable {
  /// The direct predecessors of an event; 0 means none.
  @Canonical
  package struct DirectCauses: Canonical {
    /// The previous event at the same node.
    package var previous: UInt64
    /// The event whose step sent the message, set the timer or began the write.
    package var origin: UInt64

    package init(previous: UInt64, origin: UInt64) {
      self.previous = previous
      self.origin = origin
    }
  }

  /// The causes of event `n` are at index `n - 1`.
  package private(set) var causes: [DirectCauses] = []

  package init() {}

  /// The number of events.
  package var count: UInt64 { UInt64(causes.count) }

  /// Adds the next event.
  ///
  /// - Precondition: Its causes are already in the history.
  package mutating func append(_ next: DirectCauses) {
    precondition(next.previous <= count && next.origin <= count, "a cause after its effect")
    causes.append(next)
  }

  /// The causes of an event. An unknown event has none.
  package subscript(event: UInt64) -> DirectCauses {
    event > 0 && event <= count
      ? causes[Int(event - 1)] : DirectCauses(previous: 0, origin: 0)
  }

  /// Returns `events` and all events that happen before them, in order. Ignores unknown events.
  ///
  /// - Complexity: O(``count``)
  package func causalPast(of events: [UInt64]) -> [UInt64] {
    var isPast = [Bool](repeating: false, count: causes.count + 1)
    for event in events where event <= count { isPast[Int(event)] = true }
    for event in stride(from: causes.count, to: 0, by: -1) where isPast[event] {
      isPast[Int(causes[event - 1].previous)] = true
      isPast[Int(causes[event - 1].origin)] = true
    }
    return isPast.indices.dropFirst().filter { isPast[$0] }.map(UInt64.init)
  }
}
