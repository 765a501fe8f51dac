extension FormulaStore {
  /// Eliminates past operators by adding a history variable for each of them.
  ///
  /// - Returns: A future-only formula, and the names of its fresh atoms. With these atoms
  ///   existentially quantified, the formula is equivalent to `root`.
  /// - Source: the history variables of Abadi and Lamport, *The existence of refinement mappings*
  ///   (TCS 82, 1991), §5.1.
  mutating func eliminatePastOperators(_ root: FormulaID) -> (
    formula: FormulaID, histories: [String]
  ) {
    if !subformulas(of: root).contains(where: { topOperator($0).isPast }) { return (root, []) }
    var histories: [String] = []
    var rules: [FormulaID] = []
    let main = rebuildBottomUp(root) { store, op, parts in
      guard op.isPast else { return store.make(op, parts) }
      let name = "\u{0}\(histories.count)"
      histories.append(name)
      let history = store.makeAtom(name)
      // `now` is the operator's current value; `kept` is the history variable's next value.
      let (now, kept) = store.expandPastOperator(op, parts, history)
      let first = op.holdsOnEmptyWord ? history : store.make(.not, history)
      rules.append(first)
      rules.append(store.make(.always, store.make(.iff, store.make(.next, history), kept)))
      return now
    }
    return (rules.isEmpty ? main : make(.and, [main] + rules), histories)
  }

  private mutating func expandPastOperator(
    _ op: Operator, _ parts: [FormulaID], _ history: FormulaID
  ) -> (now: FormulaID, kept: FormulaID) {
    let now: FormulaID
    switch op {
    case .once: now = make(.or, parts[0], history)
    case .historically: now = make(.and, parts[0], history)
    case .since: now = make(.or, parts[1], make(.and, parts[0], history))
    case .triggered: now = make(.and, parts[1], make(.or, parts[0], history))
    default: return (history, parts[0])
    }
    return (now, now)
  }
}
