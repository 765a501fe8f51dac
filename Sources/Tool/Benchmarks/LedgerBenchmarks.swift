import Catalog
import NocturneKit
import Diagnostics
import Outcomes
import Runner

/// Benchmarks that run scenarios of the ledger with all properties checked.
enum LedgerBenchmarks {
  static let rows: [Benchmark] = [
    Benchmark(
      name: "idle-ledger-4", unit: "virtual second", measure: .perSecond(limit: 5_800),
      gateMilli: 1_000,
      run: {
        let clock = CPUStopwatch()
        _ = countEvents(of: idle, seeds: 1...1)
        return clock.ratePerSecond(of: 20_000)
      }),
    Benchmark(
      name: "sweep-ledger-1000", unit: "run", measure: .perSecond(limit: 200), gateMilli: 1_000,
      run: {
        let clock = CPUStopwatch()
        _ = countEvents(of: singleCommand, seeds: 1...1_000)
        return clock.ratePerSecond(of: 1_000)
      }),
    Benchmark(
      name: "monitors-ledger-4", unit: "event", measure: .nanoseconds, gateMilli: nil,
      baseline: .kernel("no monitors", { picosecondsPerEvent(of: busyUnmonitored) }),
      run: { picosecondsPerEvent(of: busy) }),
  ]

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

  /// Loads the first case of a scenario, which must be valid.
  static func loadScenario(_ text: String) -> ScenarioCase {
    let file = ScenarioFile.load(
      SourceText(name: "benchmark", bytes: Array(text.utf8)), overrides: [],
      systems: Systems.all.schemas)
    guard let only = file.cases.first else {
      preconditionFailure("a benchmark's scenario is wrong: \(file.diagnostics.rendered)")
    }
    return only
  }

  /// Runs the seeds and returns their total number of events.
  private static func countEvents(
    of scenarioCase: ScenarioCase, seeds: ClosedRange<UInt64>
  ) -> UInt64 {
    seeds.reduce(0) { $0 + (run(scenarioCase, seed: $1)?.events ?? 0) }
  }

  /// Runs one seed with ideal signatures.
  static func run(_ scenarioCase: ScenarioCase, seed: UInt64) -> RunRecord? {
    guard let system = Systems.all[named: scenarioCase.scenario.system]
    else {
      preconditionFailure("no system '\(scenarioCase.scenario.system)'")
    }
    do throws(SeedFailure) {
      let run = SeedRunner(system: system, scenarioCase: scenarioCase, replay: "bench")
      return try run.runUnlessKnownToTrap(request: RunRequest(seed: seed, crypto: .ideal))?.record
    } catch {
      preconditionFailure("a benchmark's scenario cannot run: \(error)")
    }
  }

  private static func picosecondsPerEvent(of scenarioCase: ScenarioCase) -> UInt64 {
    let clock = CPUStopwatch()
    let events = countEvents(of: scenarioCase, seeds: 1...1)
    return clock.picoseconds(per: events)
  }
}
