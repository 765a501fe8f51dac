import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Memory")
struct MemoryTests {
  /// In microseconds.
  private static let duration: UInt64 = TestScale.count(40_000, quick: 18_000)

  /// Reports 1 MB in the second quarter of the run, and 7 bytes of permanent history.
  private struct MemoryHungryMonitor: Monitor {
    private var bytes = 0

    var memory: MonitorMemoryUsage { MonitorMemoryUsage(window: bytes, history: 7) }

    mutating func observe(_ fact: ToyFact, _ change: FactChange, at moment: RunPosition)
      -> Violation?
    {
      bytes = moment.microseconds / (MemoryTests.duration / 4) == 1 ? 1_000_000 : 0
      return nil
    }

    func finalResult(end moment: RunPosition) -> MonitorResult { MonitorResult(.holds) }
  }

  /// Runs a node that emits a fact, and optionally writes a record, every microsecond.
  static func run(writes: Bool) -> RunRecord {
    let acts: [ToyNode.Act] = [.set(1, after: 1), .observe(.seen(1), .pulse)]
    let node = ToyNode([
      .start: [.set(1, after: 1)], .timer(1): acts + (writes ? [.write(1, to: 0)] : []),
    ])
    return simulate(
      [node], properties: [Property("Hoarder", "Keeps much.") { MemoryHungryMonitor() }]
    ) {
      $0.captured = 0..<0
      $0.duration = Ticks(duration)
    }.record
  }

  private static let withoutWrites = run(writes: false).memory

  @Test("Memory is reported per quarter of the run, and includes monitors")
  func quarters() {
    let memory = Self.withoutWrites
    #expect(memory.quarters[1] >= 1_000_000 && memory.peak == memory.quarters.max())
    #expect([0, 2, 3].allSatisfy { memory.quarters[$0] > 0 })
    #expect(memory.quarters[0] < 1_000_000)
    // The history also holds one running digest per 4,096 events.
    #expect(memory.history >= 7 + 8 * (Self.duration / 4_096))
  }

  @Test("Memory grows with the records of a store")
  func records() {
    let without = Self.withoutWrites
    let with = Self.run(writes: true).memory
    #expect(with.quarters[3] > with.quarters[2] && with.quarters[2] > with.quarters[0])
    #expect(with.quarters[3] > without.quarters[3] + Self.duration * 8)
    #expect(Self.run(writes: true).memory == with)
  }
}
