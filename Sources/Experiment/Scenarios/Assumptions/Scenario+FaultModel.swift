import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes

/// The faults that the fault model allows in one group of nodes, as numbers.
package struct FaultAllowance: Sendable {
  package let group: NodeGroup
  package let byzantine: NodeBound
  package let dead: NodeBound
  package let recovers: Bool
  /// Nil if all may be down at once.
  package let down: DownLimit?

  /// Whether these may be dead beside those Byzantine ones. Together they must meet one bound.
  package func admits(dead nodes: NodeSet, beside corrupted: NodeSet) -> Bool {
    let faulty: NodeSet = nodes.union(corrupted)
    return nodes.isEmpty || dead.admits(nodes) && (dead.admits(faulty) || byzantine.admits(faulty))
  }

  /// A clause such as `replicas: ≤ 1 Byzantine or dead, restarts`.
  fileprivate var text: String {
    let bounds =
      byzantine == dead
      ? [(dead, "Byzantine or dead")] : [(byzantine, "Byzantine"), (dead, "dead")]
    let parts =
      bounds.filter { $0.0.count > 0 }.map { "\($0.text(of: group.count)) \($1)" }
      + (recovers ? ["restarts"] : [])
      + (down.map { ["≤ \($0.count) down or recovering"] } ?? [])
    return "\(group.plural): \(parts.isEmpty ? "no fault" : parts.joined(separator: ", "))"
  }
}

extension Scenario {
  /// The allowance of each group that has nodes.
  package var allowances: [FaultAllowance] {
    groups.filter { $0.count > 0 }.map { group in
      let role =
        switch group.role {
        case .replicas: faultModel.replicas
        case .clients: faultModel.clients
        default:
          faultModel.others.first { $0.name == group.plural }?.value ?? .init(recovers: false)
        }
      let stake: [Int] = group.role == .replicas ? cluster.stake : []
      func number(_ bound: FaultModel.Bound) -> NodeBound {
        switch bound {
        case .count(let count): NodeBound(amount: min(count, group.count), stake: [])
        case .f where !stake.isEmpty: NodeBound(amount: cluster.faults, stake: stake)
        case .f: NodeBound(amount: min(cluster.sureFaults, group.count), stake: [])
        case .all: NodeBound(amount: group.count, stake: [])
        }
      }
      let fact = role.recoveredBy.flatMap(names.system.emittedFacts.firstIndex).map { UInt8($0) }
      let down = DownLimit(number(role.down).sureCount, of: group.nodes, recoveryFact: fact)
      return FaultAllowance(
        group: group, byzantine: number(role.byzantine), dead: number(role.dead),
        recovers: role.recovers ?? !stores.isEmpty, down: down.count < group.count ? down : nil)
    }
  }

  /// Nil in a system without replicas.
  package var replicaAllowance: FaultAllowance? { allowances.first { $0.group.role == .replicas } }

  /// The nodes that may crash and restart.
  package var recoveringNodes: NodeSet {
    NodeSet(allowances.filter(\.recovers).flatMap(\.group.nodes))
  }

  /// The nodes that a run may stop for good. `RunRecord.stoppedNodes` says which it did.
  package var nodesThatMayStop: NodeSet { nodes(withFault: \.stopsForGood) }

  /// The Byzantine nodes of a role, and its correct nodes that stay dead in the worst case.
  package func faultyNodes(in allowed: FaultAllowance) -> (byzantine: NodeSet, dead: NodeSet) {
    let byzantine = faultPlan.byzantine.intersection(allowed.group.nodes)
    let mortal = allowed.group.nodes.subtracting(byzantine).subtracting(revivedNodes)
    // A trigger with a choice of nodes comes last, so that it hits those that are still alive.
    func choices(_ fault: Fault) -> Int { fault.trigger == nil ? 0 : fault.nodes.count }
    var dead = NodeSet()
    for fault in faults.filter(\.stopsForGood).sorted(by: { choices($0) < choices($1) }) {
      let nth = fault.trigger?.occurrences ?? 1...UInt64.max
      let alive = heaviestFirst(fault.nodes.intersection(mortal).subtracting(dead))
      dead = dead.union(NodeSet(alive.prefix(Int(clamping: nth.upperBound - nth.lowerBound + 1))))
    }
    return (byzantine, dead)
  }

  /// The correct replicas that a search may crash.
  package func crashingReplicas(in search: CheckSettings) -> NodeSet {
    let replicas: NodeSet = replicaAllowance?.group.nodes ?? []
    return (search.crashing.isEmpty ? replicas : replicas.intersection(search.crashing))
      .subtracting(faultPlan.byzantine.union(search.byzantine.nodes))
  }

  /// The stake that a search may leave dead beside its Byzantine replicas, whose weights are 0
  /// here. Nil if its budgets cannot exceed that, or if `unsafe` allows it.
  package func boundOnDeaths(in search: CheckSettings) -> NodeBound? {
    guard !cluster.isUnsafe, search.budgets.crash > 0, let allowed = replicaAllowance,
      !allowed.dead.stake.isEmpty
    else { return nil }
    let corrupted: NodeSet = faultPlan.byzantine.union(search.byzantine.nodes)
    let deaths: Int = max(0, search.budgets.crash - search.budgets.restart)
    let worst: NodeSet = NodeSet(heaviestFirst(crashingReplicas(in: search)).prefix(deaths))
    let beginsWithCrash: Bool = !search.prefix.map(\.value).crashedNodes.isEmpty
    if !beginsWithCrash, allowed.admits(dead: worst, beside: corrupted) { return nil }
    let used: Int = allowed.byzantine.stake.isEmpty ? 0 : cluster.stake(of: corrupted)
    return NodeBound(
      amount: max(0, allowed.dead.amount - used),
      stake: cluster.stake.enumerated().map { corrupted.contains(NodeID($0)) ? 0 : $1 })
  }

  /// Nodes of equal stake keep their order.
  package func heaviestFirst(_ nodes: NodeSet) -> [NodeID] {
    if cluster.stake.isEmpty { return Array(nodes) }
    return nodes.sorted { cluster.stake(of: [$0]) > cluster.stake(of: [$1]) }
  }

  /// The nodes that a liveness phase does not restart, because they cannot recover.
  package var nodesThatStayDown: NodeSet {
    nodesExceptClients.subtracting(recoveringNodes).subtracting(nodes(withFault: \.restarts))
  }

  /// The nodes that a liveness phase leaves dead if they stop for good: replicas that are in its
  /// core only as survivors, and those nodes of further roles that may die.
  package var nodesThatStayDead: NodeSet {
    let mortal = NodeSet(allowances.filter { $0.dead.count > 0 }.flatMap(\.group.nodes))
    return mortal.intersection(nodesThatMayStop).subtracting(serverNodes.union(clientNodes))
      .union(liveness.map { $0.core.subtracting($0.fixedCore) } ?? [])
  }

  /// The replicas that a liveness phase brings back if they are down.
  package var revivedNodes: NodeSet { liveness?.fixedCore.subtracting(nodesThatStayDown) ?? [] }

  /// The least stake from which a liveness phase may demand progress.
  var smallestCore: Int {
    guard let replicas = replicaAllowance else { return 0 }
    let dead: Int = replicas.dead.mostStake(in: cluster)
    let survivors = max(1, cluster.totalStake - dead)
    let isDefault = liveness?.chosenCore == nil && liveness?.includesSurvivors != true
    if dead != cluster.faults, faultModel.replicas.dead != .f {
      return isDefault ? max(survivors, cluster.quorum) : survivors
    }
    return cluster.isUnsafe || isDefault
      ? cluster.quorum : min(cluster.quorum, survivors)
  }

  package var faultScope: FaultScope { FaultScope(assumes: assumptions, beyond: excessFaults()) }

  /// The fault model in words, as results print it.
  package var assumptions: String {
    let model = faultModel
    let timing =
      switch model.timing {
      case .asynchronous: "asynchrony"
      case .partiallySynchronous: "partial synchrony"
      case .synchronous: "synchrony"
      }
    let links =
      model.links == .connections
      ? "connections" : "\(model.links.rawValue)\(model.isFIFO ? " FIFO" : "") links"
    let clocks =
      switch model.clockError {
      case .never: "any clock error"
      case .zero: "exact clocks"
      default: "clocks within \(durationText(model.clockError))"
      }
    let names = zip(
      FaultModel.StorageFault.allCases, ["process crash", "power loss", "I/O errors"])
    let storage = names.map { model.storage.contains($0) ? $1 : "no " + $1 }.joined(separator: ", ")
    let bound = sizeModel.sizeBound
    let size = bound == sizeModel.defaultResilience ? [] : ["n ≥ \(bound.text)"]
    let parts =
      ["\(links), \(timing), \(clocks)"] + size + allowances.map(\.text)
      + (stores.isEmpty ? [] : [storage])
    return parts.joined(separator: "; ")
  }
}
