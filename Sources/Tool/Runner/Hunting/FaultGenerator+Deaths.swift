import NocturneKit

// Nodes that crash and never return.
extension FaultGenerator {
  /// Stops some nodes of each role, or as many as the fault model allows.
  mutating func addDeaths() {
    edited.healAllSurvivors()
    var time = drawTime()
    let roles = edited.allowances
    let ofServers = roles.count { $0.group.role == .replicas }
    let first = ofServers > 1 ? below(ofServers) : 0
    for (index, allowed) in roles.enumerated() where index == first || chance(.frequent) {
      let (byzantine, dead) = edited.faultyNodes(in: allowed)
      var alive = Array(
        allowed.nodes.subtracting(byzantine.union(dead).union(edited.revivedNodes)))
      random.shuffle(&alive)
      // The first leaders are missed most.
      if chance(.occasional) { alive.sort() }
      alive = orderByStake(alive).filter {
        scenario.cluster.stake.isEmpty || allowed.admits(dead: dead.union([$0]), beside: byzantine)
      }
      let most = max(allowed.dead.count, 1)
      for node in alive.prefix(chance(.occasional) ? most : 1 + below(most)) {
        kill(node, at: chance(.occasional) ? .zero : time)
        // The next one often dies while the others recover from this death.
        time = chance(.even) ? time + drawDuration() : drawTime()
      }
    }
  }

  private mutating func kill(_ node: NodeID, at time: Ticks) {
    if !profile.events.isEmpty, chance(.occasional) {
      let event = drawEvent(among: profile.events)
      let nth = logUniform(upTo: event.count / UInt64(servers.count))
      add(Fault(.crash, of: [node], after: .init(event.kind, nth: nth...nth), for: .never))
      return
    }
    guard add(Fault(.crash, of: [node], from: time)), chance(.dominant) else { return }
    // A crash can interrupt a broadcast, so its last messages reach only some nodes.
    var others = servers.filter { $0 != node }
    random.shuffle(&others)
    let missed = NodeSet(
      others.prefix(chance(.occasional) ? others.count : 1 + below(max(others.count - 1, 1))))
    _ = [chance(.frequent) ? .zero : time - drawDuration(), time].contains {
      add(Fault(.partition(.init(from: [missed], .oneWay)), of: [node], from: $0))
    }
  }
}
