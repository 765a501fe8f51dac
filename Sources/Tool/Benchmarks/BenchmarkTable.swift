import Cryptography

/// All benchmarks, in the order of the report.
enum BenchmarkTable {
  static let all: [Benchmark] =
    queue + engine + exchange + signed + [idle, seedSweep] + LedgerBenchmarks.rows
    + CommandBenchmarks.rows + ScaleBenchmarks.rows
    + [AuditBenchmarks.quick, monitor] + ModelBenchmarks.rows + costs

  private static func pholdBaseline(_ population: Int) -> Benchmark.Baseline {
    .program(
      ProgramBaseline(
        program: "phold", arguments: ["\(population)", "2000000"], name: "C++ 4-ary heap"))
  }

  private static let queue: [Benchmark] = [1_024, 16_384].map { population in
    Benchmark(
      name: "queue-phold-\(population)", unit: "event", measure: .nanoseconds, gateMilli: 900,
      baseline: pholdBaseline(population),
      run: {
        var clock = CPUStopwatch()
        _ = EventQueueBenchmark.run(population: population, events: 2_000_000) {
          clock = CPUStopwatch()
        }
        return clock.picoseconds(per: 2_000_000)
      })
  }

  private static let engine: [Benchmark] = [1_024, 16_384, 131_072].map { population in
    Benchmark(
      name: "engine-phold-\(population)", unit: "event", measure: .nanoseconds, gateMilli: 400,
      baseline: pholdBaseline(population),
      run: { SimulatorBenchmarks.measurePhold(population: population, events: 2_000_000) })
  }

  private static let exchange: [Benchmark] = [4, 16, 64].map { replicas in
    Benchmark(
      name: "three-phase-\(replicas)", unit: "message", measure: .nanoseconds, gateMilli: 400,
      baseline: .program(
        ProgramBaseline(
          program: "pbft", arguments: ["\(replicas)", "2000000", "unsigned"],
          name: "C++ with digest")),
      run: {
        SimulatorBenchmarks.measureThreePhase(replicas: replicas, messages: 2_000_000, mode: nil)
      })
  }

  private static let signed: [Benchmark] = [4, 16, 64].map { replicas in
    Benchmark(
      name: "three-phase-signed-\(replicas)", unit: "message", measure: .nanoseconds,
      // No minimum ratio is required for 64 replicas.
      gateMilli: replicas > 16 ? nil : 870,
      baseline: .program(
        ProgramBaseline(
          program: "pbft", arguments: ["\(replicas)", "60000", "signed"],
          name: "C++ memoised")),
      run: {
        SimulatorBenchmarks.measureThreePhase(replicas: replicas, messages: 60_000, mode: .memo)
      })
  }

  private static let idle = Benchmark(
    name: "idle-4", unit: "virtual second", measure: .perSecond(limit: 5_800), gateMilli: 1_000,
    run: { SimulatorBenchmarks.measureIdleCluster(seconds: 20_000) })

  private static let seedSweep = Benchmark(
    name: "sweep-1000", unit: "run", measure: .perSecond(limit: 200), gateMilli: 1_000,
    run: { SimulatorBenchmarks.measureSeedSweep(runs: 1_000) })

  private static let monitor = Benchmark(
    name: "monitor-table", unit: "event", measure: .perSecond(limit: 200_000_000),
    gateMilli: 1_000, run: { MonitorBenchmarks.measureTransitionRate() })

  /// The overhead of monitors and of the Byzantine wrapper, compared with runs without them.
  private static let costs: [Benchmark] =
    [4, 16, 64].map { replicas in
      Benchmark(
        name: "monitors-three-phase-\(replicas)", unit: "message", measure: .nanoseconds,
        gateMilli: nil,
        baseline: .kernel(
          "no monitors",
          {
            SimulatorBenchmarks.measureThreePhase(
              replicas: replicas, messages: 2_000_000, mode: nil, isMonitored: false)
          }),
        run: {
          SimulatorBenchmarks.measureThreePhase(replicas: replicas, messages: 2_000_000, mode: nil)
        })
    } + [
      Benchmark(
        name: "byzantine-three-phase-4", unit: "message", measure: .nanoseconds, gateMilli: 900,
        baseline: .kernel(
          "bare nodes",
          { SimulatorBenchmarks.measureThreePhase(replicas: 4, messages: 2_000_000, mode: nil) }),
        run: {
          SimulatorBenchmarks.measureThreePhase(
            replicas: 4, messages: 2_000_000, mode: nil, hasByzantineNode: true)
        })
    ]
}
