import NocturneKit
import NocturneSimulation

// The passes over a schedule. They leave a run without one as it is.
extension Shrinker {
  private var steps: [Schedule.Step] { best.steps ?? [] }

  mutating func keepCausalPast() {
    if best.steps != nil { tryCandidate(best.causalHistory) }
  }

  /// Removes all steps of one node, or all of one type. They are rarely next to each other.
  mutating func removeGroupsOfSteps() {
    for group in [\.nodeNumber, \.typeNumber] as [(Schedule.Step) -> Int?] {
      for value in Set(steps.compactMap(group)).sorted() {
        tryCandidate(steps.filter { group($0) != value })
      }
    }
  }

  mutating func removeSteps() {
    removeStepsExceptWrites()
    _ = DeltaDebugging.minimise(steps, canContinue: { canContinue }) {
      tryCandidate($0) ? steps : nil
    }
  }

  /// Shortens a long run of many writes. Without one acknowledgement, all later ones would come too
  /// late. So they stay, and those that are no longer pending drop out by themselves.
  private mutating func removeStepsExceptWrites() {
    let others = best.positionsExceptWrites
    guard steps.count > 200, 3 * others.count < 2 * steps.count else { return }
    _ = DeltaDebugging.minimise(others, canContinue: { canContinue }) { kept in
      let removed = Set(best.positionsExceptWrites).subtracting(kept)
      let rest = steps.enumerated().filter { !removed.contains($0.offset) }
      return tryCandidate(rest.map(\.element)) ? best.positionsExceptWrites : nil
    }
  }

  /// Tries each step without its duplication, its corruption and its store faults.
  mutating func removeFaultsOfSteps() {
    for position in steps.indices {
      editStep(at: position) { $0.fails = false }
      editStep(at: position) { $0.survivingWrites = [] }
      editStep(at: position) { $0.keepsCopy = false }
      editStep(at: position) { $0.flippedBit = nil }
    }
  }

  /// Removes as many explicit `at:` times as possible.
  mutating func removeTimes() {
    guard best.steps != nil, !tryCandidate(steps.map(\.withoutTime)) else { return }
    let timed = steps.indices.filter { steps[$0].at != nil }
    _ = DeltaDebugging.minimise(timed, canContinue: { canContinue }) { kept in
      let keptPositions = Set(kept)
      let fewer = steps.enumerated().map { keptPositions.contains($0) ? $1 : $1.withoutTime }
      // Without a step, the positions in `timed` would be wrong.
      return tryCandidate(fewer, where: { $0.count == fewer.count }) ? kept : nil
    }
  }

  /// Rounds the remaining `at:` times up. It begins at the end, to make room for earlier ones.
  mutating func roundTimes() {
    for position in steps.indices.reversed() {
      for unit in [1_000_000, 100_000, 10_000, 1_000] as [UInt64] {
        guard steps.indices.contains(position), let time = steps[position].at?.microseconds,
          time % unit != 0
        else { break }
        editStep(at: position) { $0.at = Ticks((time / unit + 1) * unit) }
      }
    }
  }

  private mutating func editStep(at position: Int, _ edit: (inout Schedule.Step) -> Void) {
    var edited = steps
    guard edited.indices.contains(position) else { return }
    edit(&edited[position])
    tryCandidate(edited)
  }
}

extension Schedule.Step {
  var nodeNumber: Int? { action.node.map { Int($0.index) } }

  /// A number for each type of message or timer; nil for other steps.
  var typeNumber: Int? {
    switch action {
    case .deliver(let label, _, _, _), .inject(let label, _, _, _): Int(label)
    case .timer(let label, _, _): -1 - Int(label)
    default: nil
    }
  }
}
