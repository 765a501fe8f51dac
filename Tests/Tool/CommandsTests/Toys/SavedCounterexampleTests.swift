import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Counterexamples of 'check --save', and their replay")
struct SavedCounterexampleTests: SmallSearches {
  @Test("Choices are saved, whatever faults the scenario has")
  func choices() throws {
    let bench = try bench(
      .toy(Dice()),
      """
      n: 2
      duration: 1 ms
      limits: {events: 3}
      links: {default: {loss: 100 %, corrupt: 100 %, bandwidth: 1 kB/s}}
      partitions: [{sides: [[replica 0], [replica 1]], from: 0 s}]
      crashes: [{node: replica 1, at: 0 s}]
      pauses: [{node: replica 0, at: 0 s, until: 1 s}]
      """)
    for text in [try save(bench), try shrink("found.yaml", bench)] {
      #expect(text.contains("- start: replica 0\n    choices: [7]"))
      #expect(text.ranges(of: "choices: [42]").count == 3)
    }
    try bench.expect(
      .badInput, "run", on: bench.path("found.yaml"), "--set", "schedule.0.choices=[50]")
  }

  @Test("A choice does not limit a proof, but a reading of the clock does")
  func clockReading() throws {
    try check(.met, .toy(Dice(sides: 8)), "n: 2")
    let json = try check(.inconclusive, .toy(Dice(sides: 8, readsClock: true)), "n: 2")
    expect(json, "withheld.*.field", ["check.clock"])
  }

  @Test("Faults of stores are saved")
  func stores() throws {
    let fields = "n: 1\ncheck: {budgets: {crash: 1, restart: 1, store: 1}}"
    let rows: [(String, String)] = [("G !bad", "surviving: [1]"), ("G !good", "fails: true")]
    for (formula, part) in TestScale.sample(rows, quick: 1) {
      let bench = try bench(.toy(Eraser()), fields, formula)
      for text in [try save(bench), try shrink("found.yaml", bench)] {
        #expect(text.contains(part))
      }
    }
  }

  @Test("Times are saved only if they matter")
  func times() throws {
    let fields = "n: 1\ncheck: {clock: {step: 100 ms, until: 1 s}}"
    let late = try save(bench(.toy(Deadline(limit: .milliseconds(300))), fields))
    let anyTime = try save(bench(.toy(Deadline(limit: .milliseconds(100))), fields))
    #expect(late.contains("at: 300 ms") && !anyTime.contains("at:"))
  }

  @Test("A last pulse ends, and the start of a loop is marked")
  func endings() throws {
    try save(bench(.toy(Blinker(loops: false)), "n: 1", "G (blink -> (blink W good))"))
    let loop = try save(
      bench(.toy(Blinker(loops: true)), "n: 1", "G (blink -> F good)"), as: "presumably-violated")
    // The mark is a comment between the step of the stem and the two steps of the loop.
    let lines = loop.split(separator: "\n").drop { !$0.hasPrefix("  - deliver:") }
    #expect(lines.prefix(4).map { $0.prefix(3) } == ["  -", "  #", "  -", "  -"], "\(loop)")
  }

  @Test("A forgery may use a signature, but only after it was overheard")
  func overheard() throws {
    let system = SystemEntry(replicated: "toy", about: "") { Witness(author: $1[1]) }
    let bench = try bench(system, "n: 4\ncheck: {byzantine: {nodes: replica 0}}")
    let text = try save(bench)
    for text in [text, try shrink("found.yaml", bench)] {
      #expect(text.contains("say: {type: signed"))
    }
    let early = text.split(separator: "\n").filter { !$0.contains("type: go") }
    let file = try bench.folder.file("early.yaml", early.joined(separator: "\n"))
    expect(try bench.expect(.badInput, "run", on: file), "findings.*.code", ["impossible-step"])
  }
}

extension SavedCounterexampleTests {
  /// It is `bad` to throw a 7 at the start, and then 42 three times.
  @Canonical struct Dice: ToyNode {
    typealias S = Toy
    var sides = 50
    var readsClock = false

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      guard context.me == NodeID(0), context.choose(sides) == 7 else { return }
      context.send(.go(value: 1), to: NodeID(1))
    }

    func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
      if readsClock { _ = context.now }
      context.work(Ticks(5))
      guard case .go(let count) = message, context.choose(sides) == 42 else { return }
      if count == 3 {
        context.observe(.bad)
      } else {
        context.send(.go(value: count + 1), to: sender)
      }
    }
  }

  /// It deletes its record once that is stored. Finding it is `bad`, and a failed write is `good`.
  @Canonical struct Eraser: Forging {
    func step(_ input: Input<Toy>, _ context: inout Context<Toy>) {
      switch input {
      case .start(durable: []): _ = context.write(.value(1), to: .disk)
      case .start: context.observe(.bad)
      case .stored(let ticket): context.deleteRecords(upTo: ticket, in: .disk)
      case .storeFailed: context.observe(.good)
      case .received, .timerFired: break  // It sends nothing, and sets no timer.
      }
    }

    func signableMessages(given _: [Toy.Message], _: inout Context<Toy>) -> [Toy.Message] { [] }
  }

  /// It is `bad` if its timer of 150 ms fires at the limit or later.
  @Canonical struct Deadline: ToyNode {
    typealias S = Toy
    let limit: Ticks

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      context.setTimer(.first, after: .milliseconds(150))
    }

    func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
      if context.now >= limit { context.observe(.bad) }
    }
  }

  /// It blinks at its start, or at every second step for ever.
  @Canonical struct Blinker: ToyNode {
    typealias S = Toy
    let loops: Bool

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      if loops {
        context.send(.go(value: 0), to: context.me)
      } else {
        context.observe(.blink, .pulse)
      }
    }

    func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
      guard case .go(let phase) = message else { return }
      if phase == 0 { context.observe(.blink, .pulse) }
      context.send(.go(value: 1 - phase), to: sender)
    }
  }

  /// After one step, replica 1 gives replica 0 a signature. It is `bad` under the value 1.
  @Canonical struct Witness: ToyNode {
    typealias S = Toy
    let author: PublicKey

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      if context.me == NodeID(1) { context.send(.go(value: 0), to: context.me) }
    }

    func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
      if case .signed(value: 1, let signature) = message {
        if context.verify(signature, of: true, Tag("vote"), by: author) { context.observe(.bad) }
      } else if sender == NodeID(1), sender == context.me {
        context.send(.signed(value: 0, context.sign(true, Tag("vote"))), to: NodeID(0))
      }
    }

    func signableMessages(given seen: [Toy.Message], _: inout Context<Toy>) -> [Toy.Message] {
      seen.compactMap {
        if case .signed(_, let proof) = $0 { .signed(value: 1, proof) } else { nil }
      }
    }
  }
}
