import NocturneKit

extension MappedCluster<LedgerNode> {
  var setup: LedgerSetup {
    guard let replica = members[0].node.replica else {
      preconditionFailure("the first node is a replica")
    }
    return replica.setup
  }

  /// The nodes that follow the protocol, and whose stores keep what they acknowledge.
  var sound: NodeSet { correct.subtracting(scenario.faultPlan.byzantine) }

  var soundReplicas: NodeSet { sound.intersection(setup.allReplicas) }
}
