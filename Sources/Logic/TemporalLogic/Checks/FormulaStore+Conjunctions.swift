import NocturneDeterminism

/// The class of a long conjunction, without its automaton, which grows exponentially.
///
/// Each class is closed under `&`, so the classes of the clauses bound that of the whole from
/// above. Fixing the values of some atoms never raises the class, so each such *restriction* bounds
/// it from below. The answer is exact if the bounds meet.
///
/// - Source: Manna and Pnueli, *A hierarchy of temporal properties* (PODC 1990). The classes are
///   Borel classes (Landweber 1969), and a restriction is a continuous preimage.
extension FormulaStore {
  /// The most temporal clauses for which an automaton is cheap.
  private static let fewClauses: Int = 3
  /// The limit on restrictions, each of which takes a pass over the formula.
  private static let maxRestrictions: Int = 64

  /// The class of a conjunction of many clauses; nil for other formulas, or if the bounds differ.
  ///
  /// A formula that gets a class is satisfiable and not valid, because a restriction is.
  func classOfConjunction(_ formula: FormulaID) -> PropertyClass? {
    var store: FormulaStore = self
    let clauses: [FormulaID] = store.clauses(of: formula)
    guard store.hasMany(clauses) else { return nil }
    var classes: [PropertyClass] = []
    for clause in clauses {
      guard let found = FormulaAnalysis(byAutomata: clause, in: store)?.propertyClass else {
        return nil
      }
      classes.append(found)
    }
    let upper: PropertyClass = classes.reduce(classes[0]) { $0.union($1) }
    var lower: PropertyClass?
    for (clause, values) in store.restrictions(of: formula, to: clauses, classes) {
      let rest: FormulaID = store.restrict(formula, toAtomsOf: clause, values)
      guard case let parts = store.clauses(of: rest), !store.hasMany(parts),
        let analysis = FormulaAnalysis(byAutomata: rest, in: store),
        analysis.isSatisfiable, !analysis.isValid, let found = analysis.propertyClass
      else { continue }
      // A safety property may be a guarantee too, so it excludes no class.
      if found != .safety { lower = found.union(lower ?? found) }
      if lower ?? found == upper { return upper }
    }
    return nil
  }

  private func hasMany(_ clauses: [FormulaID]) -> Bool {
    clauses.count { !isPropositional($0) } > Self.fewClauses
  }

  /// The operands of the outer `&`, with `G (p & q)` as `G p & G q` if it has temporal operands.
  private mutating func clauses(of formula: FormulaID) -> [FormulaID] {
    var clauses: [FormulaID] = []
    var isSeen: LookupTable<UInt64, Bool> = LookupTable()
    var pending: [FormulaID] = [formula]
    while let next = pending.popLast() {
      guard isSeen.insert(UInt64(next.index), true) == nil else { continue }
      if topOperator(next) == .and {
        pending += operands(next).reversed()
      } else if topOperator(next) == .always, case let body = leftOperand(next),
        topOperator(body) == .and, !isPropositional(body)
      {
        for part in Array(operands(body).reversed()) { pending.append(make(.always, part)) }
      } else {
        clauses.append(next)
      }
    }
    return clauses
  }

  /// The clauses whose atoms to keep, each with values for the other atoms. The classes take turns.
  private func restrictions(
    of formula: FormulaID, to clauses: [FormulaID], _ classes: [PropertyClass]
  )
    -> [(clause: FormulaID, values: [Bool])]
  {
    let favoured: [Bool?] = favouredValues(in: formula)
    let choices: [[Bool]] = [false, true].map { other in favoured.map { $0 ?? other } }
    let groups: [[FormulaID]] = PropertyClass.allCases.reversed().map { wanted in
      zip(clauses, classes).compactMap { $1 == wanted ? $0 : nil }
    }
    let turns: [FormulaID] = (0..<Self.maxRestrictions).flatMap { turn in
      groups.compactMap { $0.dropFirst(turn).first }
    }
    return turns.prefix(Self.maxRestrictions / 2).flatMap { clause in choices.map { (clause, $0) } }
  }

  /// For each atom, the value that can only help the formula to hold; nil if there is none.
  private func favouredValues(in formula: FormulaID) -> [Bool?] {
    var signs = Array(repeating: (positive: false, negative: false), count: Int(formula.index) + 1)
    signs[Int(formula.index)].positive = true
    var values: [Bool?] = Array(repeating: nil, count: atoms.count)
    for part in subformulas(of: formula).reversed() {
      let op: Operator = topOperator(part)
      let (positive, negative): (Bool, Bool) = signs[Int(part.index)]
      if let atom = atomIndex(part), positive != negative { values[atom] = positive }
      for (position, operand) in operands(part).enumerated() {
        let flips: Bool = op == .not || op == .implies && position == 0
        let isBoth: Bool = op == .iff || op == .xor
        if isBoth || (flips ? negative : positive) { signs[Int(operand.index)].positive = true }
        if isBoth || (flips ? positive : negative) { signs[Int(operand.index)].negative = true }
      }
    }
    return values
  }

  /// Replaces each atom that the clause lacks by its constant value.
  private mutating func restrict(
    _ formula: FormulaID, toAtomsOf clause: FormulaID, _ values: [Bool]
  )
    -> FormulaID
  {
    let kept: [Int] = subformulas(of: clause).compactMap(atomIndex)
    return rebuildBottomUp(formula) { store, op, operands in
      let fixed: [FormulaID] = operands.map { operand in
        guard let atom = store.atomIndex(operand), !kept.contains(atom) else { return operand }
        return values[atom] ? Self.true : Self.false
      }
      return store.makeSimplified(op, fixed)
    }
  }
}

extension PropertyClass {
  /// The lowest class that includes both.
  fileprivate func union(_ other: PropertyClass) -> PropertyClass {
    switch (self, other) {
    case (.safety, .guarantee), (.guarantee, .safety): .obligation
    case (.recurrence, .persistence), (.persistence, .recurrence): .reactivity
    // The cases are declared from the lowest to the highest.
    default: Self.allCases.last { $0 == self || $0 == other } ?? self
    }
  }
}
