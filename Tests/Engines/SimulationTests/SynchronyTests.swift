import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import Testing

@Suite("Synchrony")
struct SynchronyTests {
  /// Messages from node 1 to node 0 at some instants, over a bad link.
  static func run(
    _ instants: some Sequence<UInt64>, nodes: Int = 2,
    _ change: @escaping (inout SimulationPlan) -> Void
  ) -> Outcome<ToyNode> {
    let idle = Array(repeating: ToyNode(), count: nodes - 2)
    return simulate([ToyNode(), .beacon(at: instants, to: 0)] + idle) { plan in
      plan.synchrony = PartialSynchrony(from: Ticks(100), bound: Ticks(20))
      change(&plan)
    }
  }

  @Test("A message in flight at GST arrives within the bound after GST")
  func inFlight() {
    let outcome = Self.run([0, 40, 99, 100, 101]) {
      $0.profiles = [LinkProfile(delay: .constantDelay(Ticks(70)))]
    }
    #expect(outcome.nodes[0].arrivals == [70, 110, 120, 120, 121])
    let short = Self.run([0, 99, 100]) {
      $0.profiles = [LinkProfile(delay: .constantDelay(Ticks(5)))]
    }
    #expect(short.nodes[0].arrivals == [5, 104, 105])
  }

  @Test("Earlier losses remain; after GST nothing is lost, duplicated, corrupted or reordered")
  func calm() {
    var bad = LinkProfile(delay: .constantDelay(Ticks(1)))
    bad.reorder.chance = .always
    bad.reorder.by = Ticks(500)
    for kind in [FaultKind.drop, .duplicate, .corrupt] {
      var link = bad
      if kind == .drop { link.loss = .always }
      if kind == .duplicate { link.duplicate = .always }
      if kind == .corrupt { link.corrupt = .percent(100) }
      let outcome = Self.run([90, 100, 110]) { $0.profiles = [link] }
      #expect(outcome.fault(kind).requested == 1, "\(kind)")
      // A message delayed before GST arrives by GST plus the bound.
      let held: [UInt64] = kind == .drop ? [] : kind == .duplicate ? [120, 120] : [120]
      #expect(outcome.nodes[0].received.prefix(2) == [100, 110], "\(kind)")
      let arrivals = outcome.nodes[0].arrivals
      // A corrupted message may fail to decode.
      #expect(arrivals == [101, 111] + held || kind == .corrupt && arrivals.count == 2, "\(kind)")
    }
  }

  @Test("GST ends partitions between correct nodes, but not those of Byzantine nodes")
  func partitions() {
    let partition = Partition(
      .symmetric, sides: [NodeSet(0), NodeSet(1, 2)], from: .zero, until: .never)
    let outcome = Self.run([50, 100], nodes: 3) { $0.faults.partitions = [partition] }
    #expect(outcome.nodes[0].received == [100])
    let byzantine = Self.run([50, 100], nodes: 3) { plan in
      plan.faults.partitions = [partition]
      plan.faults.stores = [StoreFault(.rollback, of: StoreID(0), at: [NodeID(1)])]
    }
    #expect(byzantine.nodes[0].received.isEmpty)
    let twin = Self.run([50, 100], nodes: 3) { plan in
      plan.faults.partitions = [partition]
      plan.faults.twins = [Twin(NodeID(1), side: NodeSet(2))]
    }
    #expect(twin.nodes[0].received.isEmpty)
  }

  @Test("The bound applies only between the listed nodes")
  func among() {
    let run = { (nodes: NodeSet) in
      Self.run([50, 100]) { plan in
        plan.profiles = [LinkProfile(delay: .constantDelay(Ticks(70)))]
        plan.synchrony?.nodes = nodes
      }
    }
    #expect(run(NodeSet(0, 1)).nodes[0].arrivals == [120, 120])
    #expect(run(NodeSet(0)).nodes[0].arrivals == [120, 170])
  }

  @Test("After GST, a crashed node still misses messages and a paused node gets them late")
  func down() {
    let outcome = Self.run([95, 105, 130]) { plan in
      plan.faults.crashes = [Crash(NodeID(0), at: Ticks(90), restart: Ticks(110))]
      plan.faults.pauses = [Pause(NodeID(0), at: Ticks(112), until: Ticks(150))]
    }
    #expect(outcome.nodes[0].log == ["110: start", "150: 105 from 1", "150: 130 from 1"])
  }

  @Test(
    "GST at `never` changes nothing, nor does a bound that the links already meet")
  func nothing() throws {
    let link = LinkProfile(delay: try .uniform(low: 0, high: 20), loss: .percent(10))
    let run = { (synchrony: PartialSynchrony?) in
      Self.run(0..<200) { plan in
        plan.profiles = [link]
        plan.synchrony = synchrony
      }.record
    }
    let plain = run(nil)
    let never = run(PartialSynchrony(from: .never, bound: Ticks(20)))
    #expect(plain.messages.dropped > 0)
    #expect(never.traceDigest == plain.traceDigest)
    let bound = run(PartialSynchrony(from: .zero, bound: Ticks(20)))
    #expect(bound.messages.dropped == 0 && bound.messages.delivered == 200)
  }

  @Test("The bound also holds for FIFO links with limited bandwidth")
  func queued() {
    let outcome = Self.run([97, 98, 99, 100, 101, 102]) { plan in
      var link = LinkProfile(delay: .constantDelay(Ticks(3)))
      // A toy's message has 12 bytes, which take 12 µs.
      link.bytesPerSecond = 1_000_000
      link.isOrdered = true
      plan.profiles = [link]
    }
    #expect(outcome.nodes[0].arrivals == [112, 120, 120, 120, 121, 122])
  }
}
