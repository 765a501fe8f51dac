/// One thing for which a formula waits, such as `asked -> F served`. Decided by its syntax.
struct FormulaWait: Sendable {
  /// The atoms that begin the wait, by their indices in ``ParsedProperty/atoms``.
  private(set) var premises: [Int] = []
  /// The atoms that can end it.
  private(set) var goals: [Int] = []
  /// Whether it begins anew at each step, as in `G F served`.
  private(set) var recurs: Bool = false

  /// A formula with more conjuncts under a disjunction has the rest of them joined.
  private static let maxClauses: Int = 64

  static func all(in property: ParsedProperty) -> [FormulaWait] {
    clauses(of: property.formula, isPositive: true, in: property.store).filter { !$0.goals.isEmpty }
  }

  /// Reads a formula as a conjunction of "these premises imply one of these goals, some time".
  private static func clauses(of formula: FormulaID, isPositive: Bool, in store: FormulaStore)
    -> [FormulaWait]
  {
    let op: Operator = store.topOperator(formula)
    if let atom = store.atomIndex(formula) {
      return [FormulaWait(premises: isPositive ? [] : [atom])]
    }
    let operands: [FormulaID] = Array(store.operands(formula))
    if let goal = awaitedOperand(of: op, operands, isPositive: isPositive) {
      return [FormulaWait(goals: risingAtoms(of: goal, isPositive: isPositive, in: store))]
    }
    let parts: [[FormulaWait]] = operands.enumerated().map {
      clauses(of: $1, isPositive: isPositive != op.negatesOperand($0), in: store)
    }
    guard isPositive ? op == .or || op == .implies : op == .and else {
      let recurs: Bool = op == (isPositive ? .always : .eventually)
      return parts.isEmpty
        ? [FormulaWait()] : parts.joined().map { $0 + FormulaWait(recurs: recurs) }
    }
    return parts.reduce([FormulaWait()]) { earlier, part in
      let isLarge: Bool = earlier.count * part.count > maxClauses
      let others: [FormulaWait] = isLarge ? [part.reduce(FormulaWait()) { $0 + $1 }] : part
      return earlier.flatMap { clause in others.map { clause + $0 } }
    }
  }

  private static func awaitedOperand(of op: Operator, _ operands: [FormulaID], isPositive: Bool)
    -> FormulaID?
  {
    switch (op, isPositive) {
    case (.eventually, true), (.until, true), (.always, false), (.release, false): operands.last
    case (.strongRelease, true), (.weakUntil, false): operands.first
    default: nil
    }
  }

  /// The atoms that can make a formula true by becoming true themselves.
  private static func risingAtoms(of formula: FormulaID, isPositive: Bool, in store: FormulaStore)
    -> [Int]
  {
    if let atom = store.atomIndex(formula) { return isPositive ? [atom] : [] }
    let op: Operator = store.topOperator(formula)
    return store.operands(formula).enumerated().flatMap {
      risingAtoms(of: $1, isPositive: isPositive != op.negatesOperand($0), in: store)
    }
  }

  fileprivate static func + (left: Self, right: Self) -> Self {
    FormulaWait(
      premises: left.premises + right.premises, goals: left.goals + right.goals,
      recurs: left.recurs || right.recurs)
  }
}

extension Operator {
  fileprivate func negatesOperand(_ position: Int) -> Bool {
    self == .not || self == .implies && position == 0
  }
}

extension FormulaProperty {
  /// The names of the facts that can end one of its waits.
  package var awaitedPropositions: [String] {
    FormulaWait.all(in: text).flatMap(\.goals).flatMap { text.atoms[$0].allPatterns }.map {
      schema.propositions[$0.proposition].name
    }
  }
}
