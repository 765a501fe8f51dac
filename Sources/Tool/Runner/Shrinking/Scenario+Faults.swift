import NocturneKit

extension Scenario {
  /// The number of declared faults: behaviours, store faults, crashes, pauses, triggers, and
  /// partitions by time and by round. A chosen leader is not a fault.
  var faultCount: Int {
    var copy = self
    return copy.keepFaults { _ in true }
  }

  /// Removes faults by their numbers, from 0. Returns how many faults there were.
  @discardableResult
  mutating func keepFaults(where isKept: (Int) -> Bool) -> Int {
    var count = 0
    func keepsNext(_: Any) -> Bool {
      count += 1
      return isKept(count - 1)
    }
    for index in byzantine.indices {
      byzantine[index].behaviours = byzantine[index].behaviours.filter(keepsNext)
    }
    byzantine.removeAll(where: \.behaviours.isEmpty)
    for index in stores.indices {
      stores[index].value.faults = stores[index].value.faults.filter(keepsNext)
    }
    (crashes, pauses) = (crashes.filter(keepsNext), pauses.filter(keepsNext))
    (partitionRules, triggers) = (partitionRules.filter(keepsNext), triggers.filter(keepsNext))
    rounds = rounds.compactMap { $0.sides.isEmpty || keepsNext($0) ? $0 : $0.leaderOnly }
    return count
  }

  /// The place of each of the `clientGroups` among the fields.
  var clientGroupPaths: [WritableKeyPath<Scenario, ClientGroup>] {
    clients.groups.isEmpty ? [\.clients] : clients.groups.indices.map { \.clients.groups[$0].value }
  }

  mutating func removeRoundPartitions() { rounds = rounds.compactMap(\.leaderOnly) }

  /// Removes everything but the delays from the network, including the limits on bandwidth.
  mutating func removeLinkFaults() {
    (bandwidthRules, placement.bandwidth) = ([], nil)
    for index in classes.indices { classes[index].value.rates = nil }
    linkRules = linkRules.map { named in
      var rule = LinkRule(from: named.value.from, to: named.value.to, delay: named.value.delay)
      (rule.relay, rule.isOrdered) = (named.value.relay, named.value.isOrdered)
      return Named(named.name, rule)
    }
  }

  /// Removes all rules for links, except that those which keep the order still do.
  mutating func keepOnlyOrderOfLinks() {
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
    var dead = nodesStoppedForGood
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
    (name, about) = (String(letters.prefix(64)), "")
    (seeds, asksForCoverage) = (SeedRange(seed, seed), true)
  }
}

extension RoundRule {
  /// The rule without its partition; nil if nothing is left.
  var leaderOnly: RoundRule? { leader.map { RoundRule(rounds, leader: $0) } }
}
