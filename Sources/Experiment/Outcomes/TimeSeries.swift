import NocturneDeterminism

/// Metrics in equal windows of virtual time.
///
/// When time passes the last of ``maxWindows``, neighbouring windows merge and the width doubles.
/// So series of different lengths can be merged, in any order, with the same result.
@Canonical
package struct TimeSeries: Canonical {
  /// The counts of one window, summed over the runs.
  @Canonical
  package struct Window: Canonical {
    /// Requests that became due.
    package var offered: UInt64 = 0
    /// The latencies of the completed requests, in microseconds, with a precision of 1 %.
    package var latency = Histogram(digits: .two)
    /// The longest queue of waiting inputs at any node.
    package var longestQueue: UInt64 = 0
    package var dropped: UInt64 = 0
    /// Crashes, pauses and partitions that began.
    package var faults: UInt64 = 0
    /// See ``LatencyTimeline/series``.
    package var unfinished: UInt64 = 0

    package var completed: UInt64 { latency.count - min(unfinished, latency.count) }

    mutating func merge(_ other: Self) {
      offered &+= other.offered
      latency.merge(other.latency)
      longestQueue = max(longestQueue, other.longestQueue)
      dropped &+= other.dropped
      faults &+= other.faults
      unfinished &+= other.unfinished
    }
  }

  /// The metrics of a window, with their JSON keys.
  package static let columns: [(name: String, value: @Sendable (Window) -> UInt64)] = [
    ("offered", { $0.offered }), ("completed", { $0.completed }),
    ("p50Us", { $0.latency.value(at: .p50) ?? 0 }), ("p99Us", { $0.latency.value(at: .p99) ?? 0 }),
    ("maxUs", { $0.latency.max ?? 0 }), ("longestQueue", { $0.longestQueue }),
    ("dropped", { $0.dropped }), ("faults", { $0.faults }),
  ]

  package static let maxWindows = 128

  /// The width of a window in microseconds. It starts at 1/64 s, so doubling gives whole seconds.
  package private(set) var widthUs: UInt64 = 15_625
  /// The windows, from time 0 on.
  package private(set) var windows: [Window] = []

  package init() {}

  /// The window that contains `time`, in microseconds. The series grows if necessary.
  package subscript(at time: UInt64) -> Window {
    mutating get {
      let index = appendWindows(through: time)
      return windows[index]
    }
    _modify {
      let index = appendWindows(through: time)
      yield &windows[index]
    }
  }

  /// Adds empty windows up to `time`, in microseconds, and returns the index of its window.
  @discardableResult
  package mutating func appendWindows(through time: UInt64) -> Int {
    while time / widthUs >= Self.maxWindows { doubleWindowWidth() }
    let index = Int(time / widthUs)
    while windows.count <= index { windows.append(Window()) }
    return index
  }

  /// Adds the series of other runs.
  package mutating func merge(_ other: Self) {
    while widthUs < other.widthUs { doubleWindowWidth() }
    for (index, window) in other.windows.enumerated() {
      self[at: UInt64(index) * other.widthUs].merge(window)
    }
  }

  /// Keeps `count` windows, at least one, and merges the later ones into the last.
  package mutating func mergeTrailingWindows(keeping count: Int) {
    while windows.count > max(count, 1) {
      let last = windows.removeLast()
      windows[windows.count - 1].merge(last)
    }
  }

  /// Doubles the window width by merging neighbouring windows.
  package mutating func doubleWindowWidth() {
    let narrow = self
    widthUs = 2 * widthUs
    windows = []
    merge(narrow)
  }
}
