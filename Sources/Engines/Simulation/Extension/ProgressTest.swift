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

  private enum Stage {
    /// The window begins at `nextTime`.
    case beforeWindow
    /// The obligations from `start` or earlier must be met. The waits double, to end early.
    case awaiting(start: Ticks, doublingsLeft: Int, isLast: Bool)
    /// They were met once, which does not show that p recurs. Any part or binding may fail next.
    case metOnce
    /// The window ends at `nextTime`. A second window follows if only one event may have helped.
    case repeating(isSecond: Bool)
  }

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
  private var longestDelay = Ticks.zero
  private var stage = Stage.beforeWindow
  private let atDuration: MonitorResult
  private var atWindow: MonitorResult

  /// - Parameter result: The property's result at the end of the duration.
  init(_ kind: Kind, property: Int, result: MonitorResult, window: Ticks) {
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
    switch stage {
    case .beforeWindow: beginWindow(latest, at: now)
    case .metOnce: beginWait(at: now, isLast: true)
    case .awaiting(let start, let doublingsLeft, let isLast):
      if latest.isSatisfied || latest.pendingSince ?? 0 > start.microseconds {
        isLast ? pass(latest, at: now) : awaitRecurrence(after: now)
      } else if doublingsLeft > 0 {
        beginWait(at: start, doublingsLeft: doublingsLeft - 1, isLast: isLast)
      } else {
        fail(latest, at: now)
      }
    case .repeating(let isSecond):
      if latest.repetition == .fails {
        fail(latest, at: now)
      } else if !isSecond, atWindow.repetition == .fails {
        (stage, horizon, nextTime) = (.repeating(isSecond: true), window * 2, window * 4)
      } else {
        pass(latest, at: now)
      }
    }
  }

  private mutating func beginWindow(_ latest: MonitorResult, at now: Ticks) {
    atWindow = latest
    if latest.isSatisfied || latest.hasMovedOn(from: atDuration) { suspendVerdict() }
    if kind == .persistence {
      (stage, horizon, nextTime) = (.repeating(isSecond: false), window, window * 2)
    } else if latest.isSatisfied {
      awaitRecurrence(after: now)
    } else {
      beginWait(at: now, isLast: kind == .response)
    }
  }

  private mutating func beginWait(at start: Ticks, doublingsLeft: Int = 6, isLast: Bool) {
    // Timers that outgrow the window may back off further.
    let timeout = isWindowTooShort || awaitedDelay > .zero ? start * 2 : window
    horizon = start
    stage = .awaiting(start: start, doublingsLeft: doublingsLeft, isLast: isLast)
    nextTime = start + Ticks(timeout.microseconds >> doublingsLeft)
  }

  private mutating func awaitRecurrence(after now: Ticks) {
    (stage, nextTime) = (.metOnce, now + window)
    suspendVerdict()
  }

  private var isWindowTooShort: Bool { longestDelay * 2 > window }

  private mutating func pass(_ latest: MonitorResult, at now: Ticks) {
    if isWindowTooShort { return beginAgain(at: now) }
    end(with: passingResult(latest))
  }

  private mutating func fail(_ latest: MonitorResult, at now: Ticks) {
    // If the test has awaited the timer that breaks p, it must await one that may restore it.
    if isWindowTooShort, awaitedDelay > .zero { return beginAgain(at: now) }
    // The report and the page show a failure best if it is from the end of the duration.
    end(with: result.verdict == .presumablyViolated ? result : latest)
  }

  /// Repeats the test with a window that is long enough for the pending inputs.
  private mutating func beginAgain(at now: Ticks) {
    awaitedDelay = longestDelay
    window = max(now, longestDelay * ExtensionPlan.delaysPerWindow)
    (stage, nextTime) = (.beforeWindow, window)
    suspendVerdict()
  }

  private mutating func end(with last: MonitorResult) { (result, nextTime) = (last, nil) }

  private mutating func suspendVerdict() { result = MonitorResult(.inconclusive) }

  private func passingResult(_ latest: MonitorResult) -> MonitorResult {
    if atDuration.pendingSince != nil { return MonitorResult(.presumablyHolds) }
    let isVacuous = atDuration.verdict == .vacuous && latest.verdict == .vacuous
    return MonitorResult(isVacuous ? .vacuous : .holds)
  }
}

extension MonitorResult {
  fileprivate var isSatisfied: Bool { [.holds, .presumablyHolds, .vacuous].contains(verdict) }
}
