import Synchronization

extension FormulaStore {
  /// Splits a formula into parts that each wait for one thing. Together they imply the formula.
  mutating func obligations(of formula: FormulaID) -> [FormulaID] {
    if isSafety(formula) { return [formula] }
    let op = topOperator(formula)
    let parts = Array(operands(formula))
    switch op {
    case .and: return parts.flatMap { obligations(of: $0) }
    case .always: return obligations(of: parts[0]).map { make(.always, $0) }
    case .implies: return obligations(of: parts[1]).map { make(.implies, parts[0], $0) }
    case .or:
      guard let index = parts.firstIndex(where: { !isSafety($0) }) else { break }
      return obligations(of: parts[index]).map {
        make(.or, Array(parts[..<index]) + [$0] + parts[(index + 1)...])
      }
    case .eventually where topOperator(parts[0]) == .and:
      // `F (p & F q)` first waits for p, and then for q.
      let now = operands(parts[0]).filter(isPropositional)
      let later = operands(parts[0]).filter { !isPropositional($0) }
      guard !now.isEmpty, !later.isEmpty, later.allSatisfy({ topOperator($0) == .eventually })
      else { break }
      let goal = now.count == 1 ? now[0] : make(.and, now)
      return [make(.eventually, goal)]
        + later.flatMap { obligations(of: $0) }.map { make(.always, make(.implies, goal, $0)) }
    default: break
    }
    return [formula]
  }
}

extension FormulaProperty {
  /// The formula's obligations as properties of their own; none if it is only one.
  ///
  /// `G (p -> F q) & G (q -> F p)` may always be pending, although both parts are met. Only
  /// the parts show how old the oldest obligation is.
  package var obligations: [Self] {
    let parts = text.obligationCache.parts.withLock { stored in
      if stored == nil { stored = splitIntoObligations() }
      return stored ?? []
    }
    return parts.map {
      Self(text: $0, schema: schema, isStateless: isStateless, monitorFactory: monitorFactory)
    }
  }

  /// The most obligations that follow from each other, such as 2 for `F (p & F q)`.
  package var stageCount: Int {
    if obligations.isEmpty { return 1 }
    let store = text.store
    return store.fold(text.formula) { (part, depths: [Int]) in
      let inner = depths.max() ?? 0
      if store.topOperator(part) == .eventually { return inner + 1 }
      return store.isSafety(part) ? inner : max(inner, 1)
    }
  }

  /// Whether no finite run can meet the formula, as for `G F p` and `F G p`. Decided by its syntax.
  package var isAboutSteadyState: Bool { text.isAboutSteadyState }

  private func splitIntoObligations() -> [ParsedProperty] {
    guard text.bound == nil, !isSafety, text.splitsIntoGoals else { return [] }
    var store = text.store
    let formulas = store.obligations(of: text.formula).filter { !store.isSafety($0) }
    guard formulas.count > 1 else { return [] }
    let parts = formulas.map { text.replacingFormula(with: $0, in: store) }
    var layout = FactTableLayout(schema)
    return parts.allSatisfy { PropertyPlanner.makePlan($0, &layout).plan != nil } ? parts : []
  }
}

/// The obligations of a property, shared by its copies so that no run compiles them again.
final class ObligationCache: Sendable {
  let parts = Mutex<[ParsedProperty]?>(nil)
  let isAboutSteadyState = Mutex<Bool?>(nil)
}

extension ParsedProperty {
  /// Whether a run checks the formula on a lasso; see ``LetterHistory``.
  var isAboutSteadyState: Bool {
    obligationCache.isAboutSteadyState.withLock { stored in
      stored = stored ?? (bound == nil && (!store.hasFiniteWitnesses(formula) || !splitsIntoGoals))
      return stored == true
    }
  }

  /// Whether each part of the formula waits for one goal.
  fileprivate var splitsIntoGoals: Bool {
    if store.hasSingleGoal(formula) { return true }
    var store = store
    let parts = store.obligations(of: formula)
    return parts.allSatisfy(store.hasSingleGoal)
  }

  fileprivate func replacingFormula(with formula: FormulaID, in store: FormulaStore) -> Self {
    Self(
      name: name, summary: summary, tla: tla, published: published, variables: variables,
      quantifiedCount: quantifiedCount, formula: formula, store: store, atoms: atoms,
      domains: domains, openVariables: openVariables,
      bound: bound, range: range, body: body, text: text, strings: strings,
      fieldConstraints: fieldConstraints, usesParameter: usesParameter)
  }
}
