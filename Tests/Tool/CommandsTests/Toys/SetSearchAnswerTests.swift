import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("The set search, on small systems whose answers are known")
struct SetSearchAnswerTests: SmallSearches {
  /// Requires this exit code of the plain search and of the set search, whose JSON it returns.
  @discardableResult
  private func both(
    _ exit: ExitCode, _ system: SystemEntry, _ fields: String,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> JSON {
    let bench = try bench(system, fields)
    try bench.expect(exit, "check", "--reduce", "none", sourceLocation: sourceLocation)
    return try bench.expect(exit, "check", "--reduce", "sets", sourceLocation: sourceLocation)
  }

  private func forger(closure: String = "", _ settings: String = "") -> String {
    "check: {byzantine: {nodes: replica 0, closure: {\(closure)}}, \(settings)}"
  }

  @Test("A proof covers duplicates only if they are harmless")
  func duplicates() throws {
    expect(try both(.met, .toy(Tally(mode: .once)), "n: 3"), "coversAnyDelivery", ["true"])
    let rows: [(Tally.Mode, cause: String)] = [(.upToThree, "P "), (.each, "go")]
    for (mode, cause) in TestScale.sample(rows, quick: 1) {
      let system = SystemEntry.toy(Tally(mode: mode))
      let json = try both(.met, system, "n: 3\ncheck: {budgets: {duplicate: 0}}")
      expect(json, "coversAnyDelivery", ["false"])
      expect(json, "searchNotes.*", names: cause)
      try save(bench(system, "n: 3\ncheck: {reduce: sets}"))
    }
    let counting = try both(.met, .toy(ReadAndWrite()), "n: 2")
    expect(counting, "searchNotes.*", names: "ack")
  }

  @Test("No duplicate beyond the budget exercises a property that should be vacuous")
  func vacuous() throws {
    let fields = "n: 3\ncheck: {budgets: {duplicate: 0}, expect: {P: vacuous}, reduce: sets}"
    try check(.met, .toy(Tally(mode: .upToThree)), fields, "G (bad -> good)")
  }

  @Test("A large search changes to sets", .needsFullScale)
  func large() throws {
    let json = try check(.met, .toy(Gullible(limit: 8, forgeries: 7)), forger())
    expect(json, "reductions.*", ["sets"])
  }

  @Test("A search that does not end names the field and the forgery that grow")
  func growth() throws {
    let bench = try bench(.toy(Gullible(limit: 99, forgeries: 24)), forger("reduce: sets"))
    for (limit, amount) in TestScale.sample([("states", "500"), ("memory", "4 MiB")], quick: 1) {
      let json = try bench.expect(.inconclusive, "check", "--" + limit, amount)
      expect(json, "limit", [limit])
      expect(json, "growth.fields.0.name", ["values"])
      expect(json, "growth.causes.0.event", names: "go")
      expect(json, "growth.diagnosis", names: "check.byzantine.closure")
    }
  }

  @Test("A large search names the type that has many variants", .needsFullScale)
  func variants() throws {
    let bench = try bench(.toy(Certifier()), "n: 6\ncheck: {reduce: sets}")
    let json = try bench.expect(.inconclusive, "check", "--states", "3000")
    expect(json, "growth.diagnosis", names: "undelivered: [ack]")
    try bench.expect(.met, "check", "--set", "check.undelivered=[ack]")
  }

  @Test("Only a fact whose order matters is a step")
  func orderedFacts() throws {
    let counts = try [
      "G !bad", "forall v: G (chose(v) -> G !bad)", "forall v: G (chose(v) -> !blink)",
    ]
    .flatMap {
      try check(.met, .toy(Tally(mode: .once)), "n: 4\ncheck: {reduce: sets}", $0)
        .texts(at: "distinct")
    }
    #expect(counts.map { $0 == "1" } == [true, true, false])
  }

  @Test("A node that can send nothing is called silent")
  func silent() throws {
    let system = SystemEntry.toy(Gullible(limit: 9, forgeries: 1, greets: true))
    let rows: [(fields: String, silent: [String])] = [
      (forger(), []), (forger(closure: "perTypeViewSlot: 0"), ["replica 0"]),
      (forger("undelivered: [go]"), ["replica 0"]),
      ("byzantine: [{nodes: replica 0, behaviours: [silent]}]", ["replica 0"]),
    ]
    for row in rows {
      let json = try check(.met, system, row.fields)
      expect(json, "byzantine.*", ["replica 0"])
      expect(json, "silent.*", row.silent)
    }
  }

  @Test("Each narrowing hides its bug, and is named")
  func narrowings() throws {
    let gullible = SystemEntry.toy(Gullible(limit: 2, forgeries: 2))
    let racing = SystemEntry.toy(Racer())
    try both(.unmet, gullible, forger())
    try both(.unmet, .toy(Gullible(limit: 1, forgeries: 2)), forger(closure: "early: false"))
    try both(.unmet, racing, "n: 2")
    let rows: [(system: SystemEntry, fields: String, limit: String)] = [
      (gullible, forger(closure: "early: false"), "check.byzantine.closure.early"),
      (gullible, forger("undelivered: [go]"), "check.undelivered"),
      (racing, "n: 2\ncheck: {slowWrites: false}", "check.slowWrites"),
      (racing, "n: 2\ncheck: {undelivered: [go]}", "check.undelivered"),
    ]
    for row in TestScale.sample(rows, quick: 2) {
      expect(try both(.met, row.system, row.fields), "withheld.*.field", [row.limit])
    }
    try check(.inconclusive, racing, "n: 2\ncheck: {undelivered: [go]}", "F good")
  }

  @Test("A prefix tries each forgery")
  func prefix() throws {
    let forge = "forge: {to: replica 1}"
    let three = try check(
      .met, .toy(Gullible(limit: 9, forgeries: 3)), forger("prefix: [\(forge)]"))
    expect(three, "initial", ["3"])
    try check(
      .badInput, .toy(Gullible(limit: 9, forgeries: 1)), forger("prefix: [\(forge), \(forge)]"))
  }
}

extension SetSearchAnswerTests {
  /// Replica 0 collects a vote of each other replica. It is `bad` to have three of two voters.
  @Canonical struct Tally: ToyNode {
    typealias S = Toy
    @Canonical enum Mode: Canonical { case once, each, upToThree }
    let mode: Mode
    var votes: [NodeID] = []

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      if context.me != NodeID(0) { context.send(.go(value: 0), to: NodeID(0)) }
    }

    mutating func receive(_: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
      switch mode {
      case .once:
        votes = Set(votes + [sender]).sorted()
        context.observe(.chose(value: UInt8(sender.index)))
      case .each: votes.append(sender)
      case .upToThree: if votes.count < 3 { votes.append(NodeID(0)) }
      }
      guard votes.count == 3, Set(votes).count < 3 else { return }
      context.observe(.bad)
      context.observe(.good)
    }
  }

  /// Replica 0 reads the counter of replica 1, and writes the next number.
  @Canonical struct ReadAndWrite: ToyNode {
    typealias S = Toy
    var count: UInt8 = 0

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      if context.me == NodeID(0) { context.send(.go(value: 0), to: NodeID(1)) }
    }

    mutating func receive(_ message: Toy.Message, from peer: NodeID, _ context: inout Context<Toy>)
    {
      switch message {
      case .go: context.send(.ack(value: count), to: peer)
      case .ack(let value): context.send(.vote(view: 0, value: value &+ 1), to: peer)
      case .vote(_, let value): count = value
      case .signed: break  // Nobody signs.
      }
    }
  }

  /// It keeps each value that it is told, and is `bad` once it has `limit` of them.
  @Canonical struct Gullible: ToyNode {
    typealias S = Toy
    let limit: Int
    let forgeries: UInt8
    /// The behaviour `silent` needs a message to hold back.
    var greets = false
    var values: UInt32 = 0

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      if greets { context.send(.go(value: 0), to: NodeID(1)) }
    }

    mutating func receive(_ message: Toy.Message, from _: NodeID, _ context: inout Context<Toy>) {
      if context.me != NodeID(0), case .go(let value) = message { values |= 1 << value }
      if values.nonzeroBitCount == limit { context.observe(.bad) }
    }

    func signableMessages(given _: [Toy.Message], _: inout Context<Toy>) -> [Toy.Message] {
      (0..<forgeries).map { .go(value: $0) }
    }
  }

  /// Each of six replicas tells the others whose three votes it has got first.
  @Canonical struct Certifier: ToyNode {
    typealias S = Toy
    var voters: UInt8 = 0
    var isDone = false

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      context.broadcast(.go(value: 0), to: NodeSet(0..<6).subtracting([context.me]))
    }

    mutating func receive(_ message: Toy.Message, from peer: NodeID, _ context: inout Context<Toy>)
    {
      guard case .go = message else { return isDone = true }
      guard voters.nonzeroBitCount < 3 else { return }
      voters |= 1 << peer.index
      guard voters.nonzeroBitCount == 3 else { return }
      context.broadcast(.ack(value: voters), to: NodeSet(0..<6).subtracting([context.me]))
    }
  }

  /// It is `bad` if the other replica's message overtakes its own write.
  @Canonical struct Racer: ToyNode {
    typealias S = Toy
    var isStored = false

    func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      _ = context.write(.value(1), to: .disk)
      context.send(.go(value: 0), to: NodeID(1 - Int(context.me.index)))
    }

    mutating func finishWrite(hasFailed: Bool, _ context: inout Context<Toy>) { isStored = true }

    func receive(_: Toy.Message, from _: NodeID, _ context: inout Context<Toy>) {
      context.observe(isStored ? .good : .bad)
    }
  }
}
