import NocturneDeterminism
import NocturneOutcomes

/// Counts the seconds in which a request completed, and those in which clients waited in vain.
///
/// A second without demand is neither. Seconds count from the start of the measurement.
struct AvailabilityTracker {
  private static let second: UInt64 = 1_000_000
  private let from: Ticks
  private let until: Ticks
  private var served: UInt64 = 0
  private var unserved: UInt64 = 0
  /// The first second that is not counted yet.
  private var next: UInt64 = 0
  /// Only a completion ends a wait, so that a system which refuses every request is unavailable.
  private var waitingSince: Ticks?

  init(from: Ticks = .zero, until: Ticks = .never) {
    self.from = from
    self.until = until
  }

  mutating func recordRequest(at time: Ticks) {
    if time < until { waitingSince = waitingSince ?? time - from }
  }

  mutating func recordCompletion(at instant: Ticks, othersWait: Bool) {
    guard from <= instant, instant < until else {
      if !othersWait { endWait(at: instant) }
      return
    }
    let time = instant - from
    let current = time.microseconds / Self.second
    if current >= next {
      unserved += secondsWaited(until: time)
      served += 1
      next = current + 1
    }
    waitingSince = othersWait ? time : nil
  }

  /// No request waits any longer, although none has counted as served.
  mutating func endWait(at instant: Ticks) {
    guard instant < until else { return }
    let time = instant - from
    unserved += secondsWaited(until: time)
    next = max(next, time.microseconds / Self.second)
    waitingSince = nil
  }

  /// The share of the served seconds; nil if no second had demand.
  ///
  /// - Parameter hasUnsentCommands: Whether a client has stopped before its last command.
  func result(end: Ticks, hasUnsentCommands: Bool) -> FigureRange? {
    var tracker = self
    if hasUnsentCommands { tracker.recordRequest(at: .zero) }
    // Of a stretch that ends before the run, a last half of a second counts as a whole one.
    let length = until <= end ? until - from + Ticks(Self.second / 2) : end - from
    let seconds = served + unserved + tracker.secondsWaited(until: length)
    return seconds > 0 ? FigureRange("availability", served, of: seconds) : nil
  }

  /// The whole seconds of the current wait that are not counted yet.
  private func secondsWaited(until time: Ticks) -> UInt64 {
    guard let waitingSince else { return 0 }
    let (second, rest) = waitingSince.microseconds.quotientAndRemainder(dividingBy: Self.second)
    let first = max(next, rest == 0 ? second : second + 1)
    return max(time.microseconds / Self.second, first) - first
  }
}
