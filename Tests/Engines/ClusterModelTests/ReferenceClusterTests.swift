import Classics
import ClusterModel
import Cryptography
import Faults
import Machine
import ModelChecking
import Testing

@Suite("Clusters against the reference model")
struct ReferenceClusterTests {
  static let bounds: [ClusterBounds] = NetworkSemantics.allCases.flatMap { network in
    [(0, 0, 0, 0), (1, 0, 0, 0), (0, 1, 0, 0), (0, 0, 1, 0), (1, 1, 1, 1), (2, 0, 1, 1)].map {
      budget in
      var bounds = ClusterBounds(network: network)
      if network != .set { (bounds.drops, bounds.duplicates) = (budget.0, budget.1) }
      (bounds.crashes, bounds.restarts) = (budget.2, budget.3)
      return bounds
    }
  }

  static func distinct<N: Node>(_ cluster: Cluster<N>, _ bounds: ClusterBounds) throws -> Int {
    let model = ClusterSystem(
      ClusterSetting(cluster, CryptoProvider(mode: .ideal, seed: 0), bounds) { "\($0)" })
    var options = SearchOptions()
    options.checksDeadlock = false
    return try ModelChecker(model).explore([], options).counts.distinct
  }

  @Test("Two-phase commit has the same state count", arguments: bounds)
  func commit(bounds: ClusterBounds) throws {
    let cluster = AtomicCommit.makeCluster(managers: 2)
    let slow = try ReferenceCluster(cluster: cluster, bounds: bounds).count()
    #expect(try Self.distinct(cluster, bounds) == slow)
    #expect(slow > 50)
  }
}

@Suite("Larger clusters against the reference model")
struct ReferenceClusterTestsSlow {
  @Test("A three-replica slot has the same state count", arguments: NetworkSemantics.allCases)
  func slot(network: NetworkSemantics) throws {
    let cluster = ThreePhaseCase.cluster(replicas: 3, quorum: 2, payloads: 2)
    let bounds = ClusterBounds(network: network)
    let slow = try ReferenceCluster(cluster: cluster, bounds: bounds).count()
    #expect(try ReferenceClusterTests.distinct(cluster, bounds) == slow)
    #expect(slow > 500)
  }
}

/// Builds small clusters of the three-phase protocol.
enum ThreePhaseCase {
  static func cluster(
    replicas: Int, quorum: Int, payloads: Int = 1, slots: UInt64 = 1,
    _ cryptographer: CryptoProvider = CryptoProvider(mode: .ideal, seed: 0)
  ) -> Cluster<ThreePhaseReplica> {
    var configuration = ThreePhase.Configuration(
      replicas: replicas, payload: 4, isSigned: false, slots: slots)
    (configuration.quorum, configuration.payloads) = (quorum, payloads)
    return ThreePhase.makeCluster(configuration, cryptographer)
  }
}
