public import Cryptography
public import Determinism
public import Faults
public import Machine
public import Outcomes
public import Scenarios
public import Simulation
public import TemporalLogic

@usableFromInline
typealias SimulateFunction<N: Node> =
  @Sendable (SimulationSetup<N>, RunRequest) throws(ScheduleError) -> RunOutcome

/// A scenario's cluster, built and ready for the simulator.
@usableFromInline
struct SimulationSetup<N: Node> {
  @usableFromInline let scenario: Scenario
  @usableFromInline let cluster: Cluster<N>
  @usableFromInline let cryptographer: CryptoProvider
  @usableFromInline let properties: [Property<N.S.Fact>]
  @usableFromInline let due: N.S.Timer?
  /// Returns the protocol's node without its wrapper, for printing.
  @usableFromInline let unwrap: @Sendable (N) -> Any
  @usableFromInline var behaviourNames: [String] = []
  @usableFromInline var injector: SimulationPlan<N.S>.MessageInjector?
  /// Encodes a node's final state for the trace digest; nil to encode the whole node.
  @usableFromInline var digestState: (@Sendable (N, inout CanonicalWriter) -> Void)?
  @usableFromInline var stepMonitors: [any StepMonitor<N>] = []
  /// The modules whose mappings refuse the scenario.
  @usableFromInline var refusedSpecs: [SpecResult] = []

  @inlinable
  init(
    _ scenario: Scenario, _ cluster: Cluster<N>, _ cryptographer: CryptoProvider,
    _ properties: [Property<N.S.Fact>], due: N.S.Timer?, unwrap: @escaping @Sendable (N) -> Any
  ) {
    (self.scenario, self.cluster, self.cryptographer) = (scenario, cluster, cryptographer)
    (self.properties, self.due, self.unwrap) = (properties, due, unwrap)
  }

  /// Runs one seed.
  @inlinable
  func simulate(_ request: RunRequest) throws(ScheduleError) -> RunOutcome {
    var plan = SimulationPlan<N.S>(scenario, seed: request.seed, due: due, stores: cluster.stores)
    plan.captured = request.captured
    plan.behaviours = behaviourNames
    plan.messageInjector = injector
    plan.isJournalled = request.isJournalled
    plan.capturedSubset = request.keptEvents
    plan.progress = request.progress
    plan.stream = request.stream
    plan.onEvent = request.onEvent
    plan.stopsAtViolation = request.property != nil
    if let schedule = request.schedule { plan.schedule = schedule }
    plan.linkGuarantees = request.linkGuarantees
    plan.eventLimit = min(plan.eventLimit, request.maxEvents, request.until ?? .max)
    var simulator = Simulator(
      cluster, cryptographer: cryptographer, plan: plan,
      properties: properties.filter {
        request.property.map([$0.name].contains) ?? scenario.properties.contains($0.name)
      })
    if let digestState { simulator.digestState = digestState }
    if request.keptEvents != nil {
      simulator.diffStates = { [unwrap] in StateDifference.changedFields(unwrap($0), unwrap($1)) }
    }
    simulator.monitorSteps(with: stepMonitors)
    var record = try simulator.runToCompletion()
    record.specs += refusedSpecs
    record.measured.listedFaults = scenario.listedFaults(
      in: record.measured, rules: simulator.injectedRules,
      storeFaults: { name in
        simulator.injectedStoreFaults.filter { cluster.stores[Int($0.store.index)] == name }
      },
      hasInjected: { simulator.hasInjected($0, at: $1) })
    var states: [(node: String, text: String)] = []
    if request.until != nil {
      for (index, member) in cluster.members.enumerated() {
        states.append(
          (member.name, NodeStatePrinter.multilineText(unwrap(simulator[NodeID(index)]))))
      }
    }
    var outcome = RunOutcome(record: record, captured: simulator.captured, states: states)
    outcome.journal = simulator.journal
    outcome.performedSteps = simulator.performedSteps
    outcome.stores = cluster.stores
    if let export = request.exportLedger {
      var nodes: [FinishedNode] = []
      for (index, member) in cluster.members.enumerated() {
        let node = NodeID(index)
        if plan.faults.byzantine.contains(node) { continue }
        nodes.append(
          FinishedNode(
            state: unwrap(simulator[node]), records: simulator.durableRecords(of: node),
            key: member.key))
      }
      outcome.ledger = export(nodes, cryptographer)
    }
    return outcome
  }
}

extension Cluster {
  /// The distinct store names of all nodes, in order of first appearance.
  @inlinable
  var stores: [String] {
    members.reduce(into: []) { names, member in
      for store in member.stores where !names.contains(store) { names.append(store) }
    }
  }
}
