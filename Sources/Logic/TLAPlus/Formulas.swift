/// A formula about a state or a step, with values for the names that are bound around it.
package struct SpecPredicate: @unchecked Sendable {
  // Sendable is unchecked, because a node is a pointer into an immutable program.
  let node: Node
  let bindings: [(register: Int, value: Value)]
  /// The ``Unroller``'s copy of the node, if it has one.
  var unrolled: Node?

  /// Whether it is about a step, and not about one state.
  package var isAction: Bool { node.level == .action }
}

/// A temporal formula in which every quantifier is expanded.
package indirect enum TemporalFormula: Sendable {
  case state(SpecPredicate)
  /// The next step satisfies `<<A>>_v`. This is false for every stuttering step.
  case step(SpecPredicate)
  case not(TemporalFormula)
  case and([TemporalFormula])
  case or([TemporalFormula])
  case always(TemporalFormula)
  case eventually(TemporalFormula)
}

/// `WF_v(A)` or `SF_v(A)`.
package struct FairnessCondition: Sendable {
  /// The source text, with the values of the bound names.
  package let name: String
  package let isStrong: Bool
  /// `ENABLED <<A>>_v`.
  package let enabled: SpecPredicate
  /// `<<A>>_v`.
  package let taken: SpecPredicate
}

/// An `INVARIANT` or a `PROPERTY`, split into its conjuncts by their form, as TLC does.
package struct SpecProperty: Sendable {
  package let name: String
  /// Conjuncts `P`, which the initial states must satisfy.
  package internal(set) var initial: [SpecPredicate] = []
  /// Conjuncts `[]P`.
  package internal(set) var invariants: [SpecPredicate] = []
  /// Conjuncts `[][A]_v`.
  package internal(set) var steps: [SpecPredicate] = []
  /// All other conjuncts.
  package internal(set) var temporal: [TemporalFormula] = []
}

extension Evaluator {
  func test(_ predicate: SpecPredicate) throws(Failed) -> Bool {
    for (register, value) in predicate.bindings { registers[register] = value }
    return try test(predicate.node)
  }

  /// Splits a temporal formula at `/\` and `\A`.
  func conjuncts(of formula: SpecPredicate) throws(Failed) -> [SpecPredicate] {
    let node = formula.node.uncached
    guard node.level == .temporal else { return [formula] }
    if node.operation == .implies && node[0].level == .constant {
      return try test(part(0, of: formula)) ? try conjuncts(of: part(1, of: formula)) : []
    }
    guard node.operation == .and || node.operation == .forAll else { return [formula] }
    return Array(try parts(of: formula).map(conjuncts).joined())
  }

  /// The operand with this index, under the same bindings.
  func part(_ index: Int, of formula: SpecPredicate) -> SpecPredicate {
    SpecPredicate(node: formula.node.uncached[index], bindings: formula.bindings)
  }

  /// The operands of a connective, or the instances of a quantifier.
  private func parts(of formula: SpecPredicate) throws(Failed) -> [SpecPredicate] {
    let node = formula.node.uncached
    // Model checking a part costs far more than one operation, so each part counts as much work.
    let cost = max(1_000, limits.work >> 18)
    try spend(cost * node.operands.count)
    guard node.operation == .forAll || node.operation == .exists else {
      return node.operands.indices.map { part($0, of: formula) }
    }
    guard node[0].level == .constant else {
      let message = "a quantifier around a temporal formula needs a constant set"
      throw locate(fail(message, .unsupported), at: node[0])
    }
    for (register, value) in formula.bindings { registers[register] = value }
    let elements = try enumerate(node[0])
    try spend(cost * elements.count)
    return elements.map {
      SpecPredicate(node: node[1], bindings: formula.bindings + [(node.index, $0)])
    }
  }

  /// The `[A]_v` of `[][A]_v`; nil if the formula has another form.
  func boxedAction(_ formula: SpecPredicate) -> SpecPredicate? {
    let node = formula.node.uncached
    let isBoxed =
      node.operation == .always && node[0].uncached.isSubscripted
      && node[0].uncached.operation == .or
    return isBoxed ? part(0, of: formula) : nil
  }

  func fairness(_ formula: SpecPredicate) -> FairnessCondition {
    let reads = program[formula.node].reads
    let values = formula.bindings.filter { reads.contains(Int32($0.register)) }
      .map { "\(program.registerNames[$0.register]) = \(shortText($0.value))" }
    let text = program.text(at: program[formula.node].span)
    return FairnessCondition(
      name: values.isEmpty ? text : "\(text) for \(values.joined(separator: ", "))",
      isStrong: formula.node.index == 1, enabled: part(0, of: formula), taken: part(1, of: formula))
  }

  /// - Parameter isInside: Whether the formula stands under `[]` or `<>`.
  func temporal(_ formula: SpecPredicate, isInside: Bool = false) throws(Failed) -> TemporalFormula
  {
    let node = formula.node.uncached
    if node.level <= .state { return .state(formula) }
    if node.level == .action, !isInside {
      let message = "an action is not a temporal formula: it would speak only of the first step"
      throw locate(fail(message, .level, hint: "write [][A]_v, or <><<A>>_v"), at: node)
    }
    func translateParts() throws(Failed) -> [TemporalFormula] {
      let isInside = isInside || node.operation == .always || node.operation == .eventually
      return try self.parts(of: formula).map { part throws(Failed) in
        try temporal(part, isInside: isInside)
      }
    }
    if node.isSubscripted {
      // `[A]_v` is `~<<~A>>_v`.
      return node.operation == .and ? .step(formula) : .not(.step(negated(formula)))
    }
    if node.operation == .fairness {
      let condition = fairness(formula)
      let disabled = TemporalFormula.not(.state(condition.enabled))
      let taken = TemporalFormula.step(condition.taken)
      return condition.isStrong
        ? .or([.eventually(.always(disabled)), .always(.eventually(taken))])
        : .always(.eventually(.or([disabled, taken])))
    }
    guard node.level == .temporal || [.not, .and, .or, .implies].contains(node.operation) else {
      let message = "an action in a temporal formula must have the form [A]_v or <<A>>_v"
      throw locate(fail(message, .level), at: node)
    }
    let parts = try translateParts()
    // `<=>` and `IF` use an operand twice. The second translation is discarded: it only spends
    // work, so that the work limit also bounds the size of the result.
    if node.operation == .equivalent || node.operation == .conditional {
      _ = try translateParts()
    }
    switch node.operation {
    case .and, .forAll: return .and(parts)
    case .or, .exists: return .or(parts)
    case .not: return .not(parts[0])
    case .implies: return .or([.not(parts[0]), parts[1]])
    case .equivalent: return .or([.and(parts), .and(parts.map { .not($0) })])
    case .conditional: return .or([.and([parts[0], parts[1]]), .and([.not(parts[0]), parts[2]])])
    case .always: return .always(parts[0])
    default: return .eventually(parts[0])
    }
  }

  private func negated(_ formula: SpecPredicate) -> SpecPredicate {
    let node = formula.node
    let fields = Node.Fields(operation: .not, level: node.level)
    return SpecPredicate(
      node: program.add(fields, [node], program[node]), bindings: formula.bindings)
  }
}
