import NocturneDeterminism
import NocturneDiagnostics

/// Compiles a parsed property into a state machine and the table lookups that feed it.
struct PropertyPlanner {
  private let text: ParsedProperty
  private var tableLayout: FactTableLayout
  private var sequences: [(pattern: WildcardFreePattern, first: Int, second: Int)] = []
  /// For each atom, the patterns on which its value depends.
  private var watched: [[(pattern: WildcardFreePattern, sequence: Int)]] = []
  private var propositions: [Int] = []

  private init(_ text: ParsedProperty, _ layout: FactTableLayout) {
    self.text = text
    tableLayout = layout
  }

  /// Compiles a property, and adds its tables to `layout`.
  ///
  /// - Returns: The plan, or nil and a diagnostic if the property cannot be monitored.
  static func makePlan(
    _ text: ParsedProperty, _ layout: inout FactTableLayout
  ) -> (plan: PropertyPlan?, diagnostics: [Diagnostic]) {
    var planner = PropertyPlanner(text, layout)
    do {
      let plan = try planner.makePlan(try planner.checkedTable())
      layout = planner.tableLayout
      return (plan, [])
    } catch {
      return (nil, [error.diagnostic])
    }
  }

  private func makeError(_ code: LogicDiagnostic, _ message: String, _ hint: String? = nil)
    -> ParseError
  {
    ParseError(
      diagnostic: Diagnostic(
        in: text.text, at: text.range, code: code, message: message, hint: hint))
  }

  /// The formula's monitor, if the formula is of a kind that can be monitored.
  private func checkedTable() throws(ParseError) -> MonitorTable {
    if text.quantifiedCount > FactValues.maxCount {
      throw makeError(.formulaTooLarge, "'forall' has more than \(FactValues.maxCount) variables")
    }
    guard let compiled = text.compiled else {
      throw makeError(
        .formulaTooLarge,
        "the formula is too large to monitor, or has a future operator inside a past operator",
        "make each conjunct a property; a monitor has at most 12 propositions, and a limited size")
    }
    if compiled.isStutterSensitive {
      throw makeError(
        .stutterSensitive, "the formula counts steps, but unrelated nodes also take steps",
        "remove X and Y, and express order with U, F, O or S")
    }
    // The monitor could not see when an obligation is met, because the next one overlaps it.
    if text.store.mayBeStutterSensitive(text.formula), !text.store.isSafety(text.formula) {
      throw makeError(
        .stutterSensitive, "a formula that awaits something cannot have X or Y",
        "express order with U, F, O or S; for a p after each p, write 'F p -> G F p'")
    }
    if let bound = text.bound, !text.store.supportsTimeBound(text.formula, by: bound.op) {
      throw makeError(
        .badProperty, "a time bound is not supported in a formula of this shape",
        "write G (p -> F[<=500ms] q) or G (p -> G[<=500ms] q), and anything else in another property"
      )
    }
    return compiled.table
  }

  private mutating func makePlan(_ table: MonitorTable) throws(ParseError) -> PropertyPlan {
    let numbers = table.atoms.compactMap { text.store.atoms.firstIndex(of: $0) }
    let atoms = numbers.map { compileAtom(text.atoms[$0]) }
    let after = text.bound?.after.map { pattern in
      propositions.append(pattern.proposition)
      return tableLayout.assignTableToPattern(pattern)
    }
    let full = watched.joined().map(\.pattern).filter(bindsAllVariables)
    let idleState: UInt16
    if text.hasFixedBindings {
      idleState = table.initial
    } else {
      if full.isEmpty {
        throw makeError(.unboundFormula, "no proposition names all variables", unboundVariablesHint)
      }
      guard let quiet = monitorStateBeforeAnyFact(table, numbers),
        !startsTimeBoundBeforeAnyFact(table, numbers)
      else {
        throw makeError(
          .unboundFormula, "the formula constrains values that were never emitted",
          "begin with G, and let a proposition that names all variables be the premise")
      }
      // A fact about one value of a range leaves the formula open for the others.
      let namesRange = full.flatMap(\.variables).contains {
        $0 < text.quantifiedCount && text.domains[$0] != nil
      }
      if !namesRange, holdsOnceEmitted(table, numbers, quiet) {
        throw makeError(
          .unboundFormula, "the formula holds for every value that is emitted, so it cannot fail",
          "give the values that must occur, as in 'forall r in 0..3'")
      }
      idleState = quiet
    }
    if text.usesParameter, !text.hasFixedBindings {
      // Setting a parameter re-evaluates all bindings, so their rows must be stored.
      for pattern in full { tableLayout.disableFingerprintStorage(of: pattern.projectionID) }
    }
    let reevaluationRules = makeReevaluationRules(table, idleState, full, atoms)
    let premise = text.store.premiseTruthTable(of: text.formula, table)
    let isProhibition =
      text.atoms.allSatisfy(\.isFalseWithoutFacts)
      && table.letters.dropFirst().allSatisfy {
        table.verdict(table.successor(idleState, $0)) == .false
      }
    let isBoundedAlways = text.bound?.op == .always
    return PropertyPlan(
      property: text, table: table, atoms: atoms, reevaluationRules: reevaluationRules,
      isMixed: text.isMixed, generators: full, idleState: idleState, premise: premise,
      isProhibition: isProhibition,
      shortCircuit: isBoundedAlways ? nil : ShortCircuitTable(table, premise: premise),
      sequences: sequences, span: text.bound?.span,
      boundedAlways: isBoundedAlways ? text.store.goalTruthTable(of: text.formula, table) : nil,
      after: after, propositions: propositions)
  }

  private var unboundVariablesHint: String {
    let names = text.openVariables.map { text.variables[$0].name }.joined(separator: ", ")
    return "one proposition must use \(names); give the others a range, as in 'r in 0..3', "
      + "or bind them with 'count' or 'exists'"
  }

  /// In a mixed formula, only the variables without a range count.
  private func bindsAllVariables(_ pattern: WildcardFreePattern) -> Bool {
    (text.isMixed ? text.openVariables : Array(0..<text.quantifiedCount))
      .allSatisfy(pattern.variables.contains)
  }

  // MARK: Atoms

  private mutating func compileAtom(_ atom: StatePredicate) -> CompiledPredicate {
    watched.append([])
    switch atom {
    case .pattern(let pattern):
      return .member(compileLookup(pattern, known: Array(0..<text.quantifiedCount)))
    case .comparison(let left, let relation, let right):
      return .compare(compileExpression(left), relation, compileExpression(right))
    case .exists(let query): return .exists(compileQuery(query))
    case .increasing(let first, let second, let pattern):
      propositions.append(pattern.proposition)
      let projected = tableLayout.assignTableToPattern(pattern)
      tableLayout.disableFingerprintStorage(of: projected.projectionID)
      watched[watched.count - 1].append((projected, sequences.count))
      sequences.append((projected, first, second))
      return .increasing(sequences.count - 1)
    }
  }

  private mutating func compileLookup(_ pattern: FactPattern, known: [Int]) -> IndexLookup {
    propositions.append(pattern.proposition)
    let projected = tableLayout.assignTableToPattern(pattern)
    watched[watched.count - 1].append((projected, -1))
    let key = projected.boundColumns(given: known)
    // A key without the log slot may be looked up after garbage collection. So the index must
    // remember deleted keys.
    let declaration = tableLayout.schema.propositions[pattern.proposition]
    let fields = tableLayout.projections[projected.projectionID].fields
    let keepsTombstones =
      declaration.slotField.map { slot in !key.contains { fields[$0] == slot } } ?? false
    return IndexLookup(
      pattern: projected,
      index: tableLayout.ensureIndex(
        of: projected.projectionID, by: key, keepsTombstones: keepsTombstones),
      key: key, open: projected.arguments.indices.filter { !key.contains($0) })
  }

  private mutating func compileQuery(_ query: Query) -> QueryPlan {
    var known = Array(0..<text.quantifiedCount)
    known += query.enumerations.map(\.variable)
    var steps = query.enumerations.map(QueryPlan.Step.each)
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
      pattern.arguments.compactMap(\.variableIndex)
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

  private mutating func compileExpression(_ term: LinearExpression) -> CompiledExpression {
    CompiledExpression(
      constant: term.constant,
      parts: term.parts.map { factor, part in
        switch part {
        case .variable(let variable): return (factor, .variable(variable))
        case .parameter(let parameter): return (factor, .parameter(parameter))
        case .aggregate(let aggregate, let query):
          return (factor, .aggregate(aggregate, query.variables[0], compileQuery(query)))
        }
      },
      signedVariables: text.variables.reversed().reduce(0) { $0 << 1 | ($1.kind.isSigned ? 1 : 0) })
  }

  // MARK: Bindings that no fact has mentioned

  /// The atom's value for a binding that no fact has mentioned; nil if it can vary.
  private func atomValueBeforeAnyFact(_ number: Int, _ offset: Int) -> Bool? {
    let isFull =
      !watched[offset].isEmpty && watched[offset].allSatisfy { bindsAllVariables($0.pattern) }
      && !text.atoms[number].hasEnumeration
    switch text.atoms[number] {
    case .pattern, .exists: return isFull ? false : nil
    case .increasing: return true
    case .comparison(let left, let relation, let right):
      guard isFull, let low = termValueBeforeAnyFact(left), let high = termValueBeforeAnyFact(right)
      else { return nil }
      return relation.holds(Int128(low), Int128(high))
    }
  }

  /// The term's value if all its aggregates are empty; nil if it has variables or parameters.
  private func termValueBeforeAnyFact(_ term: LinearExpression) -> Int64? {
    for (_, part) in term.parts {
      if case .aggregate = part { continue }
      return nil
    }
    return term.constant
  }

  /// The letters that a binding can have while no fact has mentioned it.
  private func lettersBeforeAnyFact(_ numbers: [Int]) -> [UInt64] {
    let fixed = numbers.enumerated().map { atomValueBeforeAnyFact($1, $0) }
    return (0..<UInt64(1) << UInt64(numbers.count)).filter { letter in
      fixed.enumerated().allSatisfy { offset, value in
        value.map { (letter >> UInt64(offset) & 1 == 1) == $0 } ?? true
      }
    }
  }

  /// Whether a time bound can start for a binding that has no instance to remember when.
  private func startsTimeBoundBeforeAnyFact(_ table: MonitorTable, _ numbers: [Int]) -> Bool {
    guard let bound = text.bound else { return false }
    let premise = text.store.premiseTruthTable(of: text.formula, table)
    return lettersBeforeAnyFact(numbers).contains {
      bound.op == .always
        ? premise?[Int($0)] == true
        : table.verdict(table.successor(table.initial, $0)) == .presumablyFalse
    }
  }

  /// The state in which the monitor stays until a fact mentions the binding. Nil if there is no
  /// single such state, or if its verdict is final.
  private func monitorStateBeforeAnyFact(_ table: MonitorTable, _ numbers: [Int]) -> UInt16? {
    let letters = lettersBeforeAnyFact(numbers)
    let idleState = table.successor(table.initial, letters[0])
    let stays = letters.allSatisfy {
      table.successor(table.initial, $0) == idleState && table.successor(idleState, $0) == idleState
    }
    return stays && !table.verdict(idleState).isFinal ? idleState : nil
  }

  /// Whether the formula only awaits the fact that creates its instance, like `forall r: F p(r)`.
  private func holdsOnceEmitted(_ table: MonitorTable, _ numbers: [Int], _ idleState: UInt16)
    -> Bool
  {
    let isOnlyPatterns = numbers.allSatisfy {
      if case .pattern = text.atoms[$0] { true } else { false }
    }
    let emitted = numbers.indices.reduce(UInt64(0)) {
      $0 | (atomValueBeforeAnyFact(numbers[$1], $1) == false ? 1 << UInt64($1) : 0)
    }
    return isOnlyPatterns && text.bound == nil
      && (0..<UInt64(1) << UInt64(numbers.count)).allSatisfy {
        $0 & emitted == 0 || table.verdict(table.successor(idleState, $0)) == .true
      }
  }

  /// Returns whether a change of this proposition alone can move the monitor out of `idleState`.
  private func canLeaveIdleState(
    _ atom: Int, _ plan: CompiledPredicate, _ table: MonitorTable, _ idleState: UInt16
  ) -> Bool {
    let bit = UInt64(1) << UInt64(atom)
    var isRisingOnly = false
    if case .member(let lookup) = plan {
      let proposition = tableLayout.projections[lookup.pattern.projectionID].proposition
      isRisingOnly = tableLayout.schema.propositions[proposition].lifetime == .latched
    }
    return table.letters.contains { letter in
      if isRisingOnly, letter & bit != 0 { return false }
      return table.successor(idleState, letter) == idleState
        && table.successor(idleState, letter ^ bit) != idleState
    }
  }

  private mutating func makeReevaluationRules(
    _ table: MonitorTable, _ idleState: UInt16, _ full: [WildcardFreePattern],
    _ plans: [CompiledPredicate]
  ) -> [ReevaluationRule] {
    var rules: [ReevaluationRule] = []
    for atom in watched.indices {
      for (pattern, sequence) in watched[atom] {
        let isFull = bindsAllVariables(pattern)
        var generators: [(pattern: WildcardFreePattern, index: Int)] = []
        if !isFull, !text.hasFixedBindings, canLeaveIdleState(atom, plans[atom], table, idleState) {
          for generator in full {
            let columns = generator.boundColumns(given: pattern.variables)
            tableLayout.disableFingerprintStorage(of: generator.projectionID)
            generators.append(
              (generator, tableLayout.ensureIndex(of: generator.projectionID, by: columns)))
          }
        }
        rules.append(
          ReevaluationRule(
            pattern: pattern, bindsAllVariables: isFull, generators: generators, sequence: sequence)
        )
      }
    }
    return rules
  }
}
