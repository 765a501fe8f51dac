import Determinism
import Machine

// Bugs often hide in the handling of messages that the protocol calls obsolete. So the node's real
// step overrides the hint.
extension ClusterCore {
  /// Checks a timeliness hint by running the node's step. Returns `.due` if the hint is wrong.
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
      // A repeated Byzantine message must have no further effect.
      return !canConstruct(cause.sender)
        || all(of: cause, at: result.seat).allSatisfy { isNothing($0, at: result.seat) }
    }
    return isRemembered ? use : .due
  }

  /// Returns a step's results as a new array. Holding a slice instead would make every later append
  /// copy the whole table.
  func all(of cause: Cause, at seat: UInt32) -> [Result] {
    Array(results[results(of: cause, at: seat).range])
  }

  /// Whether a step leaves the node unchanged and has no visible effect.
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

  /// Resets the node's fields that state comparison ignores, so that they cannot affect its
  /// response to repeated messages.
  func simplified(_ seat: Seat<N>) -> Seat<N> {
    guard let hints, let node = seat.node, !mayCrash(seat), !isLying(Int(seat.place)) else {
      return seat
    }
    var simple = seat
    simple.node = hints.simplified(node, omissionsThatHold(omissions, for: seat))
    return simple
  }
}
