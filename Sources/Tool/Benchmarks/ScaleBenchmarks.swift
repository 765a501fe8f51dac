import Host
import NocturneKit
import Outcomes

/// Benchmarks of thousands of nodes, with ideal signatures and all properties checked.
enum ScaleBenchmarks {
  /// Both sizes send about three million messages.
  static let rows =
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
      Benchmark(
        name: "\(system)-\(size)", unit: "message", measure: .perSecond(limit: 300_000),
        gateMilli: 1_000, run: { 1_000_000_000_000 / picosecondsPerMessage(of: large) }),
      Benchmark(
        name: "\(system)-\(size)-growth", unit: "message", measure: .nanoseconds, gateMilli: 334,
        baseline: .kernel("64 nodes", { picosecondsPerMessage(of: small) }),
        run: { picosecondsPerMessage(of: large) }),
      Benchmark(
        name: "\(system)-\(size)-memory", unit: "process", measure: .bytes(limit: 1_000_000_000),
        gateMilli: 1_000,
        run: {
          _ = picosecondsPerMessage(of: large)
          return ProcessClock.peakBytes
        }),
    ]
  }

  /// Sixteen origins flood a random graph of degree 8, and a committee of four makes the cuts.
  private static func flatnet(nodes: Int, intents: Int) -> ScenarioCase {
    LedgerBenchmarks.loadScenario(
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
    LedgerBenchmarks.loadScenario(
      """
      name: market
      system: compute-market
      parameters: {workers: \(workers), relays: 14, audit: 5 %, highestCost: 200k}
      clients: {count: \(workers / 8), lanes: 32, load: {pattern: poisson, rate: 48/s, rest: 1 s}}
      links: {default: {delay: {uniform: [4 ms, 6 ms]}}}
      duration: \(seconds) s
      """)
  }

  /// Includes the time to build the cluster. A run that fails a property is no measurement.
  private static func picosecondsPerMessage(of scenarioCase: ScenarioCase) -> UInt64 {
    let clock = CPUStopwatch()
    guard let record = LedgerBenchmarks.run(scenarioCase, seed: 1),
      record.properties.allSatisfy({ [.holds, .vacuous].contains($0.result.verdict) })
    else { preconditionFailure("the benchmark '\(scenarioCase.scenario.name)' fails a property") }
    return max(1, clock.picoseconds(per: record.measured.messages.sent))
  }
}
