import NocturneClients
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
@testable import NocturneLedger
@testable import NocturnePBFT
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("State transfer and log compaction")
struct StateTransferTests {
  static func configuration(commands: UInt64, retention: UInt32 = 0) -> LedgerConfiguration {
    var configuration = ViewChangeTests.configuration(
      replicas: 4, commands: commands, outstanding: 4, think: .milliseconds(20))
    configuration.retention = retention
    return configuration
  }

  @Test("A replica that missed more than a window installs a snapshot and backfills")
  func lagging() throws {
    let commands = TestScale.count(300, quick: 60)
    let run = try ClusterRun(Self.configuration(commands: UInt64(commands)))
    run.isolate(3..<4, from: TestScale.count(1_000, quick: 200), until: 9_000)
    try run.complete(commands)
    #expect(run.deliveries("STATE") > 0)
    #expect(run.record.ending == .quiet)
  }

  /// The parts of a state transfer.
  enum Phase: CaseIterable { case storingSnapshot, backfilling }

  private static let commands: UInt64 = TestScale.count(120, quick: 48)

  /// Makes a run in which replica 3 lags, and reports its phase after each of its steps.
  private func laggingRun(seed: UInt64, observe: @escaping (Phase?, Ticks) -> Void) throws
    -> ClusterRun
  {
    let run = try ClusterRun(Self.configuration(commands: Self.commands), seed: seed, delay: 1...10)
    run.isolate(3..<4, from: 300, until: 4_000)
    run.didStep = { node, id, now in
      guard id.index == 3, let replica = node.replica else { return }
      let hasGap = replica.xavier.firstSlotOfGap != nil
      observe(
        replica.xavier.snapshots.incoming != nil ? .storingSnapshot : hasGap ? .backfilling : nil,
        now)
    }
    return run
  }

  @Test(
    "A crash in the middle of a transfer loses nothing",
    arguments: TestScale.sample([0, 1] as [UInt64], quick: 1),
    Phase.allCases)
  func crashing(seed: UInt64, phase: Phase) throws {
    // A run without crashes shows when the phase begins.
    var begin: Ticks?
    try laggingRun(seed: seed) { if $0 == phase, begin == nil { begin = $1 } }.finish()
    let first = try #require(begin) + Ticks(1)
    var interrupted: Phase?
    let run = try laggingRun(seed: seed) { if $1 < first { interrupted = $0 } }
    // The later crashes hit the transfers that follow.
    for round in 0..<UInt64(8) {
      let time = first + .milliseconds(round * 150)
      run.plan.faults.crashes.append(Crash(NodeID(3), at: time, restart: time + .milliseconds(30)))
    }
    try run.complete(Int(Self.commands))
    #expect(interrupted == phase)
  }

  @Test("With a retention, memory and stores stay small, and restarts and transfers still work")
  func retention() throws {
    let commands: UInt64 = TestScale.count(600, quick: 120)
    let run = try ClusterRun(Self.configuration(commands: commands, retention: 2), delay: 1...1)
    // Each fault comes after the same share of the commands, whatever their number.
    run.isolate(3..<4, from: commands * 5 / 3, until: commands * 10 / 3)
    run.crash(0, at: commands * 5, restart: commands * 5 + 500)
    run.crash(2, at: commands * 25 / 3, restart: commands * 25 / 3 + 300)
    var largest = 0
    run.admits = { [unowned run] _, node, context in
      largest = max(largest, run.written[Int(context.me.index)].count)
      if context.choose(TestScale.count(300, quick: 1_500)) == 0 {
        #expect((try? LedgerNode(canonicalBytes: node.canonicalBytes)) == node)
      }
      return true
    }
    try run.finish()
    #expect(run.count("shownFinal") == commands)
    // Compacted slots count as durable, because a snapshot covers them.
    #expect(run.verdict("Durability") == .holds)
    // Two retentions of four slots each, a window of 16 with two votes a slot and some in between.
    #expect(largest < 150, "\(largest) records")
    #expect(run.deliveries("STATE") > 0)
  }

  /// The checkpoint after the next snapshot's is stable long before that snapshot is durable.
  func slowSnapshots(retention: UInt32) throws {
    var configuration = Self.configuration(commands: 700, retention: retention)
    configuration.parameters.batchLimit = 1
    configuration.workload.arrivals = .closed(outstanding: 16, think: .zero, commands: 700)
    let run = try ClusterRun(configuration, delay: 1...1, wal: 1)
    try run.complete(700)
    #expect(run.written.allSatisfy { $0.count < 200 })
    var last: [UInt64] = [0, 0, 0, 0]
    for case (.snapshot(let replica, let slot, _), _) in run.facts { last[Int(replica)] = slot }
    #expect(last.allSatisfy { $0 > 660 }, "snapshots \(last) of 700 slots")
  }
}
