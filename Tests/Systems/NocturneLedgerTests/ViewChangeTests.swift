import NocturneClients
import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneLedger
import NocturneOutcomes
import NocturneTestScale
import Testing

/// Clusters whose primaries fail.
@Suite("View changes")
struct ViewChangeTests {
  static func configuration(
    replicas: Int, commands: UInt64, outstanding: UInt16 = 2, think: Ticks = .milliseconds(20)
  ) -> LedgerConfiguration {
    var configuration = NormalCaseTests.configuration(replicas: replicas, commands: commands)
    configuration.workload.arrivals = .closed(
      outstanding: outstanding, think: think, commands: commands)
    configuration.parameters.window = 16
    configuration.parameters.checkpointInterval = 4
    return configuration
  }

  @Test(
    "Commands come through when the primaries of the first views are dead",
    arguments: [(4, 1), (7, 1), (7, 2)])
  func deadPrimaries(replicas: Int, dead: Int) throws {
    let commands = TestScale.count(60, quick: 4)
    let run = try ClusterRun(Self.configuration(replicas: replicas, commands: UInt64(commands)))
    for node in 0..<dead { run.crash(node, at: 0) }
    try run.complete(commands, from: dead)
    // A retry, the request's timeout, that of the second view (twice as long), and the rest.
    let limit: Int = 400 + 500 + (dead - 1) * 2_000 + 200
    #expect(run.count("shownFinal", before: UInt64(limit)) > 0)
  }

  @Test(
    "A primary that dies in the middle of its work loses nothing",
    arguments: 0..<TestScale.count(UInt64(2), quick: 1))
  func dyingPrimary(seed: UInt64) throws {
    let commands = TestScale.count(120, quick: 40)
    let replicas = seed % 2 == 0 ? 4 : 7
    let run = try ClusterRun(
      Self.configuration(replicas: replicas, commands: UInt64(commands), outstanding: 4), seed: seed
    )
    run.crash(0, at: 300 + seed * 2, restart: 20_000)
    try run.complete(commands)
  }

  @Test("A partitioned primary is replaced, and catches up afterwards")
  func partitionedPrimary() throws {
    // Fewer commands come more slowly, so that they still outlast the partition.
    let commands: UInt64 = TestScale.count(300, quick: 40)
    let run = try ClusterRun(
      Self.configuration(replicas: 4, commands: commands, think: .milliseconds(30_000 / commands)))
    run.isolate(0..<1, from: 2_000, until: 12_000)
    try run.complete(Int(commands))
    #expect(run.count("shownFinal", before: 11_900) > commands / 3)
    #expect(run.record.ending == .quiet)
  }

  @Test(
    "Losses and crashes of all kinds delay commands and break nothing",
    arguments: TestScale.sample([0, 2] as [UInt64], quick: 1))
  func chaos(seed: UInt64) throws {
    let commands = TestScale.count(80, quick: 40)
    let replicas = seed % 3 == 2 ? 7 : 4
    let run = try ClusterRun(
      Self.configuration(replicas: replicas, commands: UInt64(commands), outstanding: 4),
      seed: seed,
      delay: 0...20)
    try run.lose(oneIn: 5, until: 30_000)
    var stream = RandomStream(seed: seed, name: "crashes", index: 0)
    for round in 0..<TestScale.count(UInt64(8), quick: 4) {
      let time = round * 2_000 + stream.randomBelow(1_000)
      run.crash(
        Int(stream.randomBelow(UInt64(replicas))), at: time,
        restart: time + 1 + stream.randomBelow(1_500))
    }
    try run.complete(commands)
  }
}
