import NocturneKit

/// Adds the faults of one ``HuntRecipe`` to a scenario, so that `run` can repeat them.
struct FaultGenerator {
  /// The scenario with the faults so far. It is not validated.
  var edited: Scenario
  let scenario: Scenario
  let servers: [NodeID]
  let schema: SystemSchema
  let profile: RunProfile
  /// The fields that the scenario draws from the seed. Only these may be removed or replaced.
  let drawnFields: [String]
  var random: RandomStream
  /// The replicas that may be Byzantine, including those that the scenario names.
  private(set) var byzantine: [NodeID] = []
  /// The Byzantine replicas that run as two copies.
  var twins: [NodeID] = []
  /// False if the run checks only safety.
  var demandsProgress = true
  /// The properties with a time bound of their own.
  var timeBound: [String] = []
  /// False if a property may depend on the time at which the liveness phase begins.
  var mayMovePhase = true
  /// Grows by one with each run of a recipe, so that a source can go through a list.
  var turn = 0
  var addedCount = 0
  var refusals: [Refusal] = []
  /// The reason why no further replica may be Byzantine.
  private var attackerRefusal = Refusal("Byzantine replicas", "the system has no replicas")

  init(
    _ scenario: Scenario, _ schema: SystemSchema, _ profile: RunProfile, drawnFields: [String],
    random: RandomStream
  ) {
    var schema = schema
    // Otherwise it would stop servers for good, beyond the fault model.
    let stops = scenario.roles.contains { !$0.value.isClient && $0.value.restartDelay == nil }
    if schema.implements.contains(.roles), scenario.roles.isEmpty || stops {
      schema.operatorRequests.removeAll { $0.name == ProgramRole.stopRequest }
    }
    edited = scenario
    self.scenario = scenario
    self.schema = schema
    self.profile = profile
    self.drawnFields = drawnFields
    self.random = random
    servers = Array(scenario.serverNodes)
    for allowed in scenario.replicaAllowances { chooseAttackers(within: allowed) }
  }

  private mutating func chooseAttackers(within allowed: FaultAllowance) {
    let (own, dead) = scenario.faultyNodes(in: allowed)
    // The scenario may have more than the model allows. Those get no further behaviour.
    for node in own
    where allowed.byzantine.admits(NodeSet(byzantine + [node]).intersection(allowed.nodes)) {
      byzantine.append(node)
    }
    let voters = scenario.sizeModel.voters(
      replicas: scenario.cluster.replicas, faults: scenario.cluster.faults)
    var others = servers.prefix(voters).filter(allowed.nodes.subtracting(own.union(dead)).contains)
    random.shuffle(&others)
    // The first leader is the most dangerous Byzantine node.
    if chance(.frequent) { others.sort() }
    let silence = Fault.Effect.byzantine([behaviour("silent")])
    for node in orderByStake(others) {
      let attack = Fault(silence, of: NodeSet(byzantine + [node]))
      if let refusal = admit(attack).refusal {
        attackerRefusal = refusal
        // A replica with less stake may still fit.
        if scenario.cluster.stake.isEmpty { return } else { continue }
      }
      byzantine.append(node)
    }
  }

  /// Puts the small holders first, so that many fit into the bound, or the large ones, or neither.
  mutating func orderByStake(_ nodes: [NodeID]) -> [NodeID] {
    let cluster: ClusterSize = scenario.cluster
    if cluster.stake.isEmpty { return nodes }
    let sign: Int = pick([1, -1, 0])
    return nodes.sorted { sign * cluster.stake(of: [$0]) < sign * cluster.stake(of: [$1]) }
  }

  /// Returns ``byzantine``. If it is empty, that counts as a refusal.
  mutating func attackers() -> [NodeID] {
    if byzantine.isEmpty { refusals.append(attackerRefusal) }
    return byzantine
  }

  mutating func addFaults(of recipe: HuntRecipe) {
    // One fault can hide another, so half of the runs leave out the faults that the scenario draws.
    if !drawnFields.isEmpty, chance(.even) {
      let fields = drawnFields.filter { !["stores", "links", "clocks"].contains($0) }
      edited.faults.removeAll { fields.contains($0.field) }
      // The scenario's formulas may rely on its faults.
      if edited.faults != scenario.faults { leaveOut(scenario.formulas.map(\.name)) }
    }
    // The added faults must end at every living replica, unless the scenario chooses a core.
    if scenario.liveness?.chosenCore == nil { edited.healAllSurvivors() }
    for choice in recipe.choices {
      var rest = below(100)
      for (source, percent) in choice {
        rest -= percent
        if rest < 0, draw(from: source) == nil { break }
      }
    }
    guard let chances = recipe.common else { return }
    for (source, percent) in HuntRecipe.commonFaults
    where chance(percent: chances[source] ?? percent) {
      _ = draw(from: source)
    }
  }

  var allNodes: NodeSet { NodeSet(0..<scenario.nodeCount) }

  // MARK: Outages and links

  mutating func addOutages() {
    for _ in 0...below(3) {
      let start = drawTime()
      addOutage(of: someServers(), from: start, until: start + drawDuration())
    }
  }

  /// Crashes, isolates or pauses some servers.
  @discardableResult
  mutating func addOutage(of nodes: NodeSet, from start: Ticks, until end: Ticks) -> Bool {
    let others = [NodeSet(servers).subtracting(nodes)]
    return drawOutages(.init(from: others, pick([.symmetric, .oneWay]))).contains {
      add(Fault($0, of: nodes, from: start, until: end))
    }
  }

  /// The ways to take a node away, in a random order. The caller takes the first that is allowed.
  mutating func drawOutages(_ separation: Fault.Separation = .init()) -> [Fault.Effect] {
    var effects: [Fault.Effect] = [.crash, .partition(separation), .pause()]
    random.shuffle(&effects)
    return effects
  }

  mutating func addTriggers() {
    for _ in 0...below(2) {
      // Half of the triggers follow a message, to test that a node remembers what it has sent.
      let sent = messageType().map(FaultTrigger.Event.message)
      let event =
        (chance(.even) ? profile.events.first { $0.kind == sent } : nil)
        ?? drawEvent(among: profile.events)
      var trigger = Fault.Trigger(event.kind)
      var nodes = scenario.nodesExceptClients
      var length = drawDuration()
      if chance(.frequent) {
        // A correct protocol hardly notices a short outage, so one can follow every occurrence.
        trigger.occurrences = 1...max(event.count, 16) * 2
        length = Ticks(length.microseconds / 100 + 1)
      } else {
        let first =
          chance(.even)
          ? 1 + random.randomBelow(max(event.count, 4)) : logUniform(upTo: event.count)
        trigger.occurrences =
          first...(chance(.even) ? first : first + logUniform(upTo: event.count))
        if chance(.occasional) { trigger.delay = drawDuration() }
        if chance(.occasional) { nodes = someServers() }
      }
      let effects = (!isCrashModel && chance(.likely) ? [.crash] : []) + drawOutages()
      if effects[0] == .crash, chance(.even) { aimBetweenWrites(&trigger) }
      _ = effects.contains { add(Fault($0, of: nodes, after: trigger, for: length)) }
    }
  }

  @discardableResult
  mutating func addToAllLinks(_ effect: Fault.LinkEffect) -> Bool {
    add(edited.faultOfDefaultLink(effect))
  }

  /// The rule `default`, with its faults so far.
  var defaultLink: LinkRule { edited.namedLinks[0].value }

  mutating func addLoss() {
    guard defaultLink.loss == .never else { return }
    addToAllLinks(.loss(Probability(percent: pick([2, 10, 30]))))
  }

  mutating func addDuplicates() {
    guard defaultLink.duplicate == .never else { return }
    addToAllLinks(.duplicate(Probability(percent: pick([10, 50]))))
  }

  mutating func addReordering() {
    guard defaultLink.reorder == nil else { return }
    addToAllLinks(.reorder(.init(chance: Probability(percent: pick([5, 30])), by: drawDuration())))
  }

  // MARK: Drawing values

  mutating func below(_ count: Int) -> Int { Int(random.randomBelow(UInt64(count))) }

  mutating func chance(percent: Int) -> Bool { below(100) < percent }

  mutating func chance(_ named: Chance) -> Bool { chance(percent: named.rawValue) }

  mutating func pick<Value>(_ values: [Value]) -> Value { values[below(values.count)] }

  /// Mostly a type that the profile has seen, and sometimes any type; nil if there is none.
  mutating func messageType() -> UInt8? {
    if schema.messages.isEmpty { return nil }
    return profile.messageTypes.isEmpty || chance(.occasional)
      ? UInt8(below(schema.messages.count)) : pick(profile.messageTypes)
  }

  /// Mostly an event that the profile has seen. Faults may cause the others.
  mutating func drawEvent(among events: [RunProfile.Event]) -> RunProfile.Event {
    let seen = events.filter { $0.count > 0 }
    return pick(seen.isEmpty || chance(.occasional) ? events : seen)
  }

  /// How many of the first nodes it takes to hold more than this stake; at least 1.
  func countOfFirst(_ nodes: [NodeID], exceeding stake: Int) -> Int {
    nodes.map { scenario.cluster.stake(of: [$0]) }.countOfPrefix(within: stake) + 1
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
      chance(.rare) ? random.randomBelow(end) : min(pick(profile.times) + pick([0, 1]), end - 1))
  }

  /// A duration from a thousandth of the profile's length to about all of it.
  mutating func drawDuration() -> Ticks {
    let thousandth = max((profile.times.last ?? 0) / 1_000, 10)
    let isLong = isCrashModel && chance(.even)
    return Ticks(thousandth * (isLong ? 1 + random.randomBelow(666) : logUniform(upTo: 1_000)))
  }

  /// Without Byzantine nodes, most bugs need an old leader that returns after a failover. So pauses
  /// and long outages are drawn more often.
  private var isCrashModel: Bool { !scenario.faultModel.isByzantine }
}
