import NocturneDeterminism

// Evaluation of atoms. Tables are accessed in place, because a copy costs reference counting.
extension FactBase {
  func holds(
    _ atom: CompiledPredicate, _ bindings: VariableBindings, _ sequences: [MonotonicityChecker]
  ) -> Bool {
    switch atom {
    case .member(let lookup): return containsTuple(lookup, bindings)
    case .compare(let left, let relation, let right):
      return relation.holds(evaluate(left, bindings), evaluate(right, bindings))
    case .exists(let query): return hasMatch(query, bindings)
    case .increasing(let number): return sequences[number].isIncreasing(bindings)
    }
  }

  /// Whether garbage collection may have changed the atom's value.
  func dependsOnPrunedFacts(_ atom: CompiledPredicate, _ bindings: VariableBindings) -> Bool {
    switch atom {
    case .member, .increasing: return false
    case .exists(let query):
      return !hasMatch(query, bindings) && mayMatchPrunedRows(query, bindings)
    case .compare(let left, let relation, let right):
      // The number of garbage-collected rows is unknown, so compare with both extreme counts.
      guard let leftExtra = maxContributionOfDeletedRows(left, bindings),
        let rightExtra = maxContributionOfDeletedRows(right, bindings)
      else { return true }
      if leftExtra == 0, rightExtra == 0 { return false }
      let low = evaluate(left, bindings)
      let high = evaluate(right, bindings)
      let baseline = relation.holds(low, high)
      // For `=` and `!=`, the sides may also be equal somewhere between the extremes.
      func flipsResult(_ left: Int128, _ right: Int128) -> Bool {
        relation.holds(left, right) != baseline
          || (left - right).signum() * (low - high).signum() < 0
      }
      return flipsResult(low + leftExtra, high + rightExtra) || flipsResult(low + leftExtra, high)
        || flipsResult(low, high + rightExtra)
    }
  }

  /// A bound on how much garbage-collected rows could add to the term; nil unless it only counts.
  private func maxContributionOfDeletedRows(
    _ term: CompiledExpression, _ bindings: VariableBindings
  ) -> Int128? {
    var sum: Int128 = 0
    for (factor, part) in term.parts {
      guard case .aggregate(let aggregate, _, let query) = part,
        mayMatchPrunedRows(query, bindings)
      else {
        continue
      }
      if aggregate != .count { return nil }
      sum += Int128(factor) * Int128(UInt32.max)
    }
    return sum
  }

  /// Whether garbage collection may have removed a row that matches the query.
  private func mayMatchPrunedRows(_ query: QueryPlan, _ bindings: VariableBindings) -> Bool {
    // After an enumeration, even the first lookup has no single key.
    var isFirst = if case .each? = query.steps.first { false } else { true }
    for case .find(let lookup) in query.steps {
      let number = lookup.pattern.projectionID
      if isFirst,
        projections[number].table.wasGarbageCollected(lookup.index, indexKey(lookup, bindings))
      {
        return true
      }
      if !isFirst, projections[number].table.hasCollectedRows { return true }
      isFirst = false
    }
    return false
  }

  private func hasMatch(_ query: QueryPlan, _ bindings: VariableBindings) -> Bool {
    var isFound = false
    forEachMatch(query, 0, bindings) { _ in
      isFound = true
      return false
    }
    return isFound
  }

  /// Whether the tuple is present or was garbage-collected. Collected facts remain true.
  private func containsTuple(_ lookup: IndexLookup, _ bindings: VariableBindings) -> Bool {
    let number = lookup.pattern.projectionID
    let key = indexKey(lookup, bindings)
    if projections[number].storesOnlyFingerprints {
      return projections[number].fingerprints.contains(key.hash)
    }
    return projections[number].table.firstMatchingRow(lookup.index, key) >= 0
      || projections[number].table.wasGarbageCollected(lookup.index, key)
  }

  /// The index key for a lookup: the values of its bound columns.
  func indexKey(_ lookup: IndexLookup, _ bindings: VariableBindings) -> FactValues {
    var key = FactValues(count: lookup.key.count)
    for number in lookup.key.indices {
      key[number] = bindings.evaluateArgument(lookup.pattern.arguments[lookup.key[number]])
    }
    return key
  }

  /// Evaluates a term. An unset parameter counts as 0.
  func evaluate(_ term: CompiledExpression, _ bindings: VariableBindings) -> Int128 {
    var sum = Int128(term.constant)
    for index in term.parts.indices {
      let value: Int128
      switch term.parts[index].part {
      case .variable(let variable): value = term.value(of: variable, in: bindings)
      case .parameter(let parameter): value = Int128(parameters[parameter] ?? 0)
      case .aggregate(.count, _, let query): value = Int128(countMatches(query, bindings))
      case .aggregate(let function, let variable, let query):
        value = aggregate(function, query, bindings) { term.value(of: variable, in: $0) }
      }
      sum &+= Int128(term.parts[index].factor) &* value
    }
    return sum
  }

  private func countMatches(_ query: QueryPlan, _ bindings: VariableBindings) -> Int {
    var count = 0
    forEachMatch(query, 0, bindings) { _ in
      count += 1
      return true
    }
    // If matching rows were garbage-collected, there was at least one.
    if case .find(let lookup)? = query.steps.first,
      projections[lookup.pattern.projectionID].table.wasGarbageCollected(
        lookup.index, indexKey(lookup, bindings))
    {
      count += 1
    }
    return count
  }

  private func aggregate(
    _ function: AggregateFunction, _ query: QueryPlan, _ bindings: VariableBindings,
    of value: (VariableBindings) -> Int128
  ) -> Int128 {
    var result: Int128?
    forEachMatch(query, 0, bindings) { found in
      let next = value(found)
      result =
        result.map {
          function == .sum ? $0 + next : function == .max ? max($0, next) : min($0, next)
        } ?? next
      return true
    }
    return result ?? 0
  }

  /// Calls `take` for each match of the query, by a nested-loop join, until it returns false.
  ///
  /// - Returns: False if `take` stopped the search.
  @discardableResult
  private func forEachMatch(
    _ query: QueryPlan, _ step: Int, _ bindings: VariableBindings,
    _ take: (VariableBindings) -> Bool
  ) -> Bool {
    guard step < query.steps.count else { return take(bindings) }
    switch query.steps[step] {
    case .compare(let left, let relation, let right):
      guard relation.holds(evaluate(left, bindings), evaluate(right, bindings)) else { return true }
      return forEachMatch(query, step + 1, bindings, take)
    case .each(let enumeration):
      var bindings = bindings
      return enumeration.values.allSatisfy { value in
        bindings.bindVariable(enumeration.variable, value)
        return forEachMatch(query, step + 1, bindings, take)
      }
    case .absent(let lookup):
      let isThere =
        lookup.open.isEmpty
        ? containsTuple(lookup, bindings)
        : projections[lookup.pattern.projectionID].table.firstMatchingRow(
          lookup.index, indexKey(lookup, bindings)) >= 0
      return isThere ? true : forEachMatch(query, step + 1, bindings, take)
    case .find(let lookup):
      if lookup.open.isEmpty {
        return containsTuple(lookup, bindings)
          ? forEachMatch(query, step + 1, bindings, take) : true
      }
      let number = lookup.pattern.projectionID
      let key = indexKey(lookup, bindings)
      var row = projections[number].table.firstMatchingRow(lookup.index, key)
      while row >= 0 {
        var found = bindings
        let tuple = projections[number].table.valuesOfRow(row)
        let fits = lookup.open.allSatisfy {
          found.unify(lookup.pattern.arguments[$0], with: tuple[$0])
        }
        if fits, !forEachMatch(query, step + 1, found, take) { return false }
        row = projections[number].table.nextMatchingRow(lookup.index, key, after: row)
      }
      return true
    }
  }
}
