/// Partial-order reduction: chooses a subset of a state's actions that is sufficient to explore.
///
/// A stubborn set contains every action that depends on one of its enabled actions, and every
/// action that may enable one of its disabled actions. A set is used only if its enabled actions
/// are invisible to the properties.
///
/// The search must ensure that no action is postponed forever. It uses a set only if all its steps
/// lead deeper, so every cycle has a fully expanded state.
///
/// - Source: Valmari, *Stubborn sets for reduced state space generation* (1991); for conditions C0
///   to C2, Peled, *All from one, one for all* (CAV 1993); for C3, Bošnački and Holzmann,
///   *Improving Spin's partial-order reduction for breadth-first search* (SPIN 2005).
struct StubbornSets: Sendable {
  private let independence: Independence
  /// For each action, whether it leaves all propositions of the properties unchanged.
  private let isInvisible: [Bool]

  /// - Parameter reads: The propositions that the properties read, as a bit set.
  init(_ independence: Independence, reads: UInt64) {
    self.independence = independence
    isInvisible = independence.changes.map { $0 & reads == 0 }
  }

  /// Returns the sufficient proper subsets of the enabled actions, smallest first.
  ///
  /// - Parameter stepActions: The action of each outgoing step. Actions may repeat.
  func candidateSets(among stepActions: [Int]) -> [[Int]] {
    let enabled = Self.sortedDistinctActions(stepActions)
    if enabled.count < 2 { return [] }
    var choices: [[Int]] = []
    for seed in enabled where isInvisible[seed] {
      let isInSet = stubbornSet(of: seed, enabled: enabled)
      let chosen = enabled.filter { isInSet[$0] }
      guard chosen.count < enabled.count, chosen.allSatisfy({ isInvisible[$0] }) else { continue }
      if !choices.contains(chosen) { choices.append(chosen) }
    }
    return choices.sorted { $0.count < $1.count }
  }

  /// Returns the smallest stubborn set that contains an action.
  private func stubbornSet(of seed: Int, enabled: [Int]) -> [Bool] {
    var isInSet = [Bool](repeating: false, count: isInvisible.count)
    var isEnabled = isInSet
    for action in enabled { isEnabled[action] = true }
    isInSet[seed] = true
    var waiting = [seed]
    while let action = waiting.popLast() {
      let needed =
        isEnabled[action] ? independence.dependent[action] : independence.enablers[action]
      for other in needed where !isInSet[other] {
        isInSet[other] = true
        waiting.append(other)
      }
    }
    return isInSet
  }

  private static func sortedDistinctActions(_ actions: [Int]) -> [Int] {
    var unique: [Int] = []
    for action in actions where !unique.contains(action) { unique.append(action) }
    return unique.sorted()
  }
}
