/// Translates LTL into small automata: simplifies the formula, tries several constructions, and
/// reduces each result.
///
/// - Source: Duret-Lutz and others, *From Spot 2.0 to Spot 2.10* (CAV 2022), §4; for G F p of a
///   guarantee p Esparza, Křetínský and Sickert, *One theorem to rule them all* (LICS 2018).
struct Translation {
  private var simplifier: Simplifier
  private let atoms: [String]

  init(_ store: FormulaStore, atoms: [String]) {
    simplifier = Simplifier(store)
    self.atoms = atoms
  }

  /// Candidate automata, smallest first; empty if they are too large.
  ///
  /// - Precondition: The formula is in negation normal form.
  mutating func automata(of formula: FormulaID) -> [Automaton] {
    let formula = simplifier.simplify(formula)
    var found = direct(formula)
    if let first = found.first, first.stateCount > 1 { found += composed(formula) }
    // The offset breaks ties, so that the order is deterministic.
    return found.enumerated().sorted {
      ($0.element.stateCount, $0.element.edgeCount, $0.offset)
        < ($1.element.stateCount, $1.element.edgeCount, $1.offset)
    }.map(\.element)
  }

  private func form(_ id: FormulaID) -> Operator { simplifier.store.form(id) }

  /// The letter-by-letter translation is skipped for formulas with more atoms.
  private static let maxLetterAtoms = 12

  // MARK: Direct translation

  private mutating func raw(
    _ formula: FormulaID, byLetter: Bool = false, limits: Translator.Limits = .init()
  ) -> Automaton? {
    var translator = Translator(
      simplifier.store, atoms: atoms, byLetter: byLetter, limits: limits)
    guard var automaton = translator.translate(formula) else { return nil }
    automaton.prune()
    return automaton
  }

  /// Translates the whole formula at once, and minimises the result if it is an obligation.
  private mutating func direct(_ formula: FormulaID) -> [Automaton] {
    guard var first = raw(formula) else { return [] }
    if first.edgeCount > Automaton.maxComparedEdges { return [first] }
    first.reduce()
    if first.stateCount <= 1 { return [first] }
    if let weak = obligation(formula, first) {
      return weak.stateCount <= first.stateCount ? [weak] : [first, weak]
    }
    guard first.stateCount <= 64, atoms.count <= Self.maxLetterAtoms,
      var second = raw(formula, byLetter: true)
    else { return [first] }
    second.reduce()
    return [first, second]
  }

  /// The minimal weak deterministic automaton; nil if the formula is not an obligation, or if
  /// checking that is too expensive.
  private mutating func obligation(_ formula: FormulaID, _ automaton: Automaton) -> Automaton? {
    var negation: Automaton?
    if !simplifier.tendency(formula).isObligation {
      let opposite = simplifier.simplify(simplifier.store.normal(formula).negation)
      let limits = Translator.Limits(
        states: 8 * automaton.stateCount + 256, edges: 16 * automaton.edgeCount + 4_096)
      negation = raw(opposite, limits: limits)
      guard let negation else { return nil }
      if negation.isEmpty {
        var all = automaton
        (all.edges, all.markCount, all.initial) = ([[.init(.always, 0, to: 0)]], 0, 0)
        return all
      }
    }
    var automaton = automaton
    return automaton.minimisedObligation(
      negation: negation, limit: 4 * automaton.stateCount + 16)
  }

  // MARK: Compositional translation

  private mutating func composed(_ formula: FormulaID) -> [Automaton] {
    switch form(formula) {
    case .and: conjunction(Array(simplifier.store.operands(formula))).map { [$0] } ?? []
    case .always: repeated(formula)
    default: []
    }
  }

  /// Translates obligations, prefix-independent conjuncts and other conjuncts as three groups, and
  /// returns their product.
  private mutating func conjunction(_ operands: [FormulaID]) -> Automaton? {
    var (obliged, suspended, rest): ([FormulaID], [FormulaID], [FormulaID]) = ([], [], [])
    for operand in operands {
      let tendency = simplifier.tendency(operand)
      if tendency.isSuspendable {
        suspended.append(operand)
      } else if tendency.isObligation {
        obliged.append(operand)
      } else {
        rest.append(operand)
      }
    }
    if [obliged, suspended, rest].filter({ !$0.isEmpty }).count < 2 { return nil }
    var whole: Automaton?
    for group in [obliged, rest] where !group.isEmpty {
      guard let part = automata(of: simplifier.store.trivial(.and, group)).first else { return nil }
      if var known = whole {
        whole = known.product(part, limit: 10_000)
        if whole == nil { return nil }
      } else {
        whole = part
      }
      whole?.prune()
      whole?.reduce()
    }
    if !suspended.isEmpty {
      guard let part = automata(of: simplifier.store.trivial(.and, suspended)).first else {
        return nil
      }
      guard var known = whole else { return part }
      whole = known.product(part, limit: 10_000, suspended: true)
      whole?.prune()
      whole?.reduce()
    }
    return whole
  }

  /// Translates `G F p` for a guarantee formula p, by restarting the automaton of `F p` whenever it
  /// accepts. If p has only Boolean operators and `X`, also tries the powerset construction.
  private mutating func repeated(_ formula: FormulaID) -> [Automaton] {
    let goal = simplifier.store.left(formula)
    guard form(goal) == .eventually, simplifier.tendency(goal).isGuarantee, let whole = raw(goal)
    else { return [] }
    let isBounded = simplifier.store.parts(of: simplifier.store.left(goal)).allSatisfy {
      form($0).isBoolean || form($0) == .next
    }
    var made: [Automaton] = []
    if isBounded, let repeating = whole.repeating(limit: 4 * whole.stateCount + 64) {
      made.append(repeating)
    }
    if var restarting = obligation(goal, whole) {
      restarting.restartAtGoal()
      made.append(restarting)
    }
    // All states of these automata accept the same language, so any state can be initial.
    for place in made.indices { made[place].beginDeepest() }
    made.append(whole)
    made[made.count - 1].restartAtGoal()
    for place in made.indices {
      made[place].prune()
      made[place].reduce()
    }
    return made
  }
}

extension Automaton {
  /// The state that accepts every word, if there is one.
  private var goal: Int? {
    edges.indices.first { state in
      edges[state].count == 1 && edges[state][0].label == .always && edges[state][0].target == state
    }
  }

  /// Redirects edges from the accepting sink to the initial state, and marks only those edges.
  fileprivate mutating func restartAtGoal() {
    let goal = goal
    markCount = 1
    for state in edges.indices {
      for edge in edges[state].indices {
        let isGoal = edges[state][edge].target == goal
        edges[state][edge].marks = isGoal ? 1 : 0
        if isGoal { edges[state][edge].target = initial }
      }
    }
  }

  /// The powerset automaton, with a mark on each edge on which some run enters the accepting sink.
  fileprivate func repeating(limit: Int) -> Automaton? {
    guard let goal else { return nil }
    var open = self
    open.edges[goal] = []
    guard case (var made, let members)? = open.subsets(limit: limit) else { return nil }
    made.markCount = 1
    for state in made.edges.indices {
      for edge in made.edges[state].indices
      where members[made.edges[state][edge].target].contains(goal) {
        made.edges[state][edge].marks = 1
      }
    }
    return made
  }

  fileprivate mutating func beginDeepest() {
    let components = components()
    if let first = edges.indices.first(where: { components.number[$0] == 0 }) { initial = first }
  }
}
