import Faults
import Scenarios

/// The edits that simplify a scenario. None removes `limits:`, which protects every run.
struct ScenarioSimplifications {
  typealias Edit = (inout ScenarioDocument) -> Void

  private let document: ScenarioDocument
  private let scenario: Scenario
  private let lacksProgress: Bool
  /// Whether to keep the timing, the resources and the ends of faults, because progress needs them.
  private let keepsAssumptions: Bool
  private(set) var all: [Edit] = []

  /// - Parameter lacksProgress: Whether the failure is a lack of progress. Then GST and timeouts
  ///   are kept, because removing them would cause that failure trivially.
  init(_ document: ScenarioDocument, _ scenario: Scenario, property: String, lacksProgress: Bool) {
    self.lacksProgress = lacksProgress
    keepsAssumptions = lacksProgress && scenario.promisesProgressByTiming
    self.document = document
    self.scenario = scenario
    // Simulated signatures make all later candidates faster.
    if !scenario.hasChosenCrypto { addCandidate { $0.setField("crypto", "ideal") } }
    if !lacksProgress { addFieldRemoval("liveness") }
    addRemovalOfCounts()
    addSizeEdits()
    addFaultEdits()
    addLinkEdits()
    addParameterEdits()
    addCosmeticEdits()
    for formula in document.mappingKeys("formulas") where formula != property {
      addCandidate { document in
        document.setField("properties", "[\(property)]")
        document.removeField("formulas.\(formula)")
      }
    }
  }

  private mutating func addCandidate(_ edit: @escaping Edit) { all.append(edit) }

  /// Adds a candidate without the field at `path`, if the field exists.
  private mutating func addFieldRemoval(_ path: String) {
    guard document.hasField(path) else { return }
    addCandidate { document in
      document.removeField(path)
      // Remove dependent fields too, because validation rejects a field without effect.
      if path == "clients.load.pattern" { document.removeField("clients.load.burst") }
      if !document.hasField("gst"), !document.mappingKeys("").contains("liveness") {
        document.removeField("delta")
      }
    }
  }

  /// Like `addFieldRemoval`, for a field whose default might prevent progress.
  private mutating func addRemovalUnlessAssumed(_ path: String) {
    if !keepsAssumptions { addFieldRemoval(path) }
  }

  /// Returns 1, 2, 4, … and `number - 1`, in ascending order.
  private static func candidateSizes(below number: Int) -> [Int] {
    guard number > 1 else { return [] }
    return Array(sequence(first: 1) { $0 * 2 }.prefix { $0 < number - 1 }) + [number - 1]
  }

  /// Adds a candidate that resets all count parameters at once, because they depend on each other.
  /// It comes early, because these parameters decide how many requests a failure needs.
  private mutating func addRemovalOfCounts() {
    let counts = document.mappingKeys("parameters").filter { scenario.parameters.count($0) != nil }
    guard counts.count > 1, !keepsAssumptions else { return }
    addCandidate { for name in counts { $0.removeField("parameters.\(name)") } }
  }

  private mutating func addSizeEdits() {
    let cluster = scenario.cluster
    // A smaller cluster tolerates fewer faults, so it could stall without the bug.
    for count in 1..<max(1, cluster.replicas) where !lacksProgress || scenario.liveness != nil {
      addCandidate { $0.setField("n", "\(count)") }
      guard document.hasField("f") || document.hasField("quorum") else { continue }
      addCandidate { document in
        document.setField("n", "\(count)")
        document.removeField("f")
        document.removeField("quorum")
      }
    }
    for group in scenario.clientGroups where document.hasField("clients") {
      if group.name != nil { addFieldRemoval(group.path) }
      for (field, size) in group.sizes where group.count > 0 {
        for count in Self.candidateSizes(below: size) {
          addCandidate { $0.setField(field, "\(count)") }
        }
      }
    }
  }

  private mutating func addFaultEdits() {
    for list in ["byzantine", "crashes", "pauses", "partitions", "triggers", "rounds"] {
      addChunkRemovals(of: list)
      for item in document.itemPaths(list).reversed() { addFieldRemoval(item) }
    }
    addRoundEdits()
    addTriggerEdits()
    for item in 0..<document.itemCount("byzantine") { addBehaviourEdits("byzantine.\(item)") }
    for store in document.mappingKeys("stores") {
      let faults = "stores.\(store).faults"
      for item in (0..<document.itemCount(faults)).reversed() {
        addFieldRemoval("\(faults).\(item)")
      }
    }
    for rule in document.mappingKeys("bandwidth") { addRemovalUnlessAssumed("bandwidth.\(rule)") }
    for clock in document.mappingKeys("clocks") { addFieldRemoval("clocks.\(clock)") }
    for name in document.mappingKeys("classes") { addRemovalUnlessAssumed("classes.\(name)") }
  }

  /// Adds candidates without a half or a quarter of a long list. A hunt writes dozens of rules.
  private mutating func addChunkRemovals(of list: String) {
    let items = document.itemPaths(list)
    for size in [items.count / 2, items.count / 4] where size > 3 {
      for end in stride(from: items.count, through: size, by: -size) {
        addCandidate { for item in items[end - size..<end].reversed() { $0.removeField(item) } }
      }
    }
  }

  /// Adds candidates in which a rule for rounds has only a leader, or a plainer partition.
  private mutating func addRoundEdits() {
    for rule in document.itemPaths("rounds") where document.hasField("\(rule).sides") {
      if document.hasField("\(rule).leader") {
        addCandidate { $0.removeFaults([rule]) }
        addFieldRemoval("\(rule).leader")
      }
      for field in ["kind", "messages", "slot"] { addRemovalUnlessAssumed("\(rule).\(field)") }
    }
  }

  /// Adds candidates in which a trigger fires less often, or has fewer fields.
  private mutating func addTriggerEdits() {
    for (path, trigger) in zip(document.itemPaths("triggers"), scenario.triggers) {
      let (first, last) = (trigger.occurrences.lowerBound, trigger.occurrences.upperBound)
      if first < last {
        let middle = first + (last - first) / 2
        for (low, high) in [(first, middle), (middle + 1, last)] {
          addCandidate { $0.setField("\(path).nth", low == high ? "\(low)" : "\(low)..\(high)") }
        }
      }
      for field in ["nth", "delay", "for", "nodes"] { addRemovalUnlessAssumed("\(path).\(field)") }
    }
  }

  /// Adds candidates in which a Byzantine node has fewer behaviours, options or time limits.
  private mutating func addBehaviourEdits(_ coalition: String) {
    let behaviours = "\(coalition).behaviours"
    let count = document.itemCount(behaviours)
    for behaviour in (0..<count).reversed() {
      let path = "\(behaviours).\(behaviour)"
      if count > 1 { addFieldRemoval(path) }
      for option in document.mappingKeys(path) where option != "kind" {
        addRemovalUnlessAssumed("\(path).\(option)")
      }
    }
    for window in ["from", "until"] { addRemovalUnlessAssumed("\(coalition).\(window)") }
  }

  private mutating func addLinkEdits() {
    addRemovalUnlessAssumed("topology")
    for rule in document.mappingKeys("links") {
      let isReliable = document.hasField("links.\(rule).fifo") && !scenario.hasLossyLinks
      if !isReliable { addRemovalUnlessAssumed("links.\(rule)") }
      let kept = ["from", "to"] + (isReliable ? ["fifo"] : [])
      for field in document.mappingKeys("links.\(rule)") where !kept.contains(field) {
        let isFault = ["loss", "duplicate", "reorder", "corrupt"].contains(field)
        if isFault || !keepsAssumptions { addFieldRemoval("links.\(rule).\(field)") }
      }
    }
  }

  private mutating func addParameterEdits() {
    // A liveness deadline is valid only for the timeouts that it was derived from.
    let keepsTimes = lacksProgress || document.hasField("liveness")
    for field in ["costs", "cores", "clients.payload"] { addRemovalUnlessAssumed(field) }
    if !lacksProgress { addFieldRemoval("gst") }
    if !keepsTimes { addFieldRemoval("delta") }
    for parameter in document.mappingKeys("parameters")
    where !keepsTimes || scenario.parameters.duration(parameter) == nil {
      addRemovalUnlessAssumed("parameters.\(parameter)")
    }
  }

  /// Adds candidates that only improve readability: shorter node lists, and default values.
  private mutating func addCosmeticEdits() {
    for coalition in (0..<document.itemCount("byzantine")).map({ "byzantine.\($0)" }) {
      addItemRemovals(of: "\(coalition).nodes")
      for behaviour in 0..<document.itemCount("\(coalition).behaviours") {
        let path = "\(coalition).behaviours.\(behaviour)"
        for option in document.mappingKeys(path) { addItemRemovals(of: "\(path).\(option)") }
      }
    }
    for list in ["crashes", "pauses"] {
      for item in 0..<document.itemCount(list) { addItemRemovals(of: "\(list).\(item).node") }
    }
    for partition in 0..<document.itemCount("partitions") {
      addRemovalUnlessAssumed("partitions.\(partition).from")
    }
    for clock in document.mappingKeys("clocks") { addItemRemovals(of: "clocks.\(clock).nodes") }
    for store in document.mappingKeys("stores") { addCosmeticEdits(ofStore: "stores.\(store)") }
    for field in Self.defaultableFields { addRemovalUnlessAssumed(field) }
  }

  private mutating func addCosmeticEdits(ofStore store: String) {
    for item in 0..<document.itemCount("\(store).faults") {
      let fault = "\(store).faults.\(item)"
      addItemRemovals(of: "\(fault).nodes")
      for field in ["chance", "from", "until"] { addRemovalUnlessAssumed("\(fault).\(field)") }
      if document.scalarValue("\(fault).kind") != "delay" { addRemovalUnlessAssumed("\(fault).by") }
    }
    for field in ["checksums", "delay"] { addRemovalUnlessAssumed("\(store).\(field)") }
  }

  /// Adds one candidate for each item that can be removed from a list.
  private mutating func addItemRemovals(of list: String) {
    let count = document.itemCount(list)
    guard count > 1 else { return }
    for item in (0..<count).reversed() { addFieldRemoval("\(list).\(item)") }
  }

  /// The fields to try resetting to their defaults.
  private static let defaultableFields = [
    "clients.count", "clients.lanes", "clients.load.pattern", "clients.load.burst",
    "clients.load.start", "clients.load.together", "warmup", "unsafe", "quorum", "f",
  ]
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
