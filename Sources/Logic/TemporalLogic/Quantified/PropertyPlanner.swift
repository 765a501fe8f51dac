import Determinism
import Diagnostics

/// Compiles a parsed property into a monitor table, index lookups and triggers.
struct PropertyPlanner {
  private let text: ParsedProperty
  private var tableLayout: FactTableLayout
  private var sequences: [(pattern: ProjectedPattern, first: Int, second: Int)] = []
  /// For each atom, the patterns on which its value depends.
  private var watched: [[(pattern: ProjectedPattern, sequence: Int)]] = []
  private var propositions: [Int] = []
  /// Whether any atom depends on a parameter.
  private var usesParameter = false

  private init(_ text: ParsedProperty, _ layout: FactTableLayout) {
    self.text = text
    tableLayout = layout
  }

  /// Compiles a property, and adds its tables to `layout`.
  ///
  /// - Returns: The plan, or nil and a diagnostic if the property cannot be monitored.
  static func plan(
    _ text: ParsedProperty, _ layout: inout FactTableLayout
  ) -> (plan: PropertyPlan?, diagnostics: [Diagnostic]) {
    var planner = PropertyPlanner(text, layout)
    let result = planner.compileProperty()
    if result.plan != nil { layout = planner.tableLayout }
    return result
  }

  private func failure(
    _ code: LogicDiagnostic, _ message: String, _ hint: String? = nil
  ) -> (plan: PropertyPlan?, diagnostics: [Diagnostic]) {
    (nil, [Diagnostic(in: text.text, at: text.range, code: code, message: message, hint: hint)])
  }

  private mutating func compileProperty() -> (plan: PropertyPlan?, diagnostics: [Diagnostic]) {
    guard let table = text.table ?? MonitorTable(text.formula, in: text.store) else {
      return failure(
        .formulaTooLarge,
        "the formula is too large to monitor, or has a future operator inside a past operator",
        "a monitor takes at most 12 propositions; split the property")
    }
    if text.table == nil, let check = FormulaAnalysis(text.formula, in: text.store),
      check.isStutterInvariant == false
    {
      return failure(
        .stutterSensitive, "the formula counts steps, but unrelated nodes also take steps",
        "remove X and Y, and express order with U, F, O or S")
    }
    if let bound = text.bound, !text.store.supportsTimeBound(text.formula, by: bound.op) {
      return failure(
        .badProperty, "a time bound is not supported in a formula of this shape",
        "write G (p -> F[<=500ms] q) or G (p -> G[<=500ms] q), and anything else in another property"
      )
    }
    let numbers = table.atoms.compactMap { text.store.atoms.firstIndex(of: $0) }
    let atoms = numbers.map { compileAtom(text.atoms[$0]) }
    let after = text.bound?.after.map { pattern in
      propositions.append(pattern.proposition)
      return tableLayout.resolvePattern(pattern)
    }
    let full = watched.joined().map(\.pattern).filter(bindsAllVariables)
    let rest: UInt16
    if text.hasFixedBindings {
      rest = table.initial
    } else {
      if full.isEmpty {
        return failure(.unboundFormula, "no proposition names all variables", hint)
      }
      guard let quiet = findIdleState(table, numbers) else {
        return failure(
          .unboundFormula, "the formula constrains values that were never emitted",
          "begin with G, and let a proposition that names all variables be the premise")
      }
      rest = quiet
    }
    if usesParameter, !text.hasFixedBindings {
      // Setting a parameter re-evaluates all bindings, so their rows must be stored.
      for pattern in full { tableLayout.storeFullTuples(of: pattern.view) }
    }
    let triggers = makeTriggers(table, rest, full, atoms)
    let premise = premiseTruthTable(table)
    return (
      PropertyPlan(
        property: text, table: table, atoms: atoms, atomTexts: table.atoms, triggers: triggers,
        generators: full, idleState: rest, premise: premise,
        shortCircuit: text.bound?.op == .always ? nil : ShortCircuitTable(table, premise: premise),
        sequences: sequences,
        span: text.bound?.span, boundedAlways: boundedAlwaysTables(table), after: after,
        propositions: propositions), []
    )
  }

  private var hint: String {
    let names = text.variables[..<text.quantifiedCount].map(\.name).joined(separator: ", ")
    return "one proposition must use \(names); bind other variables with 'count' or 'exists'"
  }

  private func bindsAllVariables(_ pattern: ProjectedPattern) -> Bool {
    (0..<text.quantifiedCount).allSatisfy(pattern.variables.contains)
  }

  // MARK: Atoms

  private mutating func compileAtom(_ atom: StatePredicate) -> AtomPlan {
    watched.append([])
    switch atom {
    case .pattern(let pattern):
      return .member(compileLookup(pattern, known: Array(0..<text.quantifiedCount)))
    case .comparison(let left, let relation, let right):
      return .compare(compileExpression(left), relation, compileExpression(right))
    case .exists(let query): return .exists(compileQuery(query))
    case .increasing(let first, let second, let pattern):
      propositions.append(pattern.proposition)
      let viewed = tableLayout.resolvePattern(pattern)
      tableLayout.storeFullTuples(of: viewed.view)
      watched[watched.count - 1].append((viewed, sequences.count))
      sequences.append((viewed, first, second))
      return .increasing(sequences.count - 1)
    }
  }

  private mutating func compileLookup(_ pattern: FactPattern, known: [Int]) -> IndexLookup {
    propositions.append(pattern.proposition)
    let viewed = tableLayout.resolvePattern(pattern)
    watched[watched.count - 1].append((viewed, -1))
    let key = viewed.arguments.indices.filter { offset in
      guard case .variable(let variable, _) = viewed.arguments[offset] else { return true }
      return known.contains(variable)
    }
    // A key without the slot can recur after garbage collection, so its index needs tombstones.
    let declaration = tableLayout.schema.propositions[pattern.proposition]
    let fields = tableLayout.views[viewed.view].fields
    let keepsTombstones =
      declaration.slotField.map { slot in !key.contains { fields[$0] == slot } } ?? false
    return IndexLookup(
      pattern: viewed,
      index: tableLayout.ensureIndex(of: viewed.view, by: key, keepsTombstones: keepsTombstones),
      key: key,
      open: viewed.arguments.indices.filter { !key.contains($0) })
  }

  private mutating func compileQuery(_ query: Query) -> QueryPlan {
    var known = Array(0..<text.quantifiedCount)
    var steps: [QueryPlan.Step] = []
    var waiting = query.literals
    // Join patterns in source order. Apply each filter as soon as its variables are bound.
    while !waiting.isEmpty {
      let next =
        waiting.firstIndex { literal in
          if case .pattern = literal { return false }
          return variables(of: literal).allSatisfy(known.contains)
        } ?? waiting.firstIndex { if case .pattern = $0 { true } else { false } } ?? 0
      let literal = waiting.remove(at: next)
      switch literal {
      case .pattern(let pattern):
        let found = compileLookup(pattern, known: known)
        known += found.pattern.variables
        steps.append(.find(found))
      case .absent(let pattern):
        steps.append(.absent(compileLookup(pattern, known: known)))
      case .comparison(let left, let relation, let right):
        steps.append(.compare(compileExpression(left), relation, compileExpression(right)))
      }
    }
    return QueryPlan(steps: steps)
  }

  private func variables(of literal: Query.Literal) -> [Int] {
    switch literal {
    case .pattern(let pattern), .absent(let pattern):
      pattern.arguments.compactMap { argument in
        guard case .variable(let variable, _) = argument else { return nil }
        return variable
      }
    case .comparison(let left, _, let right): variables(of: left) + variables(of: right)
    }
  }

  private func variables(of term: LinearExpression) -> [Int] {
    term.parts.flatMap { part -> [Int] in
      switch part.part {
      case .variable(let variable): [variable]
      case .parameter: []
      case .aggregate(_, let query):
        query.literals.flatMap(variables).filter { !query.variables.contains($0) }
      }
    }
  }

  private mutating func compileExpression(_ term: LinearExpression) -> ExpressionPlan {
    ExpressionPlan(
      constant: term.constant,
      parts: term.parts.map { factor, part in
        switch part {
        case .variable(let variable): return (factor, .variable(variable))
        case .parameter(let parameter):
          usesParameter = true
          return (factor, .parameter(parameter))
        case .aggregate(let aggregate, let query):
          return (factor, .aggregate(aggregate, query.variables[0], compileQuery(query)))
        }
      })
  }

  // MARK: Bindings that no fact has mentioned

  /// The atom's value for a binding that no fact has mentioned; nil if it can vary.
  private func valueWithoutFacts(_ number: Int, _ offset: Int) -> Bool? {
    let isFull =
      !watched[offset].isEmpty && watched[offset].allSatisfy { bindsAllVariables($0.pattern) }
    switch text.atoms[number] {
    case .pattern, .exists: return isFull ? false : nil
    case .increasing: return true
    case .comparison(let left, let relation, let right):
      guard isFull, let low = constantWithoutFacts(left), let high = constantWithoutFacts(right)
      else { return nil }
      return relation.holds(Int128(low), Int128(high))
    }
  }

  /// The term's value if all its aggregates are empty; nil if it has variables or parameters.
  private func constantWithoutFacts(_ term: LinearExpression) -> Int64? {
    for (_, part) in term.parts {
      if case .aggregate = part { continue }
      return nil
    }
    return term.constant
  }

  /// The state in which the monitor stays until a fact mentions the binding. Nil if there is no
  /// single such state, or if its verdict is final.
  private func findIdleState(_ table: MonitorTable, _ numbers: [Int]) -> UInt16? {
    let fixed = numbers.enumerated().map { valueWithoutFacts($1, $0) }
    let letters = (0..<UInt64(1) << UInt64(numbers.count)).filter { letter in
      fixed.enumerated().allSatisfy { offset, value in
        value.map { (letter >> UInt64(offset) & 1 == 1) == $0 } ?? true
      }
    }
    let rest = table.successor(table.initial, letters[0])
    let stays = letters.allSatisfy {
      table.successor(table.initial, $0) == rest && table.successor(rest, $0) == rest
    }
    return stays && !table.verdict(rest).isFinal ? rest : nil
  }

  /// Whether a change of this atom alone can move the monitor out of its idle state.
  private func canLeaveIdleState(
    _ atom: Int, _ plan: AtomPlan, _ table: MonitorTable, _ rest: UInt16
  ) -> Bool {
    let bit = UInt64(1) << UInt64(atom)
    var isRisingOnly = false
    if case .member(let lookup) = plan {
      let proposition = tableLayout.views[lookup.pattern.view].proposition
      isRisingOnly = tableLayout.schema.propositions[proposition].lifetime == .latched
    }
    return (0..<UInt64(1) << UInt64(table.atoms.count)).contains { letter in
      if isRisingOnly, letter & bit != 0 { return false }
      return table.successor(rest, letter) == rest && table.successor(rest, letter ^ bit) != rest
    }
  }

  private mutating func makeTriggers(
    _ table: MonitorTable, _ rest: UInt16, _ full: [ProjectedPattern], _ plans: [AtomPlan]
  ) -> [(view: Int, trigger: ChangeTrigger)] {
    var triggers: [(view: Int, trigger: ChangeTrigger)] = []
    for atom in watched.indices {
      for (pattern, sequence) in watched[atom] {
        let isFull = bindsAllVariables(pattern)
        let affectsIdle =
          !isFull && !text.hasFixedBindings && canLeaveIdleState(atom, plans[atom], table, rest)
        var generators: [(pattern: ProjectedPattern, index: Int)] = []
        if affectsIdle {
          for generator in full {
            let columns = generator.arguments.indices.filter { offset in
              guard case .variable(let variable, _) = generator.arguments[offset] else {
                return true
              }
              return pattern.variables.contains(variable)
            }
            tableLayout.storeFullTuples(of: generator.view)
            generators.append((generator, tableLayout.ensureIndex(of: generator.view, by: columns)))
          }
        }
        triggers.append(
          (
            pattern.view,
            ChangeTrigger(
              pattern: pattern, bindsAllVariables: isFull, affectsIdleBindings: affectsIdle,
              generators: generators,
              sequence: sequence)
          ))
      }
    }
    return triggers
  }

  // MARK: Truth tables

  /// The truth tables of p and q in `G (p -> G[<=500ms] q)`; nil for other formulas.
  private func boundedAlwaysTables(_ table: MonitorTable) -> BoundedAlwaysTables? {
    let store = text.store
    guard text.bound?.op == .always else { return nil }
    let goal = store.leftOperand(store.rightOperand(store.leftOperand(text.formula)))
    let letters = 0..<UInt64(1) << UInt64(table.atoms.count)
    return BoundedAlwaysTables(
      premise: letters.map {
        store.isTrue(
          store.leftOperand(store.leftOperand(text.formula)), letter: $0, of: table.atoms)
      }, goal: letters.map { store.isTrue(goal, letter: $0, of: table.atoms) })
  }

  /// For each letter, whether a premise p of `G (p -> q)` holds; nil for other formulas.
  private func premiseTruthTable(_ table: MonitorTable) -> [Bool]? {
    let store = text.store
    var (waiting, premises) = ([text.formula], [FormulaID]())
    while let formula = waiting.popLast() {
      switch store.topOperator(formula) {
      case .always, .and: waiting += store.operands(formula)
      case .implies where store.isBoolean(store.leftOperand(formula)):
        premises.append(store.leftOperand(formula))
      default: return nil
      }
    }
    if premises.isEmpty { return nil }
    return (0..<UInt64(1) << UInt64(table.atoms.count)).map { letter in
      premises.contains { store.isTrue($0, letter: letter, of: table.atoms) }
    }
  }
}

extension FormulaStore {
  /// Whether the formula is `F q`, `G (p -> F q)` or `G (p -> G q)`, with Boolean p and q.
  fileprivate func supportsTimeBound(_ formula: FormulaID, by inner: Operator) -> Bool {
    switch topOperator(formula) {
    case .eventually: inner == .eventually && isBoolean(leftOperand(formula))
    case .always:
      topOperator(leftOperand(formula)) == .implies && isBoolean(leftOperand(leftOperand(formula)))
        && topOperator(rightOperand(leftOperand(formula))) == inner
        && isBoolean(leftOperand(rightOperand(leftOperand(formula))))
    default: false
    }
  }

  /// Evaluates a Boolean formula. Bit i of `letter` is the value of `names[i]`.
  func isTrue(_ formula: FormulaID, letter: UInt64, of names: [String]) -> Bool {
    switch topOperator(formula) {
    case .true: true
    case .false: false
    case .atom:
      names.firstIndex(of: atoms[atomIndex(formula) ?? 0]).map { letter >> UInt64($0) & 1 == 1 }
        ?? false
    case .not: !isTrue(leftOperand(formula), letter: letter, of: names)
    case .and: operands(formula).allSatisfy { isTrue($0, letter: letter, of: names) }
    case .or: operands(formula).contains { isTrue($0, letter: letter, of: names) }
    case .xor, .iff:
      (isTrue(leftOperand(formula), letter: letter, of: names)
        == isTrue(rightOperand(formula), letter: letter, of: names))
        == (topOperator(formula) == .iff)
    case .implies:
      !isTrue(leftOperand(formula), letter: letter, of: names)
        || isTrue(rightOperand(formula), letter: letter, of: names)
    default: false
    }
  }
}
