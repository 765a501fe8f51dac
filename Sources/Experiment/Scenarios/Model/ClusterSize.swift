/// The numbers that a replicated system starts from.
public struct ClusterSize: Hashable, Sendable {
  /// The number of replicas, n.
  public internal(set) var replicas: Int
  /// The number of faulty replicas that the system tolerates, f.
  public internal(set) var faults: Int
  /// How many votes decide.
  public internal(set) var quorum: Int
  /// Whether sizes are allowed under which the system promises nothing.
  public internal(set) var isUnsafe: Bool

  /// Replicas talk all to all, so their number is bounded more tightly than that of other nodes.
  static let maxReplicas = 1_024

}
