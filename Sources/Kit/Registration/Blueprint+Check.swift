public import ClusterModel
public import Cryptography
import Determinism
public import Diagnostics
public import Faults
public import Machine
public import ModelChecking
public import Outcomes
public import Scenarios
import Simulation
public import TemporalLogic

/// A scenario field that the model checker does not support.
public struct UnsupportedField: Error, Hashable, Sendable {
  /// The field's path, such as `check.time`.
  public let field: String
  public let reason: String

  init(_ field: String, _ reason: String) { (self.field, self.reason) = (field, reason) }
}

/// An error that prevents the model checking of a scenario.
public enum ModelCheckError: Error, Sendable {
  case unsupported(UnsupportedField)
  case engine(ExplorationError)
  /// An error in a TLA+ module, its constants or its evaluation.
  case spec([Diagnostic])
  /// The child process that hosts the nodes has failed.
  case child(ChildFailure)
}

/// The result of model checking a scenario.
public struct CheckOutcome: Sendable {
  /// The seed that generates the signing keys. A replay must use it too, because forged messages
  /// may contain other nodes' signatures.
  public static let seed: UInt64 = 0

  public let record: ModelCheckResult
  /// The counterexamples that a simulation can replay.
  public let scripts: [ScriptedCounterexample]

  public init(record: ModelCheckResult, scripts: [ScriptedCounterexample]) {
    (self.record, self.scripts) = (record, scripts)
  }

  /// Adds the results of a second search, which checked other properties of the same scenario.
  func merged(with other: Self, inOrder names: [String]) -> Self {
    var joined = record
    joined.isComplete = record.isComplete && other.record.isComplete
    joined.limit = record.limit ?? other.record.limit
    joined.specs += other.record.specs
    let known = record.properties + other.record.properties
    joined.properties = names.compactMap { name in known.first { $0.name == name } }
    return Self(record: joined, scripts: scripts + other.scripts)
  }
}

/// A counterexample as a schedule for the simulator.
public struct ScriptedCounterexample: Sendable {
  public let property: String
  public let steps: [Schedule.Step]
  /// True for a liveness counterexample: the run ends with an obligation unmet. False if the last
  /// step violates the property.
  public let isLiveness: Bool
}

extension ClusterSystem {
  /// Runs the searches. It is not generic, so it is compiled once for all systems.
  @inline(never)
  mutating func runModelCheck(
    _ request: ModelCheckRequest, _ name: String, _ bounds: [(name: String, value: Int)]
  ) throws(ExplorationError) -> (record: ModelCheckResult, scripts: [ScriptedCounterexample]) {
    var run = ModelCheckRunner(.makeTypeErased(self), request)
    var record = try run.checkProperties(name, network: nil, bounds)
    if var spec = specResult {
      spec.states = UInt64(record.counts.distinct)
      spec.firstMismatch = record.properties.first?.example?.cluster?.mismatch
      record.specs = [spec]
    }
    var scripts: [ScriptedCounterexample] = []
    for (name, path, isLiveness) in run.paths {
      guard let steps = schedule(for: path) else { continue }
      scripts.append(ScriptedCounterexample(property: name, steps: steps, isLiveness: isLiveness))
    }
    return (record, scripts)
  }
}

extension Blueprint {
  /// The monitors of a search: its properties, the formulas that end items of its prefix, and the
  /// module that its steps are checked against.
  @usableFromInline
  typealias Monitored = (
    checked: [Property<N.S.Fact>], goals: [Property<N.S.Fact>],
    spec: (binding: SpecBinding, cluster: MappedCluster<N>)?
  )

  /// The Byzantine nodes of a search. Each may send any message that it can forge, at any time.
  @usableFromInline
  struct Adversary: Sendable {
    let forgers: [(forger: NodeID, forgeries: ForgeableMessages<N.S>?)]
    /// The maximum number of different forgeries that a node receives per message type, view and
    /// slot.
    let perSlot: Int
    /// The labels of the message types that may be forged; nil for all types.
    var types: [UInt8]?
  }

  /// Builds the transition system of a cluster.
  ///
  /// - Parameter hints: The hints for `--reduce hints`; nil for a sound search.
  /// - Parameter unwrap: Returns the protocol's node without its wrapper.
  @usableFromInline
  static func makeTransitionSystem<Wrapped: Node>(
    of cluster: Cluster<Wrapped>, _ cryptographer: CryptoProvider, _ scenario: Scenario,
    _ check: CheckSettings, _ properties: Monitored, due: Wrapped.S.Timer?,
    views: ViewStructure<Wrapped>?, hints: ReductionHints<Wrapped>?, adversary: Adversary? = nil,
    signatureReuse: ClusterSetting<Wrapped>.SignatureReuse? = nil,
    unwrap: @escaping @Sendable (Wrapped) -> N
  ) -> ClusterSystem where Wrapped.S == N.S {
    var setting = ClusterSetting(cluster, cryptographer, check.bounds) {
      NodeStatePrinter.singleLineText(of: unwrap($0))
    }
    setting.differences = { StateDifference.changedFields(unwrap($0), unwrap($1)) }
    let plan = scenario.faultPlan
    setting.byzantineNodes = plan.byzantine
    setting.twins = plan.twins
    if let adversary {
      setting.adversary = NodeSet(adversary.forgers.map(\.forger))
      setting.maxForgeriesPerSlot = adversary.perSlot
      setting.forgedTypes = adversary.types
      setting.overheard = adversary.forgers.first?.forgeries?.overheard ?? []
      setting.signableMessages = { forger in
        adversary.forgers.first { $0.forger == forger }?.forgeries?.messages ?? []
      }
      setting.badlySignedMessages = { forger in
        adversary.forgers.first { $0.forger == forger }?.forgeries?.badlySigned ?? []
      }
    }
    setting.signatureReuse = signatureReuse
    setting.coalitions = plan.coalitions
    setting.isFair = properties.checked.contains { $0.isLiveness }
    setting.stabilises = check.stabilises
    setting.interchangeable = check.symmetry
    (setting.views, setting.hints) = (views, hints)
    (setting.properties, setting.prefixGoals) = (properties.checked, properties.goals)
    setting.stepMonitor = properties.spec.flatMap { try? MappingMonitor($0, $1, unwrap: unwrap) }
    setting.crashedInPrefix = check.prefix.map(\.value).crashedNodes
    let openGroups = scenario.clientGroups.filter { $0.load.model == .open }
    if let due, !openGroups.isEmpty {
      setting.requests = openGroups.flatMap(\.nodes).map { .init($0, due) }
    } else {
      setting.bounds.requests = 0
    }
    return ClusterSystem(setting)
  }

  /// Builds the transition system of a scenario, with monitors for the named properties.
  func makeTransitionSystem(
    _ scenario: Scenario, _ check: CheckSettings, _ names: [String], isAround: Bool = false,
    usesHints: Bool = false, spec: SpecBinding? = nil
  ) throws(ModelCheckError) -> ClusterSystem {
    if let unsupported = scenario.firstUnsupportedField(in: check) {
      throw .unsupported(unsupported)
    }
    let properties = try lookUpCheckableProperties(scenario, names)
    if check.network == .set, check.budgets.drop > 0, properties.contains(where: \.isLiveness) {
      throw .unsupported(
        UnsupportedField(
          "check.budgets.drop",
          "on a fair run the network 'set' loses nothing; check liveness with 'bag'"))
    }
    let cryptographer = CryptoProvider(mode: .ideal, seed: CheckOutcome.seed)
    let adversary = try makeAdversary(scenario, check, cryptographer)
    let cluster = cluster(scenario, cryptographer)
    let hints = usesHints ? hints?(cluster) : nil
    let scripted = isAround ? try scriptedAdversary(scenario, cluster, cryptographer) : nil
    let mapped = MappedCluster(scenario, cluster, adversary: check.byzantine.nodes)
    if let spec {
      do { _ = try spec.factory(for: N.self).model(mapped) } catch {
        throw .unsupported(UnsupportedField("system", "\(spec.name): \(error.reason)"))
      }
    }
    let monitored: Monitored = (properties, try prefixGoals(check), spec.map { ($0, mapped) })
    var system: ClusterSystem
    if scripted == nil, let modelWithBehaviours, !scenario.faultPlan.coalitions.isEmpty {
      system = modelWithBehaviours(cryptographer, scenario, check, monitored, hints)
    } else {
      system = Self.makeTransitionSystem(
        of: cluster, cryptographer, scenario, check, monitored,
        due: requestTimer, views: views?(cluster), hints: hints, adversary: scripted ?? adversary,
        signatureReuse: adversary.flatMap { scripted == nil ? signatureReuse?(cluster, $0) : nil }
      ) { $0 }
    }
    try applyPrefix(scenario, check, to: &system)
    return system
  }

  private func makeAdversary(
    _ scenario: Scenario, _ check: CheckSettings, _ cryptographer: CryptoProvider
  ) throws(ModelCheckError) -> Adversary? {
    let nodes = check.byzantine.nodes
    if nodes.isEmpty { return nil }
    func unsupportedError(_ text: String) -> ModelCheckError {
      .unsupported(UnsupportedField("check.byzantine", text))
    }
    guard scenario.faultPlan.byzantine.isEmpty else {
      throw unsupportedError(
        "it has nodes under 'byzantine:' too; only one of the two can be explored")
    }
    // A limit of 0 makes the nodes silent, so their forgeries need not be known.
    let perSlot = check.byzantine.messageBounds.perTypeViewSlot
    if perSlot == 0 { return Adversary(forgers: nodes.map { ($0, nil) }, perSlot: 0) }
    let made = nodes.map { forger in (forger, forgeries?(scenario, cryptographer, forger)) }
    if let (forger, _) = made.first(where: { $0.1?.messages.first?.isEmpty ?? true }) {
      throw unsupportedError(
        "the messages that \(scenario.name(of: forger)) could forge are unknown, or too many: "
          + "'signableMessages(given:_:)', or a child's 'forge', returned none")
    }
    let types = check.byzantine.messageBounds.types.compactMap { name in
      N.S.Message.labels.firstIndex(of: name).map { UInt8($0) }
    }
    return Adversary(forgers: made, perSlot: perSlot, types: types.isEmpty ? nil : types)
  }

  /// Model checks a scenario.
  ///
  /// Liveness weakens partial-order reduction, so it gets a separate search. The counts are those
  /// of the safety search.
  func modelCheck(
    _ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest
  ) throws(ModelCheckError) -> CheckOutcome {
    let livenessNames = request.properties.filter { classifyProperty(scenario, $0).isLiveness }
    if !request.options.usesPartialOrderReduction || request.search != .bfs || livenessNames.isEmpty
      || livenessNames.count == request.properties.count
    {
      return try runSingleSearch(scenario, check, request)
    }
    var (safety, liveness) = (request, request)
    (safety.properties, liveness.properties) = (
      request.properties.filter { !livenessNames.contains($0) }, livenessNames
    )
    let first = try runSingleSearch(scenario, check, safety)
    return first.merged(
      with: try runSingleSearch(scenario, check, liveness), inOrder: request.properties)
  }

  /// Searches for violations of the request's properties, or for a step that `spec` does not allow.
  func runSingleSearch(
    _ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest,
    spec: SpecBinding? = nil
  ) throws(ModelCheckError) -> CheckOutcome {
    if !check.prefix.isEmpty, request.usesHints || request.options.usesSymmetry {
      throw .unsupported(
        UnsupportedField("check.prefix", "after a prefix, the only reduction is '--reduce por'"))
    }
    let isSymmetric = request.options.usesSymmetry && !request.isAroundSchedule
    var system = try makeTransitionSystem(
      scenario, isSymmetric ? check : check.withoutSymmetry, request.properties,
      isAround: request.isAroundSchedule, usesHints: request.usesHints, spec: spec)
    var request = request
    if let spec { request.properties = [spec.property] }
    if request.isAroundSchedule { system = try restrictToSchedule(scenario, system) }
    let adversary = try makeAdversary(scenario, check, .init(mode: .ideal, seed: CheckOutcome.seed))
    let isWeakened = adversary?.forgers.contains { $0.forgeries?.omitsPredictions == true } == true
    do throws(ExplorationError) {
      var (record, scripts) = try system.runModelCheck(
        request, scenario.name, scenario.reportedBounds(check))
      for (index, property) in record.properties.enumerated()
      where isWeakened && property.verdict != .violated {
        record.properties[index].premise =
          (property.premise.map { $0 + "; " } ?? "") + "forgeries use only the first requests"
      }
      if request.isAroundSchedule { record.around = scenario.schedule?.steps.count }
      record.prefix = system.prefixLength.map { ($0, check.prefix.map(\.name)) }
      return CheckOutcome(record: record, scripts: scripts)
    } catch {
      if case .unsound(let why) = error, system.asymmetry != nil {
        throw .unsupported(UnsupportedField("check.symmetry", why))
      }
      throw .engine(error)
    }
  }

  /// Returns whether the named property is a temporal formula, and whether it is a liveness
  /// property.
  func classifyProperty(_ scenario: Scenario, _ name: String) -> (isFormula: Bool, isLiveness: Bool)
  {
    let property = (formulas + compileFormulas(scenario.formulas)).first { $0.name == name }
    return (property?.isFormula ?? false, property?.isLiveness ?? false)
  }

  /// Looks up the named properties, and refuses any that cannot be model checked.
  private func lookUpCheckableProperties(
    _ scenario: Scenario, _ names: [String]
  ) throws(ModelCheckError) -> [Property<N.S.Fact>] {
    let all = formulas + compileFormulas(scenario.formulas)
    var chosen: [Property<N.S.Fact>] = []
    for name in names {
      guard let property = all.first(where: { $0.name == name }), property.isFormula else {
        throw .unsupported(
          UnsupportedField("properties", "'\(name)' has no formula, so it is not explored"))
      }
      if case .formula(let formula) = property.implementation, formula.usesNextOrPrevious,
        formula.isLiveness
      {
        throw .unsupported(
          UnsupportedField(
            "formulas.\(name)",
            "'\(name)' waits for a next step, but a search's runs end; write it with G or U"))
      }
      // `within` stands for "eventually, once the network is stable". Other bounds are figures.
      if case .formula(let formula) = property.implementation,
        formula.hasTimeBound(otherThan: "within")
      {
        throw .unsupported(
          UnsupportedField(
            "properties",
            "'\(name)' has a time bound, but a search has no clock; use 'run', or a formula without the bound"
          ))
      }
      chosen.append(property)
    }
    // A state has 64 proposition bits, and each property takes two.
    if chosen.count > 32 {
      throw .unsupported(
        UnsupportedField(
          "properties", "there are \(chosen.count), and at most 32 are checked at a time"))
    }
    return chosen
  }
}

extension Property {
  var isFormula: Bool {
    if case .formula = implementation { true } else { false }
  }

  var isLiveness: Bool {
    if case .formula(let formula) = implementation { formula.isLiveness } else { false }
  }
}
