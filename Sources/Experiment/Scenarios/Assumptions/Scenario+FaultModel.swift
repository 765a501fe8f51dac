import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes

extension Scenario {
  /// The nodes that may crash and restart.
  package var recoveringNodes: NodeSet {
    NodeSet(allowances.filter(\.recovers).flatMap(\.nodes))
  }

  /// The nodes that a run may stop for good. `RunRecord.stoppedNodes` says which it did.
  package var nodesThatMayStop: NodeSet { nodes(withFault: \.stopsForGood) }

  /// The Byzantine nodes of a role, and its correct nodes that stay dead in the worst case.
  package func faultyNodes(in allowed: FaultAllowance) -> (byzantine: NodeSet, dead: NodeSet) {
    let byzantine = faultPlan.byzantine.intersection(allowed.nodes)
    let mortal = allowed.nodes.subtracting(byzantine).subtracting(revivedNodes)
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

  /// Whether the fault model says that the system is only safe beside the scenario's faulty nodes.
  package var excusesProgress: Bool {
    allowances.contains { allowed in
      if allowed.excusedFaults.isEmpty { return false }
      let (byzantine, dead) = faultyNodes(in: allowed)
      return allowed.excusesProgress(dead: dead, byzantine: byzantine)
    }
  }

  /// The correct replicas that a search may crash.
  package func crashingReplicas(in search: CheckSettings) -> NodeSet {
    let replicas: NodeSet = replicaAllowances.first?.group.nodes ?? []
    return (search.crashing.isEmpty ? replicas : replicas.intersection(search.crashing))
      .subtracting(faultPlan.byzantine.union(search.byzantine.nodes))
  }

  /// The stake that a search may leave dead beside its Byzantine replicas, whose weights are 0
  /// here. Nil if its budgets cannot exceed that, or if `unsafe` allows it.
  package func boundOnDeaths(in search: CheckSettings) -> NodeBound? {
    guard !cluster.isUnsafe, search.budgets.crash > 0, let allowed = replicaAllowances.first,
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
    let mortal = NodeSet(allowances.filter { $0.dead.count > 0 }.flatMap(\.nodes))
    return mortal.intersection(nodesThatMayStop).subtracting(serverNodes.union(clientNodes))
      .union(liveness.map { $0.core.subtracting($0.fixedCore) } ?? [])
  }

  /// The replicas that a liveness phase brings back if they are down.
  package var revivedNodes: NodeSet { liveness?.fixedCore.subtracting(nodesThatStayDown) ?? [] }

  /// The least stake from which a liveness phase may demand progress.
  var smallestCore: Int {
    let parts = replicaAllowances
    if parts.isEmpty { return 0 }
    let dead: Int = parts.reduce(0) { $0 + $1.dead.mostStake(in: cluster) }
    let survivors = max(1, cluster.totalStake - dead)
    let isDefault = liveness?.chosenCore == nil && liveness?.includesSurvivors != true
    if dead != cluster.faults, faultModel.replicas.dead != .f || parts.count > 1 {
      return isDefault ? max(survivors, cluster.quorum) : survivors
    }
    return cluster.isUnsafe || isDefault
      ? cluster.quorum : min(cluster.quorum, survivors)
  }

  package var faultScope: FaultScope {
    FaultScope(assumes: assumptions, beyond: excessFaults(), unseen: names.declared.unseenFailures)
  }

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
      FaultModel.StorageFault.allCases,
      ["process crash", "power loss", "I/O errors", "a full disk", "read errors"]
    ).filter { fault, _ in (FaultModel.StorageFault.usual + model.storage).contains(fault) }
    let storage =
      names.map { model.storage.contains($0) ? $1 : "no " + $1 }.joined(separator: ", ")
      + (model.fileSystem == .posix ? ", a file system with only the rules of POSIX" : "")
    let bound = sizeModel.sizeBound
    let size = bound == sizeModel.defaultResilience ? [] : ["n ≥ \(bound.text)"]
    let parts =
      self.names.declared.trust(parameters) + ["\(links), \(timing), \(clocks)"] + size
      + allowances.map(\.text)
      + (stores.isEmpty ? [] : [storage])
    return parts.joined(separator: "; ")
  }
}
