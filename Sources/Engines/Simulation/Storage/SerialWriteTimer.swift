/// Measures for how long a store was busy with writes that came one after another.
///
/// A store takes any number of writes at once. So it limits a node only if the node waits for one
/// write before it begins the next, and writes that overlap do not count.
struct SerialWriteTimer {
  /// In microseconds.
  private var total: UInt64 = 0
  /// The latest period with a write in flight.
  private var period: Range<UInt64> = 0..<0
  private var totalBeforePeriod: UInt64 = 0

  /// The busy time without the part of a write that is still to come.
  func total(until now: UInt64) -> UInt64 {
    total - min(total - totalBeforePeriod, max(period.upperBound, now) - now)
  }

  /// Writes that begin at the same time count as one.
  mutating func recordWrite(from start: UInt64, until end: UInt64) {
    if start >= period.upperBound {
      period = start..<start
      totalBeforePeriod = total
    }
    period = period.lowerBound..<max(period.upperBound, end)
    total = totalBeforePeriod + (start == period.lowerBound ? period.upperBound - start : 0)
  }
}
