import NocturneKit

extension Scenario {
  /// The kinds of fault that it has. Only progress distinguishes a lost message from a late one.
  func kindsOfFault(forProgress: Bool) -> [SavedBug.Need] {
    let kinds = faultItems.compactMap { need(for: $0, forProgress: forProgress) }
    // No edit of the scenario makes an altered build correct.
    return SavedBug.Need.allCases.filter {
      kinds.contains($0) || $0 == .byzantine && !alteredNodes.isEmpty
    }
  }

  /// Returns the scenario without one kind of fault, not validated; nil if it has no such fault
  /// besides those that are `kept`.
  func removing(_ kind: SavedBug.Need, forProgress: Bool, kept: [FaultItem] = []) -> Scenario? {
    let removed = faultItems.filter {
      need(for: $0, forProgress: forProgress) == kind && !kept.contains($0)
    }
    if removed.isEmpty { return nil }
    var edited = self
    edited.removeFaultItems(where: removed.contains)
    if kind == .death, edited.nodesThatMayStop.isEmpty { edited.removeDeaths() }
    if kind == .byzantine { edited.removeMissingTwinsFromSides() }
    return edited
  }

  private mutating func removeMissingTwinsFromSides() {
    let twins = self.nodes { $0.behaviours.contains { $0.kind == "twins" } }
    let nodes = NodeSet(0..<nodeCount).union(NodeSet(twins.map(twin)))
    faults = faults.compactMap { fault in
      guard fault.separation != nil, fault.trigger == nil else { return fault }
      let sides = fault.sides.map(nodes.intersection).filter { !$0.isEmpty }
      guard sides.count > 1 else { return nil }
      return fault.with {
        $0.nodes = sides[0]
        $0.separation?.others = Array(sides.dropFirst())
      }
    }
  }
}
