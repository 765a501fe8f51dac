import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes
import Testing

@testable import NocturneSimulation

/// A toy's message has 12 bytes, and a link's delay is 10 µs.
@Suite("Bandwidth of links and nodes")
struct BandwidthTests {
  /// A message takes 100 µs at this rate.
  static let rate: UInt64 = 120_000

  enum Bottleneck: CaseIterable {
    case link, uplink, downlink, all

    func apply(to plan: inout SimulationPlan) {
      let nodes = NodeSet(0..<3)
      if self == .link || self == .all { plan.profiles[0].bytesPerSecond = rate }
      if self == .uplink || self == .all { plan.bandwidth.append(.init(nodes, outgoing: rate)) }
      if self == .downlink || self == .all { plan.bandwidth.append(.init(nodes, incoming: rate)) }
    }
  }

  static func partition(from: UInt64, until: Ticks = .never) -> Partition {
    Partition(.symmetric, sides: [[NodeID(0)], [NodeID(1)]], from: Ticks(from), until: until)
  }

  @Test("A thousand small messages take the sum of their exact times", arguments: [false, true])
  func exactSum(isNode: Bool) {
    let outcome = simulate([ToyNode([.start: [.flood(1_000, to: 1)]]), ToyNode()]) { plan in
      plan.profiles[0].bytesPerSecond = isNode ? 0 : 1_000_000_000
      plan.bandwidth = [.init([NodeID(1)], incoming: isNode ? 1_000_000_000 : 0)]
    }
    #expect(outcome.nodes[1].arrivals.last == 22)
  }

  @Test(
    "A partition empties the queue, and later messages do not wait", arguments: Bottleneck.allCases)
  func partitioned(bottleneck: Bottleneck) {
    let sender = ToyNode([
      .start: [.flood(10, to: 1), .set(0, after: 300)], .timer(0): [.flood(1, to: 1)],
    ])
    let outcome = simulate([sender, ToyNode()]) { plan in
      bottleneck.apply(to: &plan)
      // The second message is in flight then.
      plan.faults.partitions = [Self.partition(from: 205, until: Ticks(250))]
    }
    #expect(outcome.nodes[1].arrivals == [110, 210, 410])
    #expect(outcome.fault(.partition) == FaultCount(1, 1, 1))
  }

  @Test("A crash of either end empties the queue", arguments: Bottleneck.allCases, [0, 1])
  func crashed(bottleneck: Bottleneck, node: Int) {
    let outcome = simulate([ToyNode([.start: [.flood(10, to: 1)]]), ToyNode()]) { plan in
      bottleneck.apply(to: &plan)
      plan.faults.crashes = [
        Crash(NodeID(node), at: Ticks(150), restart: node == 0 ? .never : Ticks(160))
      ]
    }
    #expect(outcome.record.messages.delivered == 1)
  }

  @Test(
    "Links share the uplink, and a partition of one link frees it for the others",
    arguments: [(1_000, 510), (150, 260)] as [(UInt64, UInt64)])
  func sharedUplink(partition: UInt64, arrival: UInt64) {
    let sender = ToyNode([.start: [.flood(4, to: 1), .flood(1, to: 2)]])
    let outcome = simulate([sender, ToyNode(), ToyNode()]) { plan in
      Bottleneck.uplink.apply(to: &plan)
      plan.faults.partitions = [Self.partition(from: partition)]
    }
    #expect(outcome.nodes[2].arrivals == [arrival])
  }

  @Test("Links share the downlink in the order of arrival, not of sending")
  func sharedDownlink() {
    let sender = ToyNode([.start: [.flood(1, to: 2)]])
    let outcome = simulate([sender, sender, ToyNode()]) { plan in
      Bottleneck.downlink.apply(to: &plan)
      plan.profiles.append(LinkProfile(delay: .constantDelay(Ticks(50))))
      plan.profile = { from, _ in from == NodeID(0) ? 1 : 0 }
    }
    #expect(outcome.nodes[2].arrivals == [110, 210])
  }

  @Test(
    "A message is lost if its receiver is down during part of the transfer",
    arguments: [900, 1_050] as [UInt64])
  func partlyReceived(crash: UInt64) {
    let outcome = simulate([ToyNode([.start: [.flood(1, to: 1)]]), ToyNode()]) { plan in
      Bottleneck.downlink.apply(to: &plan)
      plan.profiles[0].delay = .constantDelay(Ticks(1_000))
      plan.faults.crashes = [Crash(NodeID(1), at: Ticks(crash), restart: Ticks(1_090))]
    }
    #expect(outcome.record.messages.delivered == 0)
  }

  @Test("A lost message still uses bandwidth")
  func lost() {
    let outcome = simulate([
      ToyNode([.start: [.flood(4, to: 1), .flood(1, to: 2)]]), ToyNode(), ToyNode(),
    ]) { plan in
      Bottleneck.uplink.apply(to: &plan)
      plan.profiles.append(LinkProfile(loss: .always))
      plan.profile = { _, to in to == NodeID(1) ? 1 : 0 }
    }
    #expect(outcome.nodes[2].arrivals == [510])
  }

  @Test("Faults of other nodes change no arrival", arguments: Bottleneck.allCases, [false, true])
  func unrelatedFaults(bottleneck: Bottleneck, isOrdered: Bool) throws {
    let delay = try Sampler.uniform(low: 0, high: 500)
    let sender = ToyNode([.start: [.flood(30, to: 2)]])
    let arrivals = [Ticks.never, Ticks(7)].map { first in
      simulate([sender, sender, ToyNode(), ToyNode()]) { plan in
        bottleneck.apply(to: &plan)
        plan.profiles[0].delay = delay
        plan.profiles[0].isOrdered = isOrdered
        plan.profiles[0].loss = .percent(20)
        plan.duration = Ticks(10_000)
        plan.faults.crashes = [Crash(NodeID(3), at: first, restart: Ticks(9), every: Ticks(37))]
      }.nodes[2].arrivals
    }
    #expect(arrivals[0].count > 40 && arrivals[0] == arrivals[1])
  }
}
