import NocturneKit

/// Adds the faults of one strategy to a scenario, as fields that `run` and `shrink` understand.
///
/// At most f replicas become Byzantine. Only nodes with a store crash, because a restart without
/// one is amnesia, which is a Byzantine fault.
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
  private(set) var twins: [NodeID] = []
  /// False if the system must make progress even while the added faults go on.
  var faultsMustEnd = true
  /// The properties with a time bound of their own.
  var timeBound: [String] = []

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
    let limit = scenario.replicaAllowance?.byzantine ?? 0
    let voters = schema.faultModel.voters(
      replicas: scenario.cluster.replicas, faults: scenario.cluster.faults)
    var others = servers.prefix(voters).filter { !byzantine.contains($0) }
    self.random.shuffle(&others)
    // The first leader is the most dangerous Byzantine node.
    if chance(40) { others.sort() }
    byzantine += others.prefix(max(0, limit - byzantine.count))
  }

  mutating func addFaults(of strategy: HuntStrategy) {
    // One fault can hide another, so half of the runs leave out the faults that the scenario draws.
    if chance(50) {
      if isDrawn("partitions") { edited.partitionRules = [] }
      if isDrawn("crashes") { edited.crashes = [] }
      if isDrawn("pauses") { edited.pauses = [] }
      if isDrawn("byzantine") { edited.byzantine = [] }
      if isDrawn("rounds") { edited.rounds = [] }
      if isDrawn("triggers") { edited.triggers = [] }
    }
    // A run that never becomes quiescent must not use up the hunt's time.
    edited.limits.events = min(scenario.limits.events, max(50_000, profile.eventCount * 10))
    switch strategy {
    case .seeds, .walks: break
    case .calm:
      faultsMustEnd = false
      return makeCalm()
    case .operation: addOperationFaults()
    case .swarm:
      if chance(70) { addBehaviours() }
      if chance(50) { addTimedFaults() }
    case .twins:
      addTwins()
      if chance(40) { addBehaviours() }
      addRounds()
    case .mutations:
      if chance(75) { addTwins() }
      addMutations()
      if chance(twins.isEmpty ? 60 : 100) { addRounds() }
      if chance(20) { addByzantineClient() }
    case .triggers:
      if chance(70) { addTwins() } else if chance(50) { addBehaviours() }
      if chance(twins.isEmpty ? 30 : 90) { addRounds() }
      addTriggers()
    }
    if !schema.operatorRequests.isEmpty, chance(70) { addOperatorRequests() }
    if faultsMustEnd { addLinkFaults(percent: strategy == .swarm ? 40 : 10) }
  }

  // MARK: Byzantine nodes

  private mutating func addTwins() {
    if byzantine.isEmpty || schema.hasConnections { return }
    var existing = scenario.faultPlan.twins.map(\.node)
    if isDrawn("byzantine"), !existing.isEmpty { (edited.byzantine, existing) = ([], []) }
    // A node has at most two copies, so the scenario may already have made all that are possible.
    let added = NodeSet(byzantine).subtracting(NodeSet(existing))
    twins = byzantine
    if !added.isEmpty { edited.byzantine.append(ByzantineGroup(added, [behaviour("twins")])) }
  }

  private mutating func addMutations() {
    let type = chance(30) ? nil : messageType()
    let share = pick(type == nil ? [5, 15, 40] : [30, 100, 100])
    var mutate = behaviour("mutate")
    mutate.options.set("type", to: .word(type.map { schema.messages[Int($0)] } ?? "any"))
    mutate.options.set("chance", to: .probability(Probability(percent: share)))
    edited.byzantine.append(ByzantineGroup(NodeSet(byzantine), [mutate]))
  }

  /// Lets the last client send changed requests, if a correct client is left to demand progress.
  private mutating func addByzantineClient() {
    let correct = Array(scenario.clientNodes.subtracting(scenario.byzantineNodes))
    guard scenario.faultModel.clients.byzantine != 0, correct.count > 1,
      let client = correct.last
    else { return }
    var mutate = behaviour("mutate")
    mutate.options.set("chance", to: .probability(Probability(percent: pick([30, 100]))))
    edited.byzantine.append(ByzantineGroup([client], [mutate]))
    // The scenario's own formulas may rely on the facts of all clients too.
    leaveOut(schema.tuning.propertiesOfCorrectClients + scenario.formulas.map(\.name))
  }

  /// Leaves properties out of this run. The report names them.
  mutating func leaveOut(_ properties: [String]) {
    let kept = scenario.properties.filter { !properties.contains($0) }
    if kept != scenario.properties { edited.chosenProperties = kept }
  }

  /// A behaviour with its default options. Validation refuses it if the system lacks it.
  func behaviour(_ name: String) -> ByzantineGroup.Behaviour {
    .init(schema.behaviours.first { $0.name == name } ?? .init(name), in: scenario)
  }

  /// Adds a few of the system's behaviours, in the system's order.
  private mutating func addBehaviours() {
    let role = scenario.groups.first { $0.role == .replicas }?.singular ?? ""
    // With Twins, the partitions already withhold messages, so `silent` and `delayTo` add nothing.
    let covered = ["twins", "mutate"] + (twins.isEmpty ? [] : ["silent", "delayTo"])
    let known = schema.behaviours.filter { behaviour in
      behaviour.isAvailable && (behaviour.groups.isEmpty || behaviour.groups.contains(role))
        && !covered.contains(behaviour.name)
        && behaviour.options.allSatisfy { $0.defaultValue != nil || $0.kind == .nodes }
    }
    if byzantine.isEmpty || known.isEmpty { return }
    let chosen = (0...below(4)).map { _ in below(known.count) }
    let behaviours = known.indices.filter(chosen.contains).map { index in
      var behaviour = ByzantineGroup.Behaviour(known[index], in: scenario)
      for option in known[index].options where option.defaultValue == nil || chance(50) {
        if option.kind == .nodes { behaviour.options.set(option.name, to: .nodes(someServers())) }
        if option.kind == .duration {
          behaviour.options.set(option.name, to: .duration(drawDuration()))
        }
      }
      return behaviour
    }
    edited.byzantine.append(ByzantineGroup(NodeSet(byzantine), behaviours))
  }

  // MARK: Other faults

  private var mayCrash: Bool { !schema.stores.isEmpty }

  private mutating func addTimedFaults() {
    for _ in 0...below(3) {
      let (nodes, start) = (someServers(), Ticks(pick(profile.times)))
      // A liveness phase ends faults by itself. Without one, they must be over by GST.
      let end = min(start + drawDuration(), scenario.liveness == nil ? scenario.gst : .never)
      guard start < end else { continue }
      addOutage(of: nodes, from: start, until: end)
    }
  }

  /// Crashes, isolates or pauses some servers.
  mutating func addOutage(of nodes: NodeSet, from start: Ticks, until end: Ticks) {
    let others = NodeSet(servers).subtracting(nodes)
    switch below(3) {
    case 0 where mayCrash: edited.crashes.append(Outage(nodes, from: start, until: end))
    case 1 where !others.isEmpty:
      let kind: PartitionRule.Kind = pick([.symmetric, .oneWay])
      edited.partitionRules.append(
        PartitionRule(kind, sides: [nodes, others], from: start, until: end))
    default: edited.pauses.append(Outage(nodes, from: start, until: end))
    }
  }

  private mutating func addTriggers() {
    let seen = profile.events.filter { $0.count > 0 }
    for _ in 0...below(2) where !profile.events.isEmpty {
      // Half of the triggers follow a message, to test that a node remembers what it has sent.
      // Some wait for an event that the profile lacks, because other faults may cause it.
      let sent = messageType().map(FaultTrigger.Event.message)
      let event =
        (chance(50) ? profile.events.first { $0.kind == sent } : nil)
        ?? pick(seen.isEmpty || chance(20) ? profile.events : seen)
      let fault: FaultTrigger.Fault =
        mayCrash && chance(isCrashModel ? 33 : 70) ? .crash : pick([.pause, .isolate])
      var trigger = FaultTrigger(
        fault, after: event.kind, at: scenario.nodesExceptClients, for: .never)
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
      edited.triggers.append(trigger)
    }
  }

  private mutating func addLinkFaults(percent: Int) {
    let (loss, duplicate, reorder) = (pick([2, 10, 30]), pick([10, 50]), pick([5, 30]))
    let delay = drawDuration()
    var link = scenario.defaultLink
    if link.loss == nil, chance(percent) { link.loss = Probability(percent: loss) }
    if link.duplicate == nil, chance(percent) { link.duplicate = Probability(percent: duplicate) }
    if link.reorder == nil, chance(percent) {
      link.reorder = .init(chance: Probability(percent: reorder), by: delay)
    }
    if link != scenario.defaultLink { edited.defaultLink = link }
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

  /// A duration from a thousandth of the profile's length to about all of it.
  mutating func drawDuration() -> Ticks {
    let thousandth = max((profile.times.last ?? 0) / 1_000, 10)
    let isLong = isCrashModel && chance(50)
    return Ticks(thousandth * (isLong ? 1 + random.randomBelow(666) : logUniform(upTo: 1_000)))
  }

  /// Without Byzantine nodes, most bugs need an old leader that returns after a failover. So pauses
  /// and long outages are drawn more often.
  private var isCrashModel: Bool { !scenario.faultModel.isByzantine }
}
