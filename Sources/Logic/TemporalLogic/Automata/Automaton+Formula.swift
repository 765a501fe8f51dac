extension Automaton {
  /// Translates an LTL formula, with or without past operators, into automata.
  ///
  /// - Returns: A generalised and a state-based Büchi automaton; nil if they are too large.
  public static func translate(
    _ formula: FormulaID, in store: FormulaStore, effort: TranslationEffort = .full
  ) -> (generalised: Automaton, buchi: Automaton)? {
    let found = alternativeTranslations(of: formula, in: store, effort)
    guard let smallest = found.first else { return nil }
    if effort == .quick {
      var buchi = smallest.withSingleAcceptanceSet(order: Array(0..<smallest.markCount))
      buchi.removeUselessStatesKeepingAcceptance()
      return (smallest, buchi)
    }
    var best = smallest.toStateBasedBuchi()
    for other in found.dropFirst() where other.stateCount <= 2 * smallest.stateCount {
      let candidate = other.toStateBasedBuchi()
      if candidate.stateCount < best.stateCount { best = candidate }
    }
    return (smallest, best)
  }

  /// Like ``translate(_:in:effort:)``, but builds only the generalised automaton.
  public static func translateToGeneralised(
    _ formula: FormulaID, in store: FormulaStore, effort: TranslationEffort = .full
  ) -> Automaton? {
    alternativeTranslations(of: formula, in: store, effort).first
  }

  /// Candidate automata for the formula, smallest first; empty if they are too large.
  private static func alternativeTranslations(
    of formula: FormulaID, in store: FormulaStore, _ effort: TranslationEffort
  ) -> [Automaton] {
    // Reject an oversized formula before the cost of rewriting it.
    if store.atomNames(in: formula).count > maxAtoms { return [] }
    var store = store
    let (future, histories) = store.eliminatePastOperators(formula)
    let normal = store.negationNormalForm(future).formula
    let atoms = store.atomNames(in: normal)
    if atoms.count > maxAtoms { return [] }
    var found: [Automaton]
    switch effort {
    case .full:
      var translation = OptimisingTranslator(store, atoms: atoms)
      found = translation.alternativeTranslations(of: normal)
    case .quick:
      var translator = TableauTranslator(store, atoms: atoms)
      guard var automaton = translator.translate(normal) else { return [] }
      automaton.removeUselessStates()
      found = [automaton]
    }
    for index in found.indices where !histories.isEmpty {
      found[index].quantifyOutPropositions(histories)
      found[index].removeUselessStates()
      if effort == .full { found[index].mergeSimilarStatesToFixpoint() }
    }
    return found
  }

  /// The limit on atomic propositions, including those added to replace past operators.
  static var maxAtoms: Int { 1_000 }

  /// Applies forward and backward simulation reduction until a fixpoint.
  mutating func mergeSimilarStatesToFixpoint() {
    while true {
      let before = (stateCount, edgeCount)
      mergeSimilarStates(.forward)
      removeUselessStates()
      mergeSimilarStates(.backward)
      removeUselessStates()
      if (stateCount, edgeCount) == before { return }
    }
  }

  /// Converts to a Büchi automaton with accepting states. Tries up to two orders of the acceptance
  /// sets, and returns the smaller result.
  func toStateBasedBuchi() -> Automaton {
    var best: Automaton?
    var orders = [Array(0..<markCount)]
    if markCount > 1, stateCount <= 40 { orders.append((0..<markCount).reversed()) }
    for order in orders {
      var candidate = withSingleAcceptanceSet(order: order)
      candidate.removeUselessStatesKeepingAcceptance()
      candidate.shrinkStateBasedBuchi()
      if candidate.stateCount < best?.stateCount ?? .max { best = candidate }
    }
    return best ?? self
  }
}
