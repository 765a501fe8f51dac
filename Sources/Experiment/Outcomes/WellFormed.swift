import Determinism

// Records come from files that anyone can write. Merging and reporting rely on these checks.

extension Measurements {
  /// Whether it has the shape that runs give it.
  public var isWellFormed: Bool {
    latencies.allSatisfy { $0.histogram.fits(.five) && $0.unfinished.fits(.five) }
      && details.allSatisfy { $0.histogram.fits(.four) && $0.unfinished.fits(.four) }
      && (0...42).contains { TimeSeries().widthUs << $0 == series.widthUs }
      && series.windows.count <= TimeSeries.maxWindows
      && series.windows.allSatisfy { $0.latency.fits(.two) }
      && messages.drops.count == MessageRecord.Drop.allCases.count && memory.quarters.count == 4
  }
}

extension CaseSum {
  /// Whether it has the shape that runs give it.
  public var isWellFormed: Bool { measured.isWellFormed && sections.allSatisfy { $0.fits(.five) } }
}

extension Histogram {
  /// Whether it has the given precision, and is small enough to be added to others.
  fileprivate func fits(_ digits: SignificantDigits) -> Bool {
    self.digits == digits && count < 1 << 40 && sum <= UInt128(count) << 63
  }
}
