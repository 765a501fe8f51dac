import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// A protocol that is correct only under some assumption on its links.
@Canonical private struct Messenger: ToyNode {
  typealias S = Toy

  enum Kind: UInt8, CaseIterable, Canonical {
    /// Replica 0 sends to replicas 1 and 2, which then choose themselves. A relay also passes the
    /// message on to the other.
    case broadcast, relay
    /// Replica 1 emits `good` for a message of replica 0, and `bad` after 20 ms.
    case timeout
    /// Each of two replicas asks until the other answers within 200 ms, and then emits `good`.
    case rounds
  }

  let kind: Kind
  var round: UInt32 = 0
  var hasMessage = false

  mutating func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    switch (kind, context.me.index) {
    case (.rounds, _): fire(.first, &context)
    case (.timeout, 0): context.send(.go(value: 0), to: NodeID(1))
    case (.timeout, _): context.setTimer(.first, after: .milliseconds(20))
    case (_, 0): context.broadcast(.go(value: 0), to: NodeSet(1..<3))
    default: break
    }
  }

  mutating func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    guard kind == .rounds else { return context.observe(.bad) }
    round += 1
    context.send(.vote(view: round, value: 0), to: NodeID(1 - Int(context.me.index)))
    context.setTimer(.first, after: .milliseconds(200))
  }

  mutating func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>)
  {
    switch message {
    case .vote(let view, 0): context.send(.vote(view: view, value: 1), to: sender)
    case .vote(round, _):
      context.observe(.good)
      context.cancelTimer(.first)
    case .go where kind == .timeout: context.observe(.good)
    case .go:
      if kind == .relay, !hasMessage {
        context.send(message, to: NodeID(3 - Int(context.me.index)))
      }
      hasMessage = true
      context.observe(.chose(value: UInt8(context.me.index)))
    default: break
    }
  }
}

private enum Dialling: System {
  typealias Fact = Toy.Fact
  @Canonical @Labelled enum Message: Labelled { case hello, connected, disconnected }

  static func message(for event: ConnectionEvent) -> Message? {
    event == .connected ? .connected : .disconnected
  }
}

/// Replica 0 sends before it has a connection.
@Canonical private struct Hasty: ToyNode {
  typealias S = Dialling

  func start(durable: [S.Record], _ context: inout Context<S>) {
    if context.me == NodeID(0) { context.send(.hello, to: NodeID(1)) }
  }
}

@Suite("All commands obey what a system assumes of its links")
struct AssumedLinkTests {
  private let links = "duration: 1 s\nlinks: {default: {delay: 5 ms}}\n"
  private var pair: String { "n: 2\n" + links + "formulas: {P: F good}\n" }

  private func reliable(_ model: FaultModel = .byzantine) -> FaultModel {
    var model = model
    model.links = .reliable
    model.replicas.recovers = false
    return model
  }

  @discardableResult
  private func hunt(
    finds: Bool, _ bench: borrowing Workbench, set: String = "about=a hunt",
    _ choice: String = "--seed=1", sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> JSON {
    try bench.expect(
      finds ? .unmet : .met, "hunt", choice, "--set", set, "--fail-fast=1", "--budget=1",
      "--jobs=1", "--runs=\(finds ? 200 : TestScale.count(200, quick: 20))",
      sourceLocation: sourceLocation)
  }

  @Test("A stall that needs a lost message names the assumption that excludes it")
  func lostMessage() throws {
    let fields = """
      partitions: [{sides: [[replica 0], [replica 1]], until: 50 ms}]
      check: {budgets: {drop: 1}}
      """
    for isReliable in [false, true] {
      let model = isReliable ? reliable() : .byzantine
      let bench = try Workbench(.toy(OneMessage(), faultModel: model), pair + fields)
      let exit: ExitCode = isReliable ? .met : .unmet
      let scopes: [JSON] = try [
        bench.expect(exit, "run").values(at: "cases.0.faultModel"),
        hunt(finds: !isReliable, bench).values(
          at: isReliable ? "faultModel" : "violations.0.cause"),
        bench.expect(exit, "check", "--workers=1").values(at: "faultModel"),
      ].flatMap(\.self)
      let wanted = isReliable ? "reliable links" : "assumes: {links: reliable}"
      #expect(
        scopes.map { $0.text.contains(wanted) } == [true, true, true], "\(scopes.map(\.text))")
    }
  }

  @Test("A contradiction is refused, and further deaths are named")
  func contradiction() throws {
    let bench = try Workbench(.toy(OneMessage(), faultModel: reliable()), pair)
    let loss = "--set=links.default.loss=1 %"
    let refusal = try bench.expect(.badInput, "run", loss)
    #expect(refusal.texts(at: "findings.*.code") == ["conflicting-fields"])
    try bench.expect(.met, "run", loss, "--set", "assumes.links=fair-lossy")
    let run = try bench.expect(.met, "run", "--set", "crashes=[{node: replica 0, at: 9 ms}]")
    #expect(run.texts(at: "cases.0.faultModel.beyond.*") == ["more dead replicas"])
  }

  @Test(
    "A node can die in the middle of a broadcast",
    arguments: TestScale.sample([false, true], quick: 1))
  func deathInBroadcast(relays: Bool) throws {
    let goal = "G (chose(value: 1) -> F (chose(value: 2) | crashed(node: 1) | crashed(node: 2)))"
    let bench = try Workbench(
      .toy(Messenger(kind: relays ? .relay : .broadcast), faultModel: reliable(.crash)),
      "n: 3\n" + links + "formulas: {P: '\(goal)'}")
    let causes = try hunt(finds: !relays, bench).texts(at: "violations.*.cause")
    // The formula names `crashed` already, so the advice must not be to add that.
    let isRight = causes.map { $0.contains("replica 0") && !$0.contains("crashed(") }
    #expect(isRight == (relays ? [] : [true]), "\(causes)")
    try hunt(finds: !relays, bench, set: "gst=50 ms", "--strategy=deaths")
    try bench.expect(relays ? .met : .unmet, "check", "--workers=1", "--bounds=crash=1,drop=2")
    try bench.expect(.inconclusive, "check", "--workers=1", "--bounds=crash=1")
    let search = try bench.expect(.met, "check", "--workers=1")
    #expect(search.texts(at: "faultModel.untried.*").contains("dead replicas"))
  }

  @Test("A timeout is safe only under synchrony")
  func timeout() throws {
    let bench = try Workbench(
      .toy(Messenger(kind: .timeout), faultModel: reliable()),
      "n: 2\n" + links + "formulas: {P: G (bad -> good)}\ncheck: {timers: 1}")
    for (timing, fails) in [("partially-synchronous", true), ("synchronous", false)] {
      let setting = "assumes.timing=" + timing
      try hunt(finds: fails, bench, set: setting)
      try bench.expect(fails ? .unmet : .inconclusive, "check", "--workers=1", "--set", setting)
    }
  }

  @Test("A fixed timeout makes no progress under asynchrony", .needsFullScale)
  func asynchrony() throws {
    let bench = try Workbench(.toy(Messenger(kind: .rounds)), pair)
    try hunt(finds: false, bench)
    try hunt(finds: true, bench, set: "assumes.timing=asynchronous")
  }

  @Test("A message before its connection is not blamed on a crash")
  func earlyMessage() throws {
    let run = try Workbench(.toy(Hasty()), "n: 2\n" + links).expect(.met, "run")
    let drops = ["crash", "connection"].flatMap {
      run.texts(at: "cases.0.messages.droppedBy." + $0)
    }
    #expect(drops == ["0", "1"])
  }
}
