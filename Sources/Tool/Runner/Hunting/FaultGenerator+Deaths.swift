import NocturneKit

// Nodes that crash and never return.
extension FaultGenerator {
  /// Kills nodes of each role, up to as many as the fault model allows.
  mutating func addDeaths() {
    var time = drawTime()
    for allowed in edited.allowances {
      var (alive, room) = edited.roomForDeaths(allowed)
      guard room > 0, allowed.group.role == .replicas || chance(40) else { continue }
      random.shuffle(&alive)
      // The first leaders are missed most.
      if chance(30) { alive.sort() }
      for node in alive.prefix(chance(25) ? room : 1 + below(room)) {
        kill(node, at: chance(20) ? .zero : time)
        // The next one often dies while the others recover from this death.
        time = chance(50) ? time + drawDuration() : drawTime()
      }
    }
    guard let core = scenario.liveness?.core else { return }
    let added = edited.nodesStoppedForGood.subtracting(scenario.nodesStoppedForGood)
    let alive = edited.serverNodes.subtracting(edited.nodesStoppedForGood)
    edited.liveness?.chosenCore = alive.union(core).subtracting(added)
  }

  private mutating func kill(_ node: NodeID, at time: Ticks) {
    // A death after GST postpones the liveness phase that the hunt adds.
    let phase = scenario.liveness?.after ?? (mayMovePhase ? .never : scenario.gst)
    let latest = min(phase, scenario.duration)
    if !profile.events.isEmpty, chance(30) {
      let event = pick(profile.events)
      var trigger = FaultTrigger(.crash, after: event.kind, at: [node], for: .never)
      let nth = logUniform(upTo: event.count / UInt64(servers.count))
      trigger.occurrences = nth...nth
      edited.triggers.append(trigger)
      // It dies even if the event never comes, because the liveness phase will not heal it.
      return edited.crashes.append(Outage([node], from: latest))
    }
    let time = min(time, latest)
    edited.crashes.append(Outage([node], from: time))
    // A crash can interrupt a broadcast, so its last messages reach only some nodes.
    var others = servers.filter { $0 != node }
    random.shuffle(&others)
    let missed = NodeSet(
      others.prefix(chance(20) ? others.count : 1 + below(max(others.count - 1, 1))))
    guard !missed.isEmpty, chance(80) else { return }
    let start = !model.allowsPartitions ? time : chance(40) ? .zero : time - drawDuration()
    edited.partitionRules.append(PartitionRule(.oneWay, sides: [[node], missed], from: start))
  }
}

extension Scenario {
  /// Returns the correct nodes of a group that stay alive, and how many of them may still die.
  func roomForDeaths(_ allowed: FaultAllowance) -> (alive: [NodeID], count: Int) {
    let correct = allowed.group.nodes.subtracting(faultPlan.byzantine)
    let alive = correct.subtracting(nodesStoppedForGood)
    // The bound is about the first members, and not about a cluster that the operator changes.
    if operatorRules.contains(where: { $0.member != nil }) { return (Array(alive), 0) }
    let room = min(
      allowed.dead - (correct.count - alive.count),
      allowed.faulty - (allowed.group.count - alive.count))
    // Progress needs one node of each role.
    return (Array(alive), min(room, alive.count - 1))
  }

  /// Removes the crashes without a restart, and lets a liveness phase heal every server.
  mutating func removeDeaths() {
    let dead = nodesStoppedForGood
    crashes.removeAll { $0.until == .never }
    triggers.removeAll { $0.fault == .crash && $0.duration == .never }
    partitionRules.removeAll {
      $0.partition.until == .never && $0.partition.sides.contains { $0.subtracting(dead).isEmpty }
    }
    let servers = serverNodes
    liveness?.chosenCore = servers
  }
}
