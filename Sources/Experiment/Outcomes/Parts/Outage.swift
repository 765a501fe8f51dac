import NocturneDeterminism

/// A time in which requests waited, and none was served.
@Canonical
package struct Outage: Comparable, Canonical {
  /// The name of its length under `expect:`.
  package static let figure = "outage"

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

  /// The longest wait that is no stall, where the quickest request takes this time.
  package static func ordinaryWait(shortest latency: Ticks) -> Ticks { latency * 4 }

  /// The longer one is greater, and then an open one, and then the earlier one.
  package static func < (left: Self, right: Self) -> Bool {
    (left.length, left.isOpen ? 1 : 0, right.from) < (right.length, right.isOpen ? 1 : 0, left.from)
  }
}

extension Measurements {
  /// The longest wait that is no stall.
  package var ordinaryWait: Ticks {
    Outage.ordinaryWait(shortest: Ticks(clientLatency?.histogram.min ?? 0))
  }
}
