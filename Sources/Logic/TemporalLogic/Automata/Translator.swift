import Determinism

/// Couvreur's tableau translation from LTL in negation normal form to automata.
///
/// Each state is a formula. Its expansion is a BDD over atoms, `next` variables and promises. A
/// promise is an eventuality that is postponed. Each cube of the BDD becomes an edge, which has the
/// acceptance marks of the promises it does not make. States with equal BDDs are merged.
///
/// - Source: Couvreur, *On-the-fly verification of linear temporal logic* (FM 1999), with the
///   improvements of Duret-Lutz, *LTL translation improvements in Spot 1.0* (IJCCBS 5, 2014).
struct Translator {
  /// The role of a BDD variable.
  private enum Meaning {
    case atom(Int)
    case next(FormulaID)
    case promise(Int)
  }

  /// Translation fails if the automaton exceeds these sizes.
  struct Limits {
    var states = 100_000
    var edges = 2_000_000
  }

  private var store: FormulaStore
  private var diagrams = DecisionDiagrams()
  private let atoms: [String]
  /// Maps an atom's index in the store to its index in `atoms`.
  private let numberOfAtom: [Int]
  /// The BDD variable of each atom; -1 until first use. Allocating on first use keeps related
  /// variables adjacent, which avoids exponentially large BDDs.
  private var variableOfAtom: [Int]
  private var meanings: [Meaning] = []
  private var nextVariable = LookupTable<UInt64, Int>()
  private var promiseVariable = LookupTable<UInt64, Int>()
  private var promiseCount = 0
  /// Caches the successor formula for each set of `next` variables.
  private var conjunctions = LookupTable<Fingerprint128, FormulaID>()
  /// Caches the expansion of each formula, with and without `recurring`.
  private var functions = LookupTable<UInt64, Diagram>()
  private let limits: Limits
  /// Whether to split edges by letter. This reduces nondeterminism but may add states.
  private let byLetter: Bool

  init(
    _ store: FormulaStore, atoms: [String], byLetter: Bool = false, limits: Limits = Limits()
  ) {
    self.byLetter = byLetter
    self.store = store
    self.atoms = atoms
    self.limits = limits
    diagrams.limit = Self.maxNodes
    numberOfAtom = store.atoms.map { atoms.firstIndex(of: $0) ?? -1 }
    variableOfAtom = Array(repeating: -1, count: atoms.count)
    // Splitting by letter needs the atoms first in the variable order.
    if byLetter { for number in atoms.indices { _ = variable(ofAtom: number) } }
  }

  /// Returns nil if the automaton exceeds the limits.
  mutating func translate(_ formula: FormulaID) -> Automaton? {
    var targets = LookupTable<UInt64, Int>()
    var states: [FormulaID] = []
    var edges: [[Automaton.Edge]] = []
    var made = 0
    func state(_ formula: FormulaID, _ function: Diagram) -> Int {
      let key = UInt64(UInt32(bitPattern: function.index)) + 1
      if let known = targets[key] { return known }
      targets.insert(key, states.count)
      states.append(formula)
      return states.count - 1
    }
    let initial = state(formula, function(of: formula))
    while edges.count < states.count {
      let place = edges.count
      edges.append([])
      let function = function(of: states[place])
      guard let products = products(of: function), made + products.count <= limits.edges else {
        return nil
      }
      for (label, product) in products {
        guard var step = step(product) else { return nil }
        step.label = diagrams.and(step.label, label)
        let target = self.function(of: step.next)
        if target == .never { continue }
        edges[place].append(
          .init(step.label, step.promises, to: state(step.next, target)))
      }
      made += edges[place].count
      if states.count > limits.states || diagrams.isExhausted { return nil }
    }
    // An edge gets the acceptance mark of each eventuality that it does not postpone.
    let all: UInt64 = promiseCount == 64 ? .max : 1 << UInt64(promiseCount) &- 1
    for place in edges.indices {
      for edge in edges[place].indices { edges[place][edge].marks ^= all }
    }
    var automaton = Automaton(
      atoms: atoms, markCount: promiseCount, edges: edges, initial: initial, diagrams: diagrams)
    automaton.mergeEdges()
    if automaton.diagrams.isExhausted { return nil }
    automaton.diagrams.limit = DecisionDiagrams.maxNodes
    return automaton
  }

  /// The limit on BDD nodes during one translation.
  private static let maxNodes = 1 << 21

  /// Splits a state's expansion into guarded cubes, one per edge; nil beyond the edge limit.
  private mutating func products(of function: Diagram) -> [(Diagram, Product)]? {
    if !byLetter {
      return diagrams.cover(function, limit: limits.edges)?.map { (.always, $0) }
    }
    var products: [(Diagram, Product)] = []
    for (label, rest) in diagrams.regions(of: function, letters: atoms.count) {
      guard products.count <= limits.edges,
        let cover = diagrams.cover(rest, limit: limits.edges)
      else { return nil }
      for product in cover { products.append((label, product)) }
    }
    return products
  }

  /// Decodes a cube into an edge label, a successor formula and the postponed eventualities.
  private mutating func step(
    _ product: Product
  ) -> (label: Diagram, next: FormulaID, promises: UInt64)? {
    var (label, promises, next) = (Diagram.always, UInt64(0), [FormulaID]())
    var accumulator = FingerprintAccumulator()
    for literal in product.reversed() {
      switch meanings[literal.variable] {
      case .atom(let number): label = diagrams.and(label, diagrams.literal(number, literal.isTrue))
      case .next(let formula):
        next.append(formula)
        accumulator.absorb(UInt64(literal.variable))
      case .promise(let number):
        guard number < 64 else { return nil }
        promises |= 1 << UInt64(number)
      }
    }
    let key = accumulator.value
    if let known = conjunctions[key] { return (label, known, promises) }
    // Keep implied conjuncts: they may have eventualities of their own.
    let conjunction = store.trivial(.and, next.reversed())
    conjunctions.insert(key, conjunction)
    return (label, conjunction, promises)
  }

  // MARK: Tableau expansion

  private mutating func function(of formula: FormulaID, recurring: Bool = false) -> Diagram {
    let key = UInt64(formula.index) * 2 + (recurring ? 1 : 0) + 1
    if let known = functions[key] { return known }
    let function = computed(formula, recurring)
    functions.insert(key, function)
    return function
  }

  /// - Parameter recurring: Whether an enclosing `G` requires the formula at every later position.
  ///   Then the successor state need not include the formula.
  private mutating func computed(_ formula: FormulaID, _ recurring: Bool) -> Diagram {
    let form = store.form(formula)
    switch form {
    case .true: return .always
    case .false: return .never
    case .atom: return literal(formula, true)
    case .not: return literal(store.left(formula), false)
    case .and, .or:
      var result = form == .and ? Diagram.always : .never
      for part in Array(store.operands(formula)) {
        // A disjunct is not recurring: a different disjunct may hold at each position.
        let function = function(of: part, recurring: recurring && form == .and)
        result = form == .and ? diagrams.and(result, function) : diagrams.or(result, function)
      }
      return result
    case .next: return next(store.left(formula))
    case .eventually:
      let goal = store.left(formula)
      let now = function(of: goal)
      let later = promise(goal)
      return diagrams.or(now, recurring ? later : diagrams.and(later, next(formula)))
    case .always:
      let now = function(of: store.left(formula), recurring: true)
      return recurring ? now : diagrams.and(now, next(formula))
    case .until, .weakUntil, .release, .strongRelease: return binary(form, formula, recurring)
    default: preconditionFailure("not in negation normal form")
    }
  }

  private mutating func binary(
    _ form: Operator, _ formula: FormulaID, _ recurring: Bool
  ) -> Diagram {
    let (left, right) = (store.left(formula), store.right(formula))
    // `p R q` implies q, so q is recurring if the release is.
    let isRelease = form == .release || form == .strongRelease
    let one = function(of: left)
    // The enclosing `G` already requires a recurring formula in the next state.
    var later = recurring ? Diagram.always : next(formula)
    if form == .until { later = diagrams.and(later, promise(right)) }
    if form == .strongRelease { later = diagrams.and(later, promise(left)) }
    // Expand the right operand last, so that its BDD variables come last.
    let other = function(of: right, recurring: recurring && isRelease)
    return isRelease
      ? diagrams.and(other, diagrams.or(one, later)) : diagrams.or(other, diagrams.and(one, later))
  }

  private mutating func literal(_ atom: FormulaID, _ isTrue: Bool) -> Diagram {
    diagrams.literal(variable(ofAtom: numberOfAtom[store.atomNumber(atom) ?? 0]), isTrue)
  }

  private mutating func variable(ofAtom number: Int) -> Int {
    if variableOfAtom[number] < 0 { variableOfAtom[number] = variable(for: .atom(number)) }
    return variableOfAtom[number]
  }

  private mutating func variable(for meaning: Meaning) -> Int {
    meanings.append(meaning)
    return meanings.count - 1
  }

  private mutating func next(_ formula: FormulaID) -> Diagram {
    switch store.form(formula) {
    case .true: return .always
    case .false: return .never
    case .and:
      // Use one variable per conjunct, so that equivalent states get the same BDD.
      var result = Diagram.always
      for part in Array(store.operands(formula)) { result = diagrams.and(result, next(part)) }
      return result
    default: break
    }
    let key = UInt64(formula.index) + 1
    if let known = nextVariable[key] { return diagrams.literal(known) }
    let variable = variable(for: .next(formula))
    nextVariable.insert(key, variable)
    return diagrams.literal(variable)
  }

  private mutating func promise(_ goal: FormulaID) -> Diagram {
    let key = UInt64(goal.index) + 1
    if let known = promiseVariable[key] { return diagrams.literal(known) }
    let variable = variable(for: .promise(promiseCount))
    promiseCount += 1
    promiseVariable.insert(key, variable)
    return diagrams.literal(variable)
  }
}
