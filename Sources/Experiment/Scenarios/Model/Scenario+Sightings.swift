import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes

// What the clients of a run should have done.
extension Scenario {
  /// The stages of correct clients that have a rate above zero.
  package var sendingStages: [StagePlan] {
    guard schedule == nil else { return [] }
    let staged: [ClientGroup] = clientGroups.filter {
      !$0.load.stages.isEmpty && !$0.nodes.subtracting(faultPlan.byzantine).isEmpty
    }
    return staged.flatMap { group in
      group.load.timedStages.filter { $0.first.rate != nil || $0.last.rate != nil }.map {
        StagePlan(
          $0.name, path: "\(group.path).load.stages.\($0.name)", clients: group.nodes, time: $0.time
        )
      }
    }
  }

  /// Returns the sightings of a run's stages.
  package func sightings(ofStagesBut idle: [StagePlan]) -> [Sighting] {
    sendingStages.map { stage in
      Sighting(.stage, stage.name, path: stage.path, isSeen: !idle.contains(stage))
    }
  }

  /// Returns a sighting for each kind of request that `mix` names, or that a client has sent.
  ///
  /// - Parameter successes: The time of the first success of each kind that was sent.
  /// - Parameter end: A later success does not count.
  package func sightings(ofKinds successes: OrderedMap<Int, Ticks>, until end: Ticks = .never)
    -> [Sighting]
  {
    guard names.declared.hasGenericClients, names.requestParts.count > 1 else { return [] }
    return names.declared.requestKinds.enumerated().compactMap { kind, name in
      let isNamed: Bool = clientGroups.contains {
        $0.weights != nil && $0.mix[kind] > 0 && $0.load.commands != 0
          && !$0.nodes.subtracting(byzantineNodes).isEmpty
      }
      guard isNamed || successes[kind] != nil else { return nil }
      let time: Ticks = successes[kind] ?? .never
      return Sighting(.success, name, path: "clients", isSeen: time != .never && time <= end)
    }
  }
}
