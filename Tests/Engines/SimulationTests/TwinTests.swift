import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import Testing

@Suite("Twins")
struct TwinTests {
  @Test(
    "Peers in `side` reach only the second copy, others only the first, and each copy itself")
  func routes() {
    let peer = ToyNode([.start: [.send(1, to: 0)]])
    let duplicated = ToyNode([
      .start: [.set(1, after: 100)], .timer(1): [.broadcast(2, to: [0, 1, 2, 3])],
    ])
    let outcome = simulate([duplicated, peer, peer, peer]) { plan in
      plan.faults.twins = [Twin(NodeID(0), side: NodeSet(2, 3))]
    }
    #expect(outcome.log(0) == ["0: start", "10: 1 from 1", "100: timer 1", "110: 2 from 0"])
    #expect(
      outcome.lines.filter { $0.contains("0′: ") } == [
        "0 0′: start", "10 0′: deliver ODD 1 from 2", "10 0′: deliver ODD 1 from 3",
        "100 0′: timer tick 1", "110 0′: deliver EVEN 2 from 0",
      ])
    for position in 1...3 { #expect(outcome.nodes[position].received == [2]) }
    // Each copy sent to four nodes, and reached itself and its own peers.
    #expect(outcome.record.messages.sent == 3 + 8)
    #expect(outcome.record.messages.dropped == 3)
    #expect(outcome.fault(.twin) == FaultCount(1, 1, 1))
  }

  @Test(
    "Routing between two Twins nodes does not depend on their order in the plan",
    arguments: [false, true])
  func pairs(isReversed: Bool) {
    let node = ToyNode([.start: [.set(1, after: 5)], .timer(1): [.broadcast(4, to: [0, 1, 2])]])
    let outcome = simulate([node, node, node]) { plan in
      let twins = [Twin(NodeID(0), side: NodeSet(1)), Twin(NodeID(1), side: NodeSet(0, 2))]
      plan.faults.twins = isReversed ? twins.reversed() : twins
    }
    // 0 talks with 2, 0′ with 1′; 1 with nobody, 1′ with 0′ and 2.
    let received = { (name: String) in
      outcome.entries.filter { $0.node == "node \(name)" && $0.action == "deliver" }
        .compactMap { $0.from?.last }
    }
    #expect(received("0") == ["0", "2"])
    #expect(received("0′").sorted() == ["0", "1"])
    #expect(received("1") == ["1"])
    #expect(received("1′").sorted() == ["0", "1", "2"])
    #expect(received("2").sorted() == ["0", "1", "2"])
    #expect(outcome.fault(.twin) == FaultCount(2, 2, 2))
  }

  @Test("Each copy has its own stores and timers, and its facts are not checked")
  func state() {
    let log = FactLog()
    let outcome = simulate(
      [
        ToyNode([
          .start: [.set(1, after: 50)],
          .message(2): [.cancel(1), .observe(.note(1), .latch), .write(1, to: 0)],
        ]), .beacon(at: [2], to: 0), ToyNode([.start: [.observe(.note(2), .latch)]]),
      ], properties: [log.property]
    ) { plan in
      plan.faults.twins = [Twin(NodeID(0), side: NodeSet(1))]
      plan.duration = Ticks(60)
    }
    #expect(outcome.lines.contains("50 0: timer tick 1"))
    #expect(!outcome.lines.contains("50 0′: timer tick 1"), "the copy has cancelled its own")
    #expect(outcome.lines.filter { $0.contains("stored") } == ["12 0′: stored log 0"])
    #expect(log.entries.map(\.fact) == [.note(2)])
  }

  @Test("A node's ID crashes the first copy; the second copy has an ID after the cluster's")
  func crash() {
    let outcome = simulate([ToyNode(), .beacon(at: [100], to: 0), .beacon(at: [100], to: 0)]) {
      plan in
      plan.faults.twins = [Twin(NodeID(0), side: NodeSet(2))]
      plan.faults.crashes = [
        Crash(NodeID(3), at: Ticks(20), restart: Ticks(30)), Crash(NodeID(0), at: Ticks(50)),
      ]
    }
    #expect(
      outcome.lines.filter { $0.contains("0′: ") || $0.contains("crash") } == [
        "0 0′: start", "20 0′: crash", "30 0′: start", "50 0: crash",
        "110 0′: deliver EVEN 100 from 2",
      ])
  }

  @Test("A copy that exchanges no message is not effective")
  func idle() {
    let outcome = simulate([ToyNode([.start: [.send(1, to: 0)]]), ToyNode()]) { plan in
      plan.faults.twins = [Twin(NodeID(0), side: NodeSet(1))]
    }
    #expect(outcome.fault(.twin) == FaultCount(1, 1, 0))
  }
}
