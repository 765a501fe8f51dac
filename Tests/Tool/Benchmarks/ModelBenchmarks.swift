import NocturneCatalog
import NocturneKit
import NocturneHost
import NocturneModelChecking
import NocturneOutcomes

/// Benchmarks of the model checker against SPIN.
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
  ]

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
    _ name: String, _ variant: String, _ size: Int..., property: String, states: UInt64
  ) -> UInt64 {
    guard let entry = Models.all[named: name] else {
      preconditionFailure("there is no model \(name)")
    }
    let request = ModelCheckRequest(
      variant: variant, bounds: size, properties: [property],
      walks: RandomWalks(seed: .standard, walks: 0, steps: 0))
    let clock = CPUStopwatch()
    let record = try? entry.run(request)
    let figure = clock.picoseconds(per: states)
    precondition(
      record?.counts.distinct == Int(states) && record?.properties[0].verdict == .holds,
      "\(name) has other states")
    return figure
  }
}
