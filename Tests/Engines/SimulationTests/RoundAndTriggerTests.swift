import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import Testing

/// The view of a toy message is its number divided by 256.
@Suite("Partitions by round, and faults that events trigger")
struct RoundAndTriggerTests {
  @Test("A partition drops the messages of its rounds, whenever they are sent")
  func rounds() {
    let sender = ToyNode([.start: [768, 256, 257, 512].map { .send($0, to: 1) }])
    let outcome = simulate([sender, ToyNode([.start: [.send(256, to: 0)]])]) { plan in
      plan.faults.rounds = [
        RoundPartition(rounds: 1...2, sides: [NodeSet(0), NodeSet(1)]),
        RoundPartition(rounds: 9...9, sides: [NodeSet(0), NodeSet(1)]),
      ]
    }
    #expect(outcome.nodes[1].received == [768] && outcome.nodes[0].received == [])
    #expect(outcome.fault(.partition) == FaultCount(2, 1, 1))
  }

  @Test("A partition can be limited to a direction, to types of message and to slots")
  func filters() {
    var partition = RoundPartition(rounds: 1...1, sides: [NodeSet(0), NodeSet(1)])
    partition.isOneWay = true
    partition.messages = [1]
    partition.slots = 259...300
    let numbers: [UInt64] = [257, 258, 259, 260]
    let nodes = [1, 0].map { peer in ToyNode([.start: numbers.map { .send($0, to: peer) }]) }
    let outcome = simulate(nodes) { $0.faults.rounds = [partition] }
    #expect(outcome.nodes[1].received == [257, 258, 260] && outcome.nodes[0].received == numbers)
  }

  @Test("Without fixed sides both copies get a message, unless its round separates them")
  func twins() {
    let peer = ToyNode([.start: [256, 512, 768].map { .send($0, to: 0) }])
    let outcome = simulate([ToyNode(), peer]) { plan in
      plan.faults.twins = [Twin(NodeID(0))]
      plan.faults.rounds = [
        RoundPartition(rounds: 1...1, sides: [NodeSet(0, 1), NodeSet(2)]),
        RoundPartition(rounds: 2...2, sides: [NodeSet(0), NodeSet(1, 2)]),
      ]
    }
    let second = outcome.entries.filter { $0.node == "node 0′" && $0.action == "deliver" }
    #expect(outcome.nodes[0].received == [256, 768] && second.map(\.slot) == [512, 768])
    #expect(outcome.inFlight == 0)
  }

  @Test("A crash after a write begins loses the write, but not the step's message")
  func crashBeforeSync() {
    let voter = ToyNode([.message(2): [.write(7, to: 0), .send(4, to: 1)]])
    let outcome = simulate([voter, ToyNode([.start: [.send(2, to: 0)]])]) { plan in
      plan.faults.triggers = [
        FaultTrigger(.crash, after: .write("log"), at: [NodeID(0)], for: Ticks(5))
      ]
    }
    #expect(outcome.log(0) == ["15: start"] && outcome.nodes[1].received == [4])
    #expect(outcome.fault(.crash) == FaultCount(1, 1, 1))
  }

  @Test("Steps are counted over the watched nodes, and a broadcast counts once")
  func occurrences() {
    let nodes: [ToyNode] = [100, 200, 300].map { time in
      ToyNode([.start: [.set(1, after: time)], .timer(1): [.broadcast(1, to: [0, 1, 2])]])
    }
    var trigger = FaultTrigger(.pause, after: .message(1), at: NodeSet(0, 1, 2), for: Ticks(50))
    trigger.occurrences = 2...2
    trigger.delay = Ticks(3)
    let outcome = simulate(nodes) { $0.faults.triggers = [trigger] }
    #expect(
      outcome.lines.filter { $0.contains("pause") || $0.contains("resume") } == [
        "203 1: pause", "253 1: resume",
      ])
  }

  @Test("The node that emits a fact is isolated for the given time")
  func isolation() {
    let node = ToyNode([.message(10): [.observe(.note(1), .latch)]])
    let outcome = simulate([node, .beacon(at: [10, 30, 80], to: 0)]) { plan in
      let event = FaultTrigger.Event.fact(ToyFact.note(1).label)
      plan.faults.triggers = [FaultTrigger(.isolate, after: event, at: NodeSet(0), for: Ticks(50))]
    }
    #expect(outcome.nodes[0].received == [10, 80])
  }

  @Test("A resumed node takes its backlog sender by sender, in an order that the seed decides")
  func backlog() {
    let nodes = [ToyNode(), .beacon(at: [10, 30], to: 0), .beacon(at: [20, 40], to: 0)]
    let orders = (1...20).map { seed in
      simulate(nodes, seed: seed) {
        $0.faults.pauses = [Pause(NodeID(0), at: Ticks(1), until: Ticks(99))]
      }
      .nodes[0].received
    }
    #expect(Set(orders) == [[10, 30, 20, 40], [20, 40, 10, 30]])
  }
}
