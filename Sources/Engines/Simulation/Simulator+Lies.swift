import Determinism
import Faults
public import Machine

// Performs the effects of Byzantine nodes, and counts them per behaviour.
extension Simulator {
  /// Shares the signing keys among colluding Byzantine nodes.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func grantKeys() {
    for liar in plan.faults.byzantine {
      for other in plan.faults.colluders(of: liar) where other != liar {
        guard let key = cluster.members[Int(other.index)].key else { continue }
        context.grant(key, of: other, to: liar)
      }
    }
  }

  /// Sends a Byzantine node's forged messages and counts its other misbehaviour.
  @usableFromInline
  @inline(never)
  mutating func perform(lies: [ByzantineEffect<N.S>], of seat: Int) {
    // Callers name existing seats.
    precondition(
      unsafe !seats[seat].isCorrect,
      "\(name(ofSeat: seat)) misbehaves, but is not Byzantine in the plan")
    for lie in lies {
      switch lie {
      case .message(let message, let receivers, let delay, let behaviours):
        let number = accept(message)
        // Just inserted.
        unsafe slab.base[Int(number)].lie = tally.mark(behaviours)
        for receiver in receivers {
          tally.count(behaviours)
          countDeparture(of: number, copies: 1)
          transmitSlowly(number, from: seat, to: receiver, late: delay)
        }
        settle(number)
      case .withheld(let nodes, let behaviours):
        for node in nodes {
          tally.count(behaviours)
          if isCorrect(node) { tally.feel(behaviours) }
        }
      case .altered(let behaviours):
        tally.count(behaviours)
        tally.feel(behaviours)
      case .missed(let behaviours): tally.count(behaviours, isInjected: false)
      }
    }
  }

  /// Counts the network's duplicate of a forged message as another injected fault.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func copyLie(of number: UInt32) {
    // The message is in the slab.
    let mark = unsafe slab.base[Int(number)].lie
    if mark > 0 { tally.count(tally.marks[Int(mark) - 1]) }
  }

  /// Counts a delivered forgery as an effective fault if its receiver is correct.
  @usableFromInline
  @inline(never)
  mutating func feelLie(_ mark: UInt16, at seat: Int) {
    // Callers name existing seats.
    if unsafe seats[seat].isCorrect { tally.feel(tally.marks[Int(mark) - 1]) }
  }

  /// Returns the names of the behaviours that forged a message; nil for a genuine message.
  func behaviours(ofMark mark: UInt16) -> String? {
    guard mark > 0 else { return nil }
    return tally.marks[Int(mark) - 1].numbers.map { plan.behaviours[$0] }.joined(separator: ", ")
  }

  private func isCorrect(_ node: NodeID) -> Bool {
    // The bounds check comes first, because a behaviour may name nodes that do not exist.
    unsafe Int(node.index) < cluster.members.count && seats[Int(node.index)].isCorrect
  }
}

extension Tally {
  /// Interns a set of behaviours, and returns its ID, from 1.
  mutating func mark(_ behaviours: BehaviourSet) -> UInt16 {
    if let known = marks.firstIndex(of: behaviours) { return UInt16(known + 1) }
    precondition(marks.count < Int(UInt16.max), "too many kinds of lies")
    marks.append(behaviours)
    return UInt16(marks.count)
  }

  /// Counts one requested fault for each behaviour in the set.
  mutating func count(_ behaviours: BehaviourSet, isInjected: Bool = true) {
    for number in behaviours.numbers {
      lies[number].requested += 1
      if isInjected { lies[number].injected += 1 }
    }
  }

  /// Counts one effective fault for each behaviour in the set.
  mutating func feel(_ behaviours: BehaviourSet) {
    for number in behaviours.numbers { lies[number].effective += 1 }
  }
}
