/// Classification in the Manna–Pnueli hierarchy. Results are exact, or nil at a size limit.
extension Automaton {
  /// Size limits for the intermediate automata.
  struct ClassificationLimits: Sendable {
    /// The state limits of the powerset construction, in the obligation and persistence tests.
    var obligationSets = 512
    var sets = 4_096
    /// The limit on the sum of the subset sizes in a powerset construction.
    var totalSubsetSize = 400_000
    /// The state limit of a product.
    var products = 100_000
    /// The limit on a state's outgoing edges. Products take time quadratic in this number.
    var outDegree = 128
  }

  /// The lowest class of the hierarchy that contains the automaton's language.
  ///
  /// - Parameter negation: The complement automaton, with the same atoms in the same order.
  func propertyClass(negation: Automaton, limits: ClassificationLimits = .init()) -> PropertyClass?
  {
    if (edges + negation.edges).contains(where: { $0.count > limits.outDegree }) { return nil }
    guard let isSafety = isSafetyProperty(negation, limits),
      let isGuarantee = negation.isSafetyProperty(self, limits)
    else { return nil }
    if isSafety { return .safety }
    if isGuarantee { return .guarantee }
    // A property is an obligation exactly if its negation is. Try both: one may be much cheaper.
    if isKnownObligation(negation, limits) || negation.isKnownObligation(self, limits) {
      return .obligation
    }
    guard let isPersistence = isPersistenceProperty(negation, limits),
      let isRecurrence = negation.isPersistenceProperty(self, limits)
    else { return nil }
    switch (isRecurrence, isPersistence) {
    case (true, true): return .obligation
    case (true, false): return .recurrence
    case (false, true): return .persistence
    case (false, false): return .reactivity
    }
  }

  /// Whether the language equals its safety closure.
  ///
  /// - Source: Alpern and Schneider, *Recognizing safety and liveness* (Distributed Computing 2,
  ///   1987).
  private func isSafetyProperty(_ negation: Automaton, _ limits: ClassificationLimits) -> Bool? {
    var closure = self
    closure.removeUselessStates()
    if closure.isEmpty { return true }
    closure.markCount = 0
    closure.replaceMarks { _, _ in 0 }
    return closure.product(negation, limit: limits.products)?.isEmpty
  }

  /// Whether the language is an obligation; false at a size limit.
  ///
  /// It is one exactly if the SCC in which the powerset automaton ends decides each word.
  ///
  /// - Source: Dax, Eisinger and Klaedtke, *Mechanizing the powerset construction for restricted
  ///   classes of ω-automata* (ATVA 2007), §3.
  private func isKnownObligation(_ negation: Automaton, _ limits: ClassificationLimits) -> Bool {
    guard var sets = powersetAutomaton(limit: limits.obligationSets) else { return false }
    let componentOf = sets.computeSCCs().componentOf
    var sideOf = [Int?](repeating: nil, count: sets.stateCount)
    for (side, automaton) in [self, negation].enumerated() {
      guard let (both, pairs) = sets.productWithPairs(automaton, limit: limits.products) else {
        return false
      }
      let components = both.computeSCCs()
      for (state, (subset, _)) in pairs.enumerated() where components.isInAcceptingSCC(state) {
        if sideOf[componentOf[subset]] == 1 - side { return false }
        sideOf[componentOf[subset]] = side
      }
    }
    return true
  }

  /// Whether a deterministic co-Büchi automaton recognises the language.
  ///
  /// Builds the product with the powerset automaton, and accepts every run that stays in an
  /// accepting SCC. This adds no words exactly if the language is a persistence property. Safra's
  /// determinisation is not needed.
  ///
  /// - Source: Boker and Kupferman, *Co-ing Büchi made tight and useful* (LICS 2009), §3, with
  ///   marks for states.
  private func isPersistenceProperty(_ negation: Automaton, _ limits: ClassificationLimits) -> Bool?
  {
    var automaton = self
    let subsetLimit = min(limits.sets, limits.totalSubsetSize / stateCount)
    guard let sets = powersetAutomaton(limit: subsetLimit),
      var augmented = automaton.product(sets, limit: limits.products)
    else { return nil }
    let components = augmented.computeSCCs()
    augmented.markCount = 1
    augmented.replaceMarks { components.isOnAcceptingCycle($0, $1) ? 1 : 0 }
    return augmented.product(negation, limit: limits.products)?.isEmpty
  }
}
