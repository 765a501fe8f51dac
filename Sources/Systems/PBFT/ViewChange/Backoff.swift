import Determinism
import Machine

/// The exponential backoff of the request and view-change timeouts.
///
/// Each view change doubles them. An executed command does not undo that: on slow links the next
/// command would time out again. They shrink only after a period in which much shorter timeouts
/// would have been enough. A jump of the clock spoils one measurement, and delays no timer.
@Canonical
struct Backoff: Canonical {
  /// The minimum number of slots in a period. A period also lasts at least one timeout.
  private static var minSlots: UInt64 { 16 }
  /// The minimum ratio of the shrunk timeout to the period's longest wait.
  private static var margin: UInt64 { 4 }

  private(set) var doublings: UInt32 = 0
  private var isSuspended = false
  private var periodStart = Ticks.zero
  private var periodSlots: UInt64 = 0
  private var longestWait = Ticks.zero

  func requestTimeout(_ timeouts: PBFTTimeouts) -> Ticks {
    scale(timeouts.request, limit: timeouts.limit)
  }

  func viewChangeTimeout(_ timeouts: PBFTTimeouts) -> Ticks {
    scale(timeouts.viewChange, limit: timeouts.limit)
  }

  /// Denies the extra time to a faulty primary, which could use it to slow the cluster down.
  mutating func suspend() { isSuspended = doublings > 0 }

  mutating func recordFailure(views: UInt32, at now: Ticks) {
    isSuspended = false
    doublings += min(views, 30 - doublings)
    (periodStart, periodSlots, longestWait) = (now, 0, .zero)
  }

  /// Records a wait that the timeouts must still cover after this period.
  mutating func record(wait: Ticks) { longestWait = max(longestWait, wait) }

  mutating func recordExecution(timerStart: Ticks?, at now: Ticks, _ timeouts: PBFTTimeouts) {
    // The model checker's clock stands still, and measures nothing.
    guard doublings > 0, now != periodStart else { return }
    func elapsed(since time: Ticks) -> Ticks { max(now, time) - min(now, time) }
    periodSlots += 1
    record(wait: elapsed(since: timerStart ?? now))
    guard periodSlots >= Self.minSlots, elapsed(since: periodStart) >= requestTimeout(timeouts)
    else { return }
    let needed = longestWait * Self.margin
    while doublings > 0, timeouts.request * (1 << UInt64(doublings - 1)) >= needed {
      doublings -= 1
    }
    (periodStart, periodSlots, longestWait) = (now, 0, .zero)
  }

  private func scale(_ base: Ticks, limit: Ticks) -> Ticks {
    isSuspended ? base : max(base, min(base * (1 << UInt64(doublings)), limit))
  }
}
