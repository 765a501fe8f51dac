public import Determinism

/// The bounds of the extension that tests formulas like `G F p` and `F G p` after a run's duration.
///
/// Such a formula is about the steady state. So the test takes a window of the run that begins
/// after the faults, and is several delays long.
public struct ExtensionPlan: Sendable {
  /// The least length of a window, in delays.
  static let delaysPerWindow: UInt64 = 4
  /// An input that is due later than this, a day, is never awaited.
  static let longestAwaitedDelay = Ticks.seconds(86_400)
  /// The `windowBudget` of a scenario whose own limit does not lower it.
  static let maxWindowBudget: UInt64 = 20_000

  /// The earliest start of the window, which is also its least length.
  let shortestWindow: Ticks
  /// The most events that a window may be expected to have, if it only awaits a pending input.
  let windowBudget: UInt64
  /// The same for the repeat of a stall. It is rarer, and saves a false alarm.
  var stallBudget: UInt64 { windowBudget * 5 }

  /// Creates the plan for a run.
  ///
  /// - Parameters:
  ///   - lastChange: The last time at which a planned fault begins or ends.
  ///   - longestDelay: The longest delay of a link, a store or a step, or period of a fault.
  ///   - eventLimit: The scenario's own limit. A window gets an eighth of it.
  public init(lastChange: Ticks = .zero, longestDelay: Ticks = .zero, eventLimit: UInt64 = .max) {
    shortestWindow = lastChange + longestDelay * Self.delaysPerWindow
    windowBudget = min(Self.maxWindowBudget, eventLimit / 8)
  }

  /// The most events of an extended run. A fault can last far longer than the duration.
  static func eventLimit(afterRunOf events: UInt64) -> UInt64 { max(500_000, events * 16) }
}
