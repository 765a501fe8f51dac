import NocturneDeterminism
import NocturneOutcomes

/// Measures the recovery time after one fault, and the longest service gap during it.
struct RecoveryTracker {
  private(set) var window: FaultWindow
  /// The number of unanswered requests that recovery waits for; see
  /// `recoveryWaitsForRequest(due:)`.
  private var open = 0

  init(_ window: FaultWindow) { self.window = window }

  private var isPermanent: Bool { window.until == .never }

  private func recoveryWaitsForRequest(due: UInt64) -> Bool {
    isPermanent ? Ticks(due) >= window.from : Ticks(due) < window.until
  }

  mutating func recordOfferedRequest(due: UInt64) {
    if recoveryWaitsForRequest(due: due) { open += 1 }
  }

  mutating func recordMissedRequest(due: UInt64) {
    if recoveryWaitsForRequest(due: due) { open -= 1 }
  }

  mutating func recordReply(due: UInt64, now: UInt64) {
    guard recoveryWaitsForRequest(due: due) else { return }
    open -= 1
    window.recovery =
      isPermanent ? window.recovery ?? Ticks(now) - window.from : Ticks(now) - window.until
  }

  func overlapsFault(_ since: UInt64, _ now: UInt64) -> Bool {
    window.from < Ticks(now) && Ticks(since) < window.until
  }

  func faultBeginsOrEnds(_ since: UInt64, _ now: UInt64) -> Bool {
    overlapsFault(since, now) && (Ticks(since) <= window.from || window.until <= Ticks(now))
  }

  /// Records an interval in which a client waited without a reply.
  mutating func recordClientWait(_ since: UInt64, _ now: UInt64) {
    if overlapsFault(since, now) {
      window.longestGap = max(window.longestGap ?? .zero, Ticks(now - since))
    }
  }

  /// Records a client that still waits at the end of the run. If its wait exceeds `stall` and all
  /// earlier gaps, the system has not recovered.
  mutating func recordUnfinishedWait(_ client: ReplyWait, end: UInt64, stall: Ticks) {
    if overlapsFault(client.lastAnswer, end),
      Ticks(end - client.since) > max(stall, window.longestGap ?? .zero)
    {
      window.recovery = .never
    }
    let longest = window.longestGap
    recordClientWait(client.since, end)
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
struct ReplyWait {
  var open = 0
  private(set) var since: UInt64 = 0
  private(set) var lastAnswer: UInt64 = 0

  mutating func recordRequest(at due: UInt64) {
    if open == 0 { since = max(due, lastAnswer) }
    open += 1
  }

  mutating func recordReply(at now: UInt64) {
    open -= 1
    since = now
    lastAnswer = now
  }
}
