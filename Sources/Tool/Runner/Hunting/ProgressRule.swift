import NocturneKit
import Outcomes

/// The end of a hunted run, as far as it decides whether the run continues.
struct RunEnd {
  /// The lengths of a run's continuations, as multiples of its `timeScale`. Timeouts back off under
  /// faults, so a correct system can need several times the duration.
  static let lengths: [UInt64] = [2, shortestStall, certainStall, 256, longest]
  static let longest: UInt64 = 4_096
  /// A shorter stall is never reported.
  static let shortestStall: UInt64 = 8
  /// A stall of this length is reported, unless a deadline or a slower timer is still to come.
  static let certainStall = RunRecord.timeScalesPerStall

  /// The length of the continuation; 0 for the run itself.
  var length: UInt64 = 0
  /// The middle of the continuation, in microseconds. A later obligation is recent.
  var middle = UInt64.max
  /// Whether nothing can happen any more, and no fault is left to end.
  var isAtRest = false
  /// Whether the run lacks a liveness phase that it can still get.
  var awaitsPhase = false
  /// Whether the system's deadline is later than the end.
  var isBeforeDeadline = false
  /// Whether the continuation was too short for a timer or another input that is now pending.
  var awaitsSlowerInput = false
  /// If a pending input was too slow to await, the time by which `F G p` must have stopped
  /// flapping, in microseconds.
  var settlingTime = UInt64.max
  /// The deadline of an added phase, in microseconds. It may grow with the run.
  var provisionalDeadline = UInt64.max
  /// The end of the run itself and of its faults, in microseconds.
  var start: UInt64 = 0
}

extension RunRecord {
  /// The most events that a repeat may be expected to have, if it only awaits a slower input.
  private static let furtherRepeatBudget: UInt64 = 20_000

  /// See ``RunEnd/settlingTime``.
  func settlingTime(of scenario: Scenario) -> UInt64 {
    guard measured.horizons.firstPendingInput != nil else { return .max }
    return (scenario.timeScale() * RunEnd.shortestStall).microseconds
  }

  /// The time scale for one more repeat of a stall, after this one has used `scale`.
  ///
  /// It at least doubles, and no input that takes over a day counts. So the repeats end, even if a
  /// stuck node backs off for ever.
  ///
  /// - Returns: Nil if `scale` suffices for the pending inputs, or if the repeat is too costly.
  func timeScale(beyond scale: Ticks) -> Ticks? {
    guard ending == .duration, timeScale > scale else { return nil }
    let next = max(timeScale, scale * 2)
    return next * self.events <= scale * Self.furtherRepeatBudget ? next : nil
  }
}

extension MonitorResult {
  /// The time at which a stall began, in microseconds. It may be in the simulator's extension.
  ///
  /// A repeat must last at least so long. A shorter one may pass because it never sees the stall.
  var startOfStall: UInt64 {
    verdict == .presumablyViolated ? max(pendingSince ?? 0, lastOutage) : 0
  }

  /// Whether the system has met old obligations since the end of a shorter run.
  ///
  /// - Parameter runLength: The length of the run before any continuation, in microseconds.
  func isMoving(since earlier: Self, runLength: UInt64) -> Bool {
    hasMovedOn(from: earlier) || isDraining(since: earlier, runLength: runLength)
  }

  fileprivate func isDraining(since earlier: Self, runLength: UInt64) -> Bool {
    // If p flaps in `F G p`, the backlog empties again and again. That is no progress.
    let isFlapping = repetition != nil && (pendingSince ?? .max) != earlier.pendingSince
    return !isFlapping && backlog.isDraining(since: earlier.backlog, runLength: runLength)
  }
}

extension ProgressDemand {
  /// The state of a property at the end of a run. The run continues for `open` and `stalled`.
  enum Decision {
    case met, failed
    /// Nothing is due yet. If the run cannot go on, the property is undecided.
    case open
    /// Progress is overdue. If the run cannot go on, the property has failed.
    case stalled
  }

  /// Decides whether a hunted run continues for one property. It is the only place that does.
  ///
  /// - Parameter earlier: The result at the end of the previous continuation.
  func decide(_ result: MonitorResult, at end: RunEnd, after earlier: MonitorResult? = nil)
    -> Decision
  {
    switch result.verdict {
    // Only a continuation with a liveness phase can decide it.
    case _ where result == .lacksLivenessPhase: return end.awaitsPhase ? .open : .met
    // A limit has cut the simulator's extension. A continuation has higher limits.
    case .inconclusive where isEndless: return .open
    case .violated:
      let time = result.violation?.microseconds ?? 0
      if !isLiveness || hasOwnDeadline || time < end.provisionalDeadline { return .failed }
    case .presumablyViolated:
      // A system that never rests always has a recent obligation. An endless formula also has one
      // if p flaps in `F G p`, or came only once in `G F p`. The simulator decides those.
      if result.pendingSince ?? 0 > end.middle, !end.isAtRest, !isEndless { return .met }
      if hasOwnDeadline { return .open }
      // The oldest obligation may be the last to be served, or lost. Only the end shows which.
      if let earlier, !end.isAtRest, result.isDraining(since: earlier, runLength: end.start) {
        return .open
      }
      // A queue that grows is no stall: the obligation that was the oldest has been met.
      if result.hasMovedOn(from: earlier), !end.isAtRest {
        let hasServedRun = result.pendingSince ?? 0 > end.start
        // A late p does not show that p recurs. Only the simulator's test can pass `G F p`.
        return hasServedRun && end.length >= RunEnd.certainStall && !isEndless ? .met : .open
      }
    default:
      // If p in `F G p` still fails long after the faults, a timer that backs off may be the cause.
      if result.lastOutage > end.settlingTime { return .open }
      return awaitsHealing && end.awaitsPhase ? .open : .met
    }
    if end.isBeforeDeadline { return .open }
    if end.length >= RunEnd.certainStall {
      return end.awaitsSlowerInput && result.verdict != .violated ? .stalled : .failed
    }
    if end.isAtRest, result.verdict != .violated { return .failed }
    return end.length >= RunEnd.shortestStall ? .stalled : .open
  }
}
