import Determinism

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
  private enum BDDVariableKind {
    case atom(Int)
    case next(FormulaID)
    case promise(Int)
  }

  /// Translation fails if the automaton exceeds these sizes.
  private static let (maxStates, maxEdges) = (100_000, 2_000_000)

  private var store: FormulaStore
  private var diagrams = BDDStore()
  private let atoms: [String]
  /// Maps an atom's index in the store to its index in `atoms`.
  private let numberOfAtom: [Int]
  /// The BDD variable of each atom; -1 until first use. Allocating on first use keeps related
  /// variables adjacent, which avoids exponentially large BDDs.
  private var variableOfAtom: [Int]
  private var variableRoles: [BDDVariableKind] = []
  private var nextVariable = LookupTable<UInt64, Int>()
  private var promiseVariable = LookupTable<UInt64, Int>()
  private var promiseCount = 0
  /// Caches the successor formula for each set of `next` variables.
  private var conjunctions = LookupTable<Fingerprint128, FormulaID>()
  /// The BDD of each formula that has already been expanded.
  private var expansionCache = LookupTable<UInt64, BDD>()

  init(_ store: FormulaStore, atoms: [String]) {
    self.store = store
    self.atoms = atoms
    diagrams.limit = Self.maxNodes
    numberOfAtom = store.atoms.map { atoms.firstIndex(of: $0) ?? -1 }
    variableOfAtom = Array(repeating: -1, count: atoms.count)
  }

  /// Returns nil if the automaton exceeds the limits.
  mutating func translate(_ formula: FormulaID) -> Automaton? {
    var targets = LookupTable<UInt64, Int>()
    var states: [FormulaID] = []
    var edges: [[Automaton.Edge]] = []
    var built = 0
    func findOrAddState(_ formula: FormulaID, _ function: BDD) -> Int {
      let id = targets.getOrInsert(function.key, states.count)
      if id == states.count { states.append(formula) }
      return id
    }
    let initial = findOrAddState(formula, cachedExpansion(of: formula))
    while edges.count < states.count {
      let index = edges.count
      edges.append([])
      let function = cachedExpansion(of: states[index])
      guard let products = diagrams.irredundantSumOfProducts(function, limit: Self.maxEdges - built)
      else { return nil }
      for product in products {
        guard let step = edgeFromProductTerm(product) else { return nil }
        let target = self.cachedExpansion(of: step.next)
        if target == .never { continue }
        edges[index].append(
          .init(step.label, step.promises, to: findOrAddState(step.next, target)))
      }
      built += edges[index].count
      if states.count > Self.maxStates || diagrams.isExhausted { return nil }
    }
    // An edge gets the acceptance mark of each eventuality that it does not postpone.
    let all: UInt64 = promiseCount == 64 ? .max : 1 << UInt64(promiseCount) &- 1
    for index in edges.indices {
      for edge in edges[index].indices { edges[index][edge].marks ^= all }
    }
    var automaton = Automaton(
      atoms: atoms, markCount: promiseCount, edges: edges, initial: initial, diagrams: diagrams)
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
    var (label, promises, next) = (BDD.always, UInt64(0), [FormulaID]())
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
    let (left, right) = (store.leftOperand(formula), store.rightOperand(formula))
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
    diagrams.makeLiteral(
      findOrAllocateVariable(ofAtom: numberOfAtom[store.atomIndex(atom) ?? 0]), isTrue)
  }

  private mutating func findOrAllocateVariable(ofAtom number: Int) -> Int {
    if variableOfAtom[number] < 0 { variableOfAtom[number] = allocateVariable(for: .atom(number)) }
    return variableOfAtom[number]
  }

  private mutating func allocateVariable(for meaning: BDDVariableKind) -> Int {
    variableRoles.append(meaning)
    return variableRoles.count - 1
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
    default: break
    }
    let key = UInt64(formula.index) + 1
    if let known = nextVariable[key] { return diagrams.makeLiteral(known) }
    let variable = allocateVariable(for: .next(formula))
    nextVariable.insert(key, variable)
    return diagrams.makeLiteral(variable)
  }

  private mutating func pendingEventualityVariable(_ goal: FormulaID) -> BDD {
    let key = UInt64(goal.index) + 1
    if let known = promiseVariable[key] { return diagrams.makeLiteral(known) }
    let variable = allocateVariable(for: .promise(promiseCount))
    promiseCount += 1
    promiseVariable.insert(key, variable)
    return diagrams.makeLiteral(variable)
  }
}
