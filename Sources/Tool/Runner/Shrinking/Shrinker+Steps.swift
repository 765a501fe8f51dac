import NocturneKit
import NocturneSimulation

// The passes over a schedule.
extension Shrinker {
  mutating func removeUnneededSteps() {
    removeStepsExceptWrites()
    _ = DeltaDebugging.minimise(best.steps ?? [], canContinue: { canContinue }) { steps in
      tryCandidate(steps) ? best.steps : nil
    }
  }

  /// Shortens a long run of many writes. Without one acknowledgement, all later ones would come too
  /// late. So they stay, and those that are no longer pending drop out by themselves.
  private mutating func removeStepsExceptWrites() {
    let others = best.positionsExceptWrites
    let count = best.steps?.count ?? 0
    guard count > 200, 3 * others.count < 2 * count else { return }
    _ = DeltaDebugging.minimise(others, canContinue: { canContinue }) { kept in
      let removed = Set(best.positionsExceptWrites).subtracting(kept)
      let steps = (best.steps ?? []).enumerated().filter { !removed.contains($0.offset) }
      return tryCandidate(steps.map(\.element)) ? best.positionsExceptWrites : nil
    }
  }

  /// Tries to remove duplication, corruption and store faults from each step.
  mutating func simplifySteps() {
    for position in (best.steps ?? []).indices {
      guard var steps = best.steps, steps.indices.contains(position) else { return }
      if steps[position].fails || !steps[position].survivingWrites.isEmpty {
        steps[position].fails = false
        steps[position].survivingWrites = []
        _ = tryCandidate(steps)
      }
      guard steps[position].keepsCopy || steps[position].flippedBit != nil else { continue }
      steps[position].keepsCopy = false
      if tryCandidate(steps) { continue }
      steps[position].flippedBit = nil
      _ = tryCandidate(steps)
    }
  }

  /// Removes as many explicit `at:` times as possible.
  mutating func removeUnneededStepTimes() {
    let untimed = (best.steps ?? []).map(\.withoutTime)
    if untimed == best.steps || tryCandidate(untimed) { return }
    let timed = (best.steps ?? []).indices.filter { best.steps?[$0].at != nil }
    _ = DeltaDebugging.minimise(timed, canContinue: { canContinue }) { kept in
      guard var steps = best.steps else { return nil }
      let count = steps.count
      for position in steps.indices where !kept.contains(position) { steps[position].at = nil }
      let known = best
      guard tryCandidate(steps) else { return nil }
      // Reject a run with fewer steps, because the indices in `timed` would be wrong.
      if best.steps?.count != count { best = known }
      return best.steps?.count == count && best.steps == steps ? kept : nil
    }
  }

  /// Rounds the remaining `at:` times up to round numbers.
  mutating func roundStepTimes() {
    for position in (best.steps ?? []).indices {
      guard let steps = best.steps, steps.indices.contains(position),
        let time = steps[position].at?.microseconds
      else { continue }
      for unit in [1_000_000, 100_000, 10_000, 1_000] as [UInt64] {
        let (units, rest) = time.quotientAndRemainder(dividingBy: unit)
        if rest == 0 { break }
        var rounded = steps
        rounded[position].at = Ticks((units + 1) * unit)
        let known = best
        guard tryCandidate(rounded) else { continue }
        if best.steps?.count == rounded.count, best.steps?[position].at == rounded[position].at {
          break
        }
        best = known
      }
    }
  }
}
