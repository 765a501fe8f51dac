import NocturneKit

/// The edits that simplify a scenario. None removes `limits:`, which protects every run.
struct ScenarioSimplifications {
  typealias Edit = (inout Scenario) -> Void
  private typealias Path<Value> = WritableKeyPath<Scenario, Value>

  private let scenario: Scenario
  private let defaults: Scenario
  private let lacksProgress: Bool
  /// Whether to keep the timing, the resources and the ends of faults, because progress needs them.
  private let keepsAssumptions: Bool
  private(set) var all: [Edit] = []

  /// - Parameter lacksProgress: Whether the failure is a lack of progress. Then GST and timeouts
  ///   are kept, because removing them would cause that failure trivially.
  init(_ scenario: Scenario, property: String, lacksProgress: Bool) {
    (self.scenario, defaults, self.lacksProgress) = (scenario, scenario.defaults, lacksProgress)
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

  /// Adds one candidate without each item, from the last. A hunt writes dozens of rules, so a long
  /// list first loses halves and quarters.
  private mutating func removeItems<Item>(of list: Path<[Item]>) {
    let count = scenario[keyPath: list].count
    for size in [count / 2, count / 4].filter({ $0 > 3 }) + [1] {
      for end in stride(from: count, through: size, by: -size) {
        remove(end - size..<end, of: list)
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
    for count in 1..<max(1, scenario.cluster.replicas)
    where !lacksProgress || scenario.liveness != nil {
      set(\.cluster.replicas, to: count)
      guard scenario.chosenFaults != nil || scenario.chosenQuorum != nil else { continue }
      all.append { ($0.cluster.replicas, $0.chosenFaults, $0.chosenQuorum) = (count, nil, nil) }
    }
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
      for commands in Self.candidateSizes(below: group.load.commands ?? 1 << 20) {
        set(path.appending(path: \.load.commands), to: commands)
      }
    }
  }

  private mutating func addFaultEdits() {
    removeItems(of: \.byzantine)
    if scenario.liveness != nil, scenario.crashes.contains(where: { $0.until == .never }) {
      all.append { $0.removeDeaths() }
    }
    removeItems(of: \.crashes)
    removeItems(of: \.pauses)
    removeItems(of: \.partitionRules)
    removeItems(of: \.triggers)
    removeItems(of: \.operatorRules)
    set(\.spares, to: [])
    removeItems(of: \.rounds)
    addRoundEdits()
    addTriggerEdits()
    for index in scenario.byzantine.indices { addBehaviourEdits(index) }
    for index in scenario.stores.indices { removeItems(of: \.stores[index].value.faults) }
    if !keepsAssumptions { removeItems(of: \.bandwidthRules) }
    removeItems(of: \.clocks)
    if !keepsAssumptions { removeItems(of: \.classes) }
  }

  /// Adds candidates in which a rule for rounds has only a leader, or a plainer partition.
  private mutating func addRoundEdits() {
    for (index, rule) in scenario.rounds.enumerated() where !rule.sides.isEmpty {
      if let leaderOnly = rule.leaderOnly { set(\.rounds[index], to: leaderOnly) }
      set(\.rounds[index].leader, to: nil)
      relax(\.rounds[index].direction, to: .symmetric)
      relax(\.rounds[index].messages, to: [])
      relax(\.rounds[index].slots, to: nil)
    }
  }

  /// Adds candidates in which a trigger fires less often, or has fewer fields.
  private mutating func addTriggerEdits() {
    for (index, trigger) in scenario.triggers.enumerated() {
      let (first, last) = (trigger.occurrences.lowerBound, trigger.occurrences.upperBound)
      if first < last {
        let middle = first + (last - first) / 2
        set(\.triggers[index].occurrences, to: first...middle)
        set(\.triggers[index].occurrences, to: middle + 1...last)
      }
      relax(\.triggers[index].occurrences, to: 1...1)
      relax(\.triggers[index].delay, to: .zero)
      relax(\.triggers[index].duration, to: .never)
      relax(\.triggers[index].nodes, to: scenario.nodesExceptClients)
    }
  }

  /// Adds candidates in which a Byzantine node has fewer behaviours, options or time limits.
  private mutating func addBehaviourEdits(_ group: Int) {
    let count = scenario.byzantine[group].behaviours.count
    for index in (0..<count).reversed() {
      if count > 1 { remove(index..<index + 1, of: \.byzantine[group].behaviours) }
      resetEach(of: \.byzantine[group].behaviours[index].options)
    }
    relax(\.byzantine[group].from, to: .zero)
    relax(\.byzantine[group].until, to: .never)
  }

  private mutating func addLinkEdits() {
    reset(\.topology)
    for (index, rule) in scenario.linkRules.enumerated() {
      let isReliable = rule.value.isOrdered != nil && !scenario.hasLossyLinks
      if !isReliable, !keepsAssumptions { remove(index..<index + 1, of: \.linkRules) }
      relax(\.linkRules[index].value.delay, to: nil)
      relax(\.linkRules[index].value.jitter, to: nil)
      relax(\.linkRules[index].value.relay, to: nil)
      set(\.linkRules[index].value.loss, to: nil)
      set(\.linkRules[index].value.duplicate, to: nil)
      set(\.linkRules[index].value.reorder, to: nil)
      set(\.linkRules[index].value.corrupt, to: nil)
      relax(\.linkRules[index].value.bytesPerSecond, to: nil)
      if !isReliable { relax(\.linkRules[index].value.isOrdered, to: nil) }
    }
  }

  private mutating func addParameterEdits() {
    // A liveness deadline is valid only for the timeouts that it was derived from.
    let (keepsTimes, given) = (lacksProgress || scenario.liveness != nil, scenario.parameters)
    reset(\.costs)
    reset(\.cores)
    reset(\.clients.payloadBytes)
    if !lacksProgress { reset(\.chosenGST) }
    if !keepsTimes { reset(\.delta) }
    resetEach(of: \.parameters) { keepsTimes && given.duration($0) != nil }
  }

  /// Adds candidates that only improve readability: shorter node lists, and default values.
  private mutating func addCosmeticEdits() {
    for (group, coalition) in scenario.byzantine.enumerated() {
      removeNodes(of: \.byzantine[group].nodes)
      for (index, options) in coalition.behaviours.map(\.options).enumerated() {
        for name in options.written {
          for nodes in smallerSets(options.nodes(name) ?? []) {
            all.append {
              $0.byzantine[group].behaviours[index].options.set(name, to: .nodes(nodes))
            }
          }
        }
      }
    }
    for index in scenario.crashes.indices { removeNodes(of: \.crashes[index].nodes) }
    for index in scenario.pauses.indices { removeNodes(of: \.pauses[index].nodes) }
    for index in scenario.partitionRules.indices { relax(\.partitionRules[index].from, to: .zero) }
    for index in scenario.clocks.indices { removeNodes(of: \.clocks[index].value.nodes) }
    for index in scenario.stores.indices { addCosmeticEdits(ofStore: index) }
    reset(\.clients.count)
    reset(\.clients.lanes)
    reset(\.clients.load.pattern)
    reset(\.clients.load.burst)
    reset(\.clients.load.start)
    reset(\.clients.load.isInPhase)
    reset(\.warmup)
    if scenario.cluster.replicas > 0 { reset(\.cluster.isUnsafe) }
    reset(\.chosenQuorum)
    reset(\.chosenFaults)
  }

  private mutating func addCosmeticEdits(ofStore store: Int) {
    for (index, fault) in scenario.stores[store].value.faults.enumerated() {
      removeNodes(of: \.stores[store].value.faults[index].nodes)
      relax(\.stores[store].value.faults[index].chance, to: .always)
      relax(\.stores[store].value.faults[index].from, to: .zero)
      relax(\.stores[store].value.faults[index].until, to: .never)
      if fault.kind != .delay { relax(\.stores[store].value.faults[index].by, to: .zero) }
    }
    reset(\.stores[store].value.hasChecksums)
    reset(\.stores[store].value.delay)
  }

  private mutating func removeNodes(of path: Path<NodeSet>) {
    for nodes in smallerSets(scenario[keyPath: path]) { set(path, to: nodes) }
  }

  /// Returns the set without each of its nodes; nothing if `all` or a long range reads better.
  private func smallerSets(_ nodes: NodeSet) -> [NodeSet] {
    guard (2...16).contains(nodes.count), nodes.count < scenario.nodeCount else { return [] }
    return nodes.reversed().map { nodes.subtracting([$0]) }
  }
}

extension Scenario {
  /// Whether progress depends on the links and `gst`, so that the shrinker must keep them.
  ///
  /// A liveness phase allows any timing before it begins, and a schedule promises no timing.
  var promisesProgressByTiming: Bool { liveness == nil && schedule == nil }

  /// Whether a number of nodes or lanes, or a size in bytes, exceeds that of `other`.
  func isLarger(than other: Scenario) -> Bool {
    func amounts(_ scenario: Scenario) -> [Int] {
      let (groups, parameters) = (scenario.activeClientGroups, scenario.parameters)
      return [
        scenario.nodeCount, groups.map(\.lanes).max() ?? 0, groups.map(\.payloadBytes).max() ?? 0,
      ]
        + parameters.values.compactMap { parameters.size($0.name) }
    }
    return zip(amounts(self), amounts(other)).contains { $0 > $1 }
  }

  /// Whether a parameter that counts something, such as rounds, exceeds that of `other`.
  func hasHigherCount(than other: Scenario) -> Bool {
    parameters.values.contains {
      parameters.count($0.name) ?? 0 > other.parameters.count($0.name) ?? 0
    }
  }
}
