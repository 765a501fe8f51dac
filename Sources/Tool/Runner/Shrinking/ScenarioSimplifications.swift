import NocturneOutcomes
import NocturneReporting
import NocturneKit

/// The edits that simplify a scenario. None removes `limits:`, which protects every run.
struct ScenarioSimplifications {
  typealias Edit = (inout Scenario) -> Void
  private typealias Path<Value> = WritableKeyPath<Scenario, Value>

  private let scenario: Scenario
  private let faults: [Fault]
  private let defaults: Scenario
  private let lacksProgress: Bool
  /// Whether to keep the timing, the resources and the ends of faults, because progress needs them.
  private let keepsAssumptions: Bool
  private(set) var all: [Edit] = []
  /// The edits among ``all`` that lower n.
  private(set) var smallerClusters: [Edit] = []

  /// - Parameter lacksProgress: Whether the failure is a lack of progress. Then GST and timeouts
  ///   are kept, because removing them would cause that failure trivially.
  init(_ scenario: Scenario, property: String, lacksProgress: Bool) {
    self.scenario = scenario
    defaults = scenario.defaults
    self.lacksProgress = lacksProgress
    faults = scenario.faults
    keepsAssumptions =
      lacksProgress && scenario.promisesProgressByTiming
      || scenario.faultModel.timing == .synchronous
    // Simulated signatures make all later candidates faster.
    if !scenario.hasChosenCrypto { set(\.chosenCrypto, to: .ideal) }
    if !lacksProgress { set(\.liveness, to: nil) }
    addRemovalOfCounts()
    // A formula may wait for a given node or request, so a smaller scenario would always be stuck.
    if !lacksProgress || !scenario.formulas.contains(where: { $0.name == property }) {
      addSizeEdits()
    }
    addFaultEdits()
    addLinkEdits()
    addParameterEdits()
    addCosmeticEdits()
    for formula in scenario.formulas.map(\.name) where formula != property {
      all.append { edited in
        edited.chosenProperties = [property]
        edited.removeFormula(formula)
      }
    }
  }

  /// Adds a candidate with another value, unless the scenario already has it.
  private mutating func set<Value: Equatable>(_ path: Path<Value>, to value: Value) {
    if scenario[keyPath: path] != value { all.append { $0[keyPath: path] = value } }
  }

  /// Like `set`, for a value that might prevent progress.
  private mutating func relax<Value: Equatable>(_ path: Path<Value>, to value: Value) {
    if !keepsAssumptions { set(path, to: value) }
  }

  /// Like `relax`, with the field's default.
  private mutating func reset<Value: Equatable>(_ path: Path<Value>) {
    relax(path, to: defaults[keyPath: path])
  }

  private mutating func remove<Item>(_ range: Range<Int>, of list: Path<[Item]>) {
    all.append { $0[keyPath: list].removeSubrange(range) }
  }

  /// Adds one candidate without each item.
  private mutating func removeItems<Item>(of list: Path<[Item]>, in part: Range<Int>? = nil) {
    for range in Self.pieces(of: part ?? scenario[keyPath: list].indices) {
      remove(range, of: list)
    }
  }

  /// Each item, from the last. A hunt writes dozens of rules, so halves and quarters come first.
  private static func pieces(of part: Range<Int>) -> [Range<Int>] {
    ([part.count / 2, part.count / 4].filter { $0 > 3 } + [1]).flatMap { size in
      stride(from: part.upperBound, through: part.lowerBound + size, by: -size).map {
        $0 - size..<$0
      }
    }
  }

  /// Adds one candidate without each parameter that is written and not `kept`.
  private mutating func resetEach(
    of path: Path<Parameters>, kept: (String) -> Bool = { _ in false }
  ) {
    for (index, name) in scenario[keyPath: path].written.enumerated()
    where !keepsAssumptions && !kept(name) {
      remove(index..<index + 1, of: path.appending(path: \.written))
    }
  }

  /// Returns 1, 2, 4, … and `number - 1`, in ascending order.
  private static func candidateSizes(below number: Int) -> [Int] {
    guard number > 1 else { return [] }
    return Array(sequence(first: 1) { $0 * 2 }.prefix { $0 < number - 1 }) + [number - 1]
  }

  /// Adds a candidate that resets all count parameters at once, because they depend on each other.
  /// It comes early, because these parameters decide how many requests a failure needs.
  private mutating func addRemovalOfCounts() {
    let given = scenario.parameters
    let others = given.written.filter { given.count($0) == nil }
    if given.written.count - others.count > 1 { relax(\.parameters.written, to: others) }
  }

  private mutating func addSizeEdits() {
    // Without its last event, the scenario would have generated commands.
    if scenario.events.count > 1 { removeItems(of: \.events) }
    // A smaller cluster tolerates fewer faults, so it could stall without the bug.
    for size in scenario.smallerClusters where !lacksProgress || scenario.liveness != nil {
      smallerClusters.append { [hasOwnFaults = scenario.chosenFaults != nil] in
        $0.cluster.replicas = size.replicas
        if hasOwnFaults { $0.chosenFaults = size.faults }
      }
    }
    all += smallerClusters
    for (index, (group, path)) in zip(scenario.clientGroups, scenario.clientGroupPaths).enumerated()
    {
      if group.name != nil { remove(index..<index + 1, of: \.clients.groups) }
      guard group.count > 0 else { continue }
      for count in Self.candidateSizes(below: group.count) {
        set(path.appending(path: \.count), to: count)
      }
      for lanes in Self.candidateSizes(below: group.lanes) {
        set(path.appending(path: \.lanes), to: lanes)
      }
      for count in 0..<group.load.stageCount {
        all.append { $0[keyPath: path].load.keepStages(count) }
      }
      for commands in Self.candidateSizes(below: group.load.commands ?? 1 << 20) {
        set(path.appending(path: \.load.commands), to: commands)
      }
    }
  }

  private mutating func addFaultEdits() {
    if scenario.liveness != nil, faults.contains(where: \.stopsForGood) {
      all.append { $0.removeDeaths() }
    }
    // The rules for rounds and links have more than faults, so they have their own edits.
    let fields = faults.map(\.field)
    for field in fields.withoutDuplicates where field != "rounds" && field != "links" {
      removeItems(of: \.faults, in: fields.drop { $0 != field }.prefix { $0 == field }.indices)
    }
    removeItems(of: \.operatorRules)
    set(\.spares, to: [])
    addRoundEdits()
    for (index, fault) in faults.enumerated() {
      for simpler in milderForms(of: fault) + (keepsAssumptions ? [] : plainerForms(of: fault))
      where simpler != fault {
        all.append { $0.faults[index] = simpler }
      }
    }
    if !keepsAssumptions { removeItems(of: \.bandwidthRules) }
    if !keepsAssumptions { removeItems(of: \.classes) }
  }

  /// Adds candidates without some rules for rounds, without a part of one, or with a plainer one.
  private mutating func addRoundEdits() {
    for items in Self.pieces(of: 0..<scenario.roundRuleCount) {
      all.append { $0.removeRoundRules(items) }
    }
    for (index, fault) in faults.enumerated() where fault.field == "rounds" {
      if let leader = scenario.chosenLeaders.firstIndex(where: { $0.item == Int(fault.name) }) {
        remove(index..<index + 1, of: \.faults)
        remove(leader..<leader + 1, of: \.chosenLeaders)
      }
      relax(\.faults[index], to: fault.with { $0.separation?.shape = .symmetric })
      relax(\.faults[index], to: fault.with { $0.separation?.messages = [] })
      relax(\.faults[index], to: fault.with { $0.separation?.slots = nil })
    }
  }

  /// The fault with fewer occurrences, behaviours or nodes.
  private func milderForms(of fault: Fault) -> [Fault] {
    if let nth = fault.trigger?.occurrences {
      guard nth.lowerBound < nth.upperBound else { return [] }
      let middle = nth.lowerBound + (nth.upperBound - nth.lowerBound) / 2
      return [nth.lowerBound...middle, middle + 1...nth.upperBound].map { half in
        fault.with { $0.trigger?.occurrences = half }
      }
    }
    var forms: [Fault] = []
    switch fault.effect {
    case .partition, .link: return []
    case .crash, .pause, .store, .clock: break
    case .byzantine(let behaviours):
      for (index, options) in behaviours.map(\.options).enumerated().reversed() {
        if behaviours.count > 1 { forms.append(fault.with { $0.behaviours.remove(at: index) }) }
        for name in options.written {
          forms += smallerSets(options.nodes(name) ?? []).map { nodes in
            fault.with { $0.behaviours[index].options.set(name, to: .nodes(nodes)) }
          }
        }
      }
    }
    return forms + smallerSets(fault.nodes).map { nodes in fault.with { $0.nodes = nodes } }
  }

  /// The fault with fewer fields. It may then be worse, and prevent progress.
  private func plainerForms(of fault: Fault) -> [Fault] {
    let early = fault.with { $0.from = .zero }
    let endless = fault.with {
      if $0.trigger == nil { $0.until = .never } else { $0.trigger?.length = .never }
    }
    if fault.trigger != nil {
      // A node that stops for good leaves the core, and a correct protocol may stall without it.
      let mustEnd = lacksProgress && endless.stopsForGood
      return [
        fault.with { $0.trigger?.occurrences = 1...1 }, fault.with { $0.trigger?.delay = .zero },
        mustEnd ? fault : endless, fault.with { $0.nodes = scenario.nodesExceptClients },
      ]
    }
    switch fault.effect {
    case .crash, .pause, .clock, .link: return []
    case .partition: return fault.times == nil ? [] : [early]
    case .store(let kind, let store, let chance, let by):
      return [
        fault.with { $0.effect = .store(kind, of: store, by: by) }, early, endless,
        fault.with { if kind != .delay { $0.effect = .store(kind, of: store, chance: chance) } },
      ]
    case .byzantine(let behaviours):
      let defaults = behaviours.indices.flatMap { index in
        behaviours[index].options.written.indices.map { option in
          fault.with { $0.behaviours[index].options.written.remove(at: option) }
        }
      }
      return defaults + [early, endless]
    }
  }

  private mutating func addLinkEdits() {
    reset(\.topology)
    for (index, rule) in scenario.linkRules.enumerated() {
      let isReliable = rule.value.isOrdered != nil && !scenario.hasLossyLinks
      if !isReliable, !keepsAssumptions {
        all.append { $0.removeLinkRules { $0.name == rule.name } }
      }
      relax(\.linkRules[index].value.delay, to: nil)
      relax(\.linkRules[index].value.jitter, to: nil)
      relax(\.linkRules[index].value.relay, to: nil)
      for (place, fault) in faults.enumerated()
      where fault.field == "links" && fault.name == rule.name {
        remove(place..<place + 1, of: \.faults)
      }
      relax(\.linkRules[index].value.bytesPerSecond, to: nil)
      if !isReliable { relax(\.linkRules[index].value.isOrdered, to: nil) }
    }
  }

  private mutating func addParameterEdits() {
    // A liveness deadline is valid only for the timeouts that it was derived from.
    let keepsTimes = lacksProgress || scenario.liveness != nil
    let given = scenario.parameters
    reset(\.costs)
    reset(\.cores)
    reset(\.clients.payloadBytes)
    if !lacksProgress { reset(\.chosenGST) }
    if !keepsTimes { reset(\.delta) }
    resetEach(of: \.parameters) { keepsTimes && given.duration($0) != nil }
  }

  /// Adds candidates that only improve readability, by default values.
  private mutating func addCosmeticEdits() {
    for store in scenario.stores.indices {
      reset(\.stores[store].value.hasChecksums)
      reset(\.stores[store].value.delay)
    }
    reset(\.clients.count)
    reset(\.clients.lanes)
    reset(\.clients.load.pattern)
    reset(\.clients.load.burst)
    reset(\.clients.load.start)
    reset(\.clients.load.isInPhase)
    reset(\.warmup)
    if scenario.cluster.replicas > 0 { reset(\.cluster.isUnsafe) }
    reset(\.chosenQuorum)
  }

  /// Returns the set without each of its nodes; nothing if `all` or a long range reads better.
  private func smallerSets(_ nodes: NodeSet) -> [NodeSet] {
    guard (2...16).contains(nodes.count), nodes.count < scenario.nodeCount else { return [] }
    return nodes.reversed().map { nodes.subtracting([$0]) }
  }
}

extension Fault {
  func with(_ edit: (inout Fault) -> Void) -> Fault {
    var edited = self
    edit(&edited)
    return edited
  }
}
