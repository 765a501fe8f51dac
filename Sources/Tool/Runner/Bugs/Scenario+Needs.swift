import NocturneKit

extension Scenario {
  /// The kinds of fault that it has. Only progress distinguishes a lost message from a late one.
  func kindsOfFault(forProgress: Bool) -> [SavedBug.Need] {
    SavedBug.Need.allCases.filter {
      // No edit of the scenario makes an altered build correct.
      $0 == .byzantine && !alteredNodes.isEmpty || removing($0, forProgress: forProgress) != nil
    }
  }

  /// Returns the scenario without one kind of fault, not validated; nil if it has no such fault.
  func removing(_ kind: SavedBug.Need, forProgress: Bool) -> Scenario? {
    var edited = self
    let dead = nodesThatMayStop
    edited.faults.removeAll {
      SavedBug.Need($0, in: self, dead: dead, forProgress: forProgress) == kind
    }
    if kind == .request { edited.operatorRules = [] }
    if kind == (forProgress ? .delay : .lossOrDelay) {
      edited.linkRules.removeAll { $0.name.hasPrefix(FaultGenerator.slowLinksName) }
    }
    let isSame =
      edited.faults == faults && edited.operatorRules == operatorRules
      && edited.linkRules == linkRules
    if isSame { return nil }
    if kind == .death { edited.removeDeaths() }
    if kind == .byzantine { edited.removeTwinsFromSides() }
    return edited
  }
}

extension SavedBug.Need {
  fileprivate init?(_ fault: Fault, in scenario: Scenario, dead: NodeSet, forProgress: Bool) {
    let (lost, late): (Self, Self) = forProgress ? (.loss, .delay) : (.lossOrDelay, .lossOrDelay)
    switch fault.effect {
    case _ where fault.belongsToDeath(of: dead): self = .death
    case .byzantine: self = .byzantine
    case .crash: self = .restart
    // A write that survives a crash is no fault of the disk.
    case .store(.lostAck, _, _, _): return nil
    case .store: self = .store
    case .clock: self = .clock
    case .pause: self = .delay
    case .partition: self = scenario.faultModel.links == .reliable ? late : lost
    case .link(.loss, _), .link(.corrupt, _): self = lost
    case .link(.reorder, _), .link(.hold, _): self = late
    case .link(.duplicate, _): self = .duplicate
    }
  }
}

extension Scenario {
  fileprivate mutating func removeTwinsFromSides() {
    let nodes = NodeSet(0..<nodeCount)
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
