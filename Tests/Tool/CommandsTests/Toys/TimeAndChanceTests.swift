import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("The rules on timers, clocks and coins")
struct TimeAndChanceTests: SmallSearches {
  @Test("Timers keep their order on a grid, in both engines")
  func grid() throws {
    let fields = "n: 1\ncheck: {clock: {step: 100 ms, until: 1 s}}"
    let rows: [(exit: ExitCode, good: UInt64, bad: UInt64)] = [
      (.met, 100, 500), (.met, 130, 170), (.unmet, 500, 100),
    ]
    for row in rows {
      let system = SystemEntry.toy(Alarms(good: row.good, bad: row.bad))
      try check(row.exit, system, fields, "G (bad -> good)")
      try run(row.exit, system, fields, "G (bad -> good)")
    }
  }

  @Test("Rounded delays refute nothing")
  func rounded() throws {
    let fields = "n: 1\ncheck: {clock: {step: 100 ms, until: 300 ms}}"
    let formula = "G (bad -> O good)"
    let json = try check(
      .inconclusive, .toy(Alarms(good: 50, bad: 30, snoozes: 1)), fields, formula)
    expect(json, "properties.0.premise", names: "clock.step")
    try check(.unmet, .toy(Alarms(good: 70, bad: 30, snoozes: 1)), fields, formula)
  }

  @Test("After GST, timers keep their order, and a fast one hides no slow one")
  func afterGST() throws {
    for (exit, period): (ExitCode, UInt64) in [(.met, 50), (.unmet, 1_500)] {
      let pair = Detector(period: period, isAlone: false)
      try check(exit, .toy(pair), "n: 2\ncheck: {timers: 1, heals: true}", "F G up")
      let alone = Detector(period: period, isAlone: true)
      try check(exit, .toy(alone), "n: 1\ncheck: {timers: unlimited, heals: true}", "F G up")
    }
    let fields = "n: 1\ncheck: {timers: 0, heals: true}"
    try check(.unmet, .toy(Alarms(good: 1, bad: 200, repeats: true)), fields)
  }

  @Test("After GST, a timer that is not due in 10,000 steps prevents a proof", .needsFullScale)
  func longRound() throws {
    let fields = "n: 1\ncheck: {timers: 0, heals: true}"
    let json = try check(.inconclusive, .toy(Alarms(good: 1, bad: 60_000, repeats: true)), fields)
    expect(json, "withheld.*.hint", names: "'heals'")
  }

  @Test("The default clock refutes nothing")
  func defaultClock() throws {
    // The monotonic clock is read from the other, so it tests both.
    for isMonotonic in TestScale.sample([true, false], quick: 1) {
      let right = SystemEntry.toy(Stopwatch(isMonotonic: isMonotonic, least: .seconds(1)))
      let wrong = SystemEntry.toy(Stopwatch(isMonotonic: isMonotonic, least: Ticks(1_000_001)))
      for formula in ["F good", "G !bad"] {
        let json = try check(.inconclusive, right, "n: 1\ncheck: {timers: 1}", formula)
        expect(json, "withheld.*.field", ["check.clock"])
        try check(.unmet, wrong, "n: 1\ncheck: {timers: 1}", formula)
      }
      try check(.unmet, right, "n: 1\ncheck: {timers: 1, clock: frozen}", "F good")
      try check(.met, right, "n: 1\ncheck: {clock: {step: 1 s, until: 1 s}}", "F good")
    }
  }

  @Test("A coin shows each side in the end, but a pattern of flips refutes nothing")
  func coins() throws {
    let json = try check(.met, .toy(Flipper(mode: .untilHeads)), "n: 1", "F good")
    expect(json, "properties.0.premise", names: "probability 1")
    try check(.unmet, .toy(Flipper(mode: .once)), "n: 1", "F good")
    // With probability 1, these three follow each other again and again.
    let pattern = "G F (keeps & (keeps U (leads & (leads U keeps))))"
    let open = try check(.inconclusive, .toy(Flipper(mode: .forEver)), "n: 1", pattern)
    expect(open, "properties.0.premise", names: "probability 0")
    try check(.unmet, .toy(Flipper(mode: .forEver)), "n: 1", "F G leads")
  }

  @Test("The scheduler can react to a coin, but cannot foresee it")
  func scheduler() throws {
    try save(bench(.toy(Guesser(flipsFirst: true)), "n: 1", "F good"), as: "presumably-violated")
    try check(.met, .toy(Guesser(flipsFirst: false)), "n: 1", "F good")
  }
}

extension TimeAndChanceTests {
  /// One timer emits `good` and one `bad`, each after so many milliseconds.
  @Canonical struct Alarms: ToyNode {
    typealias S = Toy
    let good: UInt64
    let bad: UInt64
    /// How often the timer for `bad` is set again first.
    var snoozes = 0
    /// Whether the other timer only sets itself again.
    var repeats = false

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      context.setTimer(.second, after: .milliseconds(good))
      context.setTimer(.first, after: .milliseconds(bad))
    }

    mutating func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
      switch timer {
      case .second where repeats: context.setTimer(.second, after: .milliseconds(good))
      case .second: context.observe(.good)
      case .first where snoozes == 0: context.observe(.bad)
      case .first:
        snoozes -= 1
        context.setTimer(.first, after: .milliseconds(bad))
      }
    }
  }

  /// Replica 0 beats, and is `up` for a second after each beat.
  @Canonical struct Detector: ToyNode {
    typealias S = Toy
    let period: UInt64
    let isAlone: Bool

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      if context.me == NodeID(0) { fire(.first, &context) }
    }

    func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
      guard timer == .first else { return context.observe(.up, .unlatch) }
      if isAlone {
        receive(.go(value: 0), from: context.me, &context)
      } else {
        context.send(.go(value: 0), to: NodeID(1))
      }
      context.setTimer(.first, after: .milliseconds(period))
    }

    func receive(_: Toy.Message, from _: NodeID, _ context: inout Context<Toy>) {
      context.observe(.up)
      context.setTimer(.second, after: .seconds(1))
    }
  }

  /// It is `good` if its timer of a second takes at least some time on its clock, and else `bad`.
  @Canonical struct Stopwatch: ToyNode {
    typealias S = Toy
    let isMonotonic: Bool
    let least: Ticks
    var end = Ticks.zero

    mutating func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      end = (isMonotonic ? context.monotonicNow : context.now) + least
      context.setTimer(.first, after: .seconds(1))
    }

    func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
      context.observe((isMonotonic ? context.monotonicNow : context.now) >= end ? .good : .bad)
    }
  }

  /// It flips a coin for `good`, or chooses between `leads`, `keeps` and neither for ever.
  @Canonical struct Flipper: ToyNode {
    typealias S = CrashAndEndingTests.Office
    @Canonical enum Mode: Canonical { case once, untilHeads, forEver }
    let mode: Mode

    func start(durable: [Toy.Record], _ context: inout Context<S>) {
      context.send(.go(value: 0), to: context.me)
    }

    func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<S>) {
      if mode == .forEver {
        context.observe(.leads, .unlatch)
        context.observe(.keeps, .unlatch)
        let side = context.choose(3)
        if side < 2 { context.observe(side == 0 ? .leads : .keeps) }
      } else if context.choose(2) == 1 {
        return context.observe(.good)
      }
      if mode != .once { context.send(message, to: sender) }
    }
  }

  /// It races two guesses, and begins again unless the first to arrive matches its coin.
  @Canonical struct Guesser: ToyNode {
    typealias S = Toy
    let flipsFirst: Bool
    var coin = 0
    var first: Int?

    mutating func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      (coin, first) = (context.choose(2), nil)
      for side: UInt8 in 0..<2 { context.send(.go(value: side), to: context.me) }
    }

    mutating func receive(_ message: Toy.Message, from _: NodeID, _ context: inout Context<Toy>) {
      if first == nil {
        first = message == .go(value: 0) ? 0 : 1
      } else if first == (flipsFirst ? coin : context.choose(2)) {
        context.observe(.good)
      } else {
        start(durable: [], &context)
      }
    }
  }
}
