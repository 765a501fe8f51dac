import NocturneDeterminism
import NocturneFaults

/// The faults that the fault model allows among some nodes of one group, as numbers.
package struct FaultAllowance: Sendable {
  package let group: NodeGroup
  /// The whole group, unless a role of servers has bounds of its own.
  package let nodes: NodeSet
  /// The name of that role; nil for the rest of the group.
  package let roleName: String?
  package let byzantine: NodeBound
  package let dead: NodeBound
  /// The bounds within which progress is owed too. The first counts dead and Byzantine nodes.
  package let progress: (faulty: NodeBound, byzantine: NodeBound)
  package let recovers: Bool
  /// Nil if all may be down at once.
  package let down: DownLimit?

  /// Its nodes in words, such as `replicas`.
  package var plural: String { roleName.map { "nodes of '\($0)'" } ?? group.plural }

  /// Whether these may be dead beside those Byzantine ones. Together they must meet one bound.
  package func admits(dead nodes: NodeSet, beside corrupted: NodeSet) -> Bool {
    let faulty: NodeSet = nodes.union(corrupted)
    return nodes.isEmpty || dead.admits(nodes) && (dead.admits(faulty) || byzantine.admits(faulty))
  }

  /// Whether the system claims to make progress although these nodes of any group are faulty.
  package func owesProgress(dead stopped: NodeSet, byzantine corrupted: NodeSet) -> Bool {
    let stopped: NodeSet = stopped.intersection(nodes)
    let corrupted: NodeSet = corrupted.intersection(nodes)
    return byzantine.admits(corrupted) && admits(dead: stopped, beside: corrupted)
      && !excusesProgress(dead: stopped, byzantine: corrupted)
  }

  /// Whether `progress` says that the system is only safe beside these of its nodes.
  package func excusesProgress(dead stopped: NodeSet, byzantine corrupted: NodeSet) -> Bool {
    !progress.faulty.admits(stopped.union(corrupted)) || !progress.byzantine.admits(corrupted)
  }

  /// The allowed faults beside which no progress is owed, such as `dead replicas`.
  package var excusedFaults: [String] {
    let (faulty, corrupted): (NodeBound, NodeBound) = progress
    let ofByzantine: NodeBound = faulty.count < corrupted.count ? faulty : corrupted
    return [(dead, faulty, "dead"), (byzantine, ofByzantine, "Byzantine")].compactMap {
      (allowed: NodeBound, live: NodeBound, word: String) in
      if live == allowed || live.sureCount >= allowed.count { return nil }
      let number: String = live.stake.isEmpty ? "\(live.amount)" : "f"
      return "\(word) \(plural)" + (live.count == 0 ? "" : " beyond \(number)")
    }
  }

  /// A field of `assumes:` with these settings for its nodes.
  package func field(with settings: String) -> String {
    switch group.role {
    case .replicas where roleName == nil: "replicas: {\(settings)}"
    case .clients: "clients: {\(settings)}"
    default: "others: {\(roleName ?? group.plural): {\(settings)}}"
    }
  }

  /// A clause such as `replicas: ≤ 1 Byzantine or dead, restarts`.
  var text: String {
    let bounds: [(NodeBound, String)] =
      byzantine == dead
      ? [(dead, "Byzantine or dead")] : [(byzantine, "Byzantine"), (dead, "dead")]
    let excused: String = excusedFaults.joined(separator: " or ")
    let parts: [String] =
      bounds.filter { $0.0.count > 0 }.map { "\($0.text(of: nodes.count)) \($1)" }
      + (excused.isEmpty ? [] : ["no progress with " + excused])
      + (recovers ? ["restarts"] : [])
      + (down.map { ["≤ \($0.count) down or recovering"] } ?? [])
    return "\(roleName ?? group.plural): "
      + (parts.isEmpty ? "no fault" : parts.joined(separator: ", "))
  }
}

extension Scenario {
  /// The allowance of each group that has nodes, and of each role with bounds of its own.
  package var allowances: [FaultAllowance] {
    groups.filter { $0.count > 0 }.flatMap { group -> [FaultAllowance] in
      switch group.role {
      case .replicas: return allowancesOfServers(in: group)
      case .clients: return [allowance(of: group.nodes, in: group, faultModel.clients)]
      default:
        let own: FaultModel.Role? = faultModel.others.first { $0.name == group.plural }?.value
        return [allowance(of: group.nodes, in: group, own ?? FaultModel.Role(recovers: false))]
      }
    }
  }

  /// The allowances among the replicas; none in a system without replicas.
  package var replicaAllowances: [FaultAllowance] {
    allowances.filter { $0.group.role == .replicas }
  }

  private func allowancesOfServers(in group: NodeGroup) -> [FaultAllowance] {
    let separate: [FaultAllowance] = faultModel.others.compactMap { role in
      let nodes: NodeSet = servers(ofRole: role.name)
      return nodes.isEmpty ? nil : allowance(of: nodes, in: group, role.value, named: role.name)
    }
    let rest: NodeSet = separate.reduce(group.nodes) { $0.subtracting($1.nodes) }
    return (rest.isEmpty ? [] : [allowance(of: rest, in: group, faultModel.replicas)]) + separate
  }

  private func allowance(
    of nodes: NodeSet, in group: NodeGroup, _ role: FaultModel.Role, named name: String? = nil
  ) -> FaultAllowance {
    let count: Int = nodes.count
    let f: NodeBound = boundOfF(among: nodes, in: group)
    func number(_ bound: FaultModel.Bound) -> NodeBound {
      switch bound {
      case .count(let most): NodeBound(amount: min(most, count), stake: [])
      case .f: f
      case .all: NodeBound(amount: count, stake: [])
      }
    }
    let fact: Int? = role.recoveredBy.flatMap(names.system.emittedFacts.firstIndex)
    let down: DownLimit = DownLimit(
      number(role.down).sureCount, of: nodes, recoveryFact: fact.map { UInt8($0) })
    return FaultAllowance(
      group: group, nodes: nodes, roleName: name, byzantine: number(role.byzantine),
      dead: number(role.dead),
      progress: (number(role.progress.dead), number(role.progress.byzantine)),
      recovers: role.recovers ?? !stores.isEmpty, down: down.count < count ? down : nil)
  }

  /// Among a part of the replicas, f follows from that part's size, unless the scenario sets it.
  private func boundOfF(among nodes: NodeSet, in group: NodeGroup) -> NodeBound {
    guard group.role == .replicas else {
      return NodeBound(amount: min(cluster.sureFaults, nodes.count), stake: [])
    }
    let isWhole: Bool = nodes.count == group.count
    let isWeighed: Bool = !cluster.stake.isEmpty && (isWhole || cluster.stake(of: nodes) > 0)
    let size: Int = isWeighed ? cluster.stake(of: nodes) : nodes.count
    let amount: Int =
      isWhole || chosenFaults != nil
      ? cluster.faults : sizeModel.sizeBound.maxFaults(replicas: size)
    return isWeighed
      ? NodeBound(amount: amount, stake: cluster.stake)
      : NodeBound(amount: min(amount, nodes.count), stake: [])
  }
}
