import ClusterModel
import Cryptography
import Determinism
import Faults
import Machine
import Scenarios
import Simulation

extension Blueprint {
  /// A cluster with nothing but what the schedule of a scenario lets happen.
  @_semantics("optimize.sil.specialize.generic.never")
  func around(
    _ scenario: Scenario, _ system: ClusterSystem
  ) throws(CheckFailure) -> ClusterSystem {
    guard let script = scenario.schedule else {
      throw .obstacle(CheckObstacle("schedule", "there is no schedule to look around"))
    }
    let cryptographer = Cryptographer(mode: .ideal, seed: CheckOutcome.seed)
    let cluster = cluster(scenario, cryptographer)
    var taken = script.steps
    for (number, step) in script.steps.enumerated() {
      let obstacle = CheckObstacle("schedule.\(number)", "a step like this one is not explored")
      if step.flip != nil || step.action == .heal { throw .obstacle(obstacle) }
      guard case .say(let label, let liar, let hearer, let bytes) = step.action else { continue }
      guard let message = spoken(bytes, by: liar, cluster, cryptographer) else {
        throw .obstacle(obstacle)
      }
      taken[number].action = .say(
        label: label, from: liar, to: hearer, message: message.canonicalBytes)
    }
    var system = system
    do {
      return try system.around(taken)
    } catch {
      throw .obstacle(
        CheckObstacle(
          "schedule.\(error.step)",
          "this step cannot happen in exploration, where messages arrive in the order of the steps alone"
        ))
    }
  }
}

// What Byzantine nodes send by steps of a schedule.
extension Blueprint {
  /// Byzantine nodes that say what a schedule has them say, at any time, and nothing else; nil where it has them say nothing, or somebody
  /// lies in another way.
  ///
  /// - Throws: The first thing said that a Byzantine node cannot say at any time, as others have signed it on the way.
  @_semantics("optimize.sil.specialize.generic.never")
  func speakers(
    _ scenario: Scenario, _ cluster: Cluster<N>, _ cryptographer: Cryptographer
  ) throws(CheckFailure) -> Adversary? {
    var said: [(liar: NodeID, message: N.S.Message)] = []
    // At any time there is what all sign as they begin, and nothing else.
    let table = Cryptographer(mode: .ideal, seed: CheckOutcome.seed)
    table.keepTable()
    let beginning = self.cluster(scenario, table)
    for (place, member) in beginning.members.enumerated() {
      var node = member.node
      var context = beginning.context(of: NodeID(place), table)
      node.step(.start(durable: []), &context)
    }
    for (number, step) in (scenario.schedule?.steps ?? []).enumerated() {
      guard case .say(_, let liar, _, let bytes) = step.action else { continue }
      guard let message = spoken(bytes, by: liar, cluster, cryptographer) else { return nil }
      guard spoken(bytes, by: liar, beginning, table) != nil else {
        throw .obstacle(
          CheckObstacle(
            "schedule.\(number)",
            "a Byzantine node reuses signatures that others may not have made in a reordered run"
          ))
      }
      said.append((liar, message))
    }
    let isSilent = scenario.byzantine.flatMap(\.behaviours).allSatisfy {
      $0.kind == "silent" && $0.options.nodes("to")?.isEmpty ?? true
    }
    if said.isEmpty || !isSilent { return nil }
    return Adversary(
      liars: scenario.liars.map { liar in
        (liar, Constructions(said.filter { $0.liar == liar }.map(\.message)))
      }, perSlot: said.count)
  }

  private func spoken(
    _ bytes: [UInt8], by liar: NodeID, _ cluster: Cluster<N>, _ cryptographer: Cryptographer
  ) -> N.S.Message? {
    guard let speech = speech?(cluster), let message = try? N.S.Message(canonicalBytes: bytes)
    else { return nil }
    var context = cluster.context(of: liar, cryptographer)
    return speech(liar, message, &context)
  }
}
