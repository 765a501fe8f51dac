public import ClusterModel
public import Cryptography
import Determinism
public import Faults
public import Machine
public import ModelChecking
public import Outcomes
public import Scenarios
import Simulation
public import TemporalLogic

/// What keeps a scenario from being explored.
public struct CheckObstacle: Error, Hashable, Sendable {
  /// The field that is in the way.
  public let field: String
  /// Why it cannot be explored.
  public let text: String

  init(_ field: String, _ text: String) { (self.field, self.text) = (field, text) }
}

/// Why a scenario was not explored.
public enum CheckFailure: Error, Sendable {
  /// Something in it cannot be explored.
  case obstacle(CheckObstacle)
  /// The engine refused.
  case engine(ExplorationError)
}

/// What an exploration of a scenario has found.
public struct CheckOutcome: Sendable {
  /// The seed of the keys; nothing else is random. Forged messages may contain other nodes'
  /// signatures, which are valid only for this seed.
  public static let seed: UInt64 = 0

  /// Counts and verdicts.
  public let record: CheckRecord
  /// The paths that violate properties.
  public let scripts: [CheckedScript]

  /// What was found.
  public init(record: CheckRecord, scripts: [CheckedScript]) {
    (self.record, self.scripts) = (record, scripts)
  }

  /// With what was found of other properties of the same scenario.
  func joined(with other: Self, inOrder names: [String]) -> Self {
    var joined = record
    joined.isComplete = record.isComplete && other.record.isComplete
    joined.limit = record.limit ?? other.record.limit
    let known = record.properties + other.record.properties
    joined.properties = names.compactMap { name in known.first { $0.name == name } }
    return Self(record: joined, scripts: scripts + other.scripts)
  }
}

/// A path that violates a property, as the steps of a schedule.
public struct CheckedScript: Sendable {
  /// The property.
  public let property: String
  /// What happens.
  public let steps: [Schedule.Step]
  /// Whether the path ends with no step required and the property still unmet. If false, the last
  /// step violates the property.
  public let isOpen: Bool
}

extension Check {
  /// What the words of `check:` allow.
  var bounds: ClusterBounds {
    var bounds = ClusterBounds(network: network)
    switch timers {
    case .all(let count): bounds.timers = count
    case .kinds(let counts):
      bounds.timerKinds = counts.map { TimerBound($0.label, UInt8(clamping: $0.count)) }
    }
    bounds.views = views.map { UInt32($0) }
    bounds.drops = budgets.drop
    bounds.duplicates = budgets.duplicate
    bounds.crashes = budgets.crash
    bounds.crashing = crashing.isEmpty ? nil : crashing
    bounds.restarts = budgets.restart
    bounds.storeFaults = budgets.store
    bounds.requests = commands
    return bounds
  }

  /// The bounds by name, as reports tell them.
  var named: [(name: String, value: Int)] {
    let ofTimers =
      switch timers {
      case .all(let count): [("timers", count)]
      case .kinds(let counts): counts.map { ("timers.\($0.name)", $0.count) }
      }
    return [("commands", commands)] + ofTimers + (views.map { [("views", $0)] } ?? []) + [
      ("drop", budgets.drop), ("duplicate", budgets.duplicate), ("crash", budgets.crash),
      ("restart", budgets.restart), ("store", budgets.store),
    ]
  }
}

extension Scenario {
  /// What keeps it from being explored.
  func obstacle(_ check: Check) -> CheckObstacle? {
    if case .ticks = check.time {
      return CheckObstacle("check.time", "exploration has no clock: only 'untimed' is explored")
    }
    if let late = byzantine.firstIndex(where: { $0.from > .zero }) {
      return CheckObstacle(
        "byzantine.\(late).from", "exploration has no clock, so this behaviour would never begin")
    }
    let offered =
      clients.count == 0
      ? 0 : clients.load.model == .closed ? clients.load.commands.map { $0 * clients.count } : nil
    if let offered, check.commands > max(offered, 1) {
      return CheckObstacle(
        "check.commands",
        "only an open load takes 'commands' from here; the clients send \(offered)")
    }
    // More than a file may say is on long schedules only.
    for (name, value) in check.named where name != "views" && value > ClusterBounds.most {
      return CheckObstacle(
        "schedule", "its run needs \(name)=\(value), and \(ClusterBounds.most) is the most")
    }
    return nil
  }
}

extension ClusterSystem {
  /// Explores all runs: compiled once, whatever the nodes.
  @inline(never)
  mutating func explored(
    _ request: ModelRequest, _ name: String, _ bounds: [(name: String, value: Int)]
  ) throws(ExplorationError) -> (record: CheckRecord, scripts: [CheckedScript]) {
    var run = ModelRun(.shared(self), request)
    let record = try run.record(name, network: nil, bounds)
    var scripts: [CheckedScript] = []
    for (name, path, isOpen) in run.paths {
      guard let steps = script(of: path) else { continue }
      scripts.append(CheckedScript(property: name, steps: steps, isOpen: isOpen))
    }
    return (record, scripts)
  }
}

extension Blueprint {
  /// Byzantine nodes that say whatever they can construct.
  @usableFromInline
  struct Adversary: Sendable {
    let liars: [(liar: NodeID, says: Constructions<N.S>?)]
    let perSlot: Int
    /// The types of what they say, by labels; nil for all.
    var types: [UInt8]?
  }

  /// What is to be explored of a scenario with some nodes.
  ///
  /// - Parameters:
  ///   - hints: The hints for `--reduce hints`; nil for a sound search.
  ///   - inside: The part of a node that is told.
  @usableFromInline
  static func model<Wrapped: Node>(
    of cluster: Cluster<Wrapped>, _ cryptographer: Cryptographer, _ scenario: Scenario,
    _ check: Check, _ properties: [Property<Wrapped.S.Fact>], due: Wrapped.S.Timer?,
    views: ViewStructure<Wrapped>?, hints: ReductionHints<Wrapped>?, adversary: Adversary? = nil,
    schemes: ClusterSetting<Wrapped>.Schemes? = nil,
    inside: @escaping @Sendable (Wrapped) -> Any
  ) -> ClusterSystem where Wrapped.S == N.S {
    var setting = ClusterSetting(cluster, cryptographer, check.bounds) {
      StateText.line(of: inside($0))
    }
    setting.differences = { before, after in
      StateDifference.between(inside(before), inside(after)).map {
        ModelVariable($0.path, $0.after ?? "gone")
      }
    }
    let plan = scenario.faultPlan
    setting.liars = plan.byzantine
    setting.twins = plan.twins
    if let adversary {
      setting.adversary = NodeSet(adversary.liars.map(\.liar))
      setting.constructionsPerSlot = adversary.perSlot
      setting.constructedTypes = adversary.types
      setting.overheard = adversary.liars.first?.says?.overheard ?? []
      setting.constructions = { liar in
        adversary.liars.first { $0.liar == liar }?.says?.messages ?? []
      }
      setting.fabrications = { liar in
        adversary.liars.first { $0.liar == liar }?.says?.fabrications ?? []
      }
    }
    setting.schemes = schemes
    setting.coalitions = plan.coalitions
    setting.isFair = properties.contains { $0.isLiveness }
    setting.heals = check.heals
    setting.interchangeable = check.symmetry
    (setting.views, setting.hints) = (views, hints)
    setting.properties = properties
    if let due, scenario.clients.load.model == .open {
      setting.requests = scenario.clientNodes.map { .init($0, due) }
    } else {
      setting.bounds.requests = 0
    }
    return ClusterSystem(setting)
  }

  /// What is to be explored of a scenario.
  func clusterSystem(
    _ scenario: Scenario, _ check: Check, _ names: [String], isAround: Bool = false,
    usesHints: Bool = false
  ) throws(CheckFailure) -> ClusterSystem {
    if let obstacle = scenario.obstacle(check) { throw .obstacle(obstacle) }
    let properties = try explored(scenario, names)
    if check.network == .set, check.budgets.drop > 0, properties.contains(where: \.isLiveness) {
      throw .obstacle(
        CheckObstacle(
          "check.budgets.drop",
          "on a fair run the network 'set' loses nothing; check liveness with 'bag'"))
    }
    let cryptographer = Cryptographer(mode: .ideal, seed: CheckOutcome.seed)
    let adversary = try adversary(scenario, check, cryptographer)
    let cluster = cluster(scenario, cryptographer)
    let hints = usesHints ? hints?(cluster) : nil
    let speakers = isAround ? try speakers(scenario, cluster, cryptographer) : nil
    if speakers == nil, let modelLiars, !scenario.faultPlan.coalitions.isEmpty {
      return modelLiars(cryptographer, scenario, check, properties, hints)
    }
    return Self.model(
      of: cluster, cryptographer, scenario, check, properties,
      due: due, views: views?(cluster), hints: hints, adversary: speakers ?? adversary,
      schemes: adversary.flatMap { speakers == nil ? schemes?(cluster, $0) : nil }
    ) { $0 }
  }

  private func adversary(
    _ scenario: Scenario, _ check: Check, _ cryptographer: Cryptographer
  ) throws(CheckFailure) -> Adversary? {
    let liars = check.byzantine.nodes
    if liars.isEmpty { return nil }
    func obstacle(_ text: String) -> CheckFailure {
      .obstacle(CheckObstacle("check.byzantine", text))
    }
    guard scenario.faultPlan.byzantine.isEmpty else {
      throw obstacle("it has nodes under 'byzantine:' too; only one of the two can be explored")
    }
    // Who may say nothing is silent, whatever it could say.
    let perSlot = check.byzantine.closure.perTypeViewSlot
    if perSlot == 0 { return Adversary(liars: liars.map { ($0, nil) }, perSlot: 0) }
    let made = liars.map { liar in (liar, constructions?(scenario, cryptographer, liar)) }
    if let (liar, _) = made.first(where: { $0.1?.messages.first?.isEmpty ?? true }) {
      throw obstacle(
        "the messages that \(scenario.name(of: liar)) could forge are unknown, or too many")
    }
    let types = check.byzantine.closure.types.compactMap { name in
      N.S.Message.labels.firstIndex(of: name).map { UInt8($0) }
    }
    return Adversary(liars: made, perSlot: perSlot, types: types.isEmpty ? nil : types)
  }

  /// Explores a scenario.
  ///
  /// Liveness weakens partial-order reduction, so it gets a separate search. The counts are those of the safety search.
  func explore(
    _ scenario: Scenario, _ check: Check, _ request: ModelRequest
  ) throws(CheckFailure) -> CheckOutcome {
    let ofTheEnd = request.properties.filter { explorable(scenario, $0).isLiveness }
    if !request.options.usesPartialOrderReduction || request.search != .bfs || ofTheEnd.isEmpty
      || ofTheEnd.count == request.properties.count
    {
      return try exploreAtOnce(scenario, check, request)
    }
    var (other, last) = (request, request)
    (other.properties, last.properties) = (
      request.properties.filter { !ofTheEnd.contains($0) }, ofTheEnd
    )
    let first = try exploreAtOnce(scenario, check, other)
    return first.joined(
      with: try exploreAtOnce(scenario, check, last), inOrder: request.properties)
  }

  private func exploreAtOnce(
    _ scenario: Scenario, _ check: Check, _ request: ModelRequest
  ) throws(CheckFailure) -> CheckOutcome {
    let isSymmetric = request.options.usesSymmetry && !request.isAround
    var system = try clusterSystem(
      scenario, isSymmetric ? check : check.withoutSymmetry, request.properties,
      isAround: request.isAround, usesHints: request.usesHints)
    if request.isAround { system = try around(scenario, system) }
    do throws(ExplorationError) {
      var (record, scripts) = try system.explored(request, scenario.name, check.named)
      if request.isAround { record.around = scenario.schedule?.steps.count }
      return CheckOutcome(record: record, scripts: scripts)
    } catch {
      if case .unsound(let why) = error, system.asymmetry != nil {
        throw .obstacle(CheckObstacle("check.symmetry", why))
      }
      throw .engine(error)
    }
  }

  /// Whether a property can be explored, and whether it speaks of what has to come in the end.
  func explorable(_ scenario: Scenario, _ name: String) -> (isFormula: Bool, isLiveness: Bool) {
    let property = (formulas + own(scenario.formulas)).first { $0.name == name }
    return (property?.isFormula ?? false, property?.isLiveness ?? false)
  }

  /// The properties that are asked for, as formulas.
  private func explored(
    _ scenario: Scenario, _ names: [String]
  ) throws(CheckFailure) -> [Property<N.S.Fact>] {
    let all = formulas + own(scenario.formulas)
    var chosen: [Property<N.S.Fact>] = []
    for name in names {
      guard let property = all.first(where: { $0.name == name }), property.isFormula else {
        throw .obstacle(
          CheckObstacle("properties", "'\(name)' has no formula, so it is not explored"))
      }
      if case .formula(let formula) = property.judge, formula.countsSteps, formula.isLiveness {
        throw .obstacle(
          CheckObstacle(
            "formulas.\(name)",
            "'\(name)' waits for a next step, but a search's runs end; write it with G or U"))
      }
      chosen.append(property)
    }
    // Each takes two bits of a letter.
    if chosen.count > 32 {
      throw .obstacle(
        CheckObstacle(
          "properties", "there are \(chosen.count), and at most 32 are checked at a time"))
    }
    return chosen
  }
}

extension Property {
  /// Whether a formula says it.
  var isFormula: Bool {
    if case .formula = judge { true } else { false }
  }

  /// Whether something may have to come in the end.
  var isLiveness: Bool {
    if case .formula(let formula) = judge { formula.isLiveness } else { false }
  }
}
