import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import Testing

@Suite("Choices, store faults and exact inputs in a schedule")
struct ScriptedChoiceTests {
  private static let node = NodeID(0)
  private static let timer = Schedule.Action.timer(label: 0, node: node, nth: 1)
  private static let chooser = ToyNode([
    .start: [.choose(1_000), .set(1, after: 5)], .anyTimer: [.choose(1_000), .choose(3)],
  ])
  /// Writes 1 and 3 to its first store, and 2 to its second.
  private static let writer = ToyNode([
    .start: [.write(1, to: 0), .write(2, to: 1), .write(3, to: 0)]
  ])

  private static func step(_ action: Schedule.Action, _ change: (inout Schedule.Step) -> Void)
    -> Schedule.Step
  {
    var step = Schedule.Step(action)
    change(&step)
    return step
  }

  private static func failure(_ nodes: [ToyNode], _ steps: Schedule.Step...) -> ScheduleError
    .Reason?
  {
    #expect(throws: ScheduleError.self) { _ = try ScheduleTests.run(nodes, steps) }?.reason
  }

  @Test("A step answers the node's choices, and the seed answers those of other steps")
  func choices() throws {
    let nodes = [Self.chooser, Self.chooser]
    let outcome = try ScheduleTests.run(
      nodes,
      [
        Self.step(.start(Self.node)) { $0.choices = [999] },
        Self.step(Self.timer) { $0.choices = [42] },
      ])
    #expect(outcome.nodes[0].chosen == [999, 42, 0])
    #expect(outcome.nodes[1].chosen == (try ScheduleTests.run(nodes, []).nodes[1].chosen))
  }

  @Test(
    "Wrong answers and a late start are errors", arguments: [[1_000], [-1], [0, 3], [0, 0, 0]])
  func wrongChoices(answers: [Int]) {
    let nodes = [Self.chooser]
    #expect(
      Self.failure(nodes, Self.step(Self.timer) { $0.choices = answers })
        == .wrongChoices(options: [1_000, 3]))
    #expect(
      Self.failure(nodes, Self.step(.start(Self.node)) { $0.choices = answers })
        == .wrongChoices(options: [1_000]))
    #expect(Self.failure(nodes, .init(Self.timer), .init(.start(Self.node))) == .inputNotPending)
  }

  @Test("A write can fail, which counts as a fault")
  func failedWrite() throws {
    let stored = Schedule.Action.stored(node: Self.node, store: StoreID(0))
    let steps = [Self.step(stored) { $0.fails = true }, .init(stored)]
    let outcome = try ScheduleTests.run([Self.writer], steps)
    #expect(outcome.log(0) == ["0: start", "0: failed 0", "0: stored 2"])
    #expect(outcome.fault(.storeUnavailable) == FaultCount(1, 1, 1))
  }

  @Test("Pending writes can survive a crash", arguments: [[], [1], [1, 2], [2, 3], [1, 2, 3]])
  func survivingWrites(writes: [Int]) throws {
    let crash = Self.step(.crash(Self.node)) { $0.survivingWrites = writes }
    let outcome = try ScheduleTests.run([Self.writer], [crash, .init(.restart(Self.node))])
    #expect(outcome.log(0) == [writes.isEmpty ? "0: start" : "0: start \(writes)"])
    let wrong = Self.step(.crash(Self.node)) { $0.survivingWrites = writes + [4] }
    #expect(Self.failure([Self.writer], wrong) == .writeNotPending(count: 3))
  }

  @Test("The journal keeps choices and store faults")
  func journal() throws {
    var node = Self.writer
    node.rules[0].acts.append(.choose(9))
    let steps = [
      Self.step(.start(Self.node)) { $0.choices = [8] },
      Self.step(.stored(node: Self.node, store: StoreID(0))) { $0.fails = true },
      Self.step(.crash(Self.node)) { $0.survivingWrites = [2] },
      Self.step(.restart(Self.node)) { $0.choices = [7] },
    ]
    let journal = try JournalTests.run([node]) { $0.schedule = Schedule(steps) }.journal
    let kept = journal?.steps.map { entry in
      var step = entry.step
      step.at = nil
      step.inputKey = nil
      return step
    }
    #expect(kept == steps)
  }

  @Test("A step's time cuts short the work before it")
  func work() throws {
    let outcome = try ScheduleTests.run(
      [ScheduleTests.nodes[0], ToyNode([.anyMessage: [.work(100), .reply]])],
      [
        .init(ScheduleTests.deliver(1, 0, 1), at: .zero),
        .init(ScheduleTests.deliver(0, 1, 0), at: .zero),
      ])
    #expect(outcome.log(0) == ["0: start", "0: 2 from 1"])
  }

  @Test("A key from an input's bytes selects it among timers, twins and messages to the sender")
  func keys() throws {
    func step(_ action: Schedule.Action, _ input: some Labelled, host: UInt16) -> Schedule.Step {
      Self.step(action) {
        $0.inputKey = .init(
          view: input.view, slot: input.slot, payload: Fingerprint.hash64(input.canonicalBytes),
          host: host)
      }
    }
    let node = ToyNode([
      .start: [.set(1, after: 5), .set(2, after: 9), .send(4, to: 0), .sendBytes(4, 1, to: 0)]
    ])
    let steps = [
      step(Self.timer, ToyTimer(2), host: 1),
      step(ScheduleTests.deliver(0, 0, 0), ToyMessage(4, filler: [0]), host: 1),
    ]
    var plan = SimulationPlan(seed: 1)
    plan.faults.twins = [Twin(Self.node, side: NodeSet())]
    plan.schedule = Schedule(steps)
    plan.schedule?.isLenient = true
    let simulator = Simulator(
      Cluster(toys: [node]), cryptographer: .init(mode: .ideal, seed: 1), plan: plan, properties: []
    )
    _ = try simulator.runToCompletion()
    let performed = simulator.performedSteps.map(\.step)
    #expect(performed.map(\.inputKey) == steps.map(\.inputKey))
    #expect(
      performed.map(\.action) == [
        .timer(label: 0, node: Self.node, nth: 4), ScheduleTests.deliver(0, 0, 0, nth: 4),
      ])
  }
}
