import NocturneKit

// The Byzantine nodes of every role, and their behaviours.
extension FaultGenerator {
  mutating func addTwins() {
    if byzantine.isEmpty || schema.hasConnections { return }
    var existing = scenario.faultPlan.twins.map(\.node)
    if isDrawn("byzantine"), !existing.isEmpty { (edited.byzantine, existing) = ([], []) }
    // A node has at most two copies, so the scenario may already have made all that are possible.
    let added = NodeSet(byzantine).subtracting(NodeSet(existing))
    twins = byzantine
    var copies = behaviour("twins")
    // Without partitions by round, the two copies need different peers to differ.
    if !model.allowsPartitions { copies.options.set("side", to: .nodes(someServers())) }
    if !added.isEmpty { edited.byzantine.append(ByzantineGroup(added, [copies])) }
  }

  /// - Parameter nodes: Nodes of one role; nil for the Byzantine replicas.
  mutating func addMutations(to nodes: [NodeID]? = nil) {
    // A node whose messages are all rejected is as good as silent, so it often sends both versions.
    let flags = [("keep", 45), ("steady", 35), ("relay", 20)].filter { chance($1) }.map(\.0)
    let type = nodes != nil || chance(30) ? nil : messageType()
    let percent = pick(
      type != nil ? [flags.isEmpty ? 30 : 100, 100] : flags.isEmpty ? [5, 15, 40] : [40, 100])
    add(
      chance(75) ? "mutate" : "tamper", of: type, percent: percent, flags: flags,
      to: nodes ?? byzantine)
  }

  /// Lets the Byzantine replicas send forgeries out of turn, or in place of their messages.
  mutating func addForgeries() {
    if chance(40) { add("equivocate", to: byzantine) }
    guard chance(80) else { return }
    add(
      "inject", of: chance(65) ? nil : messageType(), percent: pick([15, 40, 100]), to: byzantine)
    // The node sends only in its own steps. A delay lets forgeries arrive while it is idle.
    guard !byzantine.isEmpty, chance(20),
      schema.behaviours.contains(where: { $0.name == "delayTo" })
    else { return }
    var late = behaviour("delayTo")
    late.options.set(
      "by", to: .duration(Ticks(1 + random.randomBelow(max(scenario.duration.microseconds, 1)))))
    edited.byzantine.append(ByzantineGroup(NodeSet(byzantine), [late]))
  }

  private mutating func add(
    _ name: String, of type: UInt8? = nil, percent: Int? = nil, flags: [String] = [],
    to nodes: [NodeID]
  ) {
    guard !nodes.isEmpty,
      schema.behaviours.contains(where: {
        $0.name == name && $0.isAvailable && $0.options.allSatisfy { $0.defaultValue != nil }
      })
    else { return }
    var added = behaviour(name)
    for flag in flags { added.options.set(flag, to: .boolean(true)) }
    if let type { added.options.set("type", to: .word(schema.messages[Int(type)])) }
    if let percent { added.options.set("chance", to: .probability(Probability(percent: percent))) }
    edited.byzantine.append(ByzantineGroup(NodeSet(nodes), [added]))
  }

  /// Lets the last client send changed requests, if a correct client is left to demand progress.
  mutating func addByzantineClient() {
    guard let allowed = scenario.allowances.first(where: { $0.group.role == .clients }),
      let client = corruptibleNodes(allowed).last,
      schema.behaviours.contains(where: { $0.name == "mutate" })
    else { return }
    add(chance(70) ? "mutate" : "tamper", percent: pick([30, 100]), to: [client])
    // The scenario's own formulas may rely on the facts of all clients too.
    leaveOut(schema.tuning.propertiesOfCorrectClients + scenario.formulas.map(\.name))
  }

  /// Returns the nodes of a further role of which one may become Byzantine.
  private func corruptibleNodes(_ allowed: FaultAllowance) -> [NodeID] {
    let correct = allowed.group.nodes.subtracting(
      edited.faultPlan.byzantine.union(edited.nodesStoppedForGood))
    // Progress may need one correct node of each role, and every run needs a correct client.
    let needed = demandsProgress || allowed.group.role == .clients ? 1 : 0
    return correct.count > needed && allowed.group.count - correct.count < allowed.byzantine
      ? Array(correct) : []
  }

  /// Restarts and corrupts nodes that are no replicas.
  mutating func addFaultsOfOtherRoles(percent: Int) {
    for allowed in scenario.allowances where allowed.group.role != .replicas {
      if allowed.recovers, chance(15), let (start, end) = drawInterval() {
        edited.crashes.append(Outage([pick(Array(allowed.group.nodes))], from: start, until: end))
      }
      for _ in 0..<min(allowed.byzantine, 3)
      where !corruptibleNodes(allowed).isEmpty
        && chance(allowed.group.role == .clients ? 15 : percent)
      {
        if allowed.group.role == .clients {
          addByzantineClient()
        } else {
          let node = pick(corruptibleNodes(allowed))
          if chance(75) { addBehaviours(to: [node]) } else { addMutations(to: [node]) }
        }
      }
    }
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
  ///
  /// - Parameter nodes: Nodes of one role; nil for the Byzantine replicas.
  mutating func addBehaviours(to nodes: [NodeID]? = nil) {
    let byzantine = nodes ?? byzantine
    let role =
      scenario.groups.first { byzantine.contains(where: $0.nodes.contains) }?.singular ?? ""
    // With Twins, the partitions already withhold messages, so `silent` and `delayTo` add nothing.
    let covered =
      ["twins", "mutate", "tamper", "inject"] + (twins.isEmpty ? [] : ["silent", "delayTo"])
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
}
