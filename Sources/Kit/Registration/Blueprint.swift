import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneScenarios
import NocturneSimulation
import NocturneTemporalLogic

/// Describes how to build a system's cluster from a scenario, and which properties it has.
public struct Blueprint<N: Node>: Sendable {
  /// Whether the nodes can be Byzantine.
  @usableFromInline
  struct Nodes: Sendable {
    enum Kind {
      case correct(NodeDriver<N>)
      case forging(any ByzantineSupport<N>)
    }

    let kind: Kind

    @usableFromInline
    init(driver: NodeDriver<N>) { kind = .correct(driver) }

    @usableFromInline
    @_semantics("optimize.sil.specialize.generic.never")
    init(
      _ behaviours: [BehaviourDefinition<N>], views: (@Sendable (Cluster<N>) -> ViewStructure<N>)?,
      driver: NodeDriver<ByzantineWrapper<N>>
    ) where N: Forging {
      kind = .forging(
        ForgingSupport(
          definitions: behaviours + BehaviourDefinition.randomised, makeViews: views, driver: driver
        ))
    }
  }

  /// Builds the nodes, with keys from the given `CryptoProvider`.
  public let cluster: @Sendable (Scenario, CryptoProvider) -> Cluster<N>
  public internal(set) var properties: [Property<N.S.Fact>]
  /// The timer that signals a client's next request under an open load; nil without open loads.
  public let requestTimer: N.S.Timer?
  /// The properties in the form that the model checker uses.
  let formulas: [Property<N.S.Fact>]
  /// The facts that a scenario's own formulas may use.
  public private(set) var facts: FactSchema?
  private(set) var projection: (any FactProjection.Type)?
  /// Compiles a scenario's `formulas:` to properties.
  private(set) var compileFormulas: @Sendable ([PropertyFormula]) -> [Property<N.S.Fact>] = { _ in
    []
  }
  /// Each run starts with a copy of it.
  package var narrator: (any FailureNarrator<N.S.Fact>)?
  private let nodes: Nodes
  let searchDriver: SearchDriver<N>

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
    // The drivers are made in the system's own module, so the compiler specialises them.
    let nodes = Nodes(behaviours, views: views, driver: NodeDriver())
    self.init(properties, formulas ?? properties, requestTimer, nodes, SearchDriver(), cluster)
  }

  /// Describes a cluster without Byzantine behaviours.
  @inlinable
  public init(
    properties: [Property<N.S.Fact>], requestTimer: N.S.Timer? = nil,
    cluster: @escaping @Sendable (Scenario, CryptoProvider) -> Cluster<N>
  ) {
    let nodes = Nodes(driver: NodeDriver())
    self.init(properties, properties, requestTimer, nodes, SearchDriver(), cluster)
  }

  @usableFromInline
  init(
    _ properties: [Property<N.S.Fact>], _ formulas: [Property<N.S.Fact>],
    _ requestTimer: N.S.Timer?, _ nodes: Nodes, _ searchDriver: SearchDriver<N>,
    _ cluster: @escaping @Sendable (Scenario, CryptoProvider) -> Cluster<N>
  ) {
    self.properties = properties
    self.formulas = formulas
    self.requestTimer = requestTimer
    self.nodes = nodes
    self.searchDriver = searchDriver
    self.cluster = cluster
  }

  /// Nil if the nodes cannot be Byzantine.
  var byzantine: (any ByzantineSupport<N>)? {
    if case .forging(let support) = nodes.kind { support } else { nil }
  }

  /// The Byzantine behaviours that scenarios can give to the nodes.
  package var behaviours: [SystemSchema.Behaviour] { byzantine?.behaviours ?? [] }

  /// Returns a copy that maps facts to propositions, so that scenarios can use them in formulas.
  public func withProjection<Projection: FactProjection>(_ projection: Projection.Type) -> Blueprint
  where Projection.Fact == N.S.Fact {
    var blueprint = self
    blueprint.facts = Projection.schema
    blueprint.projection = projection
    blueprint.compileFormulas = { formulas in formulas.map { $0.makeProperty(projection) } }
    return blueprint
  }

  /// Returns the form of a property that a search can monitor; nil if it has none.
  package func searchedProperty(_ name: String, in scenario: Scenario) -> Property<N.S.Fact>? {
    (formulas + compileFormulas(scenario.formulas)).first {
      $0.name == name && ($0.formula != nil || $0.makeSearchMonitor != nil)
    }
  }

  func describe(_ name: String, own: [PropertyFormula]) -> (
    meaning: String, formula: String?, facts: [Proposition]
  )? {
    (formulas + properties + compileFormulas(own)).first { $0.name == name }.map {
      ($0.meaning, $0.formula?.source, $0.formula?.propositions ?? [])
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  func simulateSeed(_ scenario: Scenario, _ request: RunRequest) throws(ScheduleError) -> RunOutcome
  {
    let cryptographer = request.makeCryptoProvider(for: scenario)
    let setup = SimulationSetup(
      scenario: scenario, request: request, cluster: cluster(scenario, cryptographer),
      cryptographer: cryptographer, properties: properties + compileFormulas(scenario.formulas),
      requestTimer: requestTimer, projection: projection, narrator: narrator)
    var outcome =
      switch nodes.kind {
      case .correct(let driver): try setup.simulate(setup.cluster, driver) { $0 }
      case .forging(let support): try support.simulate(setup)
      }
    guard scenario.liveness == nil else { return outcome }
    for property in setup.properties where property.formula?.needsLivenessPhase == true {
      if let index = outcome.record.properties.firstIndex(where: { $0.name == property.name }) {
        outcome.record.properties[index].result = .lacksLivenessPhase
      }
    }
    return outcome
  }
}
