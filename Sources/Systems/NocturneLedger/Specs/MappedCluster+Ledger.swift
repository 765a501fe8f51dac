import NocturneKit

extension MappedCluster<LedgerNode> {
  var setup: LedgerSetup {
    guard case .replica(let replica) = members[0].node else {
      preconditionFailure("the first node is a replica")
    }
    return replica.setup
  }

  /// The nodes that follow the protocol, and whose stores keep what they acknowledge.
  var sound: NodeSet { correct.subtracting(scenario.faultPlan.byzantine) }

  var soundReplicas: NodeSet { sound.intersection(setup.allReplicas) }
}

extension TLAValue {
  /// An unsigned number. The evaluator reports one that has more than 31 bits.
  static func count(_ number: some UnsignedInteger) -> TLAValue { .int(Int(clamping: number)) }
}
