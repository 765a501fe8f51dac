import Classics
package import NocturneKit
import Simulation

/// Benchmarks of the simulator, with nodes that do almost no work.
package enum SimulatorBenchmarks {
  /// Returns virtual seconds per CPU second, for four nodes that only set timers.
  package static func measureIdleCluster(seconds: UInt64) -> UInt64 {
    var plan = SimulationPlan(seed: 1)
    plan.duration = .seconds(seconds)
    let simulator = Simulator(
      Idle.makeCluster(nodes: 4), cryptographer: CryptoProvider(mode: .ideal, seed: 1), plan: plan,
      properties: [])
    let clock = CPUStopwatch()
    _ = simulator.run()
    return clock.ratePerSecond(of: seconds)
  }

  /// Returns runs per CPU second, for runs of a single timer event.
  package static func measureSeedSweep(runs: UInt64) -> UInt64 {
    let clock = CPUStopwatch()
    for seed in 0..<runs {
      var plan = SimulationPlan(seed: seed)
      plan.duration = Idle.interval
      let simulator = Simulator(
        Idle.makeCluster(nodes: 1), cryptographer: CryptoProvider(mode: .ideal, seed: seed),
        plan: plan, properties: [])
      _ = simulator.finish(simulator.run())
    }
    return clock.ratePerSecond(of: runs)
  }

  /// Returns picoseconds per event of the PHOLD benchmark, with `population` messages in flight.
  package static func measurePhold(population: Int, events: UInt64) -> UInt64 {
    var plan = SimulationPlan(seed: 1)
    var link = LinkProfile(delay: .constantDelay(Ticks(100_000)))
    link.jitter = requireValidSampler { () throws(SamplerError) in try .exponential(mean: 1_000_000)
    }
    plan.profiles = [link]
    plan.computesDigest = false
    plan.eventLimit = events
    let simulator = Simulator(
      Phold.makeCluster(population: population),
      cryptographer: CryptoProvider(mode: .ideal, seed: 1), plan: plan, properties: [])
    let clock = CPUStopwatch()
    _ = simulator.run()
    return clock.picoseconds(per: events)
  }

  /// Returns picoseconds per message for the workload of `pbft.cpp`: lognormal delays with medians
  /// of 10 to 30 ms, and 1 % loss.
  ///
  /// A nil `mode` disables signatures. `hasByzantineNode` gives one node a behaviour that never
  /// starts.
  package static func measureThreePhase(
    replicas: Int, messages: UInt64, mode: CryptoMode?,
    isMonitored: Bool = true, hasByzantineNode: Bool = false
  ) -> UInt64 {
    var plan = SimulationPlan(seed: 1)
    var medians = RandomStream(seed: 1, name: "median", index: 0)
    plan.profiles = (0..<replicas * replicas).map { _ in
      let median = 10_000 + medians.randomBelow(20_000)
      var link = LinkProfile(
        delay: requireValidSampler { () throws(SamplerError) in
          try .lognormal(median: median, sigmaMillionths: 400_000)
        })
      link.loss = Probability(partsPerBillion: 10_000_000) ?? .never
      return link
    }
    plan.profile = { Int($0.index) * replicas + Int($1.index) }
    plan.eventLimit = messages
    let cryptographer = CryptoProvider(mode: mode ?? .ideal, seed: 1)
    let configuration = ThreePhase.Configuration(replicas: replicas, isSigned: mode != nil)
    let cluster = ThreePhase.makeCluster(configuration, cryptographer)
    let properties = isMonitored ? ThreePhase.properties : []
    guard hasByzantineNode else {
      let simulator = Simulator(
        cluster, cryptographer: cryptographer, plan: plan, properties: properties)
      let clock = CPUStopwatch()
      _ = simulator.run()
      return clock.picoseconds(per: messages)
    }
    let wrappedNodes = cluster.map { id, node in
      Faults.ByzantineWrapper(
        node,
        behaviours: id == NodeID(0)
          ? [Behaviour(.amnesia, number: BehaviourSet(0), from: .never)] : [])
    }
    let simulator = Simulator(
      wrappedNodes, cryptographer: cryptographer, plan: plan, properties: properties)
    let clock = CPUStopwatch()
    _ = simulator.run()
    return clock.picoseconds(per: messages)
  }

  private static func requireValidSampler(_ make: () throws(SamplerError) -> Sampler) -> Sampler {
    do throws(SamplerError) {
      return try make()
    } catch {
      preconditionFailure("a benchmark's parameters are in range: \(error)")
    }
  }
}
