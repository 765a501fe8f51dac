import NocturneKit

// More clients for the same load. They get no more lanes, because many servers rely on one request
// for each client.
extension VariableLoad {
  /// The reason why the load cannot be spread over more clients.
  struct Obstacle: Error { let reason: String }

  func factor(of group: ClientGroup) -> Int {
    growingGroups.contains(group.path) ? clientFactor : 1
  }
  func count(of group: ClientGroup) -> Int { group.count * factor(of: group) }
  var clientCount: Int { original.scenario.activeClientGroups.map(count).reduce(0, +) }

  /// Returns the case with so many times the clients, or else with at least twice as many.
  func multiplyingClients(by wanted: Int, at rate: UInt64, _ seeds: SeedRange) throws(Obstacle)
    -> Self
  {
    let scenario = original.scenario
    let loads = scenario.activeClientGroups.filter { growingGroups.contains($0.path) }.map(\.load)
    if loads.contains(where: { $0.pattern == .burst || $0.isInPhase }) {
      throw Obstacle(reason: "more clients would change the bursts")
    }
    if scenario.events.count > 0 { throw Obstacle(reason: "each event names its client") }
    var factor = wanted
    while factor >= 2 {
      var more = self
      more.clientFactor *= factor
      factor /= 2
      guard let grown = try? more.load(rate: rate, seeds: seeds, longerBy: .zero).cases[0].scenario
      else { continue }
      guard more.hasSameKindsOfClient(as: grown) else {
        throw Obstacle(reason: "links, regions or faults would treat further clients differently")
      }
      return more
    }
    throw Obstacle(reason: "the scenario allows no more")
  }

  /// Whether each group has the same mix of links, places and faults as in the original.
  private func hasSameKindsOfClient(as grown: Scenario) -> Bool {
    zip(original.scenario.activeClientGroups, grown.activeClientGroups).allSatisfy { old, new in
      original.scenario.kinds(of: old.nodes).mapValues { $0 * factor(of: old) }
        == grown.kinds(of: new.nodes)
    }
  }
}

extension Scenario {
  /// Counts the nodes by the rules that name them.
  fileprivate func kinds(of nodes: NodeSet) -> [[Bool]: Int] {
    var named = links.flatMap { [$0.from, $0.to] } + regions.map(\.value)
    named += classes.map(\.value.nodes) + bandwidth.map(\.nodes)
    for fault in faults {
      named.append(fault.nodes)
      if case .partition(let separation) = fault.effect { named += separation.others }
      if case .link(_, let receivers) = fault.effect { named.append(receivers) }
    }
    return nodes.reduce(into: [:]) { counts, node in
      counts[named.map { $0.contains(node) }, default: 0] += 1
    }
  }
}
