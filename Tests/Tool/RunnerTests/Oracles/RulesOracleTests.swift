import NocturneCatalog
import NocturneKit
import NocturneTestScale
import Testing

@Suite("One set of rules for both engines")
struct RulesOracleTests {
  @Test("Runs of random protocols are paths of the checker, and its counterexamples replay")
  func randomProtocols() throws {
    // Together, the quick seeds reach every case that is counted.
    try compareRandomProtocols(
      seeds: TestScale.input(Array(1...50), quick: [1, 2, 3, 4, 5, 23, 28, 38]))
  }

  @Test("Counterexamples of random formulas replay, also those with a loop")
  func loops() throws { try replayTables(count: 20) }

  @Test(
    "The same holds for a small case of each shipped system",
    arguments: TestScale.sample(SmallCase.all, quick: 3))
  func shippedSystems(small: SmallCase) throws { try small.compare(seeds: 1...3) }

  @Test("Each shipped system has a small case")
  func allSystems() { #expect(Set(SmallCase.all.map(\.system)) == Set(Systems.all.names)) }
}

@Suite("One set of rules for both engines, on many runs", .slow)
struct RulesOracleTestsSlow {
  @Test("2,000 random protocols", arguments: UInt64(1)...4)
  func randomProtocols(part: UInt64) throws {
    try compareRandomProtocols(seeds: part * 1_000 + 1...part * 1_000 + 500)
  }

  @Test("Counterexamples of 1,000 random formulas")
  func loops() throws { try replayTables(count: 1_000) }

  @Test("30 runs of each shipped system", arguments: SmallCase.all)
  func shippedSystems(small: SmallCase) throws { try small.compare(seeds: 4...33) }
}

private func compareRandomProtocols(seeds: some Collection<UInt64>) throws {
  var coverage = Coverage()
  for seed in seeds {
    var dice = Dice(seed)
    let hasByzantineNode = dice.chance(30)
    let nodes = dice.pick(hasByzantineNode ? [2, 3, 3, 3] : [2, 2, 3])
    // A history's residue makes a violation depend on everything that the node has seen.
    let formulas = [
      "recovered(records: _)", "failed", "proved(remark: _)", "readClock(tick: 2)", "fired",
    ].enumerated().map { "  P\($0): \"G !(\($1) & stepped(residue: \(dice.below(8))))\"" }
    let comparison = EngineComparison(
      systems: [RandomProtocol.entry(seed: seed, hasByzantineNode: hasByzantineNode)],
      scenario: "name: random\nsystem: random\nn: \(nodes)\n"
        + (hasByzantineNode ? "f: 1\nunsafe: true\n" : "") + "formulas:\n"
        + formulas.joined(separator: "\n"),
      nodes: (0..<nodes).map { "replica \($0)" }, stores: ["log", "disk"],
      // The checker works out the forgeries anew for each tick and each overheard message.
      hasByzantineNode: hasByzantineNode, length: hasByzantineNode ? (4, 24) : (9, 30)
    ) { RandomProtocol.text(seed: seed, nodes: nodes) }
    try comparison.compare(seed: seed, runSeed: seed, &coverage)
  }
  coverage.expect(
    percentOf: "runs",
    [
      "runs of 10 steps": 50, "drop": 10, "duplicate": 10, "restart": 25, "pause": 10, "fifo": 15,
      "run with timer": 40, "run with stored": 50, "run with failed": 10, "message to itself": 40,
      "message to a crashed node": 10, "durable but unacknowledged": 1, "forged vote": 2,
      "forged note": 2, "counterexamples": 80, "counterexample with crash": 15,
      "counterexample with failed": 10, "counterexample with drop": 5,
      "counterexample with a forgery": 10, "counterexample with time": 30,
    ])
  // About one run in fifty delivers such a forgery.
  if seeds.count >= 500 { coverage.expect(percentOf: "runs", ["forged proof": 1]) }
}

private func replayTables(count: Int) throws {
  var coverage = Coverage()
  var seed = UInt64(0)
  while coverage["counterexamples"] < count {
    seed += 1
    let table = Table(seed: seed)
    var dice = Dice(seed)
    guard RunGraph(table, limit: 100) != nil else { continue }
    let formula = RandomFormula(table, &dice)
    let text = table.scenario(timers: "unlimited", [formula.text])
    // The parser refuses some formulas.
    guard let scenario = try? TextScenario(text, [TableSystem.entry(table)]) else { continue }
    for problem in try scenario.replayCounterexamples(of: scenario.check(), &coverage) {
      Issue.record("seed \(seed): \(problem)\n\(text)\n\(table.text)")
    }
  }
  coverage.expect(percentOf: "counterexamples", ["counterexample with a loop": 25])
}

/// A small scenario of a shipped system.
struct SmallCase: CustomTestStringConvertible {
  let system: String
  var variant: String?
  let fields: [String]
  /// A formula that a run soon violates.
  let formula: String
  var nodes = ["replica 0", "replica 1"]
  var stores: [String] = []
  var hasByzantineNode = false

  var testDescription: String { system + (variant.map { ", \($0)" } ?? "") }

  private static let client = "clients: {count: 1, load: {model: closed, commands: 6}}"

  static let all = [
    Self(
      system: "nocturne", fields: ["n: 2", client], formula: "G !ordered(slot: 1)",
      stores: ["wal", "ledger"]),
    Self(
      system: "nocturne", variant: "published", fields: ["n: 2", client],
      formula: "G !shown(outcome: _)", stores: ["ledger"]),
    Self(
      system: "nocturne", variant: "crdt", fields: ["n: 2", client],
      formula: "G !final(command: _)", stores: ["ledger"]),
    Self(
      system: "nocturne", variant: "central", fields: ["n: 1", client],
      formula: "G !final(command: _)", nodes: ["replica 0"], stores: ["ledger"]),
    Self(
      system: "flatnet",
      fields: ["n: 2", "parameters: {intents: 2, every: 40 ms, cut: 20 ms, summary: 200 ms}"],
      formula: "G !stored", nodes: ["node 0", "node 1"], stores: ["log"]),
    Self(system: "intent-algebra", fields: [], formula: "", nodes: []),
    Self(
      system: "compute-market",
      fields: [
        "parameters: {workers: 1, relays: 0, service: 10 ms}",
        "clients: {mix: {chat: 1}, load: {commands: 1, start: 30 ms}}",
      ], formula: "G !submitted", nodes: ["worker 0"]),
    Self(
      system: "hotstuff", fields: ["n: 2", "parameters: {lastView: 4, timeout: 50 ms}", client],
      formula: "G !certified", stores: ["wal"]),
    Self(
      system: "three-phase", fields: ["n: 3", "parameters: {slots: 1, payload: 8 B}"],
      formula: "G !decided"),
    Self(system: "signed-vote", fields: ["n: 4"], formula: "G !decided", hasByzantineNode: true),
    Self(
      system: "replicated-counter", fields: ["n: 2", client], formula: "G !decided",
      stores: ["wal", "ledger"]),
    Self(
      system: "tendermint",
      fields: ["n: 2", "parameters: {timeout: 50 ms, timeoutStep: 10 ms}", client],
      formula: "G !locked", stores: ["wal"]),
  ]

  func compare(seeds: ClosedRange<UInt64>) throws {
    let lines =
      ["name: small", "system: \(system)"] + (variant.map { ["variant: \($0)"] } ?? []) + fields
      + (formula.isEmpty ? [] : ["properties: [Soon]", "formulas: {Soon: \"\(formula)\"}"])
    let comparison = EngineComparison(
      systems: Systems.all, scenario: lines.joined(separator: "\n"),
      nodes: nodes.isEmpty ? ["all"] : nodes,
      stores: stores, hasByzantineNode: hasByzantineNode, length: (ticks: 20, events: 50), walks: 10
    )
    var coverage = Coverage()
    // States contain keys, so the run needs the checker's. The drawn faults vary instead.
    for seed in seeds { try comparison.compare(seed: seed, runSeed: CheckOutcome.seed, &coverage) }
    coverage.expect(percentOf: "runs", ["runs of 10 steps": 30, "counterexamples": 30])
  }
}
