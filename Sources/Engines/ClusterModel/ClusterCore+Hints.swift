import Determinism
import Machine

// A bug often lies in the handling of a message that the protocol calls obsolete. So the real step overrides the hint.
extension ClusterCore {
  /// The use that a member has for a message, as its system says; due where the step says otherwise.
  func checked(_ use: Timeliness, of input: UInt32, at seat: UInt32) -> Timeliness {
    if use == .due { return use }
    let cause = Cause(kind: .deliver, sender: sender(input), pending: input)
    let found = all(of: cause, at: seat)
    if found.allSatisfy({ isNothing($0, at: seat) }) { return use == .late ? use : .wasted }
    switch use {
    case .due, .late, .wasted: return .due
    case .vote(_, _, let missing) where missing <= 1: return use
    case .early, .vote: break
    }
    let isRemembered = found.allSatisfy { result in
      if !isSilent(result, at: seat) { return false }
      // What a Byzantine node sends again must not count again.
      return !canConstruct(cause.sender)
        || all(of: cause, at: result.seat).allSatisfy { isNothing($0, at: result.seat) }
    }
    return isRemembered ? use : .due
  }

  /// The results by themselves: as long as a slice of them is held, each step that is new copies all that there are.
  func all(of cause: Cause, at seat: UInt32) -> [Result] {
    Array(results[results(of: cause, at: seat).range])
  }

  /// Whether a member is afterwards as it was, and nobody hears of anything.
  private func isNothing(_ result: Result, at seat: UInt32) -> Bool {
    if !isSilent(result, at: seat) { return false }
    let isTimed = result.edits.contains { edit in
      switch edit {
      case .insert(let input): isMessage(input) || canRunOut(input, at: seat)
      case .remove(let input): canRunOut(input, at: seat)
      }
    }
    return !isTimed && result.seat == seat
  }

  /// A member without what is left out of its bytes, where that would decide what it does about messages that come again.
  func simplified(_ seat: Seat<N>) -> Seat<N> {
    guard let hints, let node = seat.node, !mayCrash(seat), !isLying(Int(seat.place)) else {
      return seat
    }
    var simple = seat
    simple.node = hints.simplified(node, omissionsThatHold(omissions, for: seat))
    return simple
  }
}
