import NocturneKit

extension Fault {
  /// The number of faults for which it counts. Links and clocks count as settings.
  fileprivate var count: Int {
    switch effect {
    case .byzantine(let behaviours): behaviours.count
    case .crash, .pause, .partition, .store: 1
    case .clock, .link: 0
    }
  }
}

extension Scenario {
  /// The number of faults of nodes and stores, and of partitions. Each Byzantine behaviour is one.
  var faultCount: Int { faults.reduce(0) { $0 + $1.count } }

  var hasNoFaults: Bool { faultCount == 0 && chosenLeaders.isEmpty }

  /// Whether any link can lose a message at random.
  var hasLossyLinks: Bool { links.contains { $0.loss ?? .never != .never } }

  /// Lets no node stop for good, and lets a liveness phase heal every server.
  mutating func removeDeaths() {
    let dead = nodesThatMayStop
    let servers = serverNodes
    faults.removeAll { $0.belongsToDeath(of: dead) }
    if liveness?.includesSurvivors == false { liveness?.chosenCore = servers }
  }

  /// Names the core of a liveness phase for all survivors, because a schedule needs that.
  mutating func fixCore(without stopped: NodeSet) {
    guard var phase = liveness, phase.includesSurvivors else { return }
    phase.chosenCore = serverNodes.subtracting(stopped)
    phase.includesSurvivors = false
    liveness = phase
  }

  /// The place of each of the `clientGroups` among the fields.
  var clientGroupPaths: [WritableKeyPath<Scenario, ClientGroup>] {
    clients.groups.isEmpty ? [\.clients] : clients.groups.indices.map { \.clients.groups[$0].value }
  }

  /// Removes everything but the delays from the network, including the limits on bandwidth.
  mutating func removeLinkFaults() {
    bandwidthRules = []
    placement.bandwidth = nil
    for index in classes.indices { classes[index].value.rates = nil }
    faults.removeAll { $0.linkEffect != nil }
    linkRules = linkRules.map { named in
      var rule = LinkRule(from: named.value.from, to: named.value.to, delay: named.value.delay)
      rule.relay = named.value.relay
      rule.isOrdered = named.value.isOrdered
      return Named(named.name, rule)
    }
  }

  /// Removes all rules for links, except that those which keep the order still do.
  mutating func keepOnlyOrderOfLinks() {
    faults.removeAll { $0.linkEffect != nil }
    linkRules = linkRules.filter { $0.value.isOrdered != nil }.map { named in
      var rule = LinkRule(from: named.value.from, to: named.value.to)
      rule.isOrdered = named.value.isOrdered
      return Named(named.name, rule)
    }
  }

  /// Describes how a run leaves the fault model, or leaves a living replica out of its liveness
  /// phase. Shrinking must add neither, because a correct protocol may fail for that reason.
  func brokenAssumptions(with steps: [Schedule.Step]?) -> Set<String> {
    var found = Set(excessFaults(with: steps))
    guard let core = liveness?.core else { return found }
    var dead = nodesThatMayStop
    for step in steps ?? schedule?.steps ?? [] {
      if case .crash(let node) = step.action { dead.insert(node) }
      if case .restart(let node) = step.action { dead = dead.subtracting([node]) }
    }
    let faulty = dead.union(faultPlan.byzantine)
    if !serverNodes.subtracting(core).subtracting(faulty).isEmpty {
      found.insert("a replica that is not healed")
    }
    return found
  }

  /// Removes `check:`.
  ///
  /// - Parameter keepsAdversary: Whether to keep the fields that decide what `say` steps may send.
  mutating func removeCheck(keepsAdversary: Bool) {
    check =
      keepsAdversary && check?.statedFields.contains("byzantine") == true
      ? check?.adversaryOnly : nil
  }

  /// Removes the fields that a saved run does not need, and sets the name and the seed.
  mutating func prepareForSaving(name parts: [String?], seed: UInt64) {
    removeExpectationsAndDraws()
    setSchedule(nil)
    let letters = parts.compactMap { $0 }.joined(separator: "-").map { character in
      character.isASCII && (character.isLetter || character.isNumber) ? character : "-"
    }
    name = String(letters.prefix(64))
    about = ""
    seeds = SeedRange(seed, seed)
    asksForCoverage = true
  }
}
