import NocturneDeterminism
import NocturneFaults

/// A node's local clock, with skew and drift.
///
/// All arithmetic is in integers: at a rate of r parts per billion, the clock advances by ⌊t·r /
/// 10⁹⌋ µs in t µs.
struct NodeClock {
  /// An interval of time with a constant rate and skew.
  private struct RateInterval {
    /// The start of the interval in true time, in microseconds.
    var start: UInt64
    /// The local time at `start`, without skew.
    var localStart: UInt64
    /// The clock's speed in parts per billion of true time; always positive.
    var rate: UInt64
    /// The clock's offset in microseconds; positive means ahead.
    var skew: Int64
  }

  private static let billion: UInt64 = 1_000_000_000
  private var intervals: [RateInterval]
  /// Whether a reading or a timer of the node has differed from true time.
  var hadEffect = false

  /// Returns nil if the node has no clock fault.
  init?(_ node: NodeID, _ faults: [ClockFault]) {
    let own = faults.filter { $0.nodes.contains(node) && $0.from != .never }
    guard !own.isEmpty else { return nil }
    let starts = own.map(\.from.microseconds).sorted()
    intervals = [RateInterval(start: 0, localStart: 0, rate: Self.billion, skew: 0)]
    for (position, start) in starts.enumerated() where position == 0 || starts[position - 1] < start
    {
      guard let fault = own.last(where: { $0.from.microseconds == start }) else { continue }
      let drift = max(1 - Int64(Self.billion), fault.drift)
      let rate = drift < 0 ? Self.billion - drift.magnitude : Self.billion + drift.magnitude
      let interval = RateInterval(
        start: start, localStart: elapsedLocalTime(at: start), rate: rate, skew: fault.skew)
      if start == 0 { intervals = [] }
      intervals.append(interval)
    }
  }

  /// Returns the local time at true time `now`, if an exact clock starts at `epoch`.
  /// `elapsed` has only the drift.
  mutating func readLocalTime(at now: UInt64, epoch: Ticks) -> (wall: Ticks, elapsed: Ticks) {
    let skew = rateInterval(at: now).skew
    let elapsed = Ticks(elapsedLocalTime(at: now))
    let shown =
      skew < 0 ? epoch + elapsed - Ticks(skew.magnitude) : epoch + elapsed + Ticks(skew.magnitude)
    if shown != epoch + Ticks(now) { hadEffect = true }
    return (shown, elapsed)
  }

  /// The value of `elapsed` at which the clock will next jump; nil if it never does.
  func nextStep(after now: UInt64) -> Ticks? {
    let skew = rateInterval(at: now).skew
    return intervals.first { $0.start > now && $0.skew != skew }.map { Ticks($0.localStart) }
  }

  /// Returns the true time at which `delay` has elapsed on this clock. Clock jumps are ignored.
  mutating func deadline(after delay: UInt64, at now: UInt64) -> UInt64 {
    let (target, overflow) = elapsedLocalTime(at: now).addingReportingOverflow(delay)
    guard !overflow else { return .max }
    var due = UInt64.max
    for (position, interval) in intervals.enumerated() {
      let end = position + 1 < intervals.count ? intervals[position + 1].start : UInt64.max
      guard end > now else { continue }
      due = trueTime(of: target, in: interval)
      if due <= end { break }
    }
    if due != (Ticks(now) + Ticks(delay)).microseconds { hadEffect = true }
    return max(due, now)
  }

  private func rateInterval(at now: UInt64) -> RateInterval {
    guard let interval = intervals.last(where: { $0.start <= now }) else {
      preconditionFailure("a clock begins at zero")
    }
    return interval
  }

  private func elapsedLocalTime(at now: UInt64) -> UInt64 {
    let interval = rateInterval(at: now)
    let product = (now - interval.start).multipliedFullWidth(by: interval.rate)
    guard product.high < Self.billion else { return .max }
    return interval.localStart.saturatingSum(with: Self.billion.dividingFullWidth(product).quotient)
  }

  /// Returns the first true time at which the clock reaches `target`, if its rate never changes.
  private func trueTime(of target: UInt64, in interval: RateInterval) -> UInt64 {
    guard target > interval.localStart else { return interval.start }
    let product = (target - interval.localStart).multipliedFullWidth(by: Self.billion)
    guard product.high < interval.rate else { return .max }
    let (quotient, remainder) = interval.rate.dividingFullWidth(product)
    return (Ticks(interval.start) + Ticks(quotient) + Ticks(remainder > 0 ? 1 : 0)).microseconds
  }
}
