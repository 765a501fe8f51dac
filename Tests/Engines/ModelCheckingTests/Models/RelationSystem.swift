import NocturneModelChecking
import NocturneTemporalLogic

/// A one-variable system in the style of TLA+: a next-state relation, and fairness on other
/// relations. A step takes every action whose relation it satisfies.
struct RelationSystem: TransitionSystem {
  typealias Relation = @Sendable (Int, Int) -> Bool

  /// The variable ranges over `0..<count`.
  var count: Int
  var initial: Int
  /// The state predicates, by name.
  var facts: KeyValuePairs<String, @Sendable (Int) -> Bool>
  /// The fair actions. Each is also a proposition, true of its non-stuttering steps.
  var fair: [(name: String, strength: Fairness.Strength, relation: Relation)] = []
  var next: Relation

  var width: Int { 1 }
  var actions: [String] { ["Next"] }
  var propositions: [String] { facts.map(\.key) + fair.map(\.name) }
  var pulses: UInt64 { (1 << UInt64(fair.count) - 1) << UInt64(facts.count) }
  var fairness: [ActionFairness] {
    fair.map { ActionFairness(Fairness($0.name, $0.strength), actions: [0]) }
  }

  func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [UInt32(initial)]) }

  func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let now = Int(row[0])
    for then in 0..<count where next(now, then) {
      buffer.emit(0, [UInt32(then)], pulses: taken(now, then) << UInt64(facts.count))
    }
  }

  func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let now = Int(row[0])
    return facts.enumerated().reduce(0) { $1.element.value(now) ? $0 | 1 << UInt64($1.offset) : $0 }
  }

  func fairActions(takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>) -> UInt64 {
    taken(Int(row[0]), Int(next[0]))
  }

  private func taken(_ now: Int, _ then: Int) -> UInt64 {
    if now == then { return 0 }
    return fair.enumerated().reduce(0) {
      $1.element.relation(now, then) ? $0 | 1 << UInt64($1.offset) : $0
    }
  }
}
