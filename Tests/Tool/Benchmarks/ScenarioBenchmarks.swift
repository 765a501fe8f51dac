import NocturneCatalog
import NocturneKit
import NocturneOutcomes
import NocturneRunner

/// Benchmarks that run scenarios, with ideal signatures and all properties checked.
enum ScenarioBenchmarks {
  static let ledgerRows: [Benchmark] = [
    .rate("idle-ledger-4", unit: "virtual second", atLeast: 5_800) {
      let clock = CPUStopwatch()
      _ = run(idle)
      return clock.ratePerSecond(of: 20_000)
    },
    .rate("sweep-ledger-1000", unit: "run", atLeast: 200) {
      let clock = CPUStopwatch()
      for seed: UInt64 in 1...1_000 { _ = run(singleCommand, seed: seed) }
      return clock.ratePerSecond(of: 1_000)
    },
    Benchmark(
      name: "monitors-ledger-4", unit: "event",
      baseline: .kernel("no monitors") { picosecondsPerEvent(of: busyUnmonitored) },
      run: { picosecondsPerEvent(of: busy) }),
  ]

  /// Thousands of nodes. Both sizes send about three million messages.
  static let scaleRows =
    rows(
      "flatnet", size: 4_096, large: flatnet(nodes: 4_096, intents: 6),
      small: flatnet(nodes: 64, intents: 384))
    + rows(
      "market", size: 1_024, large: market(workers: 1_024, seconds: 24),
      small: market(workers: 64, seconds: 369))

  /// Three rows: speed, the cost of a message relative to 64 nodes, and the process's peak memory.
  private static func rows(_ system: String, size: Int, large: ScenarioCase, small: ScenarioCase)
    -> [Benchmark]
  {
    [
      .rate("\(system)-\(size)", unit: "message", atLeast: 300_000) {
        1_000_000_000_000 / picosecondsPerMessage(of: large)
      },
      Benchmark(
        name: "\(system)-\(size)-growth", unit: "message", gateMilli: 334,
        baseline: .kernel("64 nodes") { picosecondsPerMessage(of: small) },
        run: { picosecondsPerMessage(of: large) }),
      .memory("\(system)-\(size)-memory", atMost: 1_000_000_000) {
        _ = picosecondsPerMessage(of: large)
      },
    ]
  }

  /// A mostly idle cluster that receives one command every ten seconds.
  private static let idle = loadScenario(
    """
    name: idle
    system: nocturne
    n: 4
    f: 1
    clients: {count: 1, load: {rate: 1/10s, commands: 2k}}
    links: {default: {delay: 5 ms}}
    duration: 20000 s
    """)

  /// The smallest scenario: one replica and one command.
  private static let singleCommand = loadScenario(
    """
    name: one
    system: nocturne
    n: 1
    f: 0
    clients: {count: 1, load: {rate: 1/s, commands: 1}}
    duration: 1 s
    """)

  /// A cluster under heavy load, with batches of up to 64 commands.
  private static let busyText =
    """
    name: busy
    system: nocturne
    n: 4
    f: 1
    clients: {count: 8, load: {pattern: poisson, rate: 100/s, commands: 1k}}
    links: {default: {delay: {uniform: [4 ms, 6 ms]}}}
    duration: 20 s
    """

  private static let busy = loadScenario(busyText)
  private static let busyUnmonitored = loadScenario(busyText + "\nproperties: []")

  /// Sixteen origins flood a random graph of degree 8, and a committee of four makes the cuts.
  private static func flatnet(nodes: Int, intents: Int) -> ScenarioCase {
    loadScenario(
      """
      name: flatnet
      system: flatnet
      n: \(nodes)
      f: 1
      topology: {kind: regular, degree: 8}
      parameters: {origins: nodes 48..63, targets: nodes 32..35, intents: \(intents), every: 200 ms, summary: 1 s}
      links: {default: {delay: {uniform: [4 ms, 6 ms]}}}
      duration: \(intents * 200 + 500) ms
      """)
  }

  /// One router and 14 relays. Each worker runs six tasks a second, and 5 % are audited.
  private static func market(workers: Int, seconds: Int) -> ScenarioCase {
    loadScenario(
      """
      name: market
      system: compute-market
      parameters: {workers: \(workers), relays: 14, audit: 5 %, highestCost: 200k}
      clients: {count: \(workers / 8), lanes: 32, load: {pattern: poisson, rate: 48/s, rest: 1 s}}
      links: {default: {delay: {uniform: [4 ms, 6 ms]}}}
      duration: \(seconds) s
      """)
  }

  /// Loads the first case of a scenario, which must be valid.
  private static func loadScenario(_ text: String) -> ScenarioCase {
    let file = ScenarioFile.load(
      SourceText(name: "benchmark", bytes: Array(text.utf8)), overrides: [],
      systems: Systems.all.schemas)
    guard let only = file.cases.first else {
      preconditionFailure("a benchmark's scenario is wrong: \(file.diagnostics.rendered)")
    }
    return only
  }

  private static func run(_ scenarioCase: ScenarioCase, seed: UInt64 = 1) -> RunRecord? {
    let name = scenarioCase.scenario.system
    guard let system = Systems.all[named: name] else { preconditionFailure("no system '\(name)'") }
    let request = RunRequest(seed: seed, crypto: .ideal)
    return valueOrTrap { try system.run(scenarioCase.scenario, request) }.record
  }

  private static func picosecondsPerEvent(of scenarioCase: ScenarioCase) -> UInt64 {
    let clock = CPUStopwatch()
    return clock.picoseconds(per: run(scenarioCase)?.events ?? 0)
  }

  /// Includes the time to build the cluster. A run that fails a property is no measurement.
  private static func picosecondsPerMessage(of scenarioCase: ScenarioCase) -> UInt64 {
    let clock = CPUStopwatch()
    guard let record = run(scenarioCase),
      record.properties.allSatisfy({ [.holds, .vacuous].contains($0.result.verdict) })
    else { preconditionFailure("the benchmark '\(scenarioCase.scenario.name)' fails a property") }
    return max(1, clock.picoseconds(per: record.measured.messages.sent))
  }
}
