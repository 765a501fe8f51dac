import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// Every 300 ms, each of two replicas sends a message that makes the other emit `bad`.
@Canonical private struct Pinger: ToyNode {
  typealias S = Toy

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    context.setTimer(.first, after: .milliseconds(300))
  }

  func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    context.send(.go(value: 0), to: NodeID(1 - Int(context.me.index)))
    start(durable: [], &context)
  }

  func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
    context.observe(.bad)
  }
}

@Suite("Formulas that name `healed`")
struct HealedFactTests {
  private func fields(_ formula: String) -> String {
    "n: 2\nduration: 1 s\nlinks: {default: {delay: 5 ms}}\nformulas: {P: '\(formula)'}\n"
  }

  @discardableResult
  private func hunt(
    _ exit: ExitCode, _ bench: borrowing Workbench, _ option: String = "--seed=1",
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> JSON {
    let runs = exit == .unmet ? 200 : TestScale.count(200, quick: 4)
    return try bench.expect(
      exit, "hunt", option, "--runs=\(runs)", "--fail-fast=1", "--jobs=1",
      "--budget=\(TestScale.count(30, quick: 1))", sourceLocation: sourceLocation)
  }

  /// A search leaves `P` undecided, beside a formula that it proves.
  private func expectNoSearch(_ bench: borrowing Workbench) throws {
    let search = try bench.expect(
      .inconclusive, "check", "--workers=1", "--set", "formulas.Q=G (good -> !bad)")
    #expect(search.texts(at: "notChecked.*.subject") == ["P"], "\(search.text)")
  }

  @Test("An invariant sees the end of the faults")
  func invariant() throws {
    let system = SystemEntry.healingToy { _ in Late(delay: .milliseconds(700)) }
    let rows: [(String, ExitCode)] = [("G (good -> healed)", .met), ("G !(good & healed)", .unmet)]
    for (formula, exit) in TestScale.sample(rows, quick: 1) {
      let refusal = try hunt(.badInput, Workbench(system, fields(formula) + "gst: 500 ms"))
      #expect(refusal.texts(at: "findings.*.code") == ["system-check"])
      #expect(refusal.texts(at: "findings.0.hint").joined().contains("{after: 500 ms}"))
      let bench = try Workbench(
        system, fields(formula) + "liveness: {after: 500 ms}\ncheck: {timers: 1}")
      try bench.expect(exit, "run")
      try hunt(exit, bench, "--strategy=operation")
      try expectNoSearch(bench)
    }
    try hunt(.unmet, Workbench(system, fields("G !(good & healed)")))
  }

  @Test(
    "Only a hunt decides without a liveness phase",
    arguments: TestScale.sample(
      [
        ("G !(good & healed)", "", .unmet), ("F (good & healed)", "", .met),
        ("G F (good & healed)", "gst: 50 ms", .met),
        ("G (healed -> F[<= 50ms] bad)", "gst: 50 ms", .unmet),
        ("G (good -> F[<= 80ms] healed)", "gst: 50 ms", .met),
      ] as [(String, String, ExitCode)], quick: 2))
  func withoutPhase(formula: String, gst: String, exit: ExitCode) throws {
    let bench = try Workbench(
      .healingToy { _ in Late(delay: .zero) }, fields(formula) + "check: {timers: 1}\n" + gst)
    let run = try bench.expect(.inconclusive, "run")
    #expect(run.texts(at: "notChecked.*.reason").joined().contains("'liveness:'"))
    try expectNoSearch(bench)
    try hunt(exit, bench)
  }

  @Test("Neither a death nor shrinking moves the phase", .needsFullScale)
  func fixedPhase() throws {
    let bench = try Workbench(
      .healingToy { _ in OneMessage() },
      "n: 4\nduration: 1 s\ngst: 500 ms\nformulas: {P: 'F[<= 600ms] healed'}")
    try hunt(.met, bench, "--strategy=deaths")
    let late = try hunt(.met, bench, "--set=crashes=[{node: replica 2, at: 550 ms}]")
    #expect(late["skipped"]?.members.contains { $0.key.text.contains("550 ms") } == true)
    let found = try bench.expect(
      .unmet, "hunt", "--runs=1", "--set",
      "formulas.P=G (healed -> F[<= 100ms] bad)")
    let files = Set(
      found.texts(at: "violations.0.saved") + found.texts(at: "violations.0.original"))
    #expect(try files.map { try fileText($0).contains("after: 500 ms") } == [true, true])
  }

  @Test(
    "A property may rely on a permanent partition",
    arguments: TestScale.sample(
      [("G !bad", "symmetric"), ("G (bad -> F good)", "permanent")], quick: 1))
  func permanentPartition(formula: String, kind: String) throws {
    let bench = try Workbench(
      .healingToy { _ in Pinger() },
      """
      n: 2
      duration: 1 s
      formulas: {P: \(formula), Q: F healed}
      partitions: [{kind: \(kind), sides: [replica 0, replica 1]}]
      """)
    let report = try bench.expect(.inconclusive, "hunt", "--runs=2")
    #expect(report.texts(at: "notChecked.*.subject").contains("P"))
    try hunt(.unmet, bench, "--set=liveness.after=500 ms")
  }

  @Test("Only a formula asks for a liveness phase, and no other text does")
  func wordInDescription() throws {
    let system = SystemEntry.healingToy { _ in
      Late(delay: .milliseconds(1_500))
    } schema: {
      $0.about = "healed"
    }
    let rows: [(String, ExitCode)] = [
      ("G (good -> F bad)", .inconclusive), ("G (good & healed -> F bad)", .unmet),
    ]
    for (formula, exit) in rows {
      try Workbench(system, fields(formula) + "about: healed")
        .expect(exit, "hunt", "--strategy=seeds", "--runs=1", "--budget=1")
    }
  }
}
