import NocturneDeterminism
import NocturneFaults

/// The time at which a timer is due, as far as a search knows it.
///
/// A node's timers fire in the order of their deadlines. Those of two nodes do not, because one
/// node can be slow. On the clock's grid, the ticks give that order.
///
/// A run *leaves the grid* when it sets a timer with a rounded delay, or in a step that takes time.
/// Such errors add up, and messages carry them to other nodes. From then on only this is certain:
/// a timer fires before a longer one that was set at the same time or later.
@Canonical
struct Deadline: Canonical {
  /// The first tick at which the timer may fire.
  var tick: UInt32 = 0
  /// Off the grid, the timer's delay. In a search with GST, the time that is left.
  var delay = Ticks.zero
  /// Off the grid, the order in which the node's timers were set, from 1. One step gives one rank.
  var rank: UInt32 = 0
  /// Whether the timer's step takes time, so that a later step on another core can end first.
  var startsLate = false
  /// After GST, whether the timer was already set when the round began.
  var isAwaited = false

  /// The deadline of a timer that is due after GST. It fires regardless of its budget.
  static var releasedAfterGST: Self { Self(tick: .max) }
}

/// The time in a state.
@Canonical
struct GridTime: Canonical {
  var tick: UInt32 = 0
  /// Whether the run has left the grid; see ``Deadline``.
  var isOffGrid = false

  var word: UInt32 { tick | (isOffGrid ? 1 << 30 : 0) }
}

extension InputTable {
  /// Whether a timer is certainly due before another timer of the same node.
  func isDue(_ one: InputSummary, before other: InputSummary) -> Bool {
    guard rules.bounds.clock != nil, !one.isMessage else { return false }
    let first = one.deadline
    let second = other.deadline
    if second.rank == 0 { return first.rank == 0 && first.tick < second.tick }
    // A request has a fixed time, and no delay.
    guard one.isRequest == other.isRequest else { return false }
    let longest = first.rank == 0 ? rules.bounds.time(ofTick: first.tick) : first.delay
    return longest < second.delay
      && (first.rank == second.rank || first.rank < second.rank && !first.startsLate)
  }

  /// Applies the changes that a step makes to its node's inbox.
  func applyEdits(of result: StepResult, to inbox: inout [UInt32], at time: GridTime) {
    let isOffGrid = time.isOffGrid || result.leavesGrid
    for edit in result.edits {
      if case .send(let input) = edit {
        insert(input, into: &inbox)
        continue
      }
      inbox.removeAll { self[$0].identity == edit.input }
      guard case .setTimer(let input, let delay) = edit else { continue }
      var deadline = Deadline(tick: min(time.tick + rules.ticks(in: delay), rules.lastTick + 1))
      if rules.stabilises { deadline.delay = delay }
      if isOffGrid, deadline.tick <= rules.lastTick {
        deadline.delay = delay
        deadline.rank = .max
        deadline.startsLate = result.takesTime
      }
      insert(timer(input, due: deadline), into: &inbox)
    }
    if isOffGrid { closeGapsInRanks(of: &inbox) }
  }

  private func closeGapsInRanks(of inbox: inout [UInt32]) {
    let ranks = inbox.map { self[$0].deadline.rank }
    var previous: UInt32 = 0
    var next: UInt32 = 0
    for index in ranks.indices.sorted(by: { ranks[$0] < ranks[$1] }) where ranks[index] > 0 {
      if ranks[index] != previous {
        previous = ranks[index]
        next += 1
      }
      var deadline = self[inbox[index]].deadline
      deadline.rank = next
      inbox[index] = timer(inbox[index], due: deadline)
    }
  }
}
