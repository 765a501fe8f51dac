import NocturneDeterminism

/// The counters and gauges of the correct nodes in one run, over time.
@Canonical
package struct MetricHistory: Canonical {
  /// The seed of the run. Of several runs, the history of the lowest seed is kept.
  package var seed: UInt64
  /// The end of the run.
  package var until: Ticks
  /// The sum of each counter over the nodes.
  package var counters: [Curve]
  /// The mean of each gauge over the nodes that have reported it.
  package var gauges: [Curve]

  package init(seed: UInt64, until: Ticks, counters: [Curve], gauges: [Curve]) {
    self.seed = seed
    self.until = until
    self.counters = counters
    self.gauges = gauges
  }

  /// The lowest and the highest value in a window. Samples alone could hide an oscillation.
  @Canonical
  package struct Extremes: Canonical, Equatable {
    package var lowest: UInt64
    package var highest: UInt64

    /// Creates the extremes of one value.
    package init(_ value: UInt64) {
      lowest = value
      highest = value
    }

    /// Widens the extremes to include `other`.
    package mutating func include(_ other: Self) {
      lowest = min(lowest, other.lowest)
      highest = max(highest, other.highest)
    }
  }

  /// A value in equal windows of virtual time. The windows widen like those of ``TimeSeries``.
  @Canonical
  package struct Curve: Canonical {
    /// The name of the counter or gauge.
    package var name: String
    /// The width of a window in microseconds.
    package private(set) var widthUs: UInt64 = 15_625
    /// The windows, from time 0 on. They are nil before the first value.
    package private(set) var windows: [Extremes?] = []
    /// The latest value, which holds from the last window on.
    package private(set) var last: UInt64?

    package init(name: String) { self.name = name }

    /// Sets the value from `time` on, in microseconds. Times must not decrease.
    package mutating func record(_ value: UInt64, at time: UInt64) {
      while time / widthUs >= TimeSeries.maxWindows { doubleWindowWidth() }
      let index = Int(time / widthUs)
      while windows.count <= index { windows.append(last.map(Extremes.init)) }
      if windows[index]?.include(Extremes(value)) == nil { windows[index] = Extremes(value) }
      last = value
    }

    private mutating func doubleWindowWidth() {
      widthUs *= 2
      windows = stride(from: 0, to: windows.count, by: 2).map { index in
        let pair = windows[index...].prefix(2).compactMap(\.self)
        return pair.reduce(into: pair.first) { $0?.include($1) }
      }
    }
  }
}
