import Determinism
import Machine

// Bugs often hide in the handling of messages that the protocol calls obsolete. So the node's real
// step overrides the hint.
extension ClusterCore {
  /// Checks a hint by running the node's step. Returns `.actionable` if the hint is wrong.
  func verifyRelevanceHint(_ hint: MessageRelevance, of input: UInt32, at snapshot: UInt32)
    -> MessageRelevance
  {
    if hint == .actionable { return hint }
    let event = Event(kind: .deliver, sender: senderOfInput(input), input: input)
    let found = copyStepResults(of: event, at: snapshot)
    if found.allSatisfy({ isNoOp($0, at: snapshot) }) {
      return hint == .obsolete ? hint : .discarded
    }
    switch hint {
    case .actionable, .obsolete, .discarded: return .actionable
    case .vote(_, _, let missing) where missing <= 1: return hint
    case .buffered, .vote: break
    }
    let isOnlyBuffered = found.allSatisfy { result in
      if !isInvisibleStep(result, at: snapshot) { return false }
      // A repeated Byzantine message must have no further effect.
      return !isAdversary(event.sender)
        || copyStepResults(of: event, at: result.snapshot).allSatisfy {
          isNoOp($0, at: result.snapshot)
        }
    }
    return isOnlyBuffered ? hint : .actionable
  }

  /// Returns a step's results as a new array. Holding a slice instead would make every later append
  /// copy the whole table.
  func copyStepResults(of event: Event, at snapshot: UInt32) -> [StepResult] {
    Array(results[stepResults(of: event, at: snapshot).range])
  }

  /// Whether a step leaves the node unchanged and has no visible effect.
  private func isNoOp(_ result: StepResult, at snapshot: UInt32) -> Bool {
    if !isInvisibleStep(result, at: snapshot) { return false }
    let changesInbox = result.edits.contains { edit in
      switch edit {
      case .insert(let input): isMessage(input) || canTimerFire(input, at: snapshot)
      case .remove(let input): canTimerFire(input, at: snapshot)
      }
    }
    return !changesInbox && result.snapshot == snapshot
  }

  /// Resets the node's fields that state comparison ignores, so that they cannot affect its
  /// response to repeated messages.
  func resettingOmittedFields(_ snapshot: NodeSnapshot<N>) -> NodeSnapshot<N> {
    guard let hints, let node = snapshot.node, !mayCrash(snapshot),
      !isByzantine(Int(snapshot.nodeIndex))
    else {
      return snapshot
    }
    var simple = snapshot
    simple.node = hints.simplified(node, omissibleFields(omissions, for: snapshot))
    return simple
  }
}
