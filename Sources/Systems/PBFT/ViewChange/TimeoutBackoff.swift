import NocturneKit

/// The exponential backoff of the request and view-change timeouts.
///
/// Each view change doubles them. An executed command does not undo that: on slow links the next
/// command would time out again. They shrink only after a period in which much shorter timeouts
/// would have been enough. A jump of the clock spoils one measurement, and delays no timer.
@Canonical
struct TimeoutBackoff: Canonical {
  /// The minimum number of slots to observe before the timeouts may shrink.
  private static var minSlots: UInt64 { 16 }
  /// A reduced timeout must be at least this multiple of the longest observed wait.
  private static var margin: UInt64 { 4 }

  private(set) var doublings: UInt32 = 0
  private var isSuspended = false
  private var periodStart = Ticks.zero
  private var periodSlots: UInt64 = 0
  private var longestWait = Ticks.zero

  func requestTimeout(_ timeouts: PBFTTimeouts) -> Ticks {
    backedOffTimeout(timeouts.request, limit: timeouts.limit)
  }

  func viewChangeTimeout(_ timeouts: PBFTTimeouts) -> Ticks {
    backedOffTimeout(timeouts.viewChange, limit: timeouts.limit)
  }

  /// Uses the initial timeouts until the next view change, so a faulty primary gains no time.
  mutating func useInitialTimeouts() { isSuspended = doublings > 0 }

  mutating func doubleTimeouts(views: UInt32, at now: Ticks) {
    isSuspended = false
    doublings += min(views, 30 - doublings)
    periodStart = now
    periodSlots = 0
    longestWait = .zero
  }

  /// Records an observed wait. The timeouts do not shrink below a multiple of the longest.
  mutating func updateLongestWait(wait: Ticks) { longestWait = max(longestWait, wait) }

  mutating func shrinkTimeoutsIfFast(timerStart: Ticks?, at now: Ticks, _ timeouts: PBFTTimeouts) {
    // Under the model checker the clock does not advance, so there is no wait to measure.
    guard doublings > 0, now != periodStart else { return }
    func elapsed(since time: Ticks) -> Ticks { max(now, time) - min(now, time) }
    periodSlots += 1
    updateLongestWait(wait: elapsed(since: timerStart ?? now))
    guard periodSlots >= Self.minSlots, elapsed(since: periodStart) >= requestTimeout(timeouts)
    else { return }
    let needed = longestWait * Self.margin
    while doublings > 0, timeouts.request * (1 << UInt64(doublings - 1)) >= needed {
      doublings -= 1
    }
    periodStart = now
    periodSlots = 0
    longestWait = .zero
  }

  private func backedOffTimeout(_ base: Ticks, limit: Ticks) -> Ticks {
    isSuspended ? base : max(base, min(base * (1 << UInt64(doublings)), limit))
  }
}
