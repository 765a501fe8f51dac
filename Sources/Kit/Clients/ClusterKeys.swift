import NocturneCryptography
import NocturneMachine
import NocturneScenarios

/// The public keys of a cluster whose nodes are its replicas, followed by its clients.
@Canonical
public struct ClusterKeys: Canonical {
  public let replicas: [PublicKey]
  public let clients: [PublicKey]
}

extension Cluster {
  /// Builds the replicas and clients of a scenario, each with its own signing key.
  public init(
    _ scenario: Scenario, _ cryptographer: CryptoProvider, replicaStores: [String],
    replicas: (ClusterKeys) -> [N], client: (ClientConfiguration, ClusterKeys) -> N
  ) {
    let replicaKeys = (0..<scenario.cluster.replicas).map {
      cryptographer.makeKey(role: "replica", index: UInt32($0))
    }
    let clientKeys = (0..<scenario.clientNodes.count).map {
      cryptographer.makeKey(role: "client", index: UInt32($0))
    }
    let keys = ClusterKeys(
      replicas: replicaKeys.map(cryptographer.publicKey),
      clients: clientKeys.map(cryptographer.publicKey))
    self.init(
      replicas(keys).enumerated().map {
        Member(group: "replica", index: $0, node: $1, key: replicaKeys[$0], stores: replicaStores)
      })
    members += ClientConfiguration.all(in: scenario).enumerated().map {
      Member(group: "client", index: $0, node: client($1, keys), key: clientKeys[$0])
    }
  }
}
