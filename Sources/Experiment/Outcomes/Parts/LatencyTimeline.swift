import NocturneDeterminism

/// A latency over time. Each sample counts where it began, so a stall shows where it happened.
@Canonical
package struct LatencyTimeline: Canonical {
  /// The name of a latency that nodes measure themselves; empty for that of the clients.
  package var name: String
  /// Its windows have only `latency` and `unfinished`. An unfinished sample is in both.
  package var series = TimeSeries()

  package init(name: String) { self.name = name }

  /// Adds a sample that began at `start`. Both times are in microseconds.
  package mutating func record(_ latency: UInt64, from start: UInt64, isUnfinished: Bool = false) {
    series[at: start].latency.record(latency)
    if isUnfinished { series[at: start].unfinished += 1 }
  }
}

extension Measurements {
  /// The course of a latency; nil for one that has none, and in the results of 0.2.0.
  package func timeline(of latency: LatencyRecord) -> TimeSeries? {
    let name: String =
      load.offered > 0 && latency.stage == clientLatency?.stage ? "" : latency.stage
    return timelines.first { $0.name == name }?.series
  }
}
