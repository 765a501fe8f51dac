import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneScenarios
import NocturneSimulation
import NocturneTemporalLogic

/// One seed of a scenario, with its cluster built and ready for the simulator.
struct SimulationSetup<N: Node> {
  let scenario: Scenario
  let request: RunRequest
  let cluster: Cluster<N>
  let cryptographer: CryptoProvider
  let properties: [Property<N.S.Fact>]
  let requestTimer: N.S.Timer?
  let projection: (any FactProjection.Type)?
  let narrator: (any FailureNarrator<N.S.Fact>)?

  /// Runs the seed.
  ///
  /// - Parameters:
  ///   - nodes: The cluster, perhaps with its nodes wrapped.
  ///   - behaviours: The names of the Byzantine behaviours, by number.
  ///   - unwrap: Returns the protocol's node without its wrapper.
  @_semantics("optimize.sil.specialize.generic.never")
  func simulate<Wrapped: Node>(
    _ nodes: Cluster<Wrapped>, _ driver: NodeDriver<Wrapped>, behaviours: [String] = [],
    unwrap: @escaping @Sendable (Wrapped) -> N
  ) throws(ScheduleError) -> RunOutcome where Wrapped.S == N.S {
    var plan = makePlan()
    var driver = driver
    plan.behaviours = behaviours
    if request.keptEvents != nil && request.comparesStates || request.keepsValues {
      driver.diffStates = { StateDifference.changedFields(unwrap($0), unwrap($1)) }
    }
    if request.keepsValues {
      driver.describe = { NodeStatePrinter.parts(of: ($0 as? Wrapped).map(unwrap) ?? $0) }
    }
    var monitors = [any StepMonitor<Wrapped>]()
    var refused = [SpecResult]()
    for binding in request.specs {
      do {
        monitors.append(
          try MappingMonitor(binding, MappedCluster(scenario, cluster), unwrap: unwrap))
      } catch {
        refused.append(SpecResult(binding.name, refusal: error.reason))
      }
    }
    let checked = properties.filter { isChecked($0.name) }
    let narrating = narrator.map(NarratingMonitor.init)
    let simulator = Simulator(
      nodes, cryptographer: cryptographer, plan: plan,
      properties: checked + (narrating.map { [$0.property] } ?? []), stepMonitors: monitors,
      driver: driver)
    simulator.factNamer = makeFactNamer(byzantine: plan.faults.byzantine)
    simulator.showsPropositions = projection?.keepsNames == false
    if let projection { simulator.watchPropositions(of: projection, besides: N.S.Fact.labels) }
    var outcome = try simulator.run(scenario, stores: cluster.stores)
    narrating?.finish(&outcome, of: checked)
    outcome.record.specs += refused
    if request.until != nil {
      outcome.states = cluster.members.indices.map {
        let state = unwrap(simulator.state(of: NodeID($0)))
        return (cluster.members[$0].name, NodeStatePrinter.multilineText(state))
      }
    }
    if let export = request.export {
      let ignored = export.includesByzantine ? [] : plan.faults.byzantine
      let nodes = NodeSet(0..<cluster.members.count).subtracting(ignored).map {
        FinishedNode(
          state: unwrap(simulator.state(of: $0)), records: simulator.durableRecords(of: $0),
          key: cluster.members[Int($0.index)].key)
      }
      outcome.exported = export.make(nodes, cryptographer)
    }
    return outcome
  }

  private func isChecked(_ property: String) -> Bool {
    request.property.map { $0 == property } ?? scenario.properties.contains(property)
  }

  private func makeFactNamer(byzantine: NodeSet) -> FactNamer? {
    let isTraced = !request.captured.isEmpty && request.keptEvents != []
    guard let projection, isTraced && !projection.keepsNames || request.findsLastNewFacts else {
      return nil
    }
    return FactNamer(projection, correct: NodeSet(cluster.members.indices).subtracting(byzantine))
  }

  private func makePlan() -> SimulationPlan {
    var plan = SimulationPlan(
      scenario, seed: request.seed, due: requestTimer, stores: cluster.stores)
    plan.captured = request.captured
    plan.isJournalled = request.isJournalled
    plan.capturedSubset = request.keptEvents
    // A name depends on all earlier messages. That is too much work for a few plain events.
    plan.namesValues = request.comparesStates || request.keptEvents?.first ?? 1 == 1
    plan.progress = request.progress
    plan.isStopped = request.isStopped
    plan.stream = request.stream
    plan.onEvent = request.onEvent
    plan.trappingStep = request.trappingStep
    // After its violation, a saved failure may keep the broken nodes busy for ever.
    plan.stopsAtViolation = request.property != nil || scenario.bug != nil
    plan.known = request.known
    if let own = scenario.bug?.symptom.property, request.property == nil {
      // The other properties must not keep the file from showing its own failure.
      plan.known += scenario.properties.filter { $0 != own }.map { Symptom(property: $0) }
    }
    if let schedule = request.schedule { plan.schedule = schedule }
    let limit = min(plan.eventLimit, request.maxEvents, request.until ?? .max)
    plan.eventLimit = min(limit, request.maxEventsInDuration)
    plan.settling.eventLimit = limit
    plan.settling.goal = request.goal
    plan.signOfService = request.signOfService
    if isChecked(RequestWaits.property) {
      let allowances = scenario.allowances
      plan.owesProgress = { dead, byzantine in
        allowances.allSatisfy { $0.owesProgress(dead: dead, byzantine: byzantine) }
      }
      plan.admitsDead = { dead in
        allowances.allSatisfy { $0.admits(dead: dead.intersection($0.nodes), beside: []) }
      }
    }
    return plan
  }
}

extension Simulator {
  /// Runs to the end, and says which of the scenario's faults have happened.
  fileprivate func run(_ scenario: Scenario, stores: [String]) throws(ScheduleError)
    -> RunOutcome
  {
    var record = try runToCompletion()
    record.listedFaults = scenario.listedFaults(
      in: record.measured, rules: injectedRules, begun: begunFaults, blocking: blockingPartitions,
      storeFaults: { name in injectedStoreFaults.filter { stores[Int($0.store.index)] == name } },
      hasInjected: { hasInjected($0, at: $1) })
    record.sightings =
      scenario.sightings(ofStagesBut: idleStages)
      + scenario.sightings(ofKinds: record.firstSuccesses)
    record.unreachedEvents = UInt64(scenario.unreachedEventCount(answers: answerCount))
    return RunOutcome(
      record: record, captured: captured, journal: journal, performedSteps: performedSteps,
      stores: stores, lastNewFacts: factNamer?.lastNewFacts ?? OrderedMap())
  }
}

extension Cluster {
  /// The distinct store names of all nodes, in order of first appearance.
  var stores: [String] { members.flatMap { $0.stores }.withoutDuplicates }
}
