/// The satisfiability, validity, class and stutter invariance of a formula, over infinite words.
package struct FormulaAnalysis: Sendable {
  package let isSatisfiable: Bool
  /// Whether every word satisfies the formula.
  package let isValid: Bool
  /// The lowest class in the Manna–Pnueli hierarchy; nil if a size limit was reached.
  package let propertyClass: PropertyClass?
  /// Whether repeating letters never changes the formula's value; nil if a size limit was reached.
  package let isStutterInvariant: Bool?
  /// A counterexample to stutter invariance, if one was found.
  package let stutterWitness: StutteringCounterexample?

  /// Whether both the class and stutter invariance were decided.
  package var isComplete: Bool { propertyClass != nil && isStutterInvariant != nil }

  /// Analyses a formula. Fails if it needs an automaton that is too large.
  ///
  /// - Complexity: Up to doubly exponential in the formula, but capped by size limits.
  package init?(_ formula: FormulaID, in store: FormulaStore) {
    let known: PropertyClass? = store.classOfConjunction(formula)
    guard let known, !store.mayBeStutterSensitive(formula) else {
      self.init(byAutomata: formula, in: store, knownClass: known)
      return
    }
    self.init(ofStutterInvariantClass: known)
  }

  private init(ofStutterInvariantClass known: PropertyClass) {
    isSatisfiable = true
    isValid = false
    propertyClass = known
    isStutterInvariant = true
    stutterWitness = nil
  }

  /// Analyses a formula through the automata of the whole formula and of its negation.
  init?(byAutomata formula: FormulaID, in store: FormulaStore, knownClass: PropertyClass? = nil) {
    var store = store
    let negated = store.make(.not, formula)
    guard let holds = Automaton.translate(formula, in: store),
      let fails = Automaton.translate(negated, in: store)
    else { return nil }
    isSatisfiable = !holds.isEmpty
    isValid = fails.isEmpty
    if holds.isEmpty || fails.isEmpty {
      propertyClass = .safety
      isStutterInvariant = true
      stutterWitness = nil
      return
    }
    propertyClass =
      knownClass ?? store.classIfPrefixIndependent(formula) ?? holds.propertyClass(negation: fails)
    switch store.mayBeStutterSensitive(formula)
      ? holds.checkStutterInvariance(negation: fails) : .invariant
    {
    case .invariant:
      isStutterInvariant = true
      stutterWitness = nil
    case .sensitive(let witness):
      isStutterInvariant = false
      stutterWitness = witness
    case .undecided:
      isStutterInvariant = nil
      stutterWitness = nil
    }
  }
}

extension FormulaStore {
  /// Classifies a formula that no finite prefix affects, such as `G F p`, from its syntax alone.
  /// Returns nil for other formulas.
  ///
  /// Such a formula is never an obligation (by Baire's theorem). So recurrence or persistence is
  /// its lowest class.
  ///
  /// - Precondition: The formula is satisfiable and not valid.
  fileprivate func classIfPrefixIndependent(_ formula: FormulaID) -> PropertyClass? {
    var store = self
    let (future, histories) = store.eliminatePastOperators(formula)
    guard histories.isEmpty else { return nil }
    let normal = store.negationNormalForm(future).formula
    let classes = store.syntacticClasses(of: normal)
    guard classes.isPrefixIndependent else { return nil }
    return classes.isRecurrence ? .recurrence : classes.isPersistence ? .persistence : nil
  }

  /// Whether the formula has a next or previous operator. If not, it is stutter-invariant.
  ///
  /// - Source: Lamport, *What good is temporal logic?* (IFIP Congress 1983), §3.
  func mayBeStutterSensitive(_ formula: FormulaID) -> Bool {
    subformulas(of: formula).contains { topOperator($0).isNextOrPrevious }
  }
}
