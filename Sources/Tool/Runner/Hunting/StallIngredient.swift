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
    let (links, isReliable) = (scenario.linkRules.indices, scenario.faultModel.links == .reliable)
    switch self {
    case .byzantine:
      edited.byzantine = []
      let nodes = NodeSet(0..<scenario.nodeCount)
      for index in edited.rounds.indices {
        let sides = edited.rounds[index].sides.map(nodes.intersection).filter { !$0.isEmpty }
        edited.rounds[index].sides = sides
      }
      edited.rounds.removeAll { $0.sides.count < 2 && $0.leader == nil }
    case .death: if !scenario.nodesStoppedForGood.isEmpty { edited.removeDeaths() }
    case .restart:
      edited.crashes.removeAll { $0.until != .never }
      edited.triggers.removeAll { $0.fault == .crash && $0.duration != .never }
    case .store:
      // A write that survives a crash is no fault of the disk.
      for index in edited.stores.indices {
        edited.stores[index].value.faults.removeAll { $0.kind != .lostAck }
      }
    case .clock: edited.clocks = []
    case .request: edited.operatorRules = []
    case .duplicate: for index in links { edited.linkRules[index].value.duplicate = nil }
    case .loss: for index in links { edited.linkRules[index].value.loss = nil }
    case .delay:
      for index in links { edited.linkRules[index].value.reorder = nil }
      edited.linkRules.removeAll(where: \.value.holds)
      edited.pauses = []
      edited.triggers.removeAll { $0.fault == .pause }
    }
    if self == (isReliable ? .delay : .loss) {
      // The last messages of a dead node belong to its death.
      edited.partitionRules.removeAll {
        $0.partition.sides.first?.subtracting(scenario.nodesStoppedForGood).isEmpty != true
      }
      edited.rounds.removeAll { !$0.sides.isEmpty }
      edited.triggers.removeAll { $0.fault == .isolate }
    }
    return edited == scenario ? nil : edited
  }
}
