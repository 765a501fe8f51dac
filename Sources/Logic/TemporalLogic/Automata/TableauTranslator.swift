import NocturneDeterminism

/// Couvreur's tableau translation from LTL in negation normal form to automata.
///
/// Each state is a formula. Its expansion is a BDD over atoms, `next` variables and promises. A
/// promise is an eventuality that is postponed. Each cube of the BDD becomes an edge, which has the
/// acceptance marks of the promises it does not make. States with equal BDDs are merged.
///
/// - Source: Couvreur, *On-the-fly verification of linear temporal logic* (FM 1999), with the
///   improvements of Duret-Lutz, *LTL translation improvements in Spot 1.0* (IJCCBS 5, 2014).
struct TableauTranslator {
  /// The role of a BDD variable.
  private enum BDDVariableKind: Comparable {
    case atom(Int)
    case next(FormulaID)
    case promise(Int)
  }

  /// Translation fails if the automaton exceeds these sizes.
  private static let maxStates = 100_000
  private static let maxEdges = 2_000_000

  private var store: FormulaStore
  private var diagrams = BDDStore()
  private let atoms: [String]
  /// Maps an atom's index in the store to its index in `atoms`.
  private let numberOfAtom: [Int]
  /// The BDD variables are allocated on first use. That keeps related variables adjacent, which
  /// avoids exponentially large BDDs.
  private var variableOfRole = OrderedMap<BDDVariableKind, Int>()
  private var variableRoles: [BDDVariableKind] = []
  /// The goal of each promise.
  private var goals = StateNumbering<UInt64, FormulaID>()
  /// Caches the successor formula for each set of `next` variables.
  private var conjunctions = LookupTable<Fingerprint128, FormulaID>()
  /// The BDD of each formula that has already been expanded.
  private var expansionCache = LookupTable<UInt64, BDD>()

  init(_ store: FormulaStore, atoms: [String]) {
    self.store = store
    self.atoms = atoms
    diagrams.limit = Self.maxNodes
    numberOfAtom = store.atoms.map { atoms.firstIndex(of: $0) ?? -1 }
  }

  /// Returns nil if the automaton exceeds the limits.
  mutating func translate(_ formula: FormulaID) -> Automaton? {
    var targets = StateNumbering<UInt64, FormulaID>()
    var edges: [[Automaton.Edge]] = []
    var built = 0
    let initial = targets.findOrAdd(formula, key: cachedExpansion(of: formula).key)
    while edges.count < targets.states.count {
      let index = edges.count
      edges.append([])
      let function = cachedExpansion(of: targets.states[index])
      guard let products = diagrams.irredundantSumOfProducts(function, limit: Self.maxEdges - built)
      else { return nil }
      for product in products {
        guard let step = edgeFromProductTerm(product) else { return nil }
        let target = self.cachedExpansion(of: step.next)
        if target == .never { continue }
        edges[index].append(
          .init(step.label, step.promises, to: targets.findOrAdd(step.next, key: target.key)))
      }
      built += edges[index].count
      if targets.states.count > Self.maxStates || diagrams.isExhausted { return nil }
    }
    var automaton = Automaton(
      atoms: atoms, markCount: goals.states.count, edges: edges, initial: initial,
      diagrams: diagrams)
    // An edge gets the acceptance mark of each eventuality that it does not postpone.
    let all = automaton.allMarks
    automaton.replaceMarks { $1.marks ^ all }
    automaton.mergeParallelEdges()
    if automaton.diagrams.isExhausted { return nil }
    automaton.diagrams.limit = BDDStore.maxNodes
    return automaton
  }

  /// The limit on BDD nodes during one translation.
  private static let maxNodes = 1 << 21

  /// Converts a product term into an edge: its label, its target formula, and the bit set of `F`,
  /// `U` and `M` goals that it postpones.
  private mutating func edgeFromProductTerm(
    _ product: LiteralConjunction
  ) -> (label: BDD, next: FormulaID, promises: UInt64)? {
    var label = BDD.always
    var promises = UInt64(0)
    var next = [FormulaID]()
    var accumulator = FingerprintAccumulator()
    for literal in product.reversed() {
      switch variableRoles[literal.variable] {
      case .atom(let number):
        label = diagrams.and(label, diagrams.makeLiteral(number, literal.isTrue))
      case .next(let formula):
        next.append(formula)
        accumulator.combine(UInt64(literal.variable))
      case .promise(let number):
        guard number < 64 else { return nil }
        promises |= 1 << UInt64(number)
      }
    }
    let key = accumulator.value
    if let known = conjunctions[key] { return (label, known, promises) }
    // Keep implied conjuncts: they may have eventualities of their own.
    let conjunction = store.makeSimplified(.and, next.reversed())
    conjunctions.insert(key, conjunction)
    return (label, conjunction, promises)
  }

  // MARK: Tableau expansion

  private mutating func cachedExpansion(of formula: FormulaID, recurring: Bool = false) -> BDD {
    let key = UInt64(formula.index) * 2 + (recurring ? 1 : 0) + 1
    if let known = expansionCache[key] { return known }
    let function = expandFormula(formula, recurring)
    expansionCache.insert(key, function)
    return function
  }

  /// - Parameter recurring: Whether an enclosing `G` requires the formula at every later position.
  ///   Then the successor state need not include the formula.
  private mutating func expandFormula(_ formula: FormulaID, _ recurring: Bool) -> BDD {
    let op = store.topOperator(formula)
    switch op {
    case .true: return .always
    case .false: return .never
    case .atom: return makeAtomLiteral(formula, true)
    case .not: return makeAtomLiteral(store.leftOperand(formula), false)
    case .and, .or:
      var result = op == .and ? BDD.always : .never
      for part in Array(store.operands(formula)) {
        // `G` distributes over `&`, but not over `|`.
        let function = cachedExpansion(of: part, recurring: recurring && op == .and)
        result = op == .and ? diagrams.and(result, function) : diagrams.or(result, function)
      }
      return result
    case .next: return nextStateCondition(store.leftOperand(formula))
    case .eventually:
      let goal = store.leftOperand(formula)
      let now = cachedExpansion(of: goal)
      let later = pendingEventualityVariable(goal)
      return diagrams.or(now, recurring ? later : diagrams.and(later, nextStateCondition(formula)))
    case .always:
      let now = cachedExpansion(of: store.leftOperand(formula), recurring: true)
      return recurring ? now : diagrams.and(now, nextStateCondition(formula))
    case .until, .weakUntil, .release, .strongRelease:
      return expandUntilOrRelease(op, formula, recurring)
    default: preconditionFailure("not in negation normal form")
    }
  }

  private mutating func expandUntilOrRelease(
    _ op: Operator, _ formula: FormulaID, _ recurring: Bool
  ) -> BDD {
    let left = store.leftOperand(formula)
    let right = store.rightOperand(formula)
    // `G (p R q)` implies `G q`.
    let isRelease = op == .release || op == .strongRelease
    let lhs = cachedExpansion(of: left)
    // Under `G`, the formula is already required in the next state.
    var later = recurring ? BDD.always : nextStateCondition(formula)
    if op == .until { later = diagrams.and(later, pendingEventualityVariable(right)) }
    if op == .strongRelease { later = diagrams.and(later, pendingEventualityVariable(left)) }
    // Expand the right operand last, so that its BDD variables come last.
    let rhs = cachedExpansion(of: right, recurring: recurring && isRelease)
    return isRelease
      ? diagrams.and(rhs, diagrams.or(lhs, later)) : diagrams.or(rhs, diagrams.and(lhs, later))
  }

  private mutating func makeAtomLiteral(_ atom: FormulaID, _ isTrue: Bool) -> BDD {
    makeLiteral(.atom(numberOfAtom[store.atomIndex(atom) ?? 0]), isTrue)
  }

  private mutating func makeLiteral(_ role: BDDVariableKind, _ isTrue: Bool = true) -> BDD {
    if let known = variableOfRole[role] { return diagrams.makeLiteral(known, isTrue) }
    variableOfRole[role] = variableRoles.count
    variableRoles.append(role)
    return diagrams.makeLiteral(variableRoles.count - 1, isTrue)
  }

  private mutating func nextStateCondition(_ formula: FormulaID) -> BDD {
    switch store.topOperator(formula) {
    case .true: return .always
    case .false: return .never
    case .and:
      // Use one variable per conjunct, so that equivalent states get the same BDD.
      var result = BDD.always
      for part in Array(store.operands(formula)) {
        result = diagrams.and(result, nextStateCondition(part))
      }
      return result
    default: return makeLiteral(.next(formula))
    }
  }

  private mutating func pendingEventualityVariable(_ goal: FormulaID) -> BDD {
    makeLiteral(.promise(goals.findOrAdd(goal, key: UInt64(goal.index))))
  }
}
