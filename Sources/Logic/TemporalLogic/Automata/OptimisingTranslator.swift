/// Translates LTL into small automata: simplifies the formula, tries several constructions, and
/// reduces each result.
///
/// - Source: Duret-Lutz and others, *From Spot 2.0 to Spot 2.10* (CAV 2022), §4; for G F p of a
///   guarantee p Esparza, Křetínský and Sickert, *One theorem to rule them all* (LICS 2018).
struct OptimisingTranslator {
  private var simplifier: Simplifier
  private let atoms: [String]

  init(_ store: FormulaStore, atoms: [String]) {
    simplifier = Simplifier(store)
    self.atoms = atoms
  }

  /// Candidate automata, smallest first; empty if they are too large.
  ///
  /// - Precondition: The formula is in negation normal form.
  mutating func alternativeTranslations(of formula: FormulaID) -> [Automaton] {
    let formula = simplifier.simplify(formula)
    var found = translateWithoutSplitting(formula)
    if let first = found.first, first.stateCount > 1 { found += translateCompositionally(formula) }
    // The offset breaks ties, so that the order is deterministic.
    return found.enumerated().sorted {
      ($0.element.stateCount, $0.element.edgeCount, $0.offset)
        < ($1.element.stateCount, $1.element.edgeCount, $1.offset)
    }.map(\.element)
  }

  private func topOperator(_ id: FormulaID) -> Operator { simplifier.store.topOperator(id) }

  /// The limit on atomic propositions for the translation that enumerates their truth values.
  private static let maxLetterAtoms = 12

  // MARK: Direct translation

  private mutating func translateWithoutMinimising(
    _ formula: FormulaID, byLetter: Bool = false, limits: TableauTranslator.Limits = .init()
  ) -> Automaton? {
    var translator = TableauTranslator(
      simplifier.store, atoms: atoms, byLetter: byLetter, limits: limits)
    guard var automaton = translator.translate(formula) else { return nil }
    automaton.removeUselessStates()
    return automaton
  }

  /// Translates the formula without splitting it, and returns up to two equivalent automata.
  private mutating func translateWithoutSplitting(_ formula: FormulaID) -> [Automaton] {
    guard var first = translateWithoutMinimising(formula) else { return [] }
    if first.edgeCount > Automaton.maxComparedEdges { return [first] }
    first.mergeSimilarStatesToFixpoint()
    if first.stateCount <= 1 { return [first] }
    if let weak = tryMinimalWeakAutomaton(formula, first) {
      return weak.stateCount <= first.stateCount ? [weak] : [first, weak]
    }
    guard first.stateCount <= 64, atoms.count <= Self.maxLetterAtoms,
      var second = translateWithoutMinimising(formula, byLetter: true)
    else { return [first] }
    second.mergeSimilarStatesToFixpoint()
    return [first, second]
  }

  /// Returns the minimal deterministic automaton of an obligation property: a Boolean combination
  /// of safety properties. Returns nil for other formulas, or at a size limit.
  private mutating func tryMinimalWeakAutomaton(_ formula: FormulaID, _ automaton: Automaton)
    -> Automaton?
  {
    var negation: Automaton?
    if !simplifier.syntacticClasses(formula).isObligation {
      let negated = simplifier.simplify(simplifier.store.negationNormalForm(formula).negation)
      let limits = TableauTranslator.Limits(
        states: 8 * automaton.stateCount + 256, edges: 16 * automaton.edgeCount + 4_096)
      negation = translateWithoutMinimising(negated, limits: limits)
      guard let negation else { return nil }
      if negation.isEmpty {
        var all = automaton
        (all.edges, all.markCount, all.initial) = ([[.init(.always, 0, to: 0)]], 0, 0)
        return all
      }
    }
    var automaton = automaton
    return automaton.minimalWeakAutomaton(
      negation: negation, limit: 4 * automaton.stateCount + 16)
  }

  // MARK: Compositional translation

  private mutating func translateCompositionally(_ formula: FormulaID) -> [Automaton] {
    switch topOperator(formula) {
    case .and: translateConjunction(Array(simplifier.store.operands(formula))).map { [$0] } ?? []
    case .always: translateAlwaysEventually(formula)
    default: []
    }
  }

  /// Sorts the conjuncts into three groups by their class, translates each group, and returns the
  /// product of the automata.
  private mutating func translateConjunction(_ operands: [FormulaID]) -> Automaton? {
    var (obligations, suspended, rest): ([FormulaID], [FormulaID], [FormulaID]) = ([], [], [])
    for operand in operands {
      let classes = simplifier.syntacticClasses(operand)
      if classes.isPrefixIndependent {
        suspended.append(operand)
      } else if classes.isObligation {
        obligations.append(operand)
      } else {
        rest.append(operand)
      }
    }
    if [obligations, suspended, rest].filter({ !$0.isEmpty }).count < 2 { return nil }
    var whole: Automaton?
    for group in [obligations, rest] where !group.isEmpty {
      guard
        let part = alternativeTranslations(of: simplifier.store.makeSimplified(.and, group)).first
      else { return nil }
      if var known = whole {
        whole = known.product(part, limit: 10_000)
        if whole == nil { return nil }
      } else {
        whole = part
      }
      whole?.removeUselessStates()
      whole?.mergeSimilarStatesToFixpoint()
    }
    if !suspended.isEmpty {
      guard
        let part = alternativeTranslations(of: simplifier.store.makeSimplified(.and, suspended))
          .first
      else {
        return nil
      }
      guard var known = whole else { return part }
      whole = known.product(part, limit: 10_000, suspended: true)
      whole?.removeUselessStates()
      whole?.mergeSimilarStatesToFixpoint()
    }
    return whole
  }

  /// Translates `G F p` for a guarantee formula p, by restarting the automaton of `F p` whenever it
  /// accepts. If p has only Boolean operators and `X`, also tries the powerset construction.
  private mutating func translateAlwaysEventually(_ formula: FormulaID) -> [Automaton] {
    let goal = simplifier.store.leftOperand(formula)
    guard topOperator(goal) == .eventually, simplifier.syntacticClasses(goal).isGuarantee,
      let whole = translateWithoutMinimising(goal)
    else { return [] }
    let isBounded = simplifier.store.subformulas(of: simplifier.store.leftOperand(goal)).allSatisfy
    {
      topOperator($0).isBoolean || topOperator($0) == .next
    }
    var result: [Automaton] = []
    if isBounded, let repeating = whole.alwaysEventuallyAutomaton(limit: 4 * whole.stateCount + 64)
    {
      result.append(repeating)
    }
    if var restarting = tryMinimalWeakAutomaton(goal, whole) {
      restarting.redirectSinkEdgesToInitial()
      result.append(restarting)
    }
    // All states of these automata accept the same language, so any state can be initial.
    for index in result.indices { result[index].moveInitialStateToBottomSCC() }
    result.append(whole)
    result[result.count - 1].redirectSinkEdgesToInitial()
    for index in result.indices {
      result[index].removeUselessStates()
      result[index].mergeSimilarStatesToFixpoint()
    }
    return result
  }
}

extension Automaton {
  /// The state that accepts every word, if there is one.
  private var acceptingSink: Int? {
    edges.indices.first { state in
      edges[state].count == 1 && edges[state][0].label == .always && edges[state][0].target == state
    }
  }

  /// Turns an automaton for `F p` into one for `G F p`. Edges into the accepting sink state become
  /// the only accepting edges, and lead back to the initial state.
  fileprivate mutating func redirectSinkEdgesToInitial() {
    let goal = acceptingSink
    markCount = 1
    for state in edges.indices {
      for edge in edges[state].indices {
        let isGoal = edges[state][edge].target == goal
        edges[state][edge].marks = isGoal ? 1 : 0
        if isGoal { edges[state][edge].target = initial }
      }
    }
  }

  /// Turns an automaton for `F p` into a deterministic one for `G F p`, by the powerset
  /// construction. Returns nil beyond `limit` states.
  fileprivate func alwaysEventuallyAutomaton(limit: Int) -> Automaton? {
    guard let acceptingSink else { return nil }
    var open = self
    open.edges[acceptingSink] = []
    guard case (var result, let members)? = open.powersetAutomaton(limit: limit) else { return nil }
    result.markCount = 1
    for state in result.edges.indices {
      for edge in result.edges[state].indices
      where members[result.edges[state][edge].target].contains(acceptingSink) {
        result.edges[state][edge].marks = 1
      }
    }
    return result
  }

  fileprivate mutating func moveInitialStateToBottomSCC() {
    let components = computeSCCs()
    if let first = edges.indices.first(where: { components.componentOf[$0] == 0 }) {
      initial = first
    }
  }
}
