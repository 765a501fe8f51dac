public import ClusterModel
public import Cryptography
public import Determinism
public import Faults
public import Machine
public import Outcomes
public import Scenarios
public import Simulation
public import TemporalLogic

/// A system as scenarios know it: its schema, and how one seed of a scenario runs.
public struct SystemEntry: Sendable {
  /// The names that may stand in scenario files.
  public let schema: SystemSchema
  /// The properties' TLA+ operators, by name.
  public let operators: [(property: String, tla: String?)]
  /// What each property says, in a sentence, by name.
  public let summaries: [(property: String, text: String)]
  /// The names of the facts that properties speak of.
  public let facts: [String]
  /// Runs one seed.
  ///
  /// - Throws: `ScheduleError` for a scripted schedule that cannot be followed.
  public let run: @Sendable (Scenario, RunRequest) throws(ScheduleError) -> RunOutcome

  /// Explores every run of a scenario within the bounds of an exploration.
  public let explore: @Sendable (Scenario, Check, ModelRequest) throws(CheckFailure) -> CheckOutcome
  /// Walks through the states of a scenario within the bounds of an exploration, given the names of properties.
  public let walk: @Sendable (Scenario, Check, [String]) throws(CheckFailure) -> any ModelWalk
  /// Whether a scenario's named property can be explored, and whether it is a liveness property.
  public let explorable: @Sendable (Scenario, String) -> (isFormula: Bool, isLiveness: Bool)

  /// Whether the system has hints for `--reduce hints`.
  public let hasHints: Bool

  /// The Byzantine behaviour that every system has, because the engines carry it out.
  private static let twins = SystemSchema.Behaviour(
    "twins", about: "runs as two copies with one key",
    options: [.init("side", .nodes, nil, about: "the nodes that talk with the second copy")])

  /// Registers a system.
  ///
  /// Message types, timers, stages and properties of the schema are filled in from the node's types
  /// and the blueprint.
  public init<N: Node>(_ schema: SystemSchema, _ blueprint: Blueprint<N>) {
    var schema = schema
    schema.messages = N.S.Message.labels
    schema.messageType = { bytes in (try? N.S.Message(canonicalBytes: bytes))?.labelText }
    schema.timers = N.S.Timer.labels
    schema.stages = N.S.stages + (N.S.phases.isEmpty ? [] : ["consensus"])
    schema.properties = blueprint.properties.map(\.name)
    schema.published = blueprint.properties.filter { $0.published != nil }.map(\.name)
    schema.facts = blueprint.facts
    schema.behaviours = blueprint.behaviours + [Self.twins] + schema.behaviours
    schema.executable.removeAll { $0 == .exploration || $0 == .saying && blueprint.speech == nil }
    if blueprint.due != nil { schema.implements.append(.openLoad) }
    self.schema = schema
    operators = blueprint.properties.map { ($0.name, $0.tla) }
    summaries = blueprint.properties.map { property in
      (property.name, property.summary + (property.published.map { " (\($0))" } ?? ""))
    }
    facts = N.S.Fact.labels
    hasHints = blueprint.hints != nil
    run = { scenario, request throws(ScheduleError) in try blueprint.run(scenario, request) }
    explore = { scenario, check, request throws(CheckFailure) in
      try blueprint.explore(scenario, check, request)
    }
    walk = { scenario, check, properties throws(CheckFailure) in
      ModelWalker(try blueprint.clusterSystem(scenario, check.withoutSymmetry, properties))
    }
    explorable = { scenario, name in blueprint.explorable(scenario, name) }
  }
}

/// The settings for a run of one seed.
public struct RunRequest: Sendable {
  /// The seed.
  public var seed: UInt64
  /// The cryptographic mode.
  public var crypto: CryptoMode
  /// Which events are kept as trace entries, by number.
  public var captured: Range<UInt64>
  /// The event after which the run stops and reports the nodes' states; nil for the whole run.
  public var until: UInt64?
  /// The captured events to keep, with their state changes. Nil keeps all, without state changes.
  public var kept: [UInt64]?
  /// Whether a journal is kept of all events.
  public var isJournalled = false
  /// The only property that is checked, whose violation ends the run; nil for those of the scenario.
  public var property: String?
  /// A schedule in place of the scenario's.
  public var schedule: Schedule?

  /// Called now and then with the virtual time.
  public var progress: (@Sendable (Ticks) -> Void)?
  /// Takes all but the last of the captured events, some thousands at a time.
  public var stream: (@Sendable ([TraceEntry]) -> Void)?
  /// Takes the captured events as they happen, in place of the outcome.
  public var witness: (@Sendable (TraceEntry) -> Void)?

  /// A run of a seed.
  public init(seed: UInt64, crypto: CryptoMode, captured: Range<UInt64> = 0..<0) {
    self.seed = seed
    self.crypto = crypto
    self.captured = captured
  }

  /// What signs on the run. Byzantine nodes may show others what a schedule has them say, but nothing that nobody has signed there.
  @usableFromInline
  func cryptographer(for scenario: Scenario) -> Cryptographer {
    let cryptographer = Cryptographer(mode: crypto, seed: seed)
    if (schedule ?? scenario.schedule)?.says == true { cryptographer.keepTable() }
    return cryptographer
  }
}

/// The result of a run of one seed.
public struct RunOutcome: Sendable {
  /// Verdicts, digests and figures.
  public var record: RunRecord
  /// The events that were asked for.
  public var captured: [TraceEntry]
  /// The states of the nodes where a run was told to stop.
  public var states: [(node: String, text: String)]
  /// What happened and why, if that was asked for.
  public var journal: RunJournal?
  /// The steps of a schedule that happened, each as an exact schedule has to name it.
  public var performed: [RunJournal.Entry] = []
  /// The names of the stores, in the order of their identifiers.
  public var stores: [String] = []

  /// Makes a result.
  public init(
    record: RunRecord, captured: [TraceEntry], states: [(node: String, text: String)] = []
  ) {
    self.record = record
    self.captured = captured
    self.states = states
  }
}

/// How a scenario becomes a cluster of nodes.
public struct Blueprint<N: Node>: Sendable {
  /// The members, with keys of the run.
  public let cluster: @Sendable (Scenario, Cryptographer) -> Cluster<N>
  /// The properties that can be checked.
  public let properties: [Property<N.S.Fact>]
  /// The input by which an open load tells a client that its next request is due; nil for a system
  /// whose nodes make their own load.
  public let due: N.S.Timer?
  /// The behaviours that Byzantine nodes may have, besides those of the schema.
  public let behaviours: [SystemSchema.Behaviour]
  /// Runs one seed of a scenario.
  private let runSeed:
    @Sendable (Scenario, RunRequest, [Property<N.S.Fact>]) throws(ScheduleError) -> RunOutcome
  /// What is explored of a scenario in which nodes have such behaviours.
  let modelLiars:
    (
      @Sendable (Cryptographer, Scenario, Check, [Property<N.S.Fact>], ReductionHints<N>?) ->
        ClusterSystem
    )?
  /// What a member could construct as a Byzantine node.
  let constructions: (@Sendable (Scenario, Cryptographer, NodeID) -> Constructions<N.S>)?
  /// What Byzantine nodes make of others' messages; nil where nobody does.
  let schemes: (@Sendable (Cluster<N>, Blueprint.Adversary) -> ClusterSetting<N>.Schemes?)?
  /// How the members of a cluster say what a schedule has them say.
  let speech: (@Sendable (Cluster<N>) -> SimulationPlan<N.S>.MessageInjector)?
  /// The protocol's views, for bounds on them.
  let views: (@Sendable (Cluster<N>) -> ViewStructure<N>)?
  /// The hints for `--reduce hints`.
  let hints: (@Sendable (Cluster<N>) -> ReductionHints<N>)?
  /// What can be checked, as formulas, where that differs from what runs are checked by.
  let formulas: [Property<N.S.Fact>]
  /// The facts that a scenario's own formulas may use.
  public private(set) var facts: FactSchema?
  /// The properties that a scenario's own formulas are.
  @usableFromInline
  var own: @Sendable ([PropertyFormula]) -> [Property<N.S.Fact>] = { _ in [] }

  /// Describes how a scenario becomes a cluster whose nodes can be Byzantine.
  ///
  /// - Parameters:
  ///   - properties: The properties checked in simulation.
  ///   - formulas: The same properties as formulas for exploration, if simulation checks them
  ///     another way.
  ///   - due: The input that signals a client's next request under an open load.
  ///   - behaviours: What Byzantine nodes may do.
  ///   - views: The protocol's views; nil to read them from its messages and timers.
  ///   - hints: Claims about the nodes that let `--reduce hints` skip states; nil for none.
  ///   - cluster: Makes the members.
  public init(
    properties: [Property<N.S.Fact>], formulas: [Property<N.S.Fact>]? = nil,
    due: N.S.Timer? = nil, behaviours: [BehaviourDefinition<N>],
    views: (@Sendable (Cluster<N>) -> ViewStructure<N>)? = nil,
    hints: (@Sendable (Cluster<N>) -> ReductionHints<N>)? = nil,
    cluster: @escaping @Sendable (Scenario, Cryptographer) -> Cluster<N>
  ) where N: Forging {
    self.properties = properties
    self.due = due
    self.cluster = cluster
    self.behaviours = behaviours.map(\.behaviour)
    let names = self.behaviours.map(\.name)
    // Correct nodes are wrapped like Byzantine nodes: an engine of their own would take half a minute more to compile.
    runSeed = { scenario, request, properties throws(ScheduleError) in
      let cryptographer = request.cryptographer(for: scenario)
      let honest = cluster(scenario, cryptographer)
      let isHonest = scenario.faultPlan.coalitions.isEmpty
      let digestNode: @Sendable (Member<N>, inout CanonicalWriter) -> Void = {
        $0.node.encode(into: &$1)
      }
      return try RunOutcome(
        of: honest.lying(scenario, behaviours), scenario, request, cryptographer, properties, due,
        behaviours: isHonest ? [] : names, Self.speech(of: honest),
        digestState: isHonest ? digestNode : nil
      ) { $0.node }
    }
    speech = { Self.speech(of: $0) }
    modelLiars = { cryptographer, scenario, check, properties, hints in
      let honest = cluster(scenario, cryptographer)
      return Self.model(
        wrapped: honest.lying(scenario, behaviours), cryptographer, scenario, check, properties,
        due: due, views: views?(honest), hints: hints)
    }
    constructions = { scenario, cryptographer, liar in
      Constructions(by: liar, in: cluster(scenario, cryptographer), cryptographer)
    }
    schemes = { cluster, adversary in
      let liars = adversary.liars.filter {
        cluster.members[Int($0.liar.index)].node.reusesObservedSignatures
      }
      guard adversary.perSlot > 0, let heard = liars.first?.says?.heard else { return nil }
      return .init(
        NodeSet(liars.map(\.liar)), makesUse: { $0.makesUse(of: $1) },
        overhear: { $0.overhear($1, hearing: heard, &$2) }, proof: N.proof(of:))
    }
    self.formulas = formulas ?? properties
    (self.views, self.hints) = (views, hints)
  }

  /// Compiled once for all systems: nodes with behaviours are seldom explored, and each of their steps only once.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  private static func model(
    wrapped: Cluster<Member<N>>, _ cryptographer: Cryptographer, _ scenario: Scenario,
    _ check: Check,
    _ properties: [Property<N.S.Fact>], due: N.S.Timer?, views: ViewStructure<N>?,
    hints: ReductionHints<N>?
  ) -> ClusterSystem where N: Forging {
    model(
      of: wrapped, cryptographer, scenario, check, properties, due: due,
      views: views?.inside { $0.node },
      hints: hints?.inside { (member: Member<N>) in (member.node, member.behaviours.isEmpty) }
    ) { $0.node }
  }

  private static func speech(of cluster: Cluster<N>) -> SimulationPlan<N.S>.MessageInjector
  where N: Forging {
    { liar, message, context in
      cluster.members[Int(liar.index)].node.spoken(message, &context)
    }
  }

  /// Describes how a scenario becomes a cluster.
  public init(
    properties: [Property<N.S.Fact>], due: N.S.Timer? = nil,
    cluster: @escaping @Sendable (Scenario, Cryptographer) -> Cluster<N>
  ) {
    self.properties = properties
    self.due = due
    self.cluster = cluster
    behaviours = []
    runSeed = { scenario, request, properties throws(ScheduleError) in
      let cryptographer = request.cryptographer(for: scenario)
      return try RunOutcome(
        of: cluster(scenario, cryptographer), scenario, request, cryptographer, properties, due,
        behaviours: [], nil
      ) { $0 }
    }
    modelLiars = nil
    constructions = nil
    schemes = nil
    speech = nil
    formulas = properties
    (views, hints) = (nil, nil)
  }

  /// The same blueprint, with a projection that lets scenarios write formulas over its facts.
  public func telling<Projection: FactProjection>(_ projection: Projection.Type) -> Blueprint
  where Projection.Fact == N.S.Fact {
    var blueprint = self
    blueprint.facts = Projection.schema
    blueprint.own = { formulas in formulas.map { $0.property(projection) } }
    return blueprint
  }

  /// Runs one seed of a scenario.
  public func run(_ scenario: Scenario, _ request: RunRequest) throws(ScheduleError) -> RunOutcome {
    try runSeed(scenario, request, properties + own(scenario.formulas))
  }
}

extension RunOutcome {
  /// Runs one seed of a scenario with a cluster.
  ///
  /// - Parameters:
  ///   - cluster: The members, Byzantine nodes among them.
  ///   - scenario: The case.
  ///   - request: What is asked for.
  ///   - cryptographer: The keys by which the cluster was built.
  ///   - properties: What can be checked.
  ///   - due: The input by which an open load tells a client that its next request is due.
  ///   - behaviours: The names of the Byzantine nodes' behaviours, by number.
  ///   - speech: How Byzantine nodes send what a schedule has them say.
  ///   - digestState: What of a node's last state is digested; nil for all.
  ///   - inside: The part of a node whose state is told.
  @inlinable
  init<N: Node>(
    of cluster: Cluster<N>, _ scenario: Scenario, _ request: RunRequest,
    _ cryptographer: Cryptographer, _ properties: [Property<N.S.Fact>], _ due: N.S.Timer?,
    behaviours: [String], _ speech: SimulationPlan<N.S>.MessageInjector?,
    digestState: (@Sendable (N, inout CanonicalWriter) -> Void)? = nil,
    inside: @escaping @Sendable (N) -> Any
  ) throws(ScheduleError) {
    var plan = SimulationPlan<N.S>(scenario, seed: request.seed, due: due, stores: cluster.stores)
    plan.captured = request.captured
    plan.behaviours = behaviours
    plan.speech = speech
    plan.isJournalled = request.isJournalled
    plan.kept = request.kept
    plan.progress = request.progress
    plan.stream = request.stream
    plan.witness = request.witness
    plan.stopsAtViolation = request.property != nil
    if let schedule = request.schedule { plan.schedule = schedule }
    if let until = request.until { plan.eventLimit = min(plan.eventLimit, until) }
    var simulator = Simulator(
      cluster, cryptographer: cryptographer, plan: plan,
      properties: properties.filter {
        request.property.map([$0.name].contains) ?? scenario.properties.contains($0.name)
      })
    if let digestState { simulator.digestState = digestState }
    if request.kept != nil {
      simulator.compare = { StateDifference.between(inside($0), inside($1)) }
    }
    let record = try simulator.record()
    var states: [(node: String, text: String)] = []
    if request.until != nil {
      for (index, member) in cluster.members.enumerated() {
        states.append((member.name, StateText.of(inside(simulator[NodeID(index)]))))
      }
    }
    self.init(record: record, captured: simulator.captured, states: states)
    journal = simulator.journal
    performed = simulator.performed
    stores = cluster.stores
  }
}

extension Cluster {
  /// The names of all stores, each once, in the order of the first member that has them.
  @inlinable
  var stores: [String] {
    members.reduce(into: []) { names, member in
      for store in member.stores where !names.contains(store) { names.append(store) }
    }
  }
}
