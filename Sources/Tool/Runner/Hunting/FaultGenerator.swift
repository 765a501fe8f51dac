import NocturneKit

/// Adds the faults of one strategy to a scenario, as fields that `run` and `shrink` understand.
///
/// It draws each fault that the scenario's fault model allows, and no other.
struct FaultGenerator {
  /// The scenario with the faults so far. It is not validated.
  var edited: Scenario
  let scenario: Scenario
  let servers: [NodeID]
  let schema: SystemSchema
  let profile: RunProfile
  var random: RandomStream
  /// The replicas that may be Byzantine, including those that the scenario names.
  private(set) var byzantine: [NodeID] = []
  /// The Byzantine replicas that run as two copies.
  var twins: [NodeID] = []
  /// False if the system must make progress even while the added faults go on.
  var faultsMustEnd = true
  /// False if the run checks only safety.
  var demandsProgress = true
  /// The properties with a time bound of their own.
  var timeBound: [String] = []
  /// False if a property may depend on the time at which the liveness phase begins.
  var mayMovePhase = true

  /// The fields that the scenario draws from the seed. Only these may be removed or replaced.
  private let drawnFields: [String]

  init(
    _ scenario: Scenario, _ schema: SystemSchema, _ profile: RunProfile, drawnFields: [String],
    random: RandomStream
  ) {
    (edited, self.scenario, self.schema) = (scenario, scenario, schema)
    (self.profile, self.drawnFields, self.random) = (profile, drawnFields, random)
    servers = Array(scenario.serverNodes)
    byzantine = Array(scenario.faultPlan.byzantine.intersection(scenario.serverNodes))
    let dead = scenario.nodesStoppedForGood.subtracting(scenario.revivedNodes)
      .intersection(scenario.serverNodes).subtracting(NodeSet(byzantine))
    let limit = scenario.replicaAllowance.map { min($0.byzantine, $0.faulty - dead.count) } ?? 0
    let voters = schema.faultModel.voters(
      replicas: scenario.cluster.replicas, faults: scenario.cluster.faults)
    var others = servers.prefix(voters).filter { !byzantine.contains($0) && !dead.contains($0) }
    self.random.shuffle(&others)
    // The first leader is the most dangerous Byzantine node.
    if chance(40) { others.sort() }
    byzantine += others.prefix(max(0, limit - byzantine.count))
    // The scenario may have more than the model allows. Those get no further behaviour.
    if let allowed = scenario.replicaAllowance {
      byzantine = Array(byzantine.prefix(allowed.byzantine))
    }
  }

  mutating func addFaults(of strategy: HuntStrategy) {
    defer { endTriggersAtGST() }
    // One fault can hide another, so half of the runs leave out the faults that the scenario draws.
    if chance(50) {
      if isDrawn("partitions") { edited.partitionRules = [] }
      if isDrawn("crashes") { edited.crashes = [] }
      if isDrawn("pauses") { edited.pauses = [] }
      if isDrawn("byzantine") { edited.byzantine = [] }
      if isDrawn("rounds") { edited.rounds = [] }
      if isDrawn("triggers") { edited.triggers = [] }
    }
    // A run that never becomes quiescent must not use up the hunt's time. A child's steps are slow.
    edited.limits.events = min(
      scenario.limits.events, max(schema.hello.isEmpty ? 50_000 : 10_000, profile.eventCount * 10))
    // The added faults must end at every living replica, unless the scenario chooses a core.
    if let phase = scenario.liveness, phase.chosenCore == nil {
      edited.liveness?.chosenCore = scenario.serverNodes.subtracting(scenario.nodesStoppedForGood)
        .union(phase.core)
    }
    if strategy == .swarm, schema.implements.contains(.tasks), mayDelay, chance(65) {
      return addRaces()
    }
    addMainFaults(of: strategy)
    if strategy == .calm { return }
    if faultsMustEnd, chance(8) { addStoreFault() }
    if faultsMustEnd, chance([.operation, .triggers].contains(strategy) ? 50 : 20) {
      addQuickRestarts()
    }
    if faultsMustEnd, schema.implements.contains(.tasks), chance(strategy == .leaders ? 75 : 50) {
      addTaskPauses()
    }
    if chance(20) { spreadLoad() }
    if !schema.operatorRequests.isEmpty, strategy != .deaths, chance(70) { addOperatorRequests() }
    if faultsMustEnd { addLinkFaults(percent: strategy == .swarm ? 40 : 10) }
    if model.timing == .asynchronous, chance(25) { slowDownForGood() }
    let hasCrashes = !edited.crashes.isEmpty || edited.triggers.contains { $0.fault == .crash }
    if faultsMustEnd, hasCrashes, chance(strategy == .storage ? 60 : 15) { keepPendingWrites() }
  }

  /// A liveness phase stops triggers by itself. Without one, progress may be due from GST on.
  private mutating func endTriggersAtGST() {
    guard scenario.liveness == nil else { return }
    for (index, trigger) in edited.triggers.enumerated()
    where (trigger.duration != .never || !mayMovePhase) && !scenario.triggers.contains(trigger) {
      edited.triggers[index].until = scenario.gst
    }
  }

  private mutating func addMainFaults(of strategy: HuntStrategy) {
    switch strategy {
    case .seeds, .walks: break
    case .calm:
      faultsMustEnd = false
      makeCalm()
    case .operation: addOperationFaults()
    case .storage: addStorageFaults()
    case .swarm:
      if chance(70) { addBehaviours() }
      if chance(50) { addTimedFaults() }
      addFaultsOfOtherRoles(percent: 15)
    case .delays:
      if profile.rounds.count > 1, chance(30) { addRounds() } else { addDelays() }
      if chance(15) { blockMessageType() }
      if chance(15) { addTimedFaults() }
    case .forgeries:
      addForgeries()
      if chance(25) { addMutations() }
      if chance(40) { addDelays() } else if chance(60) { addRounds() }
      addFaultsOfOtherRoles(percent: 70)
    case .leaders:
      if schema.implements.contains(.tasks), chance(75), addFailovers() { break }
      addLeaderFaults()
      if chance(20) { blockMessageType() }
      if chance(30) { addDelays() }
    case .deaths:
      if chance(40) { addTimedFaults() }
      // Dead and Byzantine replicas share one bound.
      byzantine = byzantine.dropLast()
      if chance(30) { addBehaviours() }
      addDeaths()
      if chance(40) { addDelays() }
    case .twins:
      addTwins()
      if chance(40) { addBehaviours() }
      if mayDelay, chance(40) { addDelays() } else { addRounds() }
    case .mutations:
      if chance(50) { addTwins() }
      addMutations()
      if chance(35) { addDelays() } else if chance(twins.isEmpty ? 50 : 100) { addRounds() }
      if chance(20) { addByzantineClient() }
    case .triggers:
      if chance(70) { addTwins() } else if chance(50) { addBehaviours() }
      if chance(twins.isEmpty ? 30 : 80) { addRounds() } else if chance(50) { addDelays() }
      if !addCrashAmongFileCalls() || chance(30) { addTriggers() }
    }
  }

  // MARK: Outages and links

  var model: FaultModel { scenario.faultModel }
  /// Whether a message, a node or a store may be slower than the scenario says.
  var mayDelay: Bool { model.timing != .synchronous }

  mutating func drawInterval() -> (start: Ticks, end: Ticks)? {
    let start = drawTime()
    // A liveness phase ends faults by itself. Without one, they must be over by GST.
    let end = min(start + drawDuration(), scenario.liveness == nil ? scenario.gst : .never)
    return start < end ? (start, end) : nil
  }

  private mutating func addTimedFaults() {
    for _ in 0...below(3) {
      let nodes = someServers()
      if let (start, end) = drawInterval() { addOutage(of: nodes, from: start, until: end) }
    }
  }

  /// Crashes, isolates or pauses some servers.
  mutating func addOutage(of nodes: NodeSet, from start: Ticks, until end: Ticks) {
    let others = NodeSet(servers).subtracting(nodes)
    let kinds = scenario.outages(of: nodes).filter { $0 != .isolate || !others.isEmpty }
    if kinds.isEmpty { return }
    switch pick(kinds) {
    case .crash: edited.crashes.append(Outage(nodes, from: start, until: end))
    case .isolate:
      let kind: PartitionRule.Kind = pick([.symmetric, .oneWay])
      edited.partitionRules.append(
        PartitionRule(kind, sides: [nodes, others], from: start, until: end))
    case .pause: edited.pauses.append(Outage(nodes, from: start, until: end))
    }
  }

  private mutating func addTriggers() {
    let kinds = scenario.outages(of: scenario.serverNodes)
    let milder = Array(kinds.filter { $0 != .crash }.reversed())
    for _ in 0...below(2) where !kinds.isEmpty && !profile.events.isEmpty {
      // Half of the triggers follow a message, to test that a node remembers what it has sent.
      let sent = messageType().map(FaultTrigger.Event.message)
      let event =
        (chance(50) ? profile.events.first { $0.kind == sent } : nil)
        ?? drawEvent(among: profile.events)
      let fault: FaultTrigger.Fault =
        kinds[0] == .crash && (milder.isEmpty || chance(isCrashModel ? 33 : 70))
        ? .crash : pick(milder)
      var trigger = FaultTrigger(
        fault, after: event.kind, at: scenario.nodesExceptClients, for: .never)
      if fault == .crash { trigger.nodes = trigger.nodes.intersection(scenario.recoveringNodes) }
      if chance(40) {
        // A correct protocol hardly notices a short outage, so one can follow every occurrence.
        trigger.occurrences = 1...max(event.count, 16) * 2
        trigger.duration = Ticks(drawDuration().microseconds / 100 + 1)
      } else {
        let first =
          chance(50) ? 1 + random.randomBelow(max(event.count, 4)) : logUniform(upTo: event.count)
        trigger.occurrences = first...(chance(50) ? first : first + logUniform(upTo: event.count))
        trigger.duration = drawDuration()
        if chance(30) { trigger.delay = drawDuration() }
        if chance(30) { trigger.nodes = someServers() }
      }
      if case .write = event.kind, fault == .crash, chance(50) { aimBetweenWrites(&trigger) }
      edited.triggers.append(trigger)
    }
  }

  private mutating func addLinkFaults(percent: Int) {
    let (loss, duplicate, reorder) = (pick([2, 10, 30]), pick([10, 50]), pick([5, 30]))
    let delay = drawDuration()
    var link = edited.defaultLink
    if model.links != .reliable {
      if link.loss ?? .never == .never, chance(percent) { link.loss = Probability(percent: loss) }
      if link.duplicate ?? .never == .never, chance(percent) {
        link.duplicate = Probability(percent: duplicate)
      }
    }
    if mayDelay, link.reorder == nil, chance(percent) {
      link.reorder = .init(chance: Probability(percent: reorder), by: delay)
    }
    if link != edited.defaultLink { edited.defaultLink = link }
  }

  func isDrawn(_ field: String) -> Bool { drawnFields.contains(field) }

  // MARK: Drawing values

  mutating func below(_ count: Int) -> Int { Int(random.randomBelow(UInt64(count))) }

  mutating func chance(_ percent: Int) -> Bool { below(100) < percent }

  mutating func pick<Value>(_ values: [Value]) -> Value { values[below(values.count)] }

  /// Mostly a type that the profile has seen, and sometimes any type; nil if there is none.
  mutating func messageType() -> UInt8? {
    if schema.messages.isEmpty { return nil }
    return profile.messageTypes.isEmpty || chance(25)
      ? UInt8(below(schema.messages.count)) : pick(profile.messageTypes)
  }

  /// Mostly an event that the profile has seen. Faults may cause the others.
  mutating func drawEvent(among events: [RunProfile.Event]) -> RunProfile.Event {
    let seen = events.filter { $0.count > 0 }
    return pick(seen.isEmpty || chance(20) ? events : seen)
  }

  /// One server or several; never none.
  mutating func someServers() -> NodeSet {
    var shuffled = servers
    random.shuffle(&shuffled)
    return NodeSet(shuffled.prefix(Int(logUniform(upTo: UInt64(servers.count)))))
  }

  /// A number from 1 to about `limit`, where each order of magnitude is equally likely.
  mutating func logUniform(upTo limit: UInt64) -> UInt64 {
    let low = UInt64(1) << below(max(1, 64 - limit.leadingZeroBitCount))
    return low + random.randomBelow(low)
  }

  /// The start of a fault: mostly just before or just after an event of the profile.
  mutating func drawTime() -> Ticks {
    let end = max((scenario.liveness?.after ?? scenario.duration).microseconds, 1)
    return Ticks(
      chance(10) ? random.randomBelow(end) : min(pick(profile.times) + pick([0, 1]), end - 1))
  }

  /// A duration from a thousandth of the profile's length to about all of it.
  mutating func drawDuration() -> Ticks {
    let thousandth = max((profile.times.last ?? 0) / 1_000, 10)
    let isLong = isCrashModel && chance(50)
    return Ticks(thousandth * (isLong ? 1 + random.randomBelow(666) : logUniform(upTo: 1_000)))
  }

  /// Without Byzantine nodes, most bugs need an old leader that returns after a failover. So pauses
  /// and long outages are drawn more often.
  private var isCrashModel: Bool { !model.isByzantine }
}

extension Scenario {
  /// Returns the ways in which the fault model lets these nodes be away for a while.
  func outages(of nodes: NodeSet) -> [FaultTrigger.Fault] {
    (nodes.subtracting(recoveringNodes).isEmpty ? [.crash] : [])
      + (faultModel.allowsPartitions ? [.isolate] : [])
      + (faultModel.timing == .synchronous ? [] : [.pause])
  }
}
