import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Bugs that 'check' must not prove away")
struct UnsoundProofTests: SmallSearches {
  private let late = SystemEntry.toy(Late(delay: .seconds(2)))

  @Test("A fault of the scenario needs a budget")
  func budgets() throws {
    try check(.met, .toy(OneMessage()), "n: 2", "F good")
    let rows: [(fields: String, limit: String)] = [
      ("triggers: [{fact: blink, fault: isolate}]", "budgets.drop"),
      ("pauses: [{node: replica 1, at: 0 ms, until: never}]", "budgets.crash"),
      ("draw: {links.default.loss: {between: [50 %, 100 %]}}", "draw"),
      ("schedule: [crash: replica 1]", "budgets.crash"),
      (
        "triggers: [{fact: blink, fault: crash, for: 1 ms}]\n"
          + "check: {budgets: {crash: 1}, crashing: replica 0}", "budgets.restart"
      ),
    ]
    for row in TestScale.sample(rows, quick: 3) {
      let json = try check(.inconclusive, .toy(OneMessage()), "n: 2\n" + row.fields, "F good")
      expect(json, "withheld.*.field", names: row.limit)
    }
  }

  @Test("A crash may come before a message has left")
  func unsent() throws {
    let crash = "n: 2\ncheck: {budgets: {crash: 1}, crashing: replica 0}\n"
    let proof = try check(.met, .toy(OneMessage()), crash, "F good")
    expect(proof, "withheld.*.field", ["check.crashing"])
    let rows: [(SystemEntry, String)] = [
      (.toy(Sender(mode: .busy)), ""),
      (.toy(OneMessage()), "bandwidth: {default: {out: 1 MB/s}}"),
    ]
    for (system, fields) in rows {
      let json = try check(.inconclusive, system, crash + fields, "F good")
      expect(json, "withheld.*.field", ["check.budgets.drop", "check.crashing"])
      expect(json, "withheld.*.hint", names: "drop: 1")
    }
  }

  @Test("A node stays down if the scenario says so")
  func staysDown() throws {
    let fields = "n: 1\ncheck: {budgets: {crash: 1, restart: 1}, timers: unlimited}\n"
    expect(try check(.met, late, fields, "F good"), "withheld.*.field", ["check.budgets.restart"])
    let crash = "crashes: [{node: replica 0, at: 1 ms, restart: never}]"
    try check(.unmet, late, fields + crash, "F good")
  }

  @Test("A set network proves no liveness, and a run that a bound has cut settles no recurrence")
  func liveness() throws {
    let json = try check(.inconclusive, .toy(OneMessage()), "n: 2\ncheck: {network: set}", "F good")
    expect(json, "properties.0.premise", names: "'bag'")
    try check(.inconclusive, .toy(Fading()), "n: 1\ncheck: {timers: 0}", "G F up")
    try check(.unmet, .toy(Fading()), "n: 1\ncheck: {timers: 0, heals: true}", "G (!up -> F up)")
  }

  @Test("Safety is checked after GST, with and without a formula about progress")
  func afterGST() throws {
    let fields = "n: 1\nformulas: {P: G !good, Q: F good}\ncheck: {timers: 0, heals: true}"
    let bench = try Workbench(late, fields)
    let file = bench.path("found.yaml")
    let json = try bench.expect(.unmet, "check", "--save", file)
    expect(json, "properties.*.verdict", ["violated", "holds"])
    expect(try bench.expect(.met, "run", on: file), "cases.0.properties.0.verdict", ["violated"])
    try bench.expect(.unmet, "check", "--property", "P")
  }

  @Test("The clock names what it withholds")
  func clock() throws {
    let frozen = try check(
      .inconclusive, .toy(Fading(readsClock: true)), "n: 1\ncheck: {timers: 0}")
    expect(frozen, "withheld.*.hint", names: "{step: 2000 ms, until: 4000 ms}")
    // The timer's delay is rounded up, and it is not due before the end.
    let short = try check(
      .met, late, "n: 1\ncheck: {clock: {step: 300 ms, until: 900 ms}}", "G !good")
    expect(short, "withheld.*.field", ["check.clock", "check.clock"])
    for index in 0..<2 { expect(short, "withheld.\(index).steps", names: "first") }
    let uneven = try check(.badInput, late, "n: 1\ncheck: {clock: {step: 400 ms, until: 1 s}}")
    expect(uneven, "findings.*.code", ["out-of-range"])
    let prefix = "prefix: [timer: {node: replica 0, name: first}]"
    let early = try check(
      .badInput, late, "n: 1\ncheck: {clock: {step: 1 s, until: 1 s}, \(prefix)}")
    expect(early, "findings.*.code", ["not-explored"])
    expect(early, "findings.*.message", names: "prefix")
  }

  @Test("Colluders relay each other's messages")
  func colluders() throws {
    let system = SystemEntry(replicated: "toy", about: "") { Relayed(author: $1[1]) }
    try save(bench(system, "n: 7\ncheck: {byzantine: {nodes: replicas 0..1}}"))
  }

  @Test("A Byzantine node has failed writes and restarts")
  func byzantineFaults() throws {
    let system = SystemEntry.toy(Sender(mode: .afterFault))
    func fields(_ budgets: String) -> String {
      "n: 4\ncheck: {budgets: {\(budgets)}, byzantine: {nodes: replica 0}}"
    }
    try check(.met, system, fields(""), "G !good")
    for budgets in ["store: 1", "crash: 1, restart: 1"] {
      try save(bench(system, fields(budgets), "G !good"))
    }
  }

  @Test("A Byzantine node does not deceive itself")
  func selfDeception() throws {
    let system = SystemEntry.toy(Sender(mode: .ifDeceived))
    try check(.met, system, "n: 4\ncheck: {byzantine: {nodes: replica 0}}", "G !good")
    let fields = "n: 4\nseeds: 1..20\nrequireCoverage: false\n"
    try run(
      .met, system, fields + "byzantine: [{nodes: replica 0, behaviours: [equivocate]}]", "G !good")
  }

  @Test("Nodes that send in different views are not interchangeable")
  func symmetry() throws {
    let fields = "n: 3\ncheck: {views: 2, symmetry: [replicas 1..2], reduce: symmetry}"
    let json = try check(.badInput, .toy(Sender(mode: .inOwnView)), fields)
    expect(json, "findings.*.code", ["not-explored"])
    expect(json, "findings.*.message", names: "replica 2")
  }

  // A smaller inbox stays below the limit on the silent paths of one node.
  @Test("A reduced search of a large inbox with a clock finds the one bad order", .needsFullScale)
  func largeInbox() throws {
    try check(
      .unmet, .toy(Flooded()), "n: 2\ncheck: {clock: {step: 1 ms, until: 1 ms}, reduce: por}")
  }
}

extension UnsoundProofTests {
  /// A message makes its receiver emit `good`. The mode says when one is sent.
  @Canonical struct Sender: ToyNode {
    typealias S = Toy
    @Canonical enum Mode: Canonical { case busy, afterFault, ifDeceived, inOwnView }
    let mode: Mode

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      switch (mode, context.me.index) {
      case (.busy, 0):
        context.work(Ticks(5))
        context.send(.go(value: 0), to: NodeID(1))
      case (.afterFault, 0) where durable.isEmpty: _ = context.write(.value(1), to: .disk)
      case (.afterFault, 0): context.send(.go(value: 0), to: NodeID(1))
      case (.ifDeceived, 0): context.send(.ack(value: 0), to: context.me)
      case (.inOwnView, 1...):
        context.send(.vote(view: context.me == NodeID(1) ? 0 : 5, value: 0), to: NodeID(0))
      default: break
      }
    }

    func finishWrite(hasFailed: Bool, _ context: inout Context<Toy>) {
      if hasFailed { context.send(.go(value: 0), to: NodeID(1)) }
    }

    func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
      guard case .ack(let value) = message else { return context.observe(.good) }
      if value == 1, context.me == NodeID(0) { context.send(.go(value: 0), to: NodeID(1)) }
    }

    func signableMessages(given _: [Toy.Message], _: inout Context<Toy>) -> [Toy.Message] {
      [.ack(value: 0), .ack(value: 1)]
    }
  }

  /// It is `up` for its first two seconds.
  @Canonical struct Fading: ToyNode {
    typealias S = Toy
    var readsClock = false

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      if readsClock { _ = context.now }
      context.observe(.up)
      context.setTimer(.first, after: .seconds(2))
    }

    func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) { context.observe(.up, .unlatch) }
  }

  /// Replica 1 signs a message for replica 0. It is `bad` if replica 0 passes that on.
  @Canonical struct Relayed: ToyNode {
    typealias S = Toy
    let author: PublicKey

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      guard context.me == NodeID(1) else { return }
      context.send(.signed(value: 0, context.sign(UInt8(0), Tag("ok"))), to: NodeID(0))
    }

    func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
      guard sender == NodeID(0), case .signed(let value, let signature) = message else { return }
      if context.verify(signature, of: value, Tag("ok"), by: author) { context.observe(.bad) }
    }

    func signableMessages(given _: [Toy.Message], _: inout Context<Toy>) -> [Toy.Message] {
      [.go(value: 0)]
    }
  }

  /// Replica 1 gets 15 messages. If number 0 comes first, it sets a timer that emits `bad`.
  @Canonical struct Flooded: ToyNode {
    typealias S = Toy
    var hasHeard = false

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      guard context.me == NodeID(0) else { return }
      for number: UInt8 in 0..<15 { context.send(.go(value: number), to: NodeID(1)) }
    }

    mutating func receive(_ message: Toy.Message, from _: NodeID, _ context: inout Context<Toy>) {
      if message != .go(value: 0) {
        hasHeard = true
      } else if !hasHeard {
        context.setTimer(.first, after: .milliseconds(1))
      }
    }

    func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) { context.observe(.bad) }
  }
}
