import NocturneDeterminism
import NocturneModelChecking

extension ClusterSystem {
  /// Whether the timers of a counterexample cannot fire in its order, given their true delays.
  ///
  /// Off the clock's grid, a search knows only a part of that order; see `Deadline`.
  package mutating func needsImpossibleTimerOrder(for path: StatePath) -> Bool {
    let moves = moves(of: path)
    guard bounds.clock != nil, moves.contains(where: \.move.leavesGrid) else { return false }
    return shared { !TimerOrder(moves, $0.steps).isPossible }
  }
}

/// The constraints that timers put on the times of a run's steps. A message may take any time.
private struct TimerOrder {
  /// Step `later` comes at least `gap` microseconds after step `earlier`. The gap may be negative.
  private var constraints: [(earlier: Int, later: Int, gap: Int128)] = []
  private let stepCount: Int

  init(_ moves: [TracedMove], _ steps: StepTable) {
    stepCount = moves.count
    let inputs = steps.locals.inputs
    var timers: [(node: UInt16, input: UInt32, step: Int, delay: Int128, startsLate: Bool)] = []
    for (step, move) in moves.map(\.move).enumerated() {
      if step > 0 { constraints.append((step - 1, step, 0)) }
      if move.kind == .crash { timers.removeAll { $0.node == move.node } }
      if move.kind == .timer,
        let index = timers.firstIndex(where: {
          $0.node == move.node && $0.input == inputs[move.input].identity
        })
      {
        let fired = timers.remove(at: index)
        constraints.append((fired.step, step, fired.delay))
        for other in timers where other.node == move.node && !other.startsLate {
          constraints.append((fired.step, other.step, fired.delay - other.delay))
        }
      }
      guard move.result != .max else { continue }
      let result = steps.results[Int(move.result)]
      for edit in result.edits {
        timers.removeAll { $0.node == move.node && $0.input == edit.input }
        guard case .setTimer(let input, let delay) = edit, !inputs[input].isRequest else {
          continue
        }
        timers.append((move.node, input, step, Int128(delay.microseconds), result.takesTime))
      }
    }
  }

  /// Whether some times meet all constraints, by the algorithm of Bellman and Ford.
  var isPossible: Bool {
    var times = [Int128](repeating: 0, count: stepCount)
    for _ in 0...stepCount {
      let before = times
      for (earlier, later, gap) in constraints {
        times[later] = max(times[later], times[earlier] + gap)
      }
      if times == before { return true }
    }
    return false
  }
}
