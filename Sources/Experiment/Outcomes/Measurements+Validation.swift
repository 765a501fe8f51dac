import NocturneDeterminism

// Records are decoded from untrusted files. Merging and reporting rely on these checks.

extension Measurements {
  /// Whether all array lengths and histogram precisions are valid.
  package var isWellFormed: Bool {
    latencies.allSatisfy { $0.histogram.isMergeable(.five) && $0.unfinished.isMergeable(.five) }
      && details.allSatisfy { $0.histogram.isMergeable(.four) && $0.unfinished.isMergeable(.four) }
      && series.isWellFormed && timelines.allSatisfy(\.series.isWellFormed)
      && messages.drops.count == MessageStatistics.DropReason.allCases.count
      && memory.quarters.count == 4 && ranges.allSatisfy { $0.lowest <= $0.highest }
      && (history.map { $0.counters + $0.gauges } ?? []).allSatisfy {
        $0.windows.count <= TimeSeries.maxWindows
      }
  }
}

extension TimeSeries {
  fileprivate var isWellFormed: Bool {
    (0...42).contains { TimeSeries().widthUs << $0 == widthUs }
      && windows.count <= Self.maxWindows && windows.allSatisfy { $0.latency.isMergeable(.two) }
  }
}

extension CaseTotals {
  /// Whether all array lengths and histogram precisions are valid.
  package var isWellFormed: Bool {
    measured.isWellFormed && seedGroupLatencies.allSatisfy { $0.isMergeable(.five) }
  }
}

extension Histogram {
  /// Whether the histogram has the given precision, and can be merged without overflow.
  fileprivate func isMergeable(_ digits: SignificantDigits) -> Bool {
    self.digits == digits && count < 1 << 40 && sum <= UInt128(count) << 63
  }
}
