public import ClusterModel
public import Cryptography
import Determinism
public import Faults
public import Machine
public import Scenarios
import Simulation
public import TemporalLogic

/// Describes how to build a system's cluster from a scenario, and which properties it has.
public struct Blueprint<N: Node>: Sendable {
  /// Builds the nodes, with keys from the given `CryptoProvider`.
  public let cluster: @Sendable (Scenario, CryptoProvider) -> Cluster<N>
  public let properties: [Property<N.S.Fact>]
  /// The timer that signals a client's next request under an open load; nil without open loads.
  public let requestTimer: N.S.Timer?
  /// The Byzantine behaviours that scenarios can give to the nodes.
  public let behaviours: [SystemSchema.Behaviour]
  private let runSeed:
    @Sendable (Scenario, RunRequest, [Property<N.S.Fact>]) throws(ScheduleError) -> RunOutcome
  /// Builds the transition system of a scenario whose nodes have Byzantine behaviours.
  let modelWithBehaviours:
    (
      @Sendable (CryptoProvider, Scenario, CheckSettings, SearchPlan) -> ClusterSystem
    )?
  /// Adds the adversary of `check.byzantine` to a search; nil if nodes cannot be Byzantine.
  let addAdversary: (@Sendable (inout ClusterSetting<N>) -> Void)?
  /// Signs the messages that a schedule injects.
  let injector: (@Sendable (Cluster<N>) -> SimulationPlan<N.S>.MessageInjector)?
  /// Describes the protocol's view numbers, so that `check.views` can bound them.
  let views: (@Sendable (Cluster<N>) -> ViewStructure<N>)?
  /// The properties in the form that the model checker uses.
  let formulas: [Property<N.S.Fact>]
  /// The facts that a scenario's own formulas may use.
  public private(set) var facts: FactSchema?
  /// Compiles a scenario's `formulas:` to properties.
  @usableFromInline
  var compileFormulas: @Sendable ([PropertyFormula]) -> [Property<N.S.Fact>] = { _ in [] }

  /// Describes how a scenario becomes a cluster whose nodes can be Byzantine.
  ///
  /// - Parameters:
  ///   - properties: The properties checked in simulation.
  ///   - formulas: The same properties as formulas for exploration, if simulation checks them
  ///     another way.
  ///   - requestTimer: The input that signals a client's next request under an open load.
  ///   - behaviours: The behaviours that scenarios may give to Byzantine nodes.
  ///   - views: The protocol's views; nil to read them from its messages and timers.
  ///   - cluster: Builds the nodes.
  @inlinable
  public init(
    properties: [Property<N.S.Fact>], formulas: [Property<N.S.Fact>]? = nil,
    requestTimer: N.S.Timer? = nil, behaviours: [BehaviourDefinition<N>],
    views: (@Sendable (Cluster<N>) -> ViewStructure<N>)? = nil,
    cluster: @escaping @Sendable (Scenario, CryptoProvider) -> Cluster<N>
  ) where N: Forging {
    self.init(properties, formulas, requestTimer, behaviours, views, cluster) {
      setup, request throws(ScheduleError) in try setup.simulate(request)
    }
  }

  /// `simulate` is formed in the system's own module, so the compiler specialises the simulator
  /// for its node type. That makes it about three times as fast.
  @usableFromInline
  init(
    _ properties: [Property<N.S.Fact>], _ formulas: [Property<N.S.Fact>]?,
    _ requestTimer: N.S.Timer?, _ behaviours: [BehaviourDefinition<N>],
    _ views: (@Sendable (Cluster<N>) -> ViewStructure<N>)?,
    _ cluster: @escaping @Sendable (Scenario, CryptoProvider) -> Cluster<N>,
    simulate: @escaping SimulateFunction<ByzantineWrapper<N>>
  ) where N: Forging {
    self.properties = properties
    self.requestTimer = requestTimer
    self.cluster = cluster
    let behaviours = behaviours + [.mutate]
    self.behaviours = behaviours.map(\.behaviour)
    let names = self.behaviours.map(\.name)
    // Correct nodes are wrapped too. A second specialised simulator would add 30 s to the build.
    runSeed = { scenario, request, properties throws(ScheduleError) in
      let cryptographer = request.makeCryptoProvider(for: scenario)
      let honest = cluster(scenario, cryptographer)
      let wrapped = honest.withByzantineBehaviours(
        of: scenario, behaviours, epoch: scenario.faultPlan.clockEpoch)
      var setup = SimulationSetup(scenario, wrapped, cryptographer, properties, due: requestTimer) {
        $0.node
      }
      setup.monitorSteps(of: honest, against: request.specs) { $0.node }
      let signer = InjectionSigner(honest, scenario, cryptographer)
      setup.injector = { signer.message(for: $0, given: $1, &$2) }
      if scenario.faultPlan.coalitions.isEmpty {
        setup.digestState = { $0.node.encode(into: &$1) }
      } else {
        setup.behaviourNames = names
      }
      return try simulate(setup, request)
    }
    injector = { cluster in
      let signer = InjectionSigner(cluster)
      return { signer.message(for: $0, given: $1, &$2) }
    }
    modelWithBehaviours = { cryptographer, scenario, check, properties in
      let honest = cluster(scenario, cryptographer)
      return Self.makeTransitionSystem(
        wrapped: honest.withByzantineBehaviours(of: scenario, behaviours), cryptographer, scenario,
        check, properties, due: requestTimer, views: views?(honest))
    }
    addAdversary = { $0.addAdversary(Adversary($0.cluster, $0.cryptographer, $0.bounds)) }
    self.formulas = formulas ?? properties
    self.views = views
  }

  /// Not specialised, to save build time. The checker caches each step, so speed matters little.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  private static func makeTransitionSystem(
    wrapped: Cluster<ByzantineWrapper<N>>, _ cryptographer: CryptoProvider, _ scenario: Scenario,
    _ check: CheckSettings,
    _ properties: SearchPlan, due: N.S.Timer?, views: ViewStructure<N>?
  ) -> ClusterSystem where N: Forging {
    let views = views?.adaptedToWrapper { (wrapper: ByzantineWrapper<N>) in wrapper.node }
    return ClusterSystem(
      makeSetting(of: wrapped, cryptographer, scenario, check, properties, due: due, views: views) {
        $0.node
      })
  }

  /// Describes a cluster without Byzantine behaviours.
  @inlinable
  public init(
    properties: [Property<N.S.Fact>], requestTimer: N.S.Timer? = nil,
    cluster: @escaping @Sendable (Scenario, CryptoProvider) -> Cluster<N>
  ) {
    self.init(properties, requestTimer, cluster) {
      setup, request throws(ScheduleError) in try setup.simulate(request)
    }
  }

  @usableFromInline
  init(
    _ properties: [Property<N.S.Fact>], _ requestTimer: N.S.Timer?,
    _ cluster: @escaping @Sendable (Scenario, CryptoProvider) -> Cluster<N>,
    simulate: @escaping SimulateFunction<N>
  ) {
    self.properties = properties
    self.requestTimer = requestTimer
    self.cluster = cluster
    behaviours = []
    runSeed = { scenario, request, properties throws(ScheduleError) in
      let cryptographer = request.makeCryptoProvider(for: scenario)
      var setup = SimulationSetup(
        scenario, cluster(scenario, cryptographer), cryptographer, properties, due: requestTimer
      ) { $0 }
      setup.monitorSteps(of: setup.cluster, against: request.specs) { $0 }
      return try simulate(setup, request)
    }
    modelWithBehaviours = nil
    addAdversary = nil
    injector = nil
    formulas = properties
    views = nil
  }

  /// Returns a copy that maps facts to propositions, so that scenarios can use them in formulas.
  public func withProjection<Projection: FactProjection>(_ projection: Projection.Type) -> Blueprint
  where Projection.Fact == N.S.Fact {
    var blueprint = self
    blueprint.facts = Projection.schema
    blueprint.compileFormulas = { formulas in formulas.map { $0.makeProperty(projection) } }
    return blueprint
  }

  @usableFromInline
  func simulateSeed(_ scenario: Scenario, _ request: RunRequest) throws(ScheduleError) -> RunOutcome
  {
    try runSeed(scenario, request, properties + compileFormulas(scenario.formulas))
  }
}
