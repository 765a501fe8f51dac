/// The size parameters of a replicated system: n, f and the quorum.
public struct ClusterSize: Hashable, Sendable {
  /// The number of replicas, n.
  public var replicas = 4
  /// The number of faulty replicas that the system tolerates, f.
  public internal(set) var faults = 0
  /// The number of votes in a quorum.
  public internal(set) var quorum = 0
  /// Whether the scenario may break the system's assumptions, such as n ≥ 3f + 1.
  public var isUnsafe = false

  /// The maximum n. It is below the limit on all nodes, because replicas communicate all-to-all.
  static let maxReplicas = 1_024
  /// The maximum n of a system whose replicas talk to their neighbours.
  static let maxReplicasWithTopology = 8_192
}

extension SystemSchema {
  var maxReplicas: Int {
    implements.contains(.topology) ? ClusterSize.maxReplicasWithTopology : ClusterSize.maxReplicas
  }
}
