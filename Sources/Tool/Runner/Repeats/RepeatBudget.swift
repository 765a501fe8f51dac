/// The share of a command's work that may be repeated to test its determinism.
///
/// It depends on the machine, so no result may show how many runs were repeated.
struct RepeatBudget {
  /// The CPU time that even a short command may spend, in microseconds.
  #if DEBUG
    static let minMicroseconds: UInt64 = 300_000
  #else
    static let minMicroseconds: UInt64 = 20_000
  #endif
  /// One thread makes the repeats, and must not keep a large machine waiting.
  private static let maxMicroseconds: UInt64 = 2_000_000

  let microseconds: UInt64
  private let spent: UInt64

  /// - Parameter spent: The CPU time of the original runs, in microseconds.
  init(after spent: UInt64) {
    self.spent = max(spent, 1)
    // The repeats may take twice the estimate. With the start of a process, which takes up to
    // 50 ms, that must stay below a tenth of the command's time, or below 0.1 s.
    let share = max(spent / 22, 25_000) - 25_000
    microseconds = min(max(share, Self.minMicroseconds), Self.maxMicroseconds)
  }

  /// The number of events that fit into the budget, if the original runs had so many.
  func events(of total: UInt64) -> UInt64 {
    UInt64(clamping: UInt128(total) * UInt128(microseconds) / UInt128(spent))
  }

  /// Chooses runs in their order, up to a number of events.
  ///
  /// If the first is too long, its start is repeated. That has no original, and so costs twice.
  static func choose(among runs: [(run: Repetition.Run, events: UInt64)], events allowed: UInt64)
    -> [Repetition.Run]
  {
    guard let first = runs.first else { return [] }
    if first.events > allowed { return starts(of: first.run.seed, events: allowed / 2) }
    var left = allowed
    var chosen: [Repetition.Run] = []
    for (run, events) in runs where events <= left {
      chosen.append(run)
      left -= events
    }
    return chosen
  }

  /// A short start and a longer one, so that one has ended even if the estimate is too low.
  static func starts(of seed: UInt64, events: UInt64) -> [Repetition.Run] {
    [events / 8, events - events / 8].map { Repetition.Run(seed: seed, maxEvents: max($0, 1)) }
  }
}
