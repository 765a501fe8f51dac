import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import Testing

@Suite("Byzantine messages injected by a schedule")
struct InjectionTests {
  /// Message 7 cannot be forged, and re-signing turns 9 into 11.
  private static let signAgain: NodeDriver<ToyNode>.MessageInjector = { wanted, _, _ in
    let message = wanted.message
    return message.number == 7 ? nil : message.number == 9 ? ToyMessage(11) : message
  }

  /// Node 0 is Byzantine. No node sends unprompted.
  private static func run(
    _ steps: [Schedule.Step], _ change: (inout SimulationPlan) -> Void = { _ in },
    injector: NodeDriver<ToyNode>.MessageInjector? = signAgain
  ) throws(ScheduleError) -> (outcome: Outcome<ToyNode>, journal: RunJournal?) {
    var driver = NodeDriver<ToyNode>()
    driver.messageInjector = injector
    let nodes = [ToyNode(), ToyNode([.anyMessage: [.reply]]), ToyNode()]
    return try JournalTests.run(nodes, driver: driver) { plan in
      plan.faults.coalitions = [NodeSet(0)]
      plan.schedule = Schedule(steps)
      change(&plan)
    }
  }

  private static func say(
    _ number: UInt64, from attacker: Int = 0, to receiver: Int = 1, label: UInt8? = nil
  ) -> Schedule.Step {
    Schedule.Step(
      .inject(
        label: label ?? UInt8(number & 1), from: NodeID(attacker), to: NodeID(receiver),
        message: ToyMessage(number).canonicalBytes))
  }

  @Test("An injected message arrives at once, and is traced and counted as forged")
  func injected() throws {
    var later = Self.say(9)
    later.at = Ticks(30)
    let (outcome, _) = try Self.run([Self.say(4), later])
    #expect(outcome.log(1) == ["0: start", "0: 4 from 0", "30: 11 from 0"])
    let attacks = outcome.entries.filter { $0.action == "deliver" }
    #expect(attacks.map(\.forged) == ["say", "say"])
    #expect(
      attacks.map(\.from) == ["node 0", "node 0"] && attacks.allSatisfy(\.isFromByzantineNode))
    // The answers are on their way.
    #expect(outcome.record.messages.sent == 4 && outcome.record.messages.delivered == 2)
    let count = try #require(outcome.record.faults.first { $0.kind == "say" })
    #expect(count.requested == 2 && count.injected == 2 && count.effective == 2)
  }

  @Test("The journal records the injection without a causing event")
  func journal() throws {
    let steps = [Self.say(4), Self.say(6, to: 2)]
    let (outcome, journal) = try Self.run(steps)
    #expect(journal?.steps.map(\.step.action) == steps.map(\.action))
    let attacks = outcome.entries.filter { $0.action == "deliver" }
    #expect(attacks.map { $0.causes?.origin } == [0, 0])
  }

  @Test("The Twins copy on the sender's side receives the message")
  func twin() throws {
    let (outcome, _) = try Self.run([Self.say(4), Self.say(6, from: 2)]) { plan in
      plan.faults.twins = [Twin(NodeID(1), side: NodeSet(0))]
      plan.faults.coalitions = [NodeSet(0), NodeSet(2)]
    }
    #expect(outcome.log(1) == ["0: start", "0: 6 from 2"])
  }

  @Test("The injector gets the messages that were sent to Byzantine nodes, delivered or not")
  func overheard() throws {
    let injector: NodeDriver<ToyNode>.MessageInjector = { wanted, overheard, _ in
      let expected = wanted.message.number == 4 ? [] : [Envelope<Toy>(.init(5), from: NodeID(1))]
      return overheard == expected ? wanted.message : nil
    }
    let (outcome, _) = try Self.run([Self.say(4), Self.say(6, to: 2)], injector: injector)
    #expect(outcome.log(2) == ["0: start", "0: 6 from 0"])
  }

  @Test("A crashed node does not receive the message")
  func down() throws {
    let (outcome, _) = try Self.run([.init(.crash(NodeID(1))), Self.say(4)])
    #expect(outcome.record.messages.delivered == 0 && outcome.record.messages.dropped == 1)
  }

  @Test("A message that the node cannot forge is rejected")
  func refused() {
    let unsayable = [
      Self.say(4, from: 2), Self.say(7), Self.say(4, label: 1),
      .init(.inject(label: 0, from: NodeID(0), to: NodeID(1), message: [4])),
    ]
    for step in unsayable {
      let error = #expect(throws: ScheduleError.self) { _ = try Self.run([Self.say(4), step]) }
      #expect(error?.reason == .cannotForge && error?.step == 1)
    }
    for step in [Self.say(4, from: 3), Self.say(4, to: 3)] {
      let error = #expect(throws: ScheduleError.self) { _ = try Self.run([step]) }
      #expect(error?.reason == .unknownNode)
    }
    let mute = #expect(throws: ScheduleError.self) {
      _ = try Self.run([Self.say(4)], injector: nil)
    }
    #expect(mute?.reason == .cannotForge)
    #expect(mute.map { "\($0)" }?.contains("a message that it cannot forge") ?? false)
  }
}
