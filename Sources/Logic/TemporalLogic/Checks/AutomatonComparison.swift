/// The result of comparing the languages of an automaton and a formula.
public enum AutomatonComparison: Sendable {
  case same
  /// The word satisfies the formula, but the automaton rejects it.
  case missing(Word)
  /// The automaton accepts the word, but it violates the formula.
  case extra(Word)
  /// An intermediate automaton exceeded the size limit.
  case undecided
}

extension Automaton {
  /// Checks language equivalence with a formula. A distinguishing word is verified against both the
  /// automaton and the formula before it is returned.
  public func checkEquivalence(with formula: FormulaID, in store: FormulaStore)
    -> AutomatonComparison
  {
    var store = store
    let negated = store.make(.not, formula)
    guard let holds = Self.translateToGeneralised(formula, in: store),
      let fails = Self.translateToGeneralised(negated, in: store)
    else { return .undecided }
    var ours = self
    ours.atoms += (holds.atoms + fails.atoms).reduce(into: []) { names, name in
      if !atoms.contains(name), !names.contains(name) { names.append(name) }
    }
    ours.removeUselessStates()
    // Labels read from a file can make the BDDs arbitrarily large.
    ours.diagrams.limit = Self.maxNodes
    guard let extra = ours.product(fails, limit: Self.maxProductStates), !extra.diagrams.isExhausted
    else { return .undecided }
    if let word = extra.findAcceptedWord() {
      precondition(
        accepts(word) && !WordEvaluator(formula, in: store, on: word).holds, "wrong witness")
      return .extra(word)
    }
    guard case .some(let missing) = ours.findRejectedWord(among: holds) else { return .undecided }
    guard let missing else { return .same }
    precondition(
      !accepts(missing) && WordEvaluator(formula, in: store, on: missing).holds, "wrong witness")
    return .missing(missing)
  }

  /// The limits on product states and on BDD nodes.
  private static let (maxProductStates, maxNodes) = (100_000, 1 << 21)

  /// Finds a word that `other` accepts and this automaton rejects.
  ///
  /// - Precondition: `atoms` includes the atoms of `other`.
  /// - Returns: `.some(nil)` if there is no such word; nil if a limit is reached.
  private func findRejectedWord(among other: Automaton) -> Word?? {
    var automaton = self
    if automaton.isDeterministic() {
      guard var complement = automaton.complement(limit: Self.maxProductStates),
        let missing = complement.product(other, limit: Self.maxProductStates),
        !missing.diagrams.isExhausted
      else { return nil }
      return .some(missing.findAcceptedWord())
    }
    if automaton.diagrams.isExhausted { return nil }
    guard var search = LanguageInclusionCheck(other, within: automaton) else { return nil }
    return search.findCounterexample()
  }

  /// The complement automaton. It accepts if the original run blocks, or guesses a mark that the
  /// run never visits again.
  ///
  /// - Precondition: The automaton is deterministic.
  /// - Source: Kurshan, *Complementing deterministic Büchi automata in polynomial time* (JCSS 35,
  ///   1987), with marks.
  private mutating func complement(limit: Int) -> Automaton? {
    let count = stateCount
    guard count * (markCount + 1) < limit else { return nil }
    let end = count * (markCount + 1)
    var result = self
    result.markCount = 1
    result.edges = Array(repeating: [], count: end + 1)
    result.edges[end] = [.init(.always, 1, to: end)]
    for state in edges.indices {
      var rest = BDD.always
      for edge in edges[state] {
        rest = result.diagrams.andNot(rest, edge.label)
        result.edges[state].append(.init(edge.label, 0, to: edge.target))
        for mark in 0..<markCount where edge.marks >> UInt64(mark) & 1 == 0 {
          let target = (mark + 1) * count + edge.target
          result.edges[state].append(.init(edge.label, 0, to: target))
          result.edges[(mark + 1) * count + state].append(.init(edge.label, 1, to: target))
        }
      }
      if rest != .never { result.edges[state].append(.init(rest, 0, to: end)) }
    }
    return result
  }
}
