import Determinism
import Outcomes

/// Measures `FaultWindow.recovery`.
struct Recovery {
  private(set) var window: FaultWindow
  /// The open requests that count.
  private var open = 0

  init(_ window: FaultWindow) { self.window = window }

  private var isPermanent: Bool { window.until == .never }

  private func counts(due: UInt64) -> Bool {
    isPermanent ? Ticks(due) >= window.from : Ticks(due) < window.until
  }

  mutating func offered(due: UInt64) {
    if counts(due: due) { open += 1 }
  }

  mutating func answered(due: UInt64, now: UInt64) {
    guard counts(due: due) else { return }
    open -= 1
    window.recovery =
      isPermanent ? window.recovery ?? Ticks(now) - window.from : Ticks(now) - window.until
  }

  /// The window at the end of the run.
  var result: FaultWindow {
    var window = window
    if open > 0, !isPermanent || window.recovery == nil { window.recovery = .never }
    return window
  }
}
