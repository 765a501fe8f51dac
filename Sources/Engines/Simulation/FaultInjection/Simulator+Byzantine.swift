public import Determinism
import Faults
public import Machine

// Performs the effects of Byzantine nodes, and counts them per behaviour.
extension Simulator {
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func shareColludersKeys() {
    for sender in plan.faults.byzantine {
      for other in plan.faults.colluders(of: sender) where other != sender {
        guard let key = cluster.members[Int(other.index)].key else { continue }
        context.grantKey(key, of: other, to: sender)
      }
    }
  }

  /// Sends a Byzantine node's forged messages and counts its other misbehaviour.
  @usableFromInline
  @inline(never)
  mutating func perform(byzantineEffects: [ByzantineEffect<N.S>], of host: Int) {
    // Safe: the host index is in bounds.
    precondition(
      unsafe !hosts[host].isCorrect,
      "\(name(ofHost: host)) misbehaves, but is not Byzantine in the plan")
    for effect in byzantineEffects {
      // Safe: as above.
      unsafe hosts[host].injected.formUnion(effect.injected)
      switch effect {
      case .message(let message, let receivers, let delay, let behaviours):
        let number = storeMessage(message)
        // Safe: the message was just inserted into the slab.
        unsafe slab.base[Int(number)].forgeryID = tally.internBehaviours(behaviours)
        for receiver in receivers {
          tally.countAttemptedFault(behaviours)
          countSentMessages(of: number, copies: 1)
          transmitOnSlowPath(number, from: host, to: receiver, late: delay)
        }
        freeMessageIfUnreferenced(number)
      case .withheld(let nodes, let behaviours):
        for node in nodes {
          tally.countAttemptedFault(behaviours)
          if isCorrect(node) { tally.countEffectiveFault(behaviours) }
        }
      case .tampered(let behaviours):
        tally.countAttemptedFault(behaviours)
        tally.countEffectiveFault(behaviours)
      case .noEffect(let behaviours): tally.countAttemptedFault(behaviours, isInjected: false)
      }
    }
  }

  /// Whether a Byzantine behaviour has changed something at a node.
  @_semantics("optimize.sil.specialize.generic.never")
  public func hasInjected(_ behaviour: String, at node: NodeID) -> Bool {
    // Safe: the first hosts are the nodes.
    unsafe hosts[Int(node.index)].injected.numbers.contains { plan.behaviours[$0] == behaviour }
  }

  /// Counts the network's duplicate of a forged message as another injected fault.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func countDuplicatedForgery(of number: UInt32) {
    // Safe: the message is in the slab.
    let mark = unsafe slab.base[Int(number)].forgeryID
    if mark > 0 { tally.countAttemptedFault(tally.behaviourSets[Int(mark) - 1]) }
  }

  /// Counts a delivered forgery as an effective fault if its receiver is correct.
  @usableFromInline
  @inline(never)
  mutating func countDeliveredForgery(_ mark: UInt16, at host: Int) {
    // Safe: the host index is in bounds.
    if unsafe hosts[host].isCorrect {
      tally.countEffectiveFault(tally.behaviourSets[Int(mark) - 1])
    }
  }

  /// Returns the names of the behaviours that forged a message; nil for a genuine message.
  func behaviourNames(forgeryID mark: UInt16) -> String? {
    guard mark > 0 else { return nil }
    return tally.behaviourSets[Int(mark) - 1].numbers.map { plan.behaviours[$0] }.joined(
      separator: ", ")
  }

  private func isCorrect(_ node: NodeID) -> Bool {
    // Safe: the bounds check comes first, because a behaviour may name nodes that do not exist.
    unsafe Int(node.index) < cluster.members.count && hosts[Int(node.index)].isCorrect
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
