import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

private enum Jobs: System {
  @Canonical @Labelled enum Message: Labelled { case job(UInt32) }
  typealias Timer = Toy.Timer

  @Canonical @Labelled @Facts enum Fact: Facts {
    case began(job: UInt32)
    case done(job: UInt32)

    static let pulsed = ["began"]
  }
}

/// Replica 0 begins a job in each period, for ever.
@Canonical private struct Restless: ToyNode {
  typealias S = Jobs
  /// If true, the jobs 0, 1 and 2 recur. If false, they count from 1, and replica 1 does them.
  let goesRound: Bool
  var skipped: UInt32 = 0
  var job: UInt32 = 0

  mutating func start(durable: [S.Record], _ context: inout Context<S>) {
    if context.me == NodeID(0) { fire(.first, &context) }
  }

  mutating func fire(_ timer: Toy.Timer, _ context: inout Context<S>) {
    job += 1
    context.observe(.began(job: goesRound ? (job - 1) % 3 : job), .pulse)
    if !goesRound { context.send(.job(job), to: NodeID(1)) }
    context.setTimer(.first, after: .milliseconds(goesRound ? 20 : 50))
  }

  func receive(_ message: S.Message, from sender: NodeID, _ context: inout Context<S>) {
    if case .job(let job) = message, job != skipped { context.observe(.done(job: job)) }
  }
}

@Suite("Progress of a system that always has an open obligation")
struct RestlessProgressTests {
  @Test("The last obligation gets time")
  func lastObligation() throws {
    let fields = """
      n: 2
      duration: 302 ms
      links: {default: {delay: 5 ms}}
      formulas: {P: "forall j: G (began(job: j) -> F done(job: j))"}
      """
    // Job 7 is still on its way at the end of the duration.
    for (skipped, exit) in [(0, .met), (2, .unmet), (7, .unmet)] as [(UInt32, ExitCode)] {
      try Workbench(.toy(Restless(goesRound: false, skipped: skipped)), fields).expect(exit, "run")
    }
  }

  @Test(
    "Obligations that overlap are no stall",
    arguments: TestScale.sample(
      [
        "G F began -> G F awaited", "G F began(job: 0) & G F awaited",
        "G (began(job: 0) -> F (began(job: 2) & F awaited))",
      ], quick: 1))
  func overlap(formula: String) throws {
    for (job, exit) in [(1, .met), (7, .unmet)] as [(Int, ExitCode)] {
      let goal = formula.replacing("awaited", with: "began(job: \(job))")
      let bench = try Workbench(
        .toy(Restless(goesRound: true)),
        "n: 1\nduration: \(TestScale.count(300, quick: 100)) ms\nformulas: {P: '\(goal)'}")
      try bench.expect(exit, "run")
      guard TestScale.isFull || exit == .met else { continue }
      try bench.expect(
        exit, "hunt", "--strategy=seeds,swarm", "--runs=\(TestScale.count(200, quick: 2))",
        "--fail-fast=1", "--budget=1", "--jobs=1")
    }
  }
}
