import Determinism
import TemporalLogic

/// Decides one liveness property from its results at a few times after a run's duration.
///
/// Each test chooses its own times, so its verdict does not depend on the other properties.
struct ProgressTest {
  enum Kind {
    /// Like `G (p -> F q)`: the open obligations must be met within the window.
    case response
    /// Like `G F p`: so must those that are open one window after that.
    case recurrence
    /// Like `F G p`: the formula must hold if the window repeats for ever.
    case persistence
  }

  private enum Phase {
    /// The window begins at `nextTime`.
    case beforeWindow
    /// The obligations from `horizon` or earlier must be met.
    case awaiting(Wait)
    /// They were met once, which does not show that p recurs. Any part or binding may fail next.
    case metOnce
    /// The window ends at `nextTime`. A longer one follows if an instance has only just settled.
    case repeating(isFirst: Bool)
  }

  /// The wait for one stage of the obligations. `F (p & F q)` first waits for p, and then for q.
  private struct Wait {
    let start: Ticks
    let stagesLeft: Int
    /// Whether the test passes after the last stage.
    let isLast: Bool
    /// The time until the next look doubles, so that a short wait takes few events.
    var doublingsLeft = 6
  }

  /// With so many new instances after the duration, a variable is taken to have no end of values.
  private static let maxAwaitedInstances: UInt64 = 128

  let property: Int
  let kind: Kind
  /// The time at which the test needs the property's result; nil once it has ended.
  private(set) var nextTime: Ticks?
  /// The verdict so far. It is `inconclusive` while the test sees no failure, but has not ended.
  private(set) var result: MonitorResult
  /// The start of the window, which is also its length.
  private(set) var window: Ticks
  /// The wait for a pending input that has made the window longer; zero if there was none.
  private(set) var awaitedDelay = Ticks.zero
  /// The start of the last wait or repeated window. The test may miss a failure that begins later.
  private(set) var horizon = Ticks.zero
  /// The limit that a run of twice the current length would exceed, in words; nil if it is cheap.
  var limitOfNextWindow: String?
  /// The limit that has denied a further window, although an instance had only just settled.
  private(set) var cutAt: String?
  private var longestDelay = Ticks.zero
  private var phase = Phase.beforeWindow
  private let atDuration: MonitorResult
  private let stageCount: Int
  private var atWindow: MonitorResult

  /// - Parameter result: The property's result at the end of the duration.
  init(_ kind: Kind, property: Int, result: MonitorResult, window: Ticks, stageCount: Int) {
    self.stageCount = stageCount
    (self.kind, self.property, self.window, nextTime) = (kind, property, window, window)
    (self.result, atDuration, atWindow) = (result, result, result)
    if result.verdict != .presumablyViolated { suspendVerdict() }
  }

  var hasPassed: Bool { result.isSatisfied }

  /// Notes the wait for a pending input. A window that is too short for it cannot pass.
  mutating func allow(for delay: Ticks) { longestDelay = max(longestDelay, delay) }

  /// Ends the test, because nothing can happen any more. The last result is then exact.
  mutating func endAtRest(with last: MonitorResult) {
    end(with: last.isSatisfied ? passingResult(last) : last)
  }

  /// Takes the property's result at ``nextTime``, or at `now` if the run was already further.
  mutating func observe(_ latest: MonitorResult, at now: Ticks) {
    if [.violated, .inconclusive].contains(latest.verdict) { return end(with: latest) }
    switch phase {
    case .beforeWindow: beginWindow(latest, at: now)
    case .metOnce: beginWait(at: now, isLast: true)
    case .awaiting(let wait): continueWait(wait, latest, at: now)
    case .repeating(let isFirst): endWindow(latest, isFirst: isFirst, at: now)
    }
  }

  /// A leader that rotates looks settled, unless one window sees an old instance change twice.
  private mutating func endWindow(_ latest: MonitorResult, isFirst: Bool, at now: Ticks) {
    if latest.repetition == .fails { return fail(latest, at: now) }
    if isWindowTooShort { return beginAgain(at: now) }
    let hasOldChanged = latest.newlySettledStart ?? .max <= now.microseconds / 4
    let hasAnyChanged = latest.newlySettledStart != nil || latest.repetition != .holds
    let isFull = latest.settledCount >= atDuration.settledCount + Self.maxAwaitedInstances
    let limit = isFull ? "\(Self.maxAwaitedInstances) new values" : limitOfNextWindow
    let needsSecond = isFirst && (hasOldChanged || atWindow.repetition == .fails)
    if needsSecond || hasAnyChanged && limit == nil {
      (phase, window, horizon, nextTime) = (.repeating(isFirst: false), now, now, now * 2)
    } else if hasOldChanged, let limit {
      let reason =
        "its facts still change between \(horizon) and \(now), and the test stops at \(limit); "
        + "raise 'duration'"
      end(with: MonitorResult(.inconclusive, obligation: reason))
    } else {
      // No finite run can distinguish a long cycle from new values without end, such as requests.
      if hasAnyChanged { cutAt = limit }
      pass(latest, at: now)
    }
  }

  private mutating func beginWindow(_ latest: MonitorResult, at now: Ticks) {
    atWindow = latest
    if latest.isSatisfied || latest.hasMovedOn(from: atDuration) { suspendVerdict() }
    if kind == .persistence {
      (phase, horizon, nextTime) = (.repeating(isFirst: true), window, window * 2)
    } else if latest.isSatisfied {
      awaitRecurrence(after: now)
    } else {
      beginWait(at: now, isLast: kind == .response)
    }
  }

  private mutating func beginWait(at now: Ticks, isLast: Bool) {
    horizon = now
    schedule(Wait(start: now, stagesLeft: stageCount - 1, isLast: isLast))
  }

  private mutating func continueWait(_ wait: Wait, _ latest: MonitorResult, at now: Ticks) {
    let isMet = latest.isSatisfied || latest.pendingSince ?? 0 > horizon.microseconds
    let isStageMet = latest.stageSince ?? 0 > wait.start.microseconds
    if isMet || isStageMet && wait.stagesLeft == 0 {
      if wait.isLast { pass(latest, at: now) } else { awaitRecurrence(after: now) }
    } else if isStageMet {
      schedule(Wait(start: now, stagesLeft: wait.stagesLeft - 1, isLast: wait.isLast))
    } else if wait.doublingsLeft > 0 {
      var longer = wait
      longer.doublingsLeft -= 1
      schedule(longer)
    } else {
      fail(latest, at: now)
    }
  }

  private mutating func schedule(_ wait: Wait) {
    // Timers that outgrow the window may back off further.
    let timeout = isWindowTooShort || awaitedDelay > .zero ? wait.start * 2 : window
    phase = .awaiting(wait)
    nextTime = wait.start + Ticks(timeout.microseconds >> wait.doublingsLeft)
  }

  private mutating func awaitRecurrence(after now: Ticks) {
    (phase, nextTime) = (.metOnce, now + window)
    suspendVerdict()
  }

  private var isWindowTooShort: Bool { longestDelay * 2 > window }

  private mutating func pass(_ latest: MonitorResult, at now: Ticks) {
    if isWindowTooShort { return beginAgain(at: now) }
    end(with: passingResult(latest))
    // Obligations that come and go within a passing window belong to the steady state.
    if latest.lastOutage <= horizon.microseconds { result.lastOutage = latest.lastOutage }
  }

  private mutating func fail(_ latest: MonitorResult, at now: Ticks) {
    // If the test has awaited the timer that breaks p, it must await one that may restore it.
    if isWindowTooShort, awaitedDelay > .zero { return beginAgain(at: now) }
    // The report and the page show a failure best if it is from the end of the duration.
    let blamesAnother = kind == .persistence && latest.hasMovedOn(from: result)
    end(with: result.verdict == .presumablyViolated && !blamesAnother ? result : latest)
    if latest.unsettledBindings != nil || latest.settledCount < result.settledCount {
      result.obligation = latest.obligation
    }
    (result.settledCount, result.lastOutage) = (latest.settledCount, latest.lastOutage)
  }

  /// Repeats the test with a window that is long enough for the pending inputs.
  private mutating func beginAgain(at now: Ticks) {
    awaitedDelay = longestDelay
    window = max(now, longestDelay * ExtensionPlan.delaysPerWindow)
    (phase, nextTime) = (.beforeWindow, window)
    suspendVerdict()
  }

  private mutating func end(with last: MonitorResult) { (result, nextTime) = (last, nil) }

  private mutating func suspendVerdict() { result = MonitorResult(.inconclusive) }

  private func passingResult(_ latest: MonitorResult) -> MonitorResult {
    let hasSettled = kind == .persistence && latest.isSatisfied
    let mayBePending = atDuration.pendingSince != nil || cutAt != nil
    if mayBePending, !hasSettled { return MonitorResult(.presumablyHolds) }
    let isVacuous = atDuration.verdict == .vacuous && latest.verdict == .vacuous
    return MonitorResult(isVacuous ? .vacuous : .holds)
  }
}

extension MonitorResult {
  fileprivate var isSatisfied: Bool { [.holds, .presumablyHolds, .vacuous].contains(verdict) }
}
