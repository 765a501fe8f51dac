extension FormulaProperty {
  /// Whether the set of the facts so far decides if the formula is violated, whatever their order.
  ///
  /// That is true of `G p` over latched facts. It is also true of `G (p -> G !q)` and
  /// `G (p -> O q)`, because such facts stay.
  package var isLatchedInvariant: Bool {
    guard isStateless, isSafety, !hasTimeBound, let table = text.table,
      text.summedPropositions.isEmpty,
      propositions.allSatisfy({ $0.lifetime == .latched })
    else { return false }
    let rising = table.atoms.reversed().reduce(UInt64(0)) { bits, name in
      let atom = text.store.atoms.firstIndex(of: name).map { text.atoms[$0] }
      // A maximum can fall from 0, for no match, to a negative number.
      return bits << 1 | (atom?.isMonotone(aggregates: [.count]) == true ? 1 : 0)
    }
    return table.failsByLetterAlone(rising: rising)
  }
}

extension MonitorTable {
  /// Whether a letter violates the formula either after every word, or after none.
  ///
  /// - Parameter rising: The atoms that never become false again.
  fileprivate func failsByLetterAlone(rising: UInt64) -> Bool {
    var isKnown = [Bool](repeating: false, count: stateCount << atoms.count)
    var open = [(state: initial, risen: UInt64(0))]
    while let (state, risen) = open.popLast() {
      for letter in letters where letter & risen == risen {
        let next = successor(state, letter)
        let fails = verdict(next) == .false
        if fails != (verdict(successor(initial, letter)) == .false) { return false }
        let index = Int(next) << atoms.count | Int(letter & rising)
        if fails || isKnown[index] { continue }
        isKnown[index] = true
        open.append((next, letter & rising))
      }
    }
    return true
  }
}
