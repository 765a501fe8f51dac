import Determinism
import Faults

/// A node's local clock, with skew and drift.
///
/// All arithmetic is in integers: at a rate of r parts per billion, the clock advances by ⌊t·r /
/// 10⁹⌋ µs in t µs.
@usableFromInline
struct NodeClock {
  /// An interval of time with a constant rate and skew.
  private struct Era {
    /// The start of the interval in true time, in microseconds.
    var start: UInt64
    /// The local time at `start`, without skew.
    var gone: UInt64
    /// The clock's speed in parts per billion of true time; always positive.
    var rate: UInt64
    /// The clock's offset in microseconds; positive means ahead.
    var skew: Int64
  }

  private static let billion: UInt64 = 1_000_000_000
  private var eras: [Era]
  /// Whether a reading or a timer of the node has differed from true time.
  @usableFromInline
  var isFelt = false

  /// Returns nil if the node has no clock fault.
  init?(_ node: NodeID, _ faults: [ClockFault]) {
    let own = faults.filter { $0.nodes.contains(node) && $0.from != .never }
    guard !own.isEmpty else { return nil }
    let starts = own.map(\.from.microseconds).sorted()
    eras = [Era(start: 0, gone: 0, rate: Self.billion, skew: 0)]
    for (position, start) in starts.enumerated() where position == 0 || starts[position - 1] < start
    {
      guard let fault = own.last(where: { $0.from.microseconds == start }) else { continue }
      let drift = max(1 - Int64(Self.billion), fault.drift)
      let rate = drift < 0 ? Self.billion - drift.magnitude : Self.billion + drift.magnitude
      let era = Era(start: start, gone: gone(at: start), rate: rate, skew: fault.skew)
      if start == 0 { eras = [] }
      eras.append(era)
    }
  }

  /// Returns the local time at true time `now`, clamped at zero.
  @usableFromInline
  mutating func read(at now: UInt64) -> UInt64 {
    let skew = era(at: now).skew
    let gone = gone(at: now)
    let (sum, isOver) = gone.addingReportingOverflow(skew.magnitude)
    let shown =
      if skew < 0 {
        gone > skew.magnitude ? gone - skew.magnitude : 0
      } else {
        isOver ? UInt64.max : sum
      }
    if shown != now { isFelt = true }
    return shown
  }

  /// Returns the true time at which `delay` has elapsed on this clock. Clock jumps are ignored.
  @usableFromInline
  mutating func due(after delay: UInt64, at now: UInt64) -> UInt64 {
    let (target, isOver) = gone(at: now).addingReportingOverflow(delay)
    guard !isOver else { return .max }
    var due = UInt64.max
    for (position, era) in eras.enumerated() {
      let end = position + 1 < eras.count ? eras[position + 1].start : UInt64.max
      guard end > now else { continue }
      due = instant(of: target, in: era)
      if due <= end { break }
    }
    if due != (Ticks(now) + Ticks(delay)).microseconds { isFelt = true }
    return max(due, now)
  }

  private func era(at now: UInt64) -> Era {
    guard let era = eras.last(where: { $0.start <= now }) else {
      preconditionFailure("a clock begins at zero")
    }
    return era
  }

  private func gone(at now: UInt64) -> UInt64 {
    let era = era(at: now)
    let product = (now - era.start).multipliedFullWidth(by: era.rate)
    guard product.high < Self.billion else { return .max }
    let (sum, isOver) = era.gone.addingReportingOverflow(
      Self.billion.dividingFullWidth(product).quotient)
    return isOver ? .max : sum
  }

  /// Returns the first true time at which the clock reaches `target`, if its rate never changes.
  private func instant(of target: UInt64, in era: Era) -> UInt64 {
    guard target > era.gone else { return era.start }
    let product = (target - era.gone).multipliedFullWidth(by: Self.billion)
    guard product.high < era.rate else { return .max }
    let (quotient, remainder) = era.rate.dividingFullWidth(product)
    return (Ticks(era.start) + Ticks(quotient) + Ticks(remainder > 0 ? 1 : 0)).microseconds
  }
}
