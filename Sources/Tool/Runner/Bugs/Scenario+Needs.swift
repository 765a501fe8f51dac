import NocturneKit

extension Scenario {
  /// The kinds of fault that it has. Only progress distinguishes a lost message from a late one.
  func kindsOfFault(forProgress: Bool) -> [SavedBug.Need] {
    SavedBug.Need.allCases.filter { removing($0, forProgress: forProgress) != nil }
  }

  /// Returns the scenario without one kind of fault, not validated; nil if it has no such fault.
  func removing(_ kind: SavedBug.Need, forProgress: Bool) -> Scenario? {
    var edited = self
    let dead = nodesThatMayStop
    edited.faults.removeAll {
      SavedBug.Need($0, in: self, dead: dead, forProgress: forProgress) == kind
    }
    if kind == .request { edited.operatorRules = [] }
    let linkCount = edited.linkRules.count
    if kind == (forProgress ? .delay : .lossOrDelay) {
      edited.linkRules.removeAll { $0.name.hasPrefix(FaultGenerator.slowLinksName) }
    }
    if (edited.faults, edited.operatorRules) == (faults, operatorRules),
      edited.linkRules.count == linkCount
    {
      return nil
    }
    if kind == .death { edited.removeDeaths() }
    if kind == .byzantine { edited.removeTwinsFromRounds() }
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
    case .links(let rule) where rule.holds: self = late
    case .links, .messages:
      switch fault.messageFaults.first {
      case .loss, .corrupt: self = lost
      case .duplicate: self = .duplicate
      case .reorder: self = late
      case nil: return nil
      }
    }
  }
}

extension Scenario {
  fileprivate mutating func removeTwinsFromRounds() {
    let nodes = NodeSet(0..<nodeCount)
    for index in rounds.indices {
      rounds[index].sides = rounds[index].sides.map(nodes.intersection).filter { !$0.isEmpty }
    }
    rounds.removeAll { $0.sides.count < 2 && $0.leader == nil }
  }
}
