import NocturneCatalog
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("A scenario's own faults are part of its question, so a formula may rely on them")
struct ReliedOnFaultTests {
  private enum Asks { case again, once, never }

  private let links = "links:\n  default: {delay: {uniform: [1 ms, 10 ms]}}\n"
  private let assumes = "assumes: {replicas: {dead: 0}, storage: [process-crash]}\n"

  /// A replica greets the others at each start. After a restart, it also asks for their state.
  private func recovery(_ asks: Asks = .again, replicas: Int = 2) -> SystemEntry {
    ToyService.replicas(.crash, properties: "property Declared = F recovered") {
      input, _, context in
      let others = NodeSet((0..<replicas).map { NodeID($0) }.filter { $0 != context.me })
      if case .start = input { context.broadcast(.hello, to: others) }
      if case .start([]) = input { _ = context.write(.value(1), to: .disk) }
      switch input {
      // A crash may come before the first write is durable.
      case .start([]) where context.now == .zero: break
      case .start, .timerFired:
        if asks != .never { context.broadcast(.ask, to: others) }
        if asks == .again { context.setTimer(.alarm(0), after: .milliseconds(20)) }
      case .received(.hello, let sender): context.observe(.heard(node: sender))
      case .received(.ask, let sender): context.send(.state, to: sender)
      case .received:
        context.cancelTimer(.alarm(0))
        context.observe(.recovered(node: context.me))
      case .stored, .storeFailed: break
      }
    }
  }

  /// A scenario whose property waits for the end of its own crash. For an even seed that is the
  /// system's property, and otherwise the scenario's.
  private func restart(seed: UInt64) -> String {
    var random = RandomStream(seed: seed, name: "restart", index: 0)
    let (node, time) = (random.randomBelow(2), 50 + random.randomBelow(101))
    let own = "formulas: {Own: 'F recovered(node: \(node))'}\nproperties: [Own]"
    return """
      \(links + assumes)n: 2
      duration: 300 ms
      crashes: [{node: replica \(node), at: \(time) ms, restart: \(time + 40) ms}]
      \(seed.isMultiple(of: 2) ? "properties: [Declared]" : own)

      """
  }

  /// A scenario whose invariant holds only because a partition or a lossy link cuts a node off.
  private func isolation(seed: UInt64) -> String {
    let cut =
      seed.isMultiple(of: 2)
      ? "partitions: [{sides: [replica \(seed % 3), others]}]"
      : "  cut: {from: replica \(seed % 3), loss: 100 %}"
    return """
      \(assumes + links + cut)
      n: 3
      duration: 100 ms
      formulas: {Own: 'G !heard(node: \(seed % 3))'}
      properties: [Own]
      """
  }

  /// A scenario whose faulty backup uses up the bound, so that the leader is correct.
  private func correctLeader(seed: UInt64) -> String {
    var random = RandomStream(seed: seed, name: "leader", index: 0)
    let node = "replica \(1 + random.randomBelow(3))"
    let fault =
      seed.isMultiple(of: 2)
      ? "byzantine: [{nodes: \(node), behaviours: [equivocate]}]"
      : "crashes: [{node: \(node), at: \(random.randomBelow(31)) ms}]"
    return links + "formulas: {Validity: 'G !decided(value: 1)'}\n" + fault
  }

  @Test("Neither a run nor a hunt raises a false alarm")
  func noAlarm() throws {
    let vote = try #require(Systems.all[named: "signed-vote"])
    let runs = TestScale.count(40, quick: 8)
    for seed in 1...TestScale.count(UInt64(20), quick: 2) {
      let rows: [(system: SystemEntry, fields: String, runs: Int)] = [
        (recovery(), restart(seed: seed), runs),
        (recovery(replicas: 3), isolation(seed: seed), runs),
        (vote, correctLeader(seed: seed), TestScale.count(500, quick: 12)),
      ]
      for row in rows {
        let bench = try Workbench(row.system, row.fields)
        if TestScale.isFull { try bench.expect(.met, "run", "--seeds", "1..5") }
        try bench.expect(.met, "hunt", "--runs=\(row.runs)", "--seed=\(seed)")
      }
    }
  }

  /// Expects that the correct system passes a saved file, which it can only do after a crash.
  private func expectFixed(_ text: String) throws {
    let bench = try Workbench(recovery(), "")
    try bench.expect(.met, "run", on: bench.folder.file("b.yaml", text), "--set", "expect={}")
  }

  /// The text of a file that a hunt has saved. A debug build tries few further seeds.
  private func saved(_ key: String, by hunt: JSON) throws -> String {
    let seeds = "furtherSeeds: \(TestScale.count(100, quick: 1))"
    return try fileText(hunt.texts(at: "violations.0." + key).joined())
      .replacing("furtherSeeds: 100", with: seeds)
  }

  @Test("A saved stall keeps the crash")
  func savedStall() throws {
    for seed in 1...TestScale.count(UInt64(10), quick: 1) {
      let bench = try Workbench(recovery(.once), restart(seed: seed))
      let json = try bench.expect(
        .unmet, "hunt", "--runs=200", "--fail-fast=1", "--jobs=1", ToyService.budget)
      #expect(json.texts(at: "violations.0.needs.*").contains("a restart"), "\(json.text)")
      #expect(try saved("original", by: json).contains("keeps: [crashes.0]"))
      for key in ["original", "saved"] { try expectFixed(saved(key, by: json)) }
    }
  }

  @Test("A known stall does not excuse a broken recovery", .needsFullScale)
  func knownStall() throws {
    let bench = try Workbench(recovery(.once), restart(seed: 1))
    let json = try bench.expect(.unmet, "hunt", "--runs=200", "--fail-fast=1", "--budget=1")
    let known = try saved("original", by: json).replacing("known: false", with: "known: true")
    let file = try bench.folder.file("b.yaml", known)
    try bench.expect(.met, "run", on: file)
    try Workbench(recovery(.never), "").expect(.unmet, "run", on: file)
  }

  @Test("Shrinking keeps the crash")
  func shrunkStall() throws {
    let bench = try Workbench(recovery(.never), restart(seed: 1))
    try bench.expect(.met, "shrink", ToyService.budget, "--out", bench.path("small.yaml"))
    try expectFixed(fileText(bench.path("small.yaml")))
  }

  @Test("A slow spell is a fault")
  func slowSpell() throws {
    let fields = """
      \(assumes)n: 2
      links: {default: {delay: 1 ms}, spell: {until: 1 ms, delay: 50 ms}}
      duration: 100 ms
      formulas: {Soon: 'F[<=20ms] heard'}
      properties: [Soon]
      """
    let json = try Workbench(recovery(), fields).expect(.unmet, "hunt", "--runs=1", "--budget=1")
    let needs = json.texts(at: "violations.0.needs.*")
    #expect(needs == ["a delay"] || needs == ["a lost or late message"])
  }

  @Test("The partition of a round ends with the duration")
  func endOfRound() throws {
    let round = "rounds: [{round: 0, sides: [replica 0, replica 1]}]"
    let rows: [(links: String, asks: Asks)] = [("fair-lossy", .again), ("reliable", .once)]
    for row in rows {
      let json = try Workbench(recovery(row.asks), restart(seed: 1) + round)
        .expect(.met, "run", "--set", "assumes.links=" + row.links)
      let needed = json.values(at: "cases.0.progress.neededUs").first?.number ?? 0
      #expect((300_000..<400_000).contains(needed), "\(row)")
    }
  }
}
