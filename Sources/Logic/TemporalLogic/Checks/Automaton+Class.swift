/// Classification in the Manna–Pnueli hierarchy. Results are exact, or nil at a size limit.
extension Automaton {
  /// Size limits for the intermediate automata.
  struct ClassLimits: Sendable {
    /// The state limits of the powerset construction, in the obligation and persistence tests.
    var (obligationSets, sets) = (512, 4_096)
    /// The limit on the total size of all subsets.
    var members = 400_000
    /// The state limit of a product.
    var products = 100_000
    /// The limit on a state's outgoing edges. Products take time quadratic in this number.
    var leaving = 128
  }

  /// The lowest class of the hierarchy that contains the automaton's language.
  ///
  /// - Parameter negation: The complement automaton, with the same atoms in the same order.
  func propertyClass(negation: Automaton, limits: ClassLimits = .init()) -> PropertyClass? {
    if (edges + negation.edges).contains(where: { $0.count > limits.leaving }) { return nil }
    guard let isSafety = isSafety(negation, limits),
      let isGuarantee = negation.isSafety(self, limits)
    else { return nil }
    if isSafety { return .safety }
    if isGuarantee { return .guarantee }
    // Obligations are closed under negation. Try both sides: one powerset may be much smaller.
    var (automaton, opposite) = (self, negation)
    if automaton.minimisedObligation(negation: negation, limit: limits.obligationSets) != nil
      || opposite.minimisedObligation(negation: self, limit: limits.obligationSets) != nil
    {
      return .obligation
    }
    guard let isPersistence = isPersistence(negation, limits),
      let isRecurrence = negation.isPersistence(self, limits)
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
  private func isSafety(_ negation: Automaton, _ limits: ClassLimits) -> Bool? {
    var closure = self
    closure.prune()
    if closure.isEmpty { return true }
    closure.markCount = 0
    for state in closure.edges.indices {
      for place in closure.edges[state].indices { closure.edges[state][place].marks = 0 }
    }
    return closure.product(negation, limit: limits.products)?.isEmpty
  }

  /// Whether a deterministic co-Büchi automaton recognises the language.
  ///
  /// Builds the product with the powerset automaton, and accepts every run that stays in an
  /// accepting SCC. This adds no words exactly if the language is a persistence property. Safra's
  /// determinisation is not needed.
  ///
  /// - Source: Boker and Kupferman, *Co-ing Büchi made tight and useful* (LICS 2009), §3, with
  ///   marks for states.
  private func isPersistence(_ negation: Automaton, _ limits: ClassLimits) -> Bool? {
    var automaton = self
    let most = min(limits.sets, limits.members / stateCount)
    guard let (sets, _) = automaton.subsets(limit: most),
      var augmented = automaton.product(sets, limit: limits.products)
    else { return nil }
    let components = augmented.components()
    let accepts = (0..<components.count).map { augmented.isAccepting($0, of: components) }
    augmented.markCount = 1
    for state in augmented.edges.indices {
      let number = components.number[state]
      for place in augmented.edges[state].indices {
        let isWithin = components.number[augmented.edges[state][place].target] == number
        augmented.edges[state][place].marks = isWithin && accepts[number] ? 1 : 0
      }
    }
    return augmented.product(negation, limit: limits.products)?.isEmpty
  }
}
