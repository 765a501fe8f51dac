import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneScenarios
import NocturneTemporalLogic

/// The task of one search.
struct SearchPlan<N: Node> {
  var checked: [Property<N.S.Fact>] = []
  /// In a search for safety after GST, the liveness properties whose obligations lead runs on.
  var awaited: [Property<N.S.Fact>]?
  /// Whether the search has fairness and GST, as liveness needs them.
  var isFair = false
  var shouldStop: @Sendable () -> Bool = { false }
  var savesCheckpoints = false
  var testsMergedStates = false
  /// The formulas that end items of the prefix.
  var goals: [Property<N.S.Fact>] = []
  /// The module that the steps are checked against.
  var spec: SpecBinding?
  /// The modules whose actions a counterexample names.
  var tracedSpecs: [SpecBinding] = []
}

/// One search of a scenario, with its cluster built and ready for the model checker.
struct SearchSetup<N: Node> {
  let blueprint: Blueprint<N>
  let scenario: Scenario
  let check: CheckSettings
  private(set) var plan: SearchPlan<N>
  let cluster: Cluster<N>
  let cryptographer: CryptoProvider

  /// Builds the transition system of a scenario.
  @_semantics("optimize.sil.specialize.generic.never")
  static func makeTransitionSystem(
    _ blueprint: Blueprint<N>, _ scenario: Scenario, _ check: CheckSettings, _ plan: SearchPlan<N>,
    spec: SpecBinding? = nil
  ) throws(ModelCheckError) -> ClusterSystem {
    try scenario.refuseUnsupportedFields(in: check)
    if check.byzantine.isActive, blueprint.byzantine == nil {
      throw .unsupported("check.byzantine", "the system's nodes are not 'Forging'")
    }
    if ConnectionLabels(of: N.S.self) != nil {
      try scenario.refuseObstaclesToConnections(in: check)
    }
    let cryptographer = CryptoProvider(mode: .ideal, seed: CheckOutcome.seed)
    let cluster = blueprint.cluster(scenario, cryptographer)
    let mapped = MappedCluster(scenario, cluster, adversary: check.byzantine.nodes)
    if let spec {
      do { _ = try spec.factory(for: N.self).model(mapped) } catch {
        throw .unsupported("system", "\(spec.name): \(error.reason)")
      }
    }
    var setup = SearchSetup(
      blueprint: blueprint, scenario: scenario, check: check, plan: plan, cluster: cluster,
      cryptographer: cryptographer)
    setup.plan.goals = try setup.compilePrefixGoals()
    setup.plan.spec = spec
    var system =
      blueprint.byzantine?.makeTransitionSystem(setup)
      ?? ClusterSystem(setup.makeSetting(of: cluster, views: nil) { $0 })
    try setup.applyPrefix(to: &system)
    return system
  }

  /// - Parameter unwrap: Returns the protocol's node without its wrapper.
  func makeSetting<Wrapped: Node>(
    of cluster: Cluster<Wrapped>, views: ViewStructure<Wrapped>?,
    unwrap: @escaping @Sendable (Wrapped) -> N
  ) -> ClusterSetting<Wrapped> where Wrapped.S == N.S {
    var setting = ClusterSetting(cluster, cryptographer, check.bounds) {
      NodeStatePrinter.singleLineText(of: unwrap($0))
    }
    setting.driver = blueprint.searchDriver as? SearchDriver<Wrapped>
    setting.differences = { StateDifference.changedFields(unwrap($0), unwrap($1)) }
    setting.describe = { NodeStatePrinter.parts(of: ($0 as? Wrapped).map(unwrap) ?? $0) }
    if blueprint.projection?.keepsNames == false { setting.tracedProjection = blueprint.projection }
    let faults = scenario.faultPlan
    setting.byzantineNodes = faults.byzantine
    setting.measuredClients = scenario.genericClients.subtracting(faults.byzantine)
    setting.twins = faults.twins
    setting.coalitions = faults.coalitions
    setting.views = views
    setting.isFair = plan.isFair
    setting.stabilises = check.stabilises
    setting.interchangeable = check.symmetry
    setting.shouldStop = plan.shouldStop
    setting.testsMergedStates = plan.testsMergedStates
    setting.properties = plan.checked + (plan.awaited ?? [])
    setting.prefixGoals = plan.goals
    // Some tenths of a second.
    setting.pollsAfterStop = plan.savesCheckpoints ? 20_000 : 0
    setting.hasPrefix = !check.prefix.isEmpty
    let costs = scenario.costs + scenario.classes.flatMap(\.value.costs)
    setting.sendingTakesTime =
      !scenario.bandwidth.isEmpty || costs.contains { $0.value != .zero }
      || scenario.links.contains { $0.bytesPerSecond ?? 0 > 0 }
    setting.bounds.hasReliableLinks = scenario.faultModel.links == .reliable
    // Even a reliable link does not promise the last messages of a node that crashes.
    if setting.bounds.hasReliableLinks, plan.isFair { setting.sendingTakesTime = true }
    setting.bounds.mayStayDown = scenario.nodesThatMayStop
    setting.bounds.deaths = scenario.boundOnDeaths(in: check).map {
      DeathLimit($0.amount, of: $0.stake)
    }
    let mapped = MappedCluster(scenario, self.cluster, adversary: check.byzantine.nodes)
    setting.stepMonitor = plan.spec.flatMap { try? MappingMonitor($0, mapped, unwrap: unwrap) }
    setting.tracedMonitors = plan.tracedSpecs.compactMap {
      try? MappingMonitor($0, mapped, unwrap: unwrap)
    }
    let groups = scenario.activeClientGroups
    // A client's pause decides which operations overlap. Its load already limits how often it ends.
    if groups.contains(where: { $0.load.model == .closed }) {
      setting.bounds.freeTimers = N.S.Timer.labels.firstIndex(of: "think").map { [UInt8($0)] } ?? []
    }
    setting.connectedNodes = scenario.nodesExceptClients
    setting.operatorRequests = scenario.operatorRequests
    // Each request fires once, so it needs no budget.
    setting.bounds.freeTimers += scenario.operatorRequests.compactMap { N.S.timer(for: $0)?.label }
    setting.requestTimer = blueprint.requestTimer
    for group in groups where group.load.model == .open && blueprint.requestTimer != nil {
      setting.requests += group.nodes.enumerated().map { position, client in
        let count = group.load.eventTimes?[position].count ?? group.load.commands
        return .init(client, count: count.map { UInt64($0) })
      }
    }
    if setting.requests.isEmpty { setting.bounds.requests = 0 }
    return setting
  }
}
