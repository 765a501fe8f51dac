import Scenarios

/// Generates the candidates for shrinking: copies of a scenario with one simplification each.
struct ScenarioEdits {
  private let document: ScenarioDocument
  private let scenario: Scenario
  private let isOpen: Bool
  private(set) var all: [ScenarioDocument] = []

  /// - Parameter isOpen: Whether the failure is a pending liveness property. Then GST and timeouts
  ///   are kept, because removing them would cause that failure trivially.
  init(_ document: ScenarioDocument, _ scenario: Scenario, isOpen: Bool) {
    self.isOpen = isOpen
    self.document = document
    self.scenario = scenario
    if !isOpen { addRemoval("liveness") }
    addSizeEdits()
    addFaultEdits()
    addLinkEdits()
    addParameterEdits()
    addCosmeticEdits()
  }

  private mutating func add(_ change: (inout ScenarioDocument) -> Void) {
    var edited = document
    change(&edited)
    all.append(edited)
  }

  /// Adds a candidate without the field at `path`, if the field exists.
  private mutating func addRemoval(_ path: String) {
    guard document.hasField(path) else { return }
    add { document in
      document.remove(path)
      // Remove dependent fields too, because validation rejects a field without effect.
      if path == "clients.load.pattern" { document.remove("clients.load.burst") }
      if !document.hasField("gst"), !document.keys("").contains("liveness") {
        document.remove("delta")
      }
    }
  }

  /// Returns 1, 2, 4, … and `number - 1`, in ascending order.
  private static func candidateSizes(below number: Int) -> [Int] {
    guard number > 1 else { return [] }
    return Array(sequence(first: 1) { $0 * 2 }.prefix { $0 < number - 1 }) + [number - 1]
  }

  private mutating func addSizeEdits() {
    let cluster = scenario.cluster
    for count in 1..<max(1, cluster.replicas) {
      add { $0.set("n", "\(count)") }
      guard document.hasField("f") || document.hasField("quorum") else { continue }
      add { document in
        document.set("n", "\(count)")
        document.remove("f")
        document.remove("quorum")
      }
    }
    for group in scenario.clientGroups where document.hasField("clients") {
      if group.name != nil { addRemoval(group.path) }
      for (field, size) in group.sizes {
        for count in Self.candidateSizes(below: size) { add { $0.set(field, "\(count)") } }
      }
    }
  }

  private mutating func addFaultEdits() {
    for list in ["byzantine", "crashes", "pauses", "partitions"] {
      for item in (0..<document.itemCount(list)).reversed() { addRemoval("\(list).\(item)") }
    }
    for item in 0..<document.itemCount("byzantine") { addBehaviourEdits("byzantine.\(item)") }
    for store in document.keys("stores") {
      let faults = "stores.\(store).faults"
      for item in (0..<document.itemCount(faults)).reversed() { addRemoval("\(faults).\(item)") }
    }
    for rule in document.keys("bandwidth") { addRemoval("bandwidth.\(rule)") }
    for clock in document.keys("clocks") { addRemoval("clocks.\(clock)") }
  }

  /// Adds candidates in which a Byzantine node has fewer behaviours, options or time limits.
  private mutating func addBehaviourEdits(_ coalition: String) {
    let behaviours = "\(coalition).behaviours"
    let count = document.itemCount(behaviours)
    for behaviour in (0..<count).reversed() {
      let path = "\(behaviours).\(behaviour)"
      if count > 1 { addRemoval(path) }
      for option in document.keys(path) where option != "kind" { addRemoval("\(path).\(option)") }
    }
    for window in ["from", "until"] { addRemoval("\(coalition).\(window)") }
  }

  private mutating func addLinkEdits() {
    for rule in document.keys("links") {
      addRemoval("links.\(rule)")
      for field in document.keys("links.\(rule)") where field != "from" && field != "to" {
        addRemoval("links.\(rule).\(field)")
      }
    }
  }

  private mutating func addParameterEdits() {
    // A liveness deadline is valid only for the timeouts that it was derived from.
    let keepsTimes = isOpen || document.hasField("liveness")
    for field in ["costs", "cores", "limits", "clients.payload"] { addRemoval(field) }
    if !isOpen { addRemoval("gst") }
    if !keepsTimes { addRemoval("delta") }
    for parameter in document.keys("parameters")
    where !keepsTimes || scenario.parameters.duration(parameter) == nil {
      addRemoval("parameters.\(parameter)")
    }
  }

  /// Adds candidates that only improve readability: shorter node lists, and default values.
  private mutating func addCosmeticEdits() {
    for coalition in (0..<document.itemCount("byzantine")).map({ "byzantine.\($0)" }) {
      addItemRemovals(of: "\(coalition).nodes")
      for behaviour in 0..<document.itemCount("\(coalition).behaviours") {
        let path = "\(coalition).behaviours.\(behaviour)"
        for option in document.keys(path) { addItemRemovals(of: "\(path).\(option)") }
      }
    }
    for list in ["crashes", "pauses"] {
      for item in 0..<document.itemCount(list) { addItemRemovals(of: "\(list).\(item).node") }
    }
    for partition in 0..<document.itemCount("partitions") {
      addRemoval("partitions.\(partition).from")
    }
    for clock in document.keys("clocks") { addItemRemovals(of: "clocks.\(clock).nodes") }
    for store in document.keys("stores") { addCosmeticEdits(ofStore: "stores.\(store)") }
    for field in Self.defaultableFields { addRemoval(field) }
  }

  private mutating func addCosmeticEdits(ofStore store: String) {
    for item in 0..<document.itemCount("\(store).faults") {
      let fault = "\(store).faults.\(item)"
      addItemRemovals(of: "\(fault).nodes")
      for field in ["chance", "from", "until"] { addRemoval("\(fault).\(field)") }
      if document.text("\(fault).kind") != "delay" { addRemoval("\(fault).by") }
    }
    for field in ["checksums", "delay"] { addRemoval("\(store).\(field)") }
  }

  /// Adds one candidate for each item that can be removed from a list.
  private mutating func addItemRemovals(of list: String) {
    let count = document.itemCount(list)
    guard count > 1 else { return }
    for item in (0..<count).reversed() { addRemoval("\(list).\(item)") }
  }

  /// The fields to try resetting to their defaults.
  private static let defaultableFields = [
    "clients.count", "clients.lanes", "clients.load.pattern", "clients.load.burst",
    "clients.load.start", "clients.load.together", "warmup", "unsafe", "quorum", "f", "crypto",
  ]
}

extension ScenarioDocument {
  /// The paths of all declared faults: behaviours, store faults, crashes, pauses and partitions.
  var faults: [String] {
    let behaviours = (0..<itemCount("byzantine")).flatMap { coalition in
      items("byzantine.\(coalition).behaviours")
    }
    let stores = keys("stores").flatMap { items("stores.\($0).faults") }
    return behaviours + stores + ["crashes", "pauses", "partitions"].flatMap(items)
  }

  private func items(_ list: String) -> [String] {
    (0..<itemCount(list)).map { "\(list).\($0)" }
  }

  fileprivate func hasField(_ path: String) -> Bool {
    text(path) != nil || itemCount(path) > 0 || !keys(path).isEmpty
  }
}
