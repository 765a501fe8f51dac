import NocturneKit

/// A kind of fault that a stall may need. Stalls that need different kinds are different failures.
enum StallIngredient: String, CaseIterable {
  case byzantine = "a Byzantine node"
  case death = "a dead node"
  case restart = "a restart"
  case store = "a store fault"
  case clock = "a wrong clock"
  case request = "a request of the operator"
  case duplicate = "a duplicate"
  case loss = "a lost message"
  case delay = "a delay"

  /// Returns the kinds that a stall needs: without any one of them, the run makes progress.
  ///
  /// - Parameter suspects: The needs of known stalls. If the run needs all kinds of one of them,
  ///   that is the answer.
  static func needed(in scenario: Scenario, suspects: [[Self]], stalls: (Scenario) -> Bool)
    -> [Self]
  {
    var (scenario, needed) = (scenario, [Self]())
    func isNeeded(_ kind: Self) -> Bool {
      guard let edited = kind.removed(from: scenario) else { return false }
      if !needed.contains(kind), let milder = try? edited.validated(), stalls(milder) {
        scenario = milder
        return false
      }
      needed.append(kind)
      return true
    }
    return suspects.first { $0.allSatisfy(isNeeded) } ?? allCases.filter(isNeeded)
  }

  /// Returns nil if the scenario has no fault of this kind.
  private func removed(from scenario: Scenario) -> Scenario? {
    var edited = scenario
    let dead = scenario.nodesThatMayStop
    edited.faults.removeAll { Self($0, in: scenario, dead: dead) == self }
    if self == .request { edited.operatorRules = [] }
    if (edited.faults, edited.operatorRules) == (scenario.faults, scenario.operatorRules) {
      return nil
    }
    if self == .death { edited.removeDeaths() }
    if self == .byzantine { edited.removeTwinsFromRounds() }
    return edited
  }

  private init?(_ fault: Fault, in scenario: Scenario, dead: NodeSet) {
    switch fault.effect {
    case _ where fault.belongsToDeath(of: dead): self = .death
    case .byzantine: self = .byzantine
    case .crash: self = .restart
    // A write that survives a crash is no fault of the disk.
    case .store(.lostAck, _, _, _): return nil
    case .store: self = .store
    case .clock: self = .clock
    case .pause: self = .delay
    case .partition: self = scenario.faultModel.links == .reliable ? .delay : .loss
    case .links(let rule) where rule.holds: self = .delay
    case .links, .messages:
      switch fault.messageFaults.first {
      case .loss, .corrupt: self = .loss
      case .duplicate: self = .duplicate
      case .reorder: self = .delay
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
