/// The faults that a system's replicas tolerate. It decides the defaults and valid values of
/// `n`, `f` and `quorum`.
public enum FaultModel: Sendable {
  /// Up to f of 3f + 1 replicas behave arbitrarily, as in PBFT.
  case byzantine
  /// Up to f of 2f + 1 replicas crash, as in Paxos and Raft.
  case crash
  /// Up to f replicas behave arbitrarily, and only the first 3f + 1 vote. So n can be large.
  case byzantineCommittee

  /// The number of replicas that vote. They have the lowest IDs.
  public func voters(replicas: Int, faults: Int) -> Int {
    self == .byzantineCommittee ? min(replicas, minReplicas(faults: faults)) : replicas
  }

  var replicasPerFault: Int { self == .crash ? 2 : 3 }

  func maxFaults(replicas: Int) -> Int { (replicas - 1) / replicasPerFault }

  func minReplicas(faults: Int) -> Int { replicasPerFault * faults + 1 }

  func maxByzantine(faults: Int) -> Int { self == .crash ? 0 : faults }

  /// The smallest size at which any two quorums share a replica that is not Byzantine.
  func quorumSize(replicas: Int, faults: Int) -> Int {
    (voters(replicas: replicas, faults: faults) + maxByzantine(faults: faults)) / 2 + 1
  }
}
