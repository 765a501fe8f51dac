extension Automaton {
  /// The limit on atomic propositions, including those added to replace past operators.
  static var maxAtoms: Int { 1_000 }

  /// Translates an LTL formula, with or without past operators; nil if the automaton is too large.
  ///
  /// The automaton has all the formula's atoms in order, even if no label uses them. It is not
  /// minimised: for the common properties, simplifying the formula makes it almost as small.
  package static func translate(_ formula: FormulaID, in store: FormulaStore) -> Automaton? {
    var store = store
    let names = store.atomNames(in: formula)
    // Reject an oversized formula before the cost of rewriting it.
    if names.count > maxAtoms { return nil }
    let (future, histories) = store.eliminatePastOperators(formula)
    if names.count + histories.count > maxAtoms { return nil }
    let simple = store.simplify(store.negationNormalForm(future).formula)
    var translator = TableauTranslator(store, atoms: names + histories)
    guard var automaton = translator.translate(simple) else { return nil }
    automaton.quantifyOutPropositions(histories)
    automaton.removeUselessStates()
    return automaton
  }
}
