import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneScenarios
import NocturneSimulation

extension SimulationPlan {
  /// Converts a validated scenario to the simulator's plan.
  ///
  /// - Parameter due: The timer that signals a client's next request under an open load.
  /// - Parameter stores: The names of the cluster's stores, indexed by `StoreID`.
  package init(_ scenario: Scenario, seed: UInt64, due: (any Labelled)?, stores: [String]) {
    self.init(seed: seed)
    let table = LinkProfileTable(scenario)
    profiles = table.profiles
    bandwidth = scenario.bandwidth
    profile = { table.profileIndex(from: $0, to: $1) }
    let storeProfiles = stores.map { name in
      scenario.stores.first { $0.name == name }?.value.profile ?? StoreProfile()
    }
    self.stores = { _, store in storeProfiles[Int(store.index)] }
    configureProcessors(scenario)
    connectedNodes = scenario.nodesExceptClients
    operatorRequests = scenario.operatorRequests
    faults = scenario.faultPlan
    hasReliableLinks = scenario.faultModel.links == .reliable
    faults.stores = Self.storeFaults(scenario, stores: stores)
    if scenario.gst != .never {
      synchrony = PartialSynchrony(from: scenario.gst, bound: scenario.delta)
    }
    livenessPhase = scenario.liveness.map { phase in
      let others = NodeSet((0..<scenario.nodeCount).map(NodeID.init)).subtracting(
        scenario.serverNodes)
      return LivenessPhase(
        core: phase.core,
        clients: others.subtracting(scenario.byzantineNodes).subtracting(faults.byzantine),
        at: phase.after ?? .zero, within: phase.within, bound: scenario.delta)
    }
    livenessPhase?.staysDown = scenario.nodesThatStayDown
    livenessPhase?.leavesIfStopped = scenario.nodesThatStayDead
    duration = scenario.duration
    timeLimit = scenario.limits.virtualTime
    eventLimit = scenario.limits.events
    instantLimit = scenario.limits.eventsInOneInstant(nodes: scenario.nodeCount)
    memoryLimit = scenario.limits.memory
    settling.factor = scenario.settle
    settling.endOfFaults = scenario.endOfFaults
    schedule = Self.schedule(of: scenario, stores: stores)
    faultWindows = scenario.faultWindows
    configureClientLoad(scenario, due: due)
  }

  /// Plans the open-loop arrivals, and the measurement of all clients.
  private mutating func configureClientLoad(_ scenario: Scenario, due: (any Labelled)?) {
    let groups = scenario.activeClientGroups
    let clients = scenario.clientNodes
    if let due {
      loads = groups.flatMap { Self.openLoopLoadPlans(of: $0, scenario, seed: seed, due: due) }
    }
    measurement = MeasurementPlan(
      start: groups.map(\.load.start).min() ?? .zero, warmup: scenario.warmup,
      end: loads.isEmpty ? nil : scenario.loadEnd)
    stages = scenario.sendingStages
    measurement.clients = clients
    measurement.mixes = groups.map { ($0.nodes, $0.mix) }
    measurement.setParts(scenario.parts(around: faultWindows), duration: duration)
    measurement.closedLoads = groups.filter { $0.load.model == .closed }.map {
      ($0.nodes.subtracting(scenario.byzantineNodes), $0.load.commands ?? .max)
    }
    isLoadEndless = groups.contains {
      $0.load.commands == nil && $0.load.drainTime == nil
        && $0.load.start + ($0.load.curve?.length ?? .never) >= scenario.duration
    }
  }

  /// Sets the cores and costs of all nodes, and those of each class.
  private mutating func configureProcessors(_ scenario: Scenario) {
    let classes = scenario.classes.map(\.value)
    let coreCount = scenario.cores
    cores = { node in classes.first { $0.nodes.contains(node) }?.cores ?? coreCount }
    costs = Self.costModel(scenario.costs)
    for hardware in classes where !hardware.costs.isEmpty {
      let own = scenario.costs.map { cost in hardware.costs.first { $0.name == cost.name } ?? cost }
      costs.setCosts(Self.costModel(own), at: hardware.nodes)
    }
  }

  private static func costModel(_ costs: [Named<CPUTime>]) -> CostModel {
    do throws(CostNameError) {
      return try CostModel(costs.map { ($0.name, $0.value) })
    } catch {
      preconditionFailure("the schema names an operation that has no cost: \(error)")
    }
  }

  /// Renumbers the store faults from the schema's order of stores to the cluster's.
  private static func storeFaults(_ scenario: Scenario, stores: [String]) -> [StoreFault] {
    stores.enumerated().flatMap { position, name in
      scenario.faults(ofStore: name).map {
        var fault = $0
        fault.store = StoreID(UInt8(position))
        return fault
      }
    }
  }

  /// Renumbers the stores of the schedule in the same way.
  private static func schedule(of scenario: Scenario, stores: [String]) -> Schedule? {
    guard var schedule = scenario.schedule else { return nil }
    for index in schedule.steps.indices {
      guard case .stored(let node, let store, let nth) = schedule.steps[index].action else {
        continue
      }
      let position = stores.firstIndex(of: scenario.stores[Int(store.index)].name) ?? stores.count
      schedule.steps[index].action = .stored(node: node, store: StoreID(UInt8(position)), nth: nth)
    }
    return schedule
  }

  private static func openLoopLoadPlans(
    of group: ClientGroup, _ scenario: Scenario, seed: UInt64, due: any Labelled
  ) -> [LoadPlan] {
    let load = group.load
    guard load.model == .open else { return [] }
    if let eventTimes = load.eventTimes {
      return zip(group.nodes, eventTimes).map { client, times in
        LoadPlan(
          node: client, timer: due, arrivals: .listed(times),
          first: load.start + (times.first ?? .zero), count: UInt64(times.count))
      }
    }
    let arrivals: LoadPlan.Arrivals =
      switch load.pattern {
      case .constant: .steady(load.rate.count, per: load.rate.span)
      case .poisson: .poisson(load.rate.count, per: load.rate.span)
      case .burst: .bursts(of: UInt64(load.burst), load.rate.count, per: load.rate.span)
      }
    // Stagger the clients' first requests, unless a schedule decides when each client sends.
    let isSpread = scenario.schedule == nil && (!load.isInPhase || load.pattern == .poisson)
    let interval = isSpread ? load.rate.span.microseconds / load.rate.count : 0
    let gap =
      load.pattern == .poisson
      ? try? Sampler.exponential(mean: min(interval, Sampler.maxDuration)) : nil
    // Limit the start offset, so that a client's last command is still sent before the run ends.
    let gaps = load.commands.map { max($0 - 1, 0) / (load.pattern == .burst ? load.burst : 1) }
    let slack = gaps.map {
      scenario.duration - (load.drainTime ?? .zero) - load.start - Ticks(interval) * UInt64($0)
    }
    let spread = slack.flatMap { $0 > .zero ? min(interval, $0.microseconds) : nil } ?? interval
    let offset = scenario.clientGroups.prefix { $0.name != group.name }.reduce(0) { $0 + $1.count }
    let commands = load.commands.map(UInt64.init) ?? .max
    let end = load.drainTime.map { scenario.duration - $0 } ?? .never
    let curve = load.curve
    return group.nodes.enumerated().map { position, client in
      var stream = RandomStream(seed: seed, name: "phase", index: UInt64(offset + position))
      if let curve {
        let isPoisson = load.pattern == .poisson
        let step = isSpread ? LoadCurve.request / UInt128(group.count) : 0
        let first = isPoisson ? LoadCurve.drawGap(from: &stream) : step * UInt128(position)
        return LoadPlan(
          node: client, timer: due,
          arrivals: .curve(
            curve, first: first, burst: UInt64(load.batchSize), isPoisson: isPoisson),
          first: load.start + curve.time(exceeding: first), count: commands,
          until: min(end, load.start + curve.length))
      }
      let phase = Ticks(gap?.draw(from: &stream) ?? spread / UInt64(group.count) * UInt64(position))
      return LoadPlan(
        node: client, timer: due, arrivals: arrivals, first: load.start + phase, count: commands,
        until: end)
    }
  }
}

/// Maps each pair of nodes to its link profile. Nodes that match the same link rules share a class,
/// which keeps the table small.
struct LinkProfileTable: Sendable {
  private(set) var profiles: [LinkProfile] = []
  /// For each node, the index of its group of nodes that match the same link rules.
  private var classes: [Int] = []
  /// The link profile's index for each pair of node groups. The last element is for loopback links.
  private var profileIndices: [Int] = []
  private var classCount = 0

  init(_ scenario: Scenario) {
    var representatives: [NodeID] = []
    var signatures: [[Bool]] = []
    for node in (0..<scenario.nodeCount).map(NodeID.init) {
      let signature = scenario.links.flatMap { [$0.from.contains(node), $0.to.contains(node)] }
      if let known = signatures.firstIndex(of: signature) {
        classes.append(known)
      } else {
        classes.append(signatures.count)
        signatures.append(signature)
        representatives.append(node)
      }
    }
    classCount = representatives.count
    for from in representatives {
      for to in representatives {
        profileIndices.append(internProfile(scenario.linkProfile(from: from, to: to)))
      }
    }
    profileIndices.append(internProfile(LinkProfile()))
  }

  private mutating func internProfile(_ profile: LinkProfile) -> Int {
    if let known = profiles.firstIndex(of: profile) { return known }
    profiles.append(profile)
    return profiles.count - 1
  }

  /// The index of a link's profile in ``profiles``. A node reaches itself without delay.
  func profileIndex(from: NodeID, to: NodeID) -> Int {
    guard from != to else { return profileIndices[profileIndices.count - 1] }
    return profileIndices[classes[Int(from.index)] * classCount + classes[Int(to.index)]]
  }
}
