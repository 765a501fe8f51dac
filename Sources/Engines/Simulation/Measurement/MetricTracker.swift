import NocturneDeterminism
import NocturneOutcomes

/// Records the counters and gauges of the correct nodes over time. Times are in microseconds.
struct MetricTracker {
  /// The start of the last quarter of the planned duration.
  var tailStart = UInt64.max
  private var counters = OrderedMap<String, MetricHistory.Curve>()
  private var gauges = OrderedMap<String, Gauge>()

  /// One gauge of all nodes.
  private struct Gauge {
    var curve: MetricHistory.Curve
    var extremes: MetricHistory.Extremes
    var tailExtremes: MetricHistory.Extremes?
    var readings = OrderedMap<Int, Reading>()
    /// The sum of the readings' values.
    var sum: UInt128 = 0

    /// Adds the reading's value, from `since` to `now`, to its integral and to the tail's extremes.
    mutating func close(_ reading: inout Reading, at now: UInt64, tailStart: UInt64) {
      reading.integral += UInt128(reading.value) * UInt128(now - reading.since)
      reading.since = now
      guard now > tailStart else { return }
      let value = MetricHistory.Extremes(reading.value)
      if tailExtremes?.include(value) == nil { tailExtremes = value }
    }
  }

  /// One gauge of one node.
  private struct Reading {
    let firstReport: UInt64
    var value: UInt64 = 0
    var since: UInt64
    /// The integral of the value from `firstReport` to `since`.
    var integral: UInt128 = 0
  }

  mutating func count(_ name: String, by step: UInt32, at now: UInt64) {
    func add(to curve: inout MetricHistory.Curve) {
      curve.record((curve.last ?? 0) + UInt64(step), at: now)
    }
    add(to: &counters[name, default: Self.makeCounter(name)])
  }

  private static func makeCounter(_ name: String) -> MetricHistory.Curve {
    var curve = MetricHistory.Curve(name: name)
    curve.record(0, at: 0)
    return curve
  }

  mutating func setGauge(_ name: String, to value: UInt64, host: Int, at now: UInt64) {
    let tailStart = tailStart
    func update(_ gauge: inout Gauge) {
      var reading = Reading(firstReport: now, since: now)
      if let earlier = gauge.readings[host] {
        reading = earlier
        gauge.close(&reading, at: now, tailStart: tailStart)
      }
      gauge.sum = gauge.sum - UInt128(reading.value) + UInt128(value)
      reading.value = value
      gauge.readings[host] = reading
      gauge.extremes.include(.init(value))
      gauge.curve.record(Self.roundedMean(gauge.sum, UInt64(gauge.readings.count)), at: now)
    }
    update(&gauges[name, default: Gauge(curve: .init(name: name), extremes: .init(value))])
  }

  private static func roundedMean(_ sum: UInt128, _ count: UInt64) -> UInt64 {
    UInt64(clamping: (sum + UInt128(count / 2)) / UInt128(count))
  }

  /// Writes the curves of a finished run, and the figures of its gauges.
  @inline(never)
  func write(to record: inout RunRecord, until end: UInt64) {
    let counted = counters.values.filter { $0.last != 0 }
    if counted.isEmpty && gauges.isEmpty { return }
    record.measured.history = MetricHistory(
      seed: record.seed, until: Ticks(end), counters: counted,
      gauges: gauges.values.map(\.curve))
    for var gauge in gauges.values {
      var sumOfMeans: UInt128 = 0
      for var reading in gauge.readings.values {
        gauge.close(&reading, at: end, tailStart: tailStart)
        let time = end - reading.firstReport
        sumOfMeans += UInt128(time == 0 ? reading.value : Self.roundedMean(reading.integral, time))
      }
      record.measured.ranges += GaugeStatistic.allCases.compactMap { statistic in
        let value: UInt64? =
          switch statistic {
          case .last: gauge.curve.last
          case .min: gauge.extremes.lowest
          case .max: gauge.extremes.highest
          case .mean: Self.roundedMean(sumOfMeans, UInt64(gauge.readings.count))
          case .tailMin: gauge.tailExtremes?.lowest
          case .tailMax: gauge.tailExtremes?.highest
          }
        return value.map { FigureRange(statistic.figureName(gauge: gauge.curve.name), $0) }
      }
    }
  }
}
