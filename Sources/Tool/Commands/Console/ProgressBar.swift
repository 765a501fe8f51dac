import NocturneHost
import NocturneReporting
import Synchronization

/// A terminal line that shows progress, rate and time left. Any thread may update it.
///
/// It appears after one second and is redrawn at most ten times a second. Without a terminal, it
/// writes a line after 10, 20, 40 s and so on, and at least every five minutes.
package final class ProgressBar: Sendable {
  private struct State {
    var done: UInt64 = 0
    var lastDrawn: UInt64 = 0
    var isShown = false
    var more = ""
  }

  /// The unit of the runs that explain a failure. They report after every 4,096 events.
  static let recordedEvents = "recorded events, in thousands:"

  private let console: any Console
  private let total: UInt64
  private let unit: String
  private let parts: UInt64
  private let clock: @Sendable () -> UInt64
  private let start: UInt64
  private let state = Mutex(State())

  /// - Parameters:
  ///   - total: The number of work items; 0 if unknown.
  ///   - unit: The plural name of an item, such as "seeds".
  ///   - parts: The number of progress steps in one item.
  ///   - clock: A monotonic clock in microseconds.
  ///   - console: The destination.
  package init(
    on console: any Console, total: UInt64, unit: String, parts: UInt64 = 1,
    clock: @escaping @Sendable () -> UInt64 = { ProcessClock.elapsedMicroseconds }
  ) {
    self.console = console
    self.total = total
    self.unit = unit
    self.parts = parts
    self.clock = clock
    self.start = clock()
  }

  package func advance(by pieces: UInt64 = 1) { updateAndRedraw { $0 + pieces } }

  /// Sets the number of completed steps.
  package func setProgress(_ pieces: UInt64) { updateAndRedraw { _ in pieces } }

  /// Sets the text at the end of the progress line.
  package func setSuffix(_ more: String) { state.withLock { $0.more = more } }

  private func updateAndRedraw(_ done: (UInt64) -> UInt64) {
    guard console.isTerminal || console.logsProgress else { return }
    state.withLock { state in
      state.done = done(state.done)
      let now = clock()
      if !console.isTerminal {
        let last = max(start, state.lastDrawn)
        guard now - last >= min(max(last - start, 10_000_000), 300_000_000) else { return }
        state.lastDrawn = now
        return console.writeErrorLine(
          "working: " + figures(state.done, elapsed: now - start) + state.more)
      }
      guard now - start >= 1_000_000, now - state.lastDrawn >= 100_000 else { return }
      state.lastDrawn = now
      state.isShown = true
      console.replaceLastLine(figures(state.done, elapsed: now - start) + state.more)
    }
  }

  /// Writes a line that stays, wherever progress is shown.
  package func note(_ text: String) {
    guard console.isTerminal || console.logsProgress else { return }
    finish()
    console.writeErrorLine(text)
  }

  /// Erases the progress line.
  package func finish() {
    state.withLock { state in
      if state.isShown { console.replaceLastLine("") }
      state.isShown = false
    }
  }

  /// Formats a line such as `seeds 412/1,000  41 %  812/s  7 s left`.
  private func figures(_ partsDone: UInt64, elapsed: UInt64) -> String {
    let done = partsDone / parts
    // Floating point avoids overflow here, and affects only the display.
    let seconds = Double(max(1, elapsed)) / 1_000_000
    let perSecond = UInt64(Double(done) / seconds)
    let rate = perSecond > 0 ? "  \(commas: perSecond)/s" : ""
    guard total > 0 else { return "\(unit) \(commas: done)" + rate }
    let share = min(1, Double(partsDone) / Double(parts) / Double(total))
    let left = share == 0 ? nil : UInt64(min(seconds * (1 - share) / share, 1e9))
    return "\(unit) \(commas: done)/\(commas: total)  \(Int(share * 100)) %"
      + rate
      + (left.map { "  \(Self.formatDuration($0)) left" } ?? "")
  }

  /// Formats seconds as `7 s`, `3 min 20 s` or `2 h 5 min`.
  static func formatDuration(_ seconds: UInt64) -> String {
    if seconds < 60 { return "\(seconds) s" }
    if seconds < 3600 { return "\(seconds / 60) min \(seconds % 60) s" }
    return "\(seconds / 3600) h \(seconds % 3600 / 60) min"
  }
}
