import Scenarios

extension ScenarioDocument {
  /// The paths of all declared faults: behaviours, store faults, crashes, pauses, triggers, and
  /// partitions by time and by round. A chosen leader is not a fault.
  var faults: [String] {
    let behaviours = itemPaths("byzantine").flatMap { itemPaths("\($0).behaviours") }
    let stores = mappingKeys("stores").flatMap { itemPaths("stores.\($0).faults") }
    return behaviours + stores + ["crashes", "pauses", "partitions", "triggers"].flatMap(itemPaths)
      + roundPartitions
  }

  private var roundPartitions: [String] { itemPaths("rounds").filter { hasField("\($0).sides") } }

  /// Removes faults. `paths` must be in the order of ``faults``. A round rule keeps its leader.
  mutating func removeFaults(_ paths: [String]) {
    // Remove from the end, so that earlier indices stay valid.
    for path in paths.reversed() {
      let parts = ["sides", "kind", "messages", "slot"].map { "\(path).\($0)" }
      for field in hasField("\(path).leader") && path.hasPrefix("rounds.") ? parts : [path] {
        removeField(field)
      }
    }
    for group in itemPaths("byzantine").reversed() where !hasField("\(group).behaviours") {
      removeField(group)
    }
  }

  mutating func removeRoundPartitions() { removeFaults(roundPartitions) }

  /// Removes everything but the delays from the network, including the limits on bandwidth.
  mutating func removeLinkFaults() {
    for field in ["bandwidth", "regions.bandwidth"]
      + mappingKeys("classes").map({ "classes.\($0).bandwidth" })
    {
      removeField(field)
    }
    for rule in mappingKeys("links") {
      for field in mappingKeys("links.\(rule)")
      where !["from", "to", "delay", "relay"].contains(field) {
        removeField("links.\(rule).\(field)")
      }
    }
  }

  /// Removes `check:`.
  ///
  /// - Parameter keepsAdversary: Whether to keep the fields that decide what `say` steps may send.
  mutating func removeCheck(keepsAdversary: Bool) {
    guard keepsAdversary, hasField("check.byzantine") else { return removeField("check") }
    for field in mappingKeys("check")
    where !["clock", "views", "timers", "budgets", "crashing", "byzantine"].contains(field) {
      removeField("check.\(field)")
    }
    setField("check.with", "{byzantine: []}")
  }

  func itemPaths(_ list: String) -> [String] { (0..<itemCount(list)).map { "\(list).\($0)" } }

  func hasField(_ path: String) -> Bool {
    scalarValue(path) != nil || itemCount(path) > 0 || !mappingKeys(path).isEmpty
  }
}
