import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic
import Testing

@Suite("Starting the liveness phase from a schedule")
struct LivenessStepTests {
  private static func healing(at time: UInt64) -> LivenessPhase {
    LivenessPhase(
      core: NodeSet(0, 1), clients: NodeSet(), at: Ticks(time), within: Ticks(50), bound: Ticks(20))
  }

  /// Node 0 sends 1 and 3 to node 1, which answers each.
  private static let nodes = [
    ToyNode([
      .start: [.send(1, to: 1), .send(3, to: 1), .set(7, after: 40)], .timer(7): [.send(5, to: 1)],
    ]),
    ToyNode([.anyMessage: [.reply]]),
  ]

  private static func run(
    _ steps: [Schedule.Step], goesOn: Bool = true,
    _ change: (inout SimulationPlan) -> Void = { _ in }
  ) throws(ScheduleError) -> Outcome<ToyNode> {
    try ScheduleTests.run(nodes, steps, goesOn: goesOn) { plan in
      plan.livenessPhase = healing(at: 1_000)
      change(&plan)
    }
  }

  @Test("Undelivered messages are lost, and later messages arrive within the bound")
  func loss() throws {
    let outcome = try Self.run([
      .init(ScheduleTests.deliver(1, 0, 1)), .init(.heal, at: Ticks(38)),
    ]) { $0.profiles = [LinkProfile(delay: .constantDelay(Ticks(35)))] }
    // The reply to 1 and message 3 are in flight at 35. The timer sends 5.
    #expect(outcome.log(1) == ["0: start", "35: 1 from 0", "60: 5 from 0"])
    #expect(outcome.log(0).last == "80: 6 from 1")
  }

  @Test("The stable nodes restart once, and the planned time is ignored")
  func starts() throws {
    let outcome = try Self.run([
      .init(.crash(NodeID(1))), .init(.heal), .init(.crash(NodeID(1)), at: Ticks(50)),
    ])
    #expect(outcome.entries.filter { $0.action == "heal core" }.count == 1)
    #expect(outcome.entries.filter { $0.action == "start" && $0.node == "node 1" }.count == 2)
    let byTime = try Self.run([.init(.crash(NodeID(1)))])
    #expect(byTime.entries.filter { $0.action == "heal core" }.map(\.microseconds) == [1_000])
  }

  @Test("The liveness phase starts only once, and only if the plan has one")
  func once() throws {
    let twice = #expect(throws: ScheduleError.self) {
      try Self.run([.init(.heal), .init(.heal)])
    }
    #expect(twice?.step == 1)
    #expect(twice?.reason == .noLivenessPhase)
    #expect(
      twice?.description.hasPrefix(
        "step 2 starts a liveness phase that is missing or has already started") == true)
    #expect(throws: ScheduleError.self) {
      try Self.run([.init(.heal)]) { $0.livenessPhase = nil }
    }
  }

  @Test("A timed start of the liveness phase is journalled as a `heal` step")
  func journal() throws {
    let (outcome, journal) = try JournalTests.run(Self.nodes) {
      $0.livenessPhase = Self.healing(at: 25)
    }
    #expect(outcome.entries.contains { $0.action == "heal core" })
    let healed = journal?.steps.filter { $0.step.action == .heal } ?? []
    #expect(healed.map(\.step.at) == [Ticks(25)])
  }
}
