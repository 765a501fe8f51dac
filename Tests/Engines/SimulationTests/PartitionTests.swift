import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import Testing

@Suite("Partitions")
struct PartitionTests {
  static let instants = Array(stride(from: UInt64(0), to: 400, by: 5))

  /// Returns the send times of the messages that get through, from node 0 to node 1 and back.
  static func passing(_ partitions: [Partition]) -> (
    forth: [UInt64], back: [UInt64], outcome: Outcome<ToyNode>
  ) {
    let outcome = simulate([
      .beacon(at: instants, to: 1), .beacon(at: instants, to: 0), ToyNode(),
    ]) { $0.faults.partitions = partitions }
    return (outcome.nodes[1].received, outcome.nodes[0].received, outcome)
  }

  static func outside(_ closed: Range<UInt64>...) -> [UInt64] {
    instants.filter { instant in !closed.contains { $0.contains(instant) } }
  }

  static let sides = [NodeSet(0), NodeSet(1)]

  @Test("A symmetric partition drops the messages sent during it, in both directions")
  func symmetric() {
    let partition = Partition(.symmetric, sides: Self.sides, from: Ticks(100), until: Ticks(200))
    let (forth, back, outcome) = Self.passing([partition])
    // The message sent at 95 is already in flight when the partition begins, and arrives at 105.
    #expect(forth == Self.outside(100..<200))
    #expect(back == forth)
    #expect(outcome.record.messages.dropped == 40)
    #expect(outcome.fault(.partition) == FaultCount(1, 1, 1))
    #expect(outcome.inFlight == 0)
    #expect(
      outcome.lines.contains("100 network: cut") && outcome.lines.contains("200 network: heal"))
  }

  @Test("A one-way partition leaves the other direction open")
  func oneWay() {
    let partition = Partition(.oneWay, sides: Self.sides, from: Ticks(100), until: Ticks(200))
    let (forth, back, _) = Self.passing([partition])
    #expect(forth == Self.outside(100..<200))
    #expect(back == Self.instants)
  }

  @Test("A flapping partition alternates until its end")
  func flapping() {
    let partition = Partition(
      .flapping(closed: Ticks(20), open: Ticks(30)), sides: Self.sides, from: Ticks(100),
      until: Ticks(210))
    let (forth, back, outcome) = Self.passing([partition])
    #expect(forth == Self.outside(100..<120, 150..<170, 200..<210))
    #expect(back == forth)
    #expect(outcome.fault(.partition) == FaultCount(3, 3, 3))
  }

  @Test("A permanent partition never heals")
  func permanent() {
    let partition = Partition(.symmetric, sides: Self.sides, from: Ticks(100), until: .never)
    let (forth, back, _) = Self.passing([partition])
    #expect(forth == Self.outside(100..<1_000))
    #expect(back == forth)
    let long = Partition(
      .flapping(closed: .never, open: Ticks(1)), sides: Self.sides, from: Ticks(100), until: .never)
    #expect(Self.passing([long]).forth == forth)
  }

  @Test("Overlapping partitions block a link until the last heals")
  func overlapping() {
    let partitions = [
      Partition(.symmetric, sides: Self.sides, from: Ticks(100), until: Ticks(200)),
      Partition(.oneWay, sides: Self.sides, from: Ticks(150), until: Ticks(250)),
    ]
    let (forth, back, outcome) = Self.passing(partitions)
    #expect(forth == Self.outside(100..<250))
    #expect(back == Self.outside(100..<200))
    #expect(outcome.fault(.partition) == FaultCount(2, 2, 2))
  }

  @Test("A partition that drops no message is injected, but not effective")
  func ineffective() {
    let partitions = [
      Partition(.symmetric, sides: [NodeSet(0), NodeSet(2)], from: Ticks(100), until: Ticks(200)),
      Partition(.symmetric, sides: Self.sides, from: Ticks(100), until: Ticks(100)),
      Partition(.symmetric, sides: Self.sides, from: Ticks(300), until: Ticks(200)),
      Partition(.symmetric, sides: Self.sides, from: .never, until: .never),
    ]
    let (forth, _, outcome) = Self.passing(partitions)
    #expect(forth == Self.instants)
    #expect(outcome.fault(.partition) == FaultCount(4, 3, 0))
  }

  @Test("Three sides are mutually unreachable, and a node on no side is unaffected")
  func threeSides() {
    let everyone = Array(0..<5)
    let node = ToyNode([.start: [.set(0, after: 1)], .timer(0): [.broadcast(7, to: everyone)]])
    let outcome = simulate(everyone.map { _ in node }) { plan in
      plan.faults.partitions = [
        Partition(
          .symmetric, sides: [NodeSet(0, 1), NodeSet(2), NodeSet(3)], from: .zero, until: .never)
      ]
    }
    let received = outcome.nodes.map { node in
      node.log.filter { $0.contains("from") }.map { $0.last }
    }
    #expect(
      received == [
        ["0", "1", "4"], ["0", "1", "4"], ["2", "4"], ["3", "4"], ["0", "1", "2", "3", "4"],
      ])
  }
}
