import NocturneDeterminism

/// A time in which requests waited, and none was served.
@Canonical
package struct Outage: Comparable, Canonical {
  /// The name of its length under `expect:`.
  package static let figure = "outage"
  /// A wait is a stall if it takes over so many times the shortest latency.
  package static let stallFactor: UInt64 = 4

  package var from: Ticks
  package var until: Ticks
  /// Whether it lasted until the end of its run.
  package var isOpen: Bool

  package init(from: Ticks, until: Ticks, isOpen: Bool) {
    self.from = from
    self.until = until
    self.isOpen = isOpen
  }

  package var length: Ticks { until - from }

  /// The longer one is greater, and then an open one, and then the earlier one.
  package static func < (left: Self, right: Self) -> Bool {
    (left.length, left.isOpen ? 1 : 0, right.from) < (right.length, right.isOpen ? 1 : 0, left.from)
  }
}

extension Measurements {
  /// The longest wait that is no stall.
  package var ordinaryWait: Ticks { Ticks(clientLatency?.histogram.min ?? 0) * Outage.stallFactor }
}
