import NocturneClassics
import NocturneKit
import NocturneSimulation

/// Benchmarks of the simulator, with nodes that do almost no work.
enum SimulatorBenchmarks {
  static let rows: [Benchmark] = phold + unsigned + signed + [idle, seedSweep]

  /// The overhead of monitors and of the Byzantine wrapper, compared with runs without them.
  static let overheadRows: [Benchmark] =
    [4, 16, 64].map { replicas in
      Benchmark(
        name: "monitors-three-phase-\(replicas)", unit: "message",
        baseline: .kernel("no monitors") { measureThreePhase(replicas: replicas, properties: []) },
        run: { measureThreePhase(replicas: replicas) })
    } + [
      Benchmark(
        name: "byzantine-three-phase-4", unit: "message", gateMilli: 900,
        baseline: .kernel("bare nodes") { measureThreePhase(replicas: 4) },
        run: { measureThreePhase(replicas: 4, hasByzantineNode: true) })
    ]

  private static let phold = [1_024, 16_384, 131_072].map { population in
    Benchmark(
      name: "engine-phold-\(population)", unit: "event", gateMilli: 400,
      baseline: Phold.baseline(population: population),
      run: { measurePhold(population: population) })
  }

  private static let unsigned = [4, 16, 64].map { replicas in
    let peer = ProgramBaseline(
      program: "pbft", arguments: ["\(replicas)", "2000000", "unsigned"], name: "C++ with digest")
    return Benchmark(
      name: "three-phase-\(replicas)", unit: "message", gateMilli: 400, baseline: .program(peer),
      run: { measureThreePhase(replicas: replicas) })
  }

  /// No minimum ratio is required for 64 replicas.
  private static let signed = [4, 16, 64].map { replicas in
    let peer = ProgramBaseline(
      program: "pbft", arguments: ["\(replicas)", "60000", "signed"], name: "C++ memoised")
    return Benchmark(
      name: "three-phase-signed-\(replicas)", unit: "message", gateMilli: replicas > 16 ? nil : 870,
      baseline: .program(peer), run: { measureThreePhase(replicas: replicas, isSigned: true) })
  }

  /// Four nodes that only set timers.
  private static let idle = Benchmark.rate("idle-4", unit: "virtual second", atLeast: 5_800) {
    let simulator = makeIdleSimulator(nodes: 4, duration: .seconds(20_000), seed: 1)
    let clock = CPUStopwatch()
    _ = simulator.run()
    return clock.ratePerSecond(of: 20_000)
  }

  /// Runs of a single timer event.
  private static let seedSweep = Benchmark.rate("sweep-1000", unit: "run", atLeast: 200) {
    let clock = CPUStopwatch()
    for seed: UInt64 in 0..<1_000 {
      let simulator = makeIdleSimulator(nodes: 1, duration: Idle.interval, seed: seed)
      _ = simulator.finish(simulator.run())
    }
    return clock.ratePerSecond(of: 1_000)
  }

  private static func makeIdleSimulator(nodes: Int, duration: Ticks, seed: UInt64) -> Simulator {
    var plan = SimulationPlan(seed: seed)
    plan.duration = duration
    return Simulator(
      Idle.makeCluster(nodes: nodes), cryptographer: CryptoProvider(mode: .ideal, seed: seed),
      plan: plan, properties: [])
  }

  /// Returns picoseconds per event of the PHOLD benchmark, with `population` messages in flight.
  private static func measurePhold(population: Int) -> UInt64 {
    var plan = SimulationPlan(seed: 1)
    var link = LinkProfile(delay: .constantDelay(Ticks(100_000)))
    link.jitter = valueOrTrap { try Sampler.exponential(mean: 1_000_000) }
    plan.profiles = [link]
    plan.computesDigest = false
    plan.eventLimit = Phold.events
    return Simulator(
      Phold.makeCluster(population: population),
      cryptographer: CryptoProvider(mode: .ideal, seed: 1), plan: plan, properties: []
    ).picoseconds(per: Phold.events)
  }

  /// Returns picoseconds per message for the workload of `pbft.cpp`: lognormal delays with medians
  /// of 10 to 30 ms, and 1 % loss.
  ///
  /// `hasByzantineNode` gives one node a behaviour that never starts.
  private static func measureThreePhase(
    replicas: Int, isSigned: Bool = false, hasByzantineNode: Bool = false,
    properties: [Property<ThreePhaseFact>] = ThreePhase.properties
  ) -> UInt64 {
    let messages: UInt64 = isSigned ? 60_000 : 2_000_000
    var plan = SimulationPlan(seed: 1)
    var medians = RandomStream(seed: 1, name: "median", index: 0)
    plan.profiles = (0..<replicas * replicas).map { _ in
      let median = 10_000 + medians.randomBelow(20_000)
      return LinkProfile(
        delay: valueOrTrap { try .lognormal(median: median, sigmaMillionths: 400_000) },
        loss: Probability(partsPerBillion: 10_000_000) ?? .never)
    }
    plan.profile = { Int($0.index) * replicas + Int($1.index) }
    plan.eventLimit = messages
    let cryptographer = CryptoProvider(mode: isSigned ? .memo : .ideal, seed: 1)
    let configuration = ThreePhase.Configuration(replicas: replicas, isSigned: isSigned)
    let cluster = ThreePhase.makeCluster(configuration, cryptographer)
    guard hasByzantineNode else {
      return Simulator(cluster, cryptographer: cryptographer, plan: plan, properties: properties)
        .picoseconds(per: messages)
    }
    let wrappedNodes = cluster.map { id, node in
      NocturneFaults.ByzantineWrapper(
        node,
        behaviours: id == NodeID(0)
          ? [Behaviour(.amnesia, number: BehaviourSet(0), from: .never)] : [])
    }
    return Simulator(wrappedNodes, cryptographer: cryptographer, plan: plan, properties: properties)
      .picoseconds(per: messages)
  }
}

extension Simulator {
  /// Runs the simulation, and returns its CPU time per item.
  fileprivate func picoseconds(per items: UInt64) -> UInt64 {
    let clock = CPUStopwatch()
    _ = run()
    return clock.picoseconds(per: items)
  }
}
