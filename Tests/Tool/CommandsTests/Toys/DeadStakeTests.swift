import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// It writes 750 records, rests for 500 ms, and then chooses itself every 50 ms.
@Canonical private struct Loader: ToyNode {
  typealias S = Toy
  var writes = 0

  mutating func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    finishWrite(hasFailed: false, &context)
  }

  mutating func finishWrite(hasFailed: Bool, _ context: inout Context<Toy>) {
    writes += 1
    if writes > 750 { return context.setTimer(.first, after: .milliseconds(500)) }
    _ = context.write(.value(0), to: .disk)
  }

  func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    context.observe(.chose(value: UInt8(context.me.index)))
    context.setTimer(.first, after: .milliseconds(50))
  }
}

@Suite("Deaths that are bounded by stake")
struct DeadStakeTests {
  /// Checks that none of these sets of four replicas is ever down at once.
  @discardableResult
  private func search(_ exit: ExitCode, _ sets: [Set<Int>], stake: [Int], _ check: String) throws
    -> JSON
  {
    let terms = sets.map { $0.sorted().map { "crashed(node: \($0))" }.joined(separator: " & ") }
    let formula = "G !((" + terms.joined(separator: ") | (") + "))"
    let report = try Workbench(
      .toy(Idle(), faultModel: .crash) { $0.implements.append(.stake) },
      "n: 4\nstake: \(stake)\nformulas: {Up: '\(formula)'}\ncheck: {\(check)}"
    ).expect(exit, "check", "--workers=1")
    #expect(exit == .badInput || report.texts(at: "faultModel.beyond") == ["[]"])
    return report
  }

  @Test(
    "A search crashes exactly the sets that the bound allows",
    arguments: 1...TestScale.count(40, quick: 1))
  func allowedSets(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed), name: "stake", index: 0)
    let stake: [Int] = (0..<4).map { _ in 1 + Int(random.randomBelow(40)) }
    let crashes = 1 + Int(random.randomBelow(4))
    let restarts = Int(random.randomBelow(UInt64(crashes)))
    let sets: [Set<Int>] = (1..<16).map { bits in Set((0..<4).filter { bits >> $0 & 1 == 1 }) }
    // The heaviest nodes may restart, and the others must hold less than half of the stake.
    let allowed = sets.filter { nodes in
      let dead: Int = nodes.map { stake[$0] }.sorted().dropLast(restarts).reduce(0, +)
      return nodes.count <= crashes && 2 * dead < stake.reduce(0, +)
    }
    let budgets = "budgets: {crash: \(crashes), restart: \(restarts)}"
    let forbidden = sets.filter { !allowed.contains($0) }
    if !forbidden.isEmpty { try search(.met, forbidden, stake: stake, budgets) }
    for nodes in allowed where !allowed.contains(where: nodes.isStrictSubset) {
      try search(.unmet, [nodes], stake: stake, budgets)
    }
  }

  @Test("The bound counts a prefix, and shows where it cuts")
  func cuts() throws {
    let prefix = "budgets: {crash: 1}, prefix: [{crash: replica 0}]"
    let withheld = try search(.met, [[0, 1]], stake: [30, 30, 30, 10], prefix)
      .texts(at: "withheld.*.steps").joined()
    #expect((1...3).filter { withheld.contains("replica \($0)") } == [1, 2], "\(withheld)")
    let heaviest = "budgets: {crash: 1}, crashing: replica 0"
    let refusal = try search(.badInput, [[0]], stake: [70, 10, 10, 10], heaviest)
    #expect(refusal.texts(at: "findings.*.code") == ["not-explored"])
  }

  @Test("A server can die after a start with many writes")
  func busyStart() throws {
    let fields = """
      n: 3
      duration: 4 s
      stores: {disk: {delay: 100 us}}
      formulas: {Alive: "forall r: G (chose(value: r) -> !crashed(node: r))"}
      """
    try Workbench(.toy(Loader(), faultModel: .crash), fields).expect(
      .unmet, "hunt", "--strategy=deaths", "--runs=10", "--fail-fast=1", "--budget=1", "--jobs=1")
  }
}
