import NocturneClassics
import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Properties of clusters")
struct ClusterPropertyTests {
  static func explore(_ model: ClusterSystem) throws -> Exploration {
    var options = SearchOptions()
    options.checksDeadlock = false
    return try ModelChecker(model).explore(model.stateProperties, options)
  }

  /// Explores one slot of the three-phase protocol, with two copies of the leader (Twins).
  static func forked(replicas: Int, quorum: Int, side: NodeSet) throws -> Exploration {
    let cryptographer = CryptoProvider(mode: .ideal, seed: 0)
    var setting = ClusterSetting(
      ThreePhaseCase.cluster(replicas: replicas, quorum: quorum, payloads: 2, cryptographer),
      cryptographer, ClusterBounds(network: .bag)
    ) { "\($0)" }
    setting.twins = [Twin(NodeID(0), side: side)]
    setting.properties = ThreePhase.formulas
    return try explore(ClusterSystem(setting))
  }

  @Test("A fact property catches a commit that is one vote early, and adds no states")
  func earlyCommit() throws {
    let mutant = try Self.explore(
      AtomicCommitTests.model(managers: 3, .set, preparedNeeded: 2, facts: true))
    // Two managers prepare, and both votes arrive. The coordinator commits, one manager receives
    // the decision, and the third aborts.
    #expect(mutant["Consistent"]?.verdict == .violated)
    #expect(mutant["Consistent"]?.path?.steps.count == 7)
    let correct = try Self.explore(AtomicCommitTests.model(managers: 3, .set, facts: true))
    #expect(correct["Consistent"]?.verdict == .holds && correct.isComplete)
    // The facts are a function of the nodes' states, so they add no states.
    #expect(correct.counts.distinct == 288)
  }

  /// Checks the only property of a system, which must have been built with `isFair`.
  static func liveness<Fact>(of property: Property<Fact>, in system: ClusterSystem) throws
    -> Verdict?
  {
    let (formula, store) = try #require(property.formula).instanceFormula
    return try system.checkLiveness(
      [TemporalProperty(property.name, formula, in: store)], SearchOptions().limits
    )[property.name]?.verdict
  }

  @Test("Two-phase commit terminates unless a message is lost", arguments: 0...1)
  func settled(drops: Int) throws {
    let settled = try #require(AtomicCommit.properties.first { $0.name == "Settled" })
    var setting = ClusterSetting(
      AtomicCommit.makeCluster(managers: 2), CryptoProvider(mode: .ideal, seed: 0),
      ClusterBounds(network: .bag)
    ) { "\($0)" }
    setting.properties = [settled]
    setting.isFair = true
    setting.bounds.drops = drops
    let verdict = try Self.liveness(of: settled, in: ClusterSystem(setting))
    #expect(verdict == (drops == 0 ? .holds : .violated))
  }

  @Test("A Twins leader forks a slot if quorums share no correct node; the path is shortest")
  func forks() throws {
    let replicas = TestScale.count(4, quick: 3)
    // The leader proposes at its start. Each side then needs a proposal, a vote and a commit.
    let small = try Self.forked(replicas: replicas, quorum: 2, side: [NodeID(replicas - 1)])
    #expect(small["Agreement"]?.verdict == .violated)
    #expect(small["Agreement"]?.path?.steps.count == 6)
    // With a quorum of 3, a correct replica would have to vote for both values.
    let safe = try Self.forked(replicas: 3, quorum: 3, side: [NodeID(2)])
    #expect(safe["Agreement"]?.verdict == .holds && safe.isComplete)
  }
}
