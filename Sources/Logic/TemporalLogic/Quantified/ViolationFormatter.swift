import NocturneDeterminism

/// Describes violations and pending obligations for reports.
struct ViolationFormatter {
  let plan: PropertyPlan
  let base: FactBase
  let sequences: [MonotonicityChecker]

  /// The facts that determine a value, and the steps that emitted them.
  private typealias Support = (facts: [String], steps: [UInt64])

  /// The maximum number of facts listed for one lookup.
  private static let maxListedFacts = 6

  /// Describes a safety violation: each atom's value, with the facts behind it.
  func makeSafetyViolation(
    _ bindings: VariableBindings, _ letter: UInt64, at moment: RunPosition
  ) -> Violation {
    var steps: [UInt64] = []
    var showsVariables = false
    let parts = plan.atoms.indices.map { index -> String in
      let (facts, factSteps) = supportingFacts(of: plan.atoms[index], bindings)
      steps += factSteps
      let atom = plan.table.atoms[index]
      let verb = letter >> UInt64(index) & 1 == 1 ? "holds" : "fails"
      let position = plan.property.store.atoms.firstIndex(of: atom)
      if facts.isEmpty, let position, case .pattern(let pattern) = plan.property.atoms[position] {
        return "\(describe(pattern, bindings)) \(verb)"
      }
      showsVariables = true
      if case .compare(let left, let relation, let right) = plan.atoms[index],
        (left.parts + right.parts).contains(where: {
          if case .aggregate(.sum, _, _) = $0.part { true } else { false }
        })
      {
        // A few of the summands would say less than the totals.
        let sides = [left, right].map { "\(base.evaluate($0, bindings))" }
        return "\(atom) \(verb), as \(sides.joined(separator: " \(relation.rawValue) "))"
      }
      return "\(atom) \(verb)" + (facts.isEmpty ? "" : ", by \(facts.joined(separator: " and "))")
    }
    var violation = Violation(
      at: moment, (showsVariables ? describeBindings(bindings) : "") + parts.joined(separator: "; ")
    )
    for step in steps.sorted()
    where step > 0 && step != moment.step && violation.against.last != step {
      violation.against.append(step)
    }
    violation.headline = summariseNodeDisagreement(bindings)
    return violation
  }

  /// The headline for a property `count d: p(…) <= 1`: which nodes disagree, and about what.
  private func summariseNodeDisagreement(_ bindings: VariableBindings) -> String? {
    guard plan.atoms.count == 1, case .compare(let left, .atMost, let right) = plan.atoms[0],
      right.parts.isEmpty, right.constant == 1, left.constant == 0, left.parts.count == 1,
      case .aggregate(.count, _, let query) = left.parts[0].part, query.steps.count == 1,
      case .find(let lookup) = query.steps[0], lookup.open.count == 1
    else { return nil }
    let projection = base.projections[lookup.pattern.projectionID]
    let key = base.indexKey(lookup, bindings)
    let lhs =
      projection.storesOnlyFingerprints ? -1 : projection.table.firstMatchingRow(lookup.index, key)
    let other = lhs < 0 ? -1 : projection.table.nextMatchingRow(lookup.index, key, after: lhs)
    if other < 0 { return nil }
    let proposition = base.schema.propositions[projection.proposition]
    let nodes = [lhs, other].map { projection.table.originOfRow($0).node }.sorted()
    let who = "node \(nodes[0])" + (nodes[0] == nodes[1] ? "" : " and node \(nodes[1])")
    let what = Self.plural(proposition.fields[projection.fields[lookup.open[0]]].name)
    let keyFields = lookup.key.map { index in
      let field = proposition.fields[projection.fields[index]]
      return
        "\(field.name) \(base.formatValue(projection.table.valuesOfRow(lhs)[index], field.kind))"
    }
    return "\(who) \(proposition.verb) different \(what)"
      + (keyFields.isEmpty ? "" : " for " + keyFields.joined(separator: ", "))
  }

  static func plural(_ noun: String) -> String {
    noun + (["s", "x", "ch", "sh"].contains(where: noun.hasSuffix) ? "es" : "s")
  }

  /// Describes a pending obligation and its age.
  func describePendingEventuality(_ bindings: VariableBindings, since: RunPosition) -> String {
    var subject = describeBindings(bindings) + plan.property.bodyText + " is open"
    if let facts = awaitedFacts(in: plan.property.formula, isGoal: false) {
      let named = facts.flatMap(\.arguments).compactMap(\.variableIndex)
      let goal = facts.map { describe($0, bindings) }.joined(separator: " or ")
      subject = describeBindings(bindings, unless: named) + "the run waits for " + goal
    }
    return "\(subject) since step \(since.step) at \(Ticks(since.microseconds))"
  }

  /// The facts of which `F q` or `G (p -> F q)` awaits one; nil for other formulas.
  private func awaitedFacts(in formula: FormulaID, isGoal: Bool) -> [FactPattern]? {
    let store = plan.property.store
    let operands = store.operands(formula)
    switch (store.topOperator(formula), isGoal) {
    case (.always, false), (.implies, false):
      guard operands.dropLast().allSatisfy(store.isPropositional) else { return nil }
      return operands.last.flatMap { awaitedFacts(in: $0, isGoal: false) }
    case (.eventually, false): return awaitedFacts(in: store.leftOperand(formula), isGoal: true)
    case (.or, true):
      let parts = operands.compactMap { awaitedFacts(in: $0, isGoal: true) }
      return parts.count == operands.count ? Array(parts.joined()) : nil
    case (.atom, true):
      guard case .pattern(let pattern)? = store.atomIndex(formula).map({ plan.property.atoms[$0] })
      else { return nil }
      return [pattern]
    default: return nil
    }
  }

  private func describe(_ pattern: FactPattern, _ bindings: VariableBindings) -> String {
    let proposition = base.schema.propositions[pattern.proposition]
    let parts = zip(proposition.fields, pattern.arguments).compactMap { field, argument in
      let value: UInt64? =
        switch argument {
        case .any: nil
        case .constant(let value): value
        case .variable(let index, let offset): bindings[index] &+ UInt64(bitPattern: offset)
        }
      return value.map { "\(field.name): \(base.formatValue($0, field.kind))" }
    }
    return proposition.name + (parts.isEmpty ? "" : "(\(parts.joined(separator: ", ")))")
  }

  /// The values of the variables; nothing if the rest of the text has `named` them all.
  func describeBindings(_ bindings: VariableBindings, unless named: [Int] = []) -> String {
    if (0..<plan.property.quantifiedCount).allSatisfy(named.contains) { return "" }
    let parts = (0..<plan.property.quantifiedCount).map { variable in
      let (name, kind) = plan.property.variables[variable]
      return "\(name) = \(base.formatValue(bindings[variable], kind))"
    }
    return parts.joined(separator: ", ") + ": "
  }

  // MARK: Facts

  private func supportingFacts(of atom: CompiledPredicate, _ bindings: VariableBindings) -> Support
  {
    switch atom {
    case .member(let lookup): return supportingFacts(of: lookup, bindings)
    case .exists(let query): return supportingFacts(of: query, bindings)
    case .compare(let left, _, let right):
      var facts: [String] = []
      var steps: [UInt64] = []
      for case .aggregate(_, _, let query) in (left.parts + right.parts).map(\.part) {
        let found = self.supportingFacts(of: query, bindings)
        facts += found.facts.filter { !facts.contains($0) }
        steps += found.steps
      }
      return (facts, steps)
    case .increasing(let number):
      guard let (lhs, other) = sequences[number].outOfOrderPairs(bindings) else { return ([], []) }
      let (_, first, second) = plan.sequences[number]
      let text = { (pair: MonotonicityChecker.ObservedPoint) in
        let kinds = plan.property.variables
        return "\(kinds[first].name) = \(base.formatValue(pair.first, kinds[first].kind)) with "
          + "\(kinds[second].name) = \(base.formatValue(pair.second, kinds[second].kind))"
      }
      return ([text(lhs), text(other)], [lhs.step, other.step])
    }
  }

  private func supportingFacts(of query: QueryPlan, _ bindings: VariableBindings) -> Support {
    guard case .find(let lookup)? = query.steps.first else { return ([], []) }
    return supportingFacts(of: lookup, bindings)
  }

  private func supportingFacts(of lookup: IndexLookup, _ bindings: VariableBindings) -> Support {
    let projection = base.projections[lookup.pattern.projectionID]
    if projection.storesOnlyFingerprints { return ([], []) }
    let key = base.indexKey(lookup, bindings)
    var facts: [String] = []
    var steps: [UInt64] = []
    var row = projection.table.firstMatchingRow(lookup.index, key)
    while row >= 0 {
      let origin = projection.table.originOfRow(row)
      if facts.count < Self.maxListedFacts {
        facts.append(
          "\(describeFact(projection.table.valuesOfRow(row), projection)) at node \(origin.node)")
      }
      steps.append(origin.step)
      row = projection.table.nextMatchingRow(lookup.index, key, after: row)
    }
    // Include the steps that revoked matching facts: they explain why a fact is missing.
    for (number, tuple, step) in base.revocations
    where !lookup.key.isEmpty && number == lookup.pattern.projectionID
      && tuple.selectingColumns(lookup.key) == key
    {
      steps.append(step)
    }
    // The index lists the newest row first. Report the oldest first.
    return (facts.reversed(), steps)
  }

  private func describeFact(_ tuple: FactValues, _ projection: FactBase.ProjectedTable) -> String {
    let proposition = base.schema.propositions[projection.proposition]
    let parts = projection.fields.enumerated().map { index, field in
      let field = proposition.fields[field]
      return "\(field.name): \(base.formatValue(tuple[index], field.kind))"
    }
    return "\(proposition.name)(\(parts.joined(separator: ", ")))"
  }
}
