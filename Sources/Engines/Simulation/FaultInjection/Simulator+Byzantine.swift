import NocturneDeterminism
import NocturneFaults
import NocturneMachine

// Performs the effects of Byzantine nodes, and counts them per behaviour.
extension Simulator {
  /// Notes the behaviours that have changed something at a host.
  func recordMisbehaviour(_ behaviours: BehaviourSet, of host: Int) {
    precondition(
      !hosts[host].isCorrect, "\(name(ofHost: host)) misbehaves, but is not Byzantine in the plan")
    // Both copies of a Twins node count as one.
    let original = Int(hosts[host].identity.index)
    hosts[original].injected.formUnion(behaviours)
  }

  func sendForgery(
    _ number: UInt32, by behaviours: BehaviourSet, from host: Int, to receivers: NodeSet,
    late delay: Ticks
  ) {
    slab[number].forgeryID = tally.internBehaviours(behaviours)
    for receiver in receivers {
      tally.countAttemptedFault(behaviours)
      countSentMessages(of: number, copies: 1)
      transmitOnSlowPath(number, from: host, to: receiver, late: delay)
    }
    slab.freeIfUnreferenced(number)
  }

  /// Counts a message to or from each of these nodes that a Byzantine node has dropped.
  func countWithheld(_ nodes: NodeSet, by behaviours: BehaviourSet) {
    for node in nodes {
      tally.countAttemptedFault(behaviours)
      if isCorrect(node) { tally.countEffectiveFault(behaviours) }
    }
  }

  /// Whether a Byzantine behaviour has changed something at a node.
  package func hasInjected(_ behaviour: String, at node: NodeID) -> Bool {
    hosts[Int(node.index)].injected.numbers.contains { plan.behaviours[$0] == behaviour }
  }

  /// Counts the network's duplicate of a message. That of a forgery is a Byzantine fault too.
  func countDuplicate(of number: UInt32) {
    tally.countInjectedFault(.duplicate)
    let mark = slab[number].forgeryID
    if mark > 0 { tally.countAttemptedFault(tally.behaviourSets[Int(mark) - 1]) }
  }

  /// Counts a delivered forgery as an effective fault if its receiver is correct.
  func countDeliveredForgery(_ mark: UInt16, at host: Int) {
    if hosts[host].isCorrect { tally.countEffectiveFault(tally.behaviourSets[Int(mark) - 1]) }
  }

  /// Returns the names of the behaviours that forged a message; nil for a genuine message.
  func behaviourNames(forgeryID mark: UInt16) -> String? {
    mark > 0 ? names(of: tally.behaviourSets[Int(mark) - 1]) : nil
  }

  func names(of behaviours: BehaviourSet) -> String {
    behaviours.numbers.map { plan.behaviours[$0] }.joined(separator: ", ")
  }

  private func isCorrect(_ node: NodeID) -> Bool {
    Int(node.index) < members.count && hosts[Int(node.index)].isCorrect
  }
}

extension RunCounters {
  /// Interns a set of behaviours, and returns its ID, from 1.
  mutating func internBehaviours(_ behaviours: BehaviourSet) -> UInt16 {
    if let known = behaviourSets.firstIndex(of: behaviours) { return UInt16(known + 1) }
    precondition(behaviourSets.count < Int(UInt16.max), "too many combinations of behaviours")
    behaviourSets.append(behaviours)
    return UInt16(behaviourSets.count)
  }

  /// Counts one attempted fault for each Byzantine behaviour in the set.
  mutating func countAttemptedFault(_ behaviours: BehaviourSet, isInjected: Bool = true) {
    for number in behaviours.numbers {
      byBehaviour[number].requested += 1
      if isInjected { byBehaviour[number].injected += 1 }
    }
  }

  /// Counts one fault that had an effect, for each Byzantine behaviour in the set.
  mutating func countEffectiveFault(_ behaviours: BehaviourSet) {
    for number in behaviours.numbers { byBehaviour[number].effective += 1 }
  }
}
