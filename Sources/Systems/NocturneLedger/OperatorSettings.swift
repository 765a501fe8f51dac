import NocturneKit

/// The optional features of the operators. By default all are off.
@Canonical
package struct OperatorSettings: Hashable, Canonical {
  /// Whether replicas compare their peers' ANCHORs with their own log. Modes and halting imply it.
  package var checksCoherence = false
  /// The settings of the modes; nil keeps replicas in SYNC_WS unless they halt.
  package var modes: ModeSettings?
  /// Whether replicas halt on the proof of a fork. Each governor of the genesis is then a node.
  package var halts = false
  /// The time from the first report of a halt until the governors decide.
  package var review = Ticks.seconds(2)
  package var observers = 0

  var reportsModes: Bool { modes != nil || halts }
}

extension LedgerSetup {
  var clients: NodeSet { NodeSet(replicas..<firstGovernor) }

  /// The governors' nodes follow the clients.
  var governors: NodeSet {
    NodeSet(firstGovernor..<firstObserver)
  }

  /// The governor that collects the reports.
  var coordinator: NodeID { NodeID(firstGovernor) }

  /// The observers are the last nodes, so that they change no other node's ID.
  var observers: NodeSet { NodeSet(firstObserver..<firstObserver + operators.observers) }

  func isObserver(_ node: NodeID) -> Bool { Int(node.index) >= firstObserver }

  /// The members, quorum and keys after a resumption; those of the genesis for nil.
  func consensus(after resume: ResumeBody?) -> PBFTConfiguration {
    guard let resume else { return consensus }
    return consensus.inEpoch(resume.epoch, after: resume.cut, without: resume.removed)
  }

  private var firstGovernor: Int { replicas + genesis.clientKeys.count }
  private var firstObserver: Int {
    firstGovernor + (operators.halts ? genesis.governorKeys.count : 0)
  }
}
