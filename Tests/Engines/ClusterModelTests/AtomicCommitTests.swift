import NocturneClassics
import NocturneClusterModel
import NocturneCryptography
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Two-phase commit as a cluster of nodes")
struct AtomicCommitTests {
  static func model(
    managers: Int, _ network: NetworkSemantics, preparedNeeded: Int? = nil, facts: Bool = false
  ) -> ClusterSystem {
    var setting = ClusterSetting(
      AtomicCommit.makeCluster(managers: managers, preparedNeeded: preparedNeeded),
      CryptoProvider(mode: .ideal, seed: 0), ClusterBounds(network: network)
    ) { "\($0)" }
    if facts { setting.properties = AtomicCommit.properties }
    return ClusterSystem(setting)
  }

  @Test(
    "The state count equals that of the specification",
    arguments: [(2, NetworkSemantics.set, 56), (3, .set, 288), (3, .bag, 584)]
      + TestScale.input([(5, NetworkSemantics.set, 8832), (5, .bag, 33824)], quick: []))
  func states(managers: Int, network: NetworkSemantics, distinct: Int) throws {
    var options = SearchOptions()
    options.checksDeadlock = false
    let result = try ModelChecker(Self.model(managers: managers, network)).explore([], options)
    #expect(result.counts.distinct == distinct)
    #expect(result.isComplete)
  }
}
