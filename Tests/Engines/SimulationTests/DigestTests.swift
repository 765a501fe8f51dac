import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Digests")
struct DigestTests {
  private static let reference = busy()
  private static let shortened = TestScale.isFull ? reference : busy(shorten)

  /// In a debug build, ends a run soon after its first running digest and its first crashes.
  private static func shorten(_ plan: inout SimulationPlan) {
    plan.duration = TestScale.input(plan.duration, quick: Ticks(13_000))
  }

  /// Runs three toy nodes that use every effect, under faults of every kind.
  static func busy(
    seed: UInt64 = 7, properties: [Property<ToyFact>] = [],
    _ change: (inout SimulationPlan) -> Void = { _ in }
  ) -> Outcome<ToyNode> {
    let node = ToyNode([
      .start: [.set(1, after: 40), .choose(6)],
      .timer(1): [.broadcast(10, to: [0, 1, 2]), .set(1, after: 100), .choose(100)],
      .timer(2): [
        .work(30), .write(3, to: 0), .broadcast(11, to: [0, 1]), .observe(.note(4), .latch),
      ],
      .message(10): [.reply, .write(9, to: 1)], .message(11): [.work(15), .send(12, to: 2)],
    ])
    return simulate([node, node, node], seed: seed, properties: properties) { plan in
      plan.duration = Ticks(60_000)
      plan.profiles = [
        profile, profile, LinkProfile(delay: .constantDelay(Ticks(55)), loss: .percent(5)),
      ]
      plan.profiles[1].isOrdered = true
      plan.profiles[1].bytesPerSecond = 1_000_000
      plan.profile = { from, to in Int(from.index + 2 * to.index) % 3 }
      plan.stores = { _, _ in .init(delay: delay) }
      plan.cores = { $0 == NodeID(0) ? 2 : 1 }
      plan.loads = [
        LoadPlan(
          node: NodeID(1), timer: ToyTimer(2), arrivals: .poisson(5, per: Ticks(1_000)),
          first: Ticks(13))
      ]
      plan.faults.crashes = [
        Crash(NodeID(1), at: Ticks(9_000), restart: Ticks(9_500)),
        Crash(NodeID(2), at: Ticks(9_999), restart: Ticks(10_500)),
        Crash(NodeID(2), at: Ticks(19_999), restart: Ticks(20_500)),
      ]
      plan.faults.pauses = [Pause(NodeID(0), at: Ticks(20_000), until: Ticks(21_000))]
      plan.faults.partitions = [
        Partition(
          .flapping(closed: Ticks(500), open: Ticks(700)), sides: [NodeSet(0), NodeSet(1, 2)],
          from: Ticks(30_000), until: Ticks(40_000))
      ]
      let kinds = StoreFault.Kind.allCases.filter { ![.falseFailure, .lostAck].contains($0) }
      plan.faults.stores = kinds.map { kind in
        let chance: Probability = kind.isTriggeredByCrash ? .always : .percent(20)
        return StoreFault(
          kind, of: StoreID(1), at: NodeSet(2), until: Ticks(kind == .torn ? 10_000 : 20_000),
          chance: kind == .ackBeforeDurable ? .percent(80) : chance,
          by: Ticks(kind == .rollback ? 2_000 : 400))
      }
      plan.faults.clocks = [ClockFault(NodeSet(0, 2), skew: 1_000, drift: 50_000)]
      change(&plan)
    }
  }

  static let delay: Sampler = {
    guard let delay = try? Sampler.lognormal(median: 80, sigmaMillionths: 500_000) else {
      return .instant
    }
    return delay
  }()

  static let profile: LinkProfile = {
    var profile = LinkProfile(delay: delay, loss: .percent(2))
    profile.jitter = delay
    profile.duplicate = .percent(3)
    profile.reorder.chance = .percent(10)
    profile.reorder.by = Ticks(300)
    profile.corrupt = .percent(1)
    return profile
  }()

  @Test("Equal seeds give equal digests, and different seeds give different digests")
  func seeds() {
    let first = Self.shortened
    let again = Self.busy(Self.shorten)
    let other = Self.busy(seed: 8, Self.shorten)
    #expect(first.record.traceDigest == again.record.traceDigest)
    #expect(first.record.shapeDigest == again.record.shapeDigest)
    #expect(first.record.digestCheckpoints == again.record.digestCheckpoints)
    #expect(first.entries == again.entries)
    #expect(first.record.traceDigest != other.record.traceDigest)
    #expect(first.record.shapeDigest != other.record.shapeDigest)
    #expect(first.record.events > 4_096, "the run is long enough for a mark")
    let absent: [FaultKind] = [.twin, .falseFailure, .hold, .lostAck, .fullDisk, .readError]
    for kind in FaultKind.allCases where !absent.contains(kind) {
      #expect(Self.reference.fault(kind).effective > 0, "\(kind.name) happened")
    }
  }

  /// Digests are a stable format. Change these values only on purpose.
  @Test("The digests of a reference run are the same in every build")
  func golden() {
    let record = Self.reference.record
    #expect(record.events == 21_620)
    #expect(
      record.traceDigest == "121baab5298642fc904d2aeaf2edd602e3d3b13485a38e4e49cc6b97d19b4a85")
    #expect(record.shapeDigest == "2b9a5a310684070363707034c8ed6d49")
    #expect(
      record.digestCheckpoints == [
        17_919_495_948_579_105_512, 7_648_283_234_225_814_558, 12_054_563_667_372_711_331,
        1_613_161_861_060_483_589, 11_407_726_862_326_752_402,
      ])
  }

  @Test("Monitors and tracing do not change the digests")
  func observers() {
    let plain = Self.busy {
      Self.shorten(&$0)
      $0.captured = 0..<0
    }
    let log = FactLog()
    let watched = Self.busy(properties: [log.property]) {
      Self.shorten(&$0)
      $0.captured = 500..<900
    }
    #expect(!log.entries.isEmpty)
    #expect(watched.entries.count == 400)
    #expect(watched.record.traceDigest == plain.record.traceDigest)
    #expect(watched.record.shapeDigest == plain.record.shapeDigest)
  }

  @Test("Turning digests off does not change the run")
  func undigested() {
    let with = Self.shortened
    let without = Self.busy {
      Self.shorten(&$0)
      $0.computesDigest = false
    }
    #expect(with.entries.count == without.entries.count)
    #expect(zip(with.nodes, without.nodes).allSatisfy { $0.log == $1.log })
    #expect(without.record.digestCheckpoints.isEmpty)
  }

  @Test("A running digest covers the events so far")
  func marks() {
    let long = Self.reference
    let short = Self.busy { $0.eventLimit = 4_096 }
    #expect(long.record.digestCheckpoints.count == Int(long.record.events / 4_096))
    #expect(short.record.digestCheckpoints == Array(long.record.digestCheckpoints.prefix(1)))
  }

  @Test("A difference in the final state alone changes the digest")
  func states() {
    let run = { (count: Int) in
      simulate([ToyNode([.start: [.choose(count)]])]).record
    }
    // The runs differ only in the random choice that the node stores.
    let records = (1...6).map { run($0 * 1_000_000) }
    #expect(Set(records.map(\.traceDigest)).count == 6)
    #expect(Set(records.map(\.shapeDigest)).count == 1)
  }

  @Test("Every event's time, nodes, kind, view, length, slot and payload reach a digest")
  func fields() {
    let run = { (number: UInt64, filler: Int, to: Int, at: UInt64) in
      simulate([
        ToyNode([.start: [.set(0, after: at)], .timer(0): [.sendBytes(number, filler, to: to)]]),
        ToyNode(), ToyNode(),
      ]).record
    }
    let records = [
      run(2, 0, 1, 5), run(4, 0, 1, 5), run(3, 0, 1, 5), run(2, 1, 1, 5), run(2, 0, 2, 5),
      run(2, 0, 1, 6), run(258, 0, 1, 5),
    ]
    #expect(Set(records.map(\.traceDigest)).count == records.count)
    #expect(Set(records.map(\.shapeDigest)).count == records.count)
  }
}
