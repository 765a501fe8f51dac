import NocturneCatalog
import NocturneKit
import NocturneHost
import NocturneModelChecking
import NocturneOutcomes

/// Benchmarks of the model checker: against SPIN, and two workers against one.
enum ModelBenchmarks {
  static let rows = [
    Benchmark(
      name: "check-two-phase-commit-7", unit: "distinct state", gateMilli: 2_000,
      baseline: .spin(commitBaseline),
      run: {
        measureCheck("two-phase-commit", "fair", 7, property: "Consistent", states: commitStates)
      }),
    Benchmark(
      name: "check-atomic-commit-7", unit: "distinct state", gateMilli: 2_000,
      baseline: .spin(commitBaseline),
      run: {
        measureCheck("atomic-commit", "set", 7, 0, property: "Consistent", states: commitStates)
      }),
    Benchmark(
      name: "check-philosophers-12", unit: "state under weak fairness", gateMilli: 1_000,
      baseline: .spin(
        SpinBaseline(
          model: SpinModel.philosophers(count: 12), defines: ["-DNFAIR=4", "-DMEMLIM=4096"],
          arguments: ["-a", "-f", "-m100000", "-w20"], expectedOutput: "errors: 0",
          items: philosopherStates)),
      run: {
        measureCheck(
          "philosophers", "weak", 12, property: "SomebodyEats", states: philosopherStates)
      }),
    // Two workers may take 1.15 times the CPU time of one.
    Benchmark(
      name: "check-two-workers", unit: "distinct state", gateMilli: 870,
      baseline: .kernel("one worker", { measureTwoPhaseCommit(workers: 1) }),
      run: { measureTwoPhaseCommit(workers: 2) }),
  ]

  /// Returns picoseconds per state for two-phase commit with nine managers.
  private static func measureTwoPhaseCommit(workers: Int) -> UInt64 {
    measureCheck(
      "two-phase-commit", "fair", 9, property: "Consistent", states: 10_340_352,
      workers: workers)
  }

  /// SPIN on two-phase commit with seven managers.
  private static let commitBaseline = SpinBaseline(
    model: SpinModel.twoPhaseCommit(managers: 7),
    defines: ["-DSAFETY", "-DNOREDUCE", "-DMEMLIM=4096"],
    arguments: ["-m100000", "-w22"], expectedOutput: "\(commitStates) states, stored",
    items: commitStates)
  /// The number of reachable states of two-phase commit with seven managers.
  private static let commitStates: UInt64 = 296_448
  /// The state count for twelve philosophers. Our time and SPIN's are both divided by it.
  private static let philosopherStates: UInt64 = 33_461

  /// Checks one property exhaustively, and returns picoseconds per state.
  private static func measureCheck(
    _ name: String, _ variant: String, _ size: Int..., property: String, states: UInt64,
    workers: Int = 1
  ) -> UInt64 {
    guard let entry = Models.all[named: name] else {
      preconditionFailure("there is no model \(name)")
    }
    var request = ModelCheckRequest(
      variant: variant, bounds: size, properties: [property],
      walks: RandomWalks(seed: .standard, walks: 0, steps: 0))
    if workers > 1 { request.options.workers = ThreadPool(count: workers) }
    let clock = CPUStopwatch()
    let record = try? entry.run(request)
    let figure = clock.picoseconds(per: states)
    precondition(
      record?.counts.distinct == Int(states) && record?.properties[0].verdict == .holds,
      "\(name) has other states")
    return figure
  }
}
