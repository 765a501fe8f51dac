import NocturneDeterminism
import Testing

@Suite("Histogram")
struct HistogramTests {
  static let percentiles: [Percentile] = [
    .p0, .p50, .p90, .p95, .p99, .p999, .p9999, .p100, Percentile(1, of: 3),
    Percentile(1, of: UInt64.max), Percentile(UInt64.max - 1, of: UInt64.max),
  ].compactMap { $0 }

  /// Values of every size, some of them often.
  static func values(count: Int, stream: inout RandomStream) -> [UInt64] {
    (0..<count).map { _ in
      switch stream.randomBelow(4) {
      case 0: stream.randomBelow(50)
      case 1: stream.next() >> (1 + stream.randomBelow(63))
      case 2: 1 << stream.randomBelow(63)
      default: 160_064
      }
    }
  }

  @Test(
    "Agrees with a sorted array, within its precision",
    arguments: Histogram.SignificantDigits.allCases)
  func sortedOracle(digits: Histogram.SignificantDigits) {
    var stream = RandomStream(seed: 1, name: "histogram", index: UInt64(digits.rawValue))
    for count in [1, 2, 10, 999, 3_000] {
      let sorted = Self.values(count: count, stream: &stream).sorted()
      var shuffled = sorted
      stream.shuffle(&shuffled)
      var histogram = Histogram(digits: digits)
      for value in shuffled { histogram.record(value) }
      #expect(histogram.count == UInt64(count))
      #expect(histogram.min == sorted.first)
      #expect(histogram.max == sorted.last)
      #expect(histogram.sum == sorted.reduce(0) { $0 + UInt128($1) })
      var tolerance: UInt64 = 1
      for _ in 0..<digits.rawValue { tolerance *= 10 }
      for percentile in Self.percentiles {
        // The nearest rank, computed from its definition.
        let rank = (1...count).first {
          UInt128($0) * UInt128(percentile.denominator)
            >= UInt128(count) * UInt128(percentile.numerator)
        }
        let exact = sorted[(rank ?? count) - 1]
        let value = histogram.value(at: percentile) ?? 0
        #expect(value >= exact && value - exact <= exact / tolerance, "\(percentile) of \(count)")
        #expect(histogram.sampleCountAbove(percentile) == UInt64(count - (rank ?? count)))
      }
    }
  }

  /// The values of HdrHistogram's own tests (HistogramTest.java), which keep three digits.
  @Test(
    "Buckets match HdrHistogram's",
    arguments: [
      (1, 1), (2_047, 2_047), (2_500, 2_501), (8_180, 8_183), (8_191, 8_191), (8_193, 8_199),
      (9_995, 9_999), (10_007, 10_007), (10_008, 10_015),
    ] as [(UInt64, UInt64)])
  func publishedCells(value: UInt64, highest: UInt64) {
    var histogram = Histogram(digits: .three)
    histogram.record(value)
    #expect(histogram.map(\.highest) == [highest])
  }

  @Test("A percentile is its bucket's upper bound, capped at the maximum")
  func clipped() {
    var histogram = Histogram(digits: .three)
    histogram.record(10_007)
    histogram.record(10_008)
    #expect(histogram.value(at: .p50) == 10_007)
    #expect(histogram.value(at: .p99) == 10_008, "the cell reaches to 10,015")
    histogram.record(20_000)
    #expect(histogram.value(at: .p50) == 10_015)
    #expect(histogram.value(at: .p0) == 10_007)
  }

  @Test("With five digits, values below 262,144 are exact")
  func exactValues() {
    let values = [0, 1, 2, 131_071, 131_072, 160_064, 199_964, 262_142, 262_143] as [UInt64]
    var histogram = Histogram(digits: .five)
    for value in values { histogram.record(value, count: value + 1) }
    #expect(histogram.map(\.lowest) == values)
    #expect(histogram.map(\.highest) == values)
    #expect(histogram.map(\.count) == values.map { $0 + 1 })
    histogram.record(262_144)
    #expect(histogram.map(\.highest).last == 262_145, "from here on two share a cell")
    for value in 0..<300 as Range<UInt64> {
      var one = Histogram(digits: .five)
      one.record(value * 873)
      one.record(1 << 40)
      #expect(one.value(at: .p50) == value * 873)
    }
  }

  @Test("Buckets have no gaps or overlaps")
  func tiling() {
    for digits in Histogram.SignificantDigits.allCases {
      var value: UInt64 = 0
      var stream = RandomStream(seed: 2, name: "tiling", index: UInt64(digits.rawValue))
      while value < Histogram.maxTrackableValue {
        var histogram = Histogram(digits: digits)
        histogram.record(value)
        guard let cell = histogram.first(where: { _ in true }) else { break }
        #expect(cell.lowest <= value && value <= cell.highest)
        var next = Histogram(digits: digits)
        next.record(cell.highest + 1)
        if cell.highest < Histogram.maxTrackableValue {
          #expect(next.first(where: { _ in true })?.lowest == cell.highest + 1)
        }
        value = cell.highest + 1 + stream.randomBelow(cell.highest / 8 + 2)
      }
    }
  }

  @Test("Merging adds up, in any order and grouping")
  func merging() {
    var stream = RandomStream(seed: 3, name: "merge", index: 0)
    let values = Self.values(count: 3_000, stream: &stream)
    var whole = Histogram(digits: .two)
    var parts = [Histogram](repeating: Histogram(digits: .two), count: 5)
    for value in values {
      whole.record(value)
      parts[Int(stream.randomBelow(4))].record(value)
    }
    var forwards = Histogram(digits: .two)
    for part in parts { forwards.merge(part) }
    var backwards = Histogram(digits: .two)
    for part in parts.reversed() { backwards.merge(part) }
    #expect(forwards == whole)
    #expect(backwards == whole)
    #expect(parts[4].isEmpty, "an empty part is among them")
  }

  @Test("The sum is exact, even if it exceeds 64 bits")
  func sums() {
    var histogram = Histogram()
    #expect(histogram.sum == 0)
    histogram.record(10, count: 2)
    histogram.record(13)
    #expect(histogram.sum == 33 && histogram.count == 3)
    histogram.record(1)
    #expect(histogram.sum == 34 && histogram.count == 4)
    var large = Histogram()
    large.record(Histogram.maxTrackableValue, count: 1_000_000)
    #expect(large.sum == UInt128(Histogram.maxTrackableValue) * 1_000_000)
  }

  @Test("Handles zero samples and a single sample")
  func fewValues() {
    var histogram = Histogram()
    #expect(histogram.isEmpty)
    #expect(histogram.min == nil && histogram.max == nil && histogram.value(at: .p50) == nil)
    #expect(histogram.sampleCountAbove(.p50) == 0)
    histogram.record(7, count: 0)
    #expect(histogram == Histogram())
    histogram.record(.max)
    #expect(histogram.max == Histogram.maxTrackableValue)
    for percentile in Self.percentiles {
      #expect(histogram.value(at: percentile) == Histogram.maxTrackableValue)
    }
  }

  @Test("Invalid fractions are rejected, and ranks round up")
  func percentileRefusals() {
    #expect(Percentile(2, of: 1) == nil)
    #expect(Percentile(0, of: 0) == nil)
    #expect(Percentile(999, of: 1_000) == .p999)
    #expect(Percentile.p999.rank(among: 1_000) == 999)
    #expect(Percentile.p999.rank(among: 1_001) == 1_000)
    #expect(Percentile.p100.rank(among: .max) == .max)
    #expect(Percentile.p0.rank(among: 5) == 1)
  }
}
