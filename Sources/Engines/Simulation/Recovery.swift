import Determinism
import Outcomes

/// Measures the recovery time after one fault, and the longest service gap during it.
struct Recovery {
  private(set) var window: FaultWindow
  /// The outstanding requests that were due before the fault ended, or after a permanent fault
  /// began.
  private var open = 0

  init(_ window: FaultWindow) { self.window = window }

  private var isPermanent: Bool { window.until == .never }

  private func counts(due: UInt64) -> Bool {
    isPermanent ? Ticks(due) >= window.from : Ticks(due) < window.until
  }

  mutating func offered(due: UInt64) {
    if counts(due: due) { open += 1 }
  }

  mutating func missed(due: UInt64) {
    if counts(due: due) { open -= 1 }
  }

  mutating func answered(due: UInt64, now: UInt64) {
    guard counts(due: due) else { return }
    open -= 1
    window.recovery =
      isPermanent ? window.recovery ?? Ticks(now) - window.from : Ticks(now) - window.until
  }

  func overlaps(_ since: UInt64, _ now: UInt64) -> Bool {
    window.from < Ticks(now) && Ticks(since) < window.until
  }

  /// Whether the fault begins or ends in a span of time.
  func beginsOrEnds(_ since: UInt64, _ now: UInt64) -> Bool {
    overlaps(since, now) && (Ticks(since) <= window.from || window.until <= Ticks(now))
  }

  /// Records an interval in which a client waited without a reply.
  mutating func waited(_ since: UInt64, _ now: UInt64) {
    if overlaps(since, now) {
      window.longestGap = max(window.longestGap ?? .zero, Ticks(now - since))
    }
  }

  /// Records a client that still waits at the end of the run. If its wait exceeds `stall` and all
  /// earlier gaps, the system has not recovered.
  mutating func noteOpenWait(_ client: Wait, end: UInt64, stall: Ticks) {
    if overlaps(client.lastAnswer, end),
      Ticks(end - client.since) > max(stall, window.longestGap ?? .zero)
    {
      window.recovery = .never
    }
    let longest = window.longestGap
    waited(client.since, end)
    if window.longestGap != longest { window.isGapOpen = true }
  }

  /// The fault's recovery measurements at the end of the run.
  var result: FaultWindow {
    var window = window
    if open > 0, !isPermanent || window.recovery == nil { window.recovery = .never }
    if isPermanent, let gap = window.longestGap {
      window.recovery = max(window.recovery ?? gap, gap)
    }
    return window
  }
}

/// Tracks how long one or all clients have waited for the next reply. Times are in microseconds.
struct Wait {
  var open = 0
  private(set) var since: UInt64 = 0
  private(set) var lastAnswer: UInt64 = 0

  mutating func offer(at due: UInt64) {
    if open == 0 { since = max(due, lastAnswer) }
    open += 1
  }

  mutating func answer(at now: UInt64) { (open, since, lastAnswer) = (open - 1, now, now) }
}
