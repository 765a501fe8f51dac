/// The faults that a system's replicas tolerate. It decides the defaults and valid values of
/// `n`, `f` and `quorum`.
public enum FaultModel: Sendable {
  /// Up to f of 3f + 1 replicas behave arbitrarily, as in PBFT.
  case byzantine
  /// Up to f of 2f + 1 replicas crash, as in Paxos and Raft.
  case crash

  var replicasPerFault: Int { self == .byzantine ? 3 : 2 }

  func maxFaults(replicas: Int) -> Int { (replicas - 1) / replicasPerFault }

  func minReplicas(faults: Int) -> Int { replicasPerFault * faults + 1 }

  func maxByzantine(faults: Int) -> Int { self == .byzantine ? faults : 0 }

  /// The smallest size at which any two quorums share a replica that is not Byzantine.
  func quorumSize(replicas: Int, faults: Int) -> Int {
    (replicas + maxByzantine(faults: faults)) / 2 + 1
  }
}
