package import Determinism
import Faults
package import Outcomes

/// The faults that the fault model allows in one group of nodes, as numbers.
package struct FaultAllowance: Sendable {
  package let group: NodeGroup
  package let byzantine: Int
  package let dead: Int
  package let recovers: Bool

  /// The most nodes that are Byzantine or dead.
  package var faulty: Int { max(byzantine, dead) }

  /// A clause such as `replicas: ≤ 1 Byzantine or dead, restarts`.
  fileprivate var text: String {
    func number(_ count: Int) -> String { count == group.count ? "any" : "≤ \(count)" }
    let bounds =
      byzantine == dead
      ? [(dead, "Byzantine or dead")] : [(byzantine, "Byzantine"), (dead, "dead")]
    let parts =
      bounds.filter { $0.0 > 0 }.map { "\(number($0)) \($1)" } + (recovers ? ["restarts"] : [])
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
        default: faultModel.others.first { $0.name == group.plural }?.value ?? .init()
        }
      func number(_ bound: FaultModel.Bound) -> Int {
        switch bound {
        case .count(let count): min(count, group.count)
        case .f: min(cluster.faults, group.count)
        case .all: group.count
        }
      }
      return FaultAllowance(
        group: group, byzantine: number(role.byzantine), dead: number(role.dead),
        recovers: role.recovers ?? !stores.isEmpty)
    }
  }

  /// Nil in a system without replicas.
  package var replicaAllowance: FaultAllowance? { allowances.first { $0.group.role == .replicas } }

  /// The nodes that may crash and restart.
  package var recoveringNodes: NodeSet {
    NodeSet(allowances.filter(\.recovers).flatMap(\.group.nodes))
  }

  /// The nodes that a run may crash or pause for ever, unless a liveness phase brings them back.
  package var nodesStoppedForGood: NodeSet {
    let outages = (crashes + pauses).filter { $0.until == .never }.map(\.nodes)
    let triggered = triggers.filter { $0.fault != .isolate && $0.duration == .never }.map(\.nodes)
    return NodeSet((outages + triggered).joined())
  }

  /// The nodes that a liveness phase does not restart: those that cannot recover, and the dead
  /// nodes of further roles. Among the replicas that recover, its core decides.
  package var nodesThatStayDown: NodeSet {
    let mortal = NodeSet(allowances.filter { $0.dead > 0 }.flatMap(\.group.nodes)).subtracting(
      serverNodes)
    let restarted =
      crashes.filter { $0.until != .never }.flatMap(\.nodes)
      + triggers.filter { $0.fault == .crash && $0.duration != .never }.flatMap(\.nodes)
    return nodesExceptClients.subtracting(recoveringNodes).subtracting(NodeSet(restarted))
      .union(mortal.intersection(nodesStoppedForGood).subtracting(clientNodes))
  }

  /// The replicas that a liveness phase brings back if they are down.
  package var revivedNodes: NodeSet { liveness?.core.subtracting(nodesThatStayDown) ?? [] }

  /// The fewest replicas from which a liveness phase may demand progress.
  var smallestCore: Int {
    guard let replicas = replicaAllowance else { return 0 }
    let survivors = max(1, cluster.replicas - replicas.dead)
    if replicas.dead != cluster.faults, faultModel.replicas.dead != .f {
      return liveness?.chosenCore == nil ? max(survivors, cluster.quorum) : survivors
    }
    return cluster.isUnsafe || liveness?.chosenCore == nil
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
    let parts =
      ["\(links), \(timing), \(clocks)"] + allowances.map(\.text)
      + (stores.isEmpty ? [] : [storage])
    return parts.joined(separator: "; ")
  }
}
