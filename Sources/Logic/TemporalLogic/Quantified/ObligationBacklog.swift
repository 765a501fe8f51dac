public import Determinism

/// The number of a property's open obligations, and its trend.
///
/// A queue that serves the newest request first keeps its oldest one until it is empty. Only the
/// trend distinguishes that from a lost request.
@Canonical
public struct ObligationBacklog: Canonical {
  private var count: UInt64 = 0
  /// The highest count since the backlog was last empty.
  private var peak: UInt64 = 0
  /// The lowest count since the peak.
  private var low: UInt64 = 0
  /// The times of the last new peak and the last new low, in microseconds.
  private(set) var peakTime: UInt64 = 0
  private var lowTime: UInt64 = 0
  /// The time at which the obligation was opened whose end has made that low.
  private var lowOpenTime: UInt64 = 0
  /// Element i is the last time at which an obligation was met whose start time has i bits.
  private var closeTimes: [UInt64] = []

  init() {}

  mutating func open(at microseconds: UInt64) {
    count += 1
    if count > peak { (peak, low, peakTime) = (count, count, microseconds) }
  }

  mutating func close(at microseconds: UInt64, openedAt opened: UInt64) {
    count -= 1
    let bits = Self.bits(of: opened)
    while closeTimes.count <= bits { closeTimes.append(0) }
    closeTimes[bits] = microseconds
    if count < low { (low, lowTime, lowOpenTime) = (count, microseconds, opened) }
    if count == 0 { peak = 0 }
  }

  /// Whether an obligation has been met since the end of a shorter run.
  ///
  /// - Parameter start: Only obligations opened until then count, in microseconds. It is rounded up
  ///   to a power of two.
  func isServed(since earlier: Self, openedUntil start: UInt64 = .max) -> Bool {
    let count = Self.bits(of: start) + 1
    return closeTimes.prefix(count).max() ?? 0 > earlier.closeTimes.max() ?? 0
  }

  /// Whether the system has worked off old obligations since the end of a shorter run.
  ///
  /// Either it has met one from the run itself, or the count has a new low, after a fall and a wait
  /// that were both longer than the run. A backlog that grows has no long fall. One that varies by
  /// chance has no long wait.
  ///
  /// - Parameter length: The length of the run itself, in microseconds.
  public func isDraining(since earlier: Self, runLength length: UInt64) -> Bool {
    if isServed(since: earlier, openedUntil: length) { return true }
    let start = max(peakTime, lowOpenTime)
    return lowTime > max(earlier.lowTime, start) && lowTime - start > length
  }

  private static func bits(of time: UInt64) -> Int { time.bitWidth - time.leadingZeroBitCount }
}
