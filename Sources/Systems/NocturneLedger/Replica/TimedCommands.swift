import Cryptography
import Determinism
import Machine

/// A command that is next in its lane, and that a backup wants executed in time.
@Canonical
struct TimedCommand: Hashable, Canonical {
  let lane: LaneKey
  let sequence: UInt64
  let hash: Digest
  /// Whether the request timer runs for it.
  var isCovered = false
}

/// The commands that a backup waits for, one a lane, oldest first.
///
/// One timer covers all that waited when it was set. Once these are executed, it is set again for the rest. So a
/// command gets between one and two timeouts, and no deadline depends on the wall clock, which may step.
@Canonical
struct TimedCommands: Hashable, Canonical {
  var commands: [TimedCommand] = []
  /// When the timer was set, for ``Backoff``; nil if it does not run.
  var armed: Ticks?

  init() {}
}

/// How often T_req and T_vc are doubled.
///
/// Each view change doubles them. An executed command does not undo that: on slow links the next one would time out
/// again. They shrink only after a period in which much shorter timeouts would have been enough.
///
/// Periods and waits are read from the wall clock. A step of it spoils one measurement, and delays no timer.
@Canonical
struct Backoff: Hashable, Canonical {
  private(set) var doublings: UInt32 = 0
  /// Whether the primary of this view has equivocated.
  private var isSuspended = false
  /// The current period: its start, its executed slots and its longest wait.
  private var start = Ticks.zero
  private var slots: UInt64 = 0
  private var longest = Ticks.zero

  /// The fewest slots in a period; it also lasts one timeout at least.
  private static var period: UInt64 { 16 }
  /// A timeout shrinks to no less than so many times the longest wait.
  private static var margin: UInt64 { 4 }

  init() {}

  /// A base timeout, doubled up to the limit.
  func timeout(_ base: Ticks, _ timing: LedgerTiming) -> Ticks {
    isSuspended ? base : max(base, min(base * (1 << UInt64(doublings)), timing.timeoutLimit))
  }

  /// Denies the extra time to a primary that is proved faulty. It would use it to slow the cluster down.
  mutating func suspend() { isSuspended = doublings > 0 }

  /// Counts views that have failed.
  mutating func fail(views: UInt32, at now: Ticks) {
    isSuspended = false
    doublings += min(views, 30 - doublings)
    (start, slots, longest) = (now, 0, .zero)
  }

  /// Records a wait that the timeouts must still cover after this period.
  mutating func record(wait: Ticks) { longest = max(longest, wait) }

  /// Counts an executed slot; `armed` is when the request timer was set, if it runs.
  mutating func succeed(armed: Ticks?, at now: Ticks, _ timing: LedgerTiming) {
    // A clock that stands still, as in an exploration, measures nothing.
    guard doublings > 0, now != start else { return }
    func since(_ time: Ticks) -> Ticks { max(now, time) - min(now, time) }
    slots += 1
    record(wait: since(armed ?? now))
    let base = timing.requestTimeout
    guard slots >= Self.period, since(start) >= timeout(base, timing) else { return }
    let needed = longest * Self.margin
    while doublings > 0, base * (1 << UInt64(doublings - 1)) >= needed { doublings -= 1 }
    (start, slots, longest) = (now, 0, .zero)
  }
}
