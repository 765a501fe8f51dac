import Determinism

// Evaluation of atoms. Tables are accessed in place, because a copy costs reference counting.
extension FactBase {
  func holds(_ atom: AtomPlan, _ bindings: Bindings, _ sequences: [SequenceTable]) -> Bool {
    switch atom {
    case .member(let lookup): return isMember(lookup, bindings)
    case .compare(let left, let relation, let right):
      return relation.holds(value(left, bindings), value(right, bindings))
    case .exists(let query): return isAnswered(query, bindings)
    case .increasing(let number): return sequences[number].isKept(bindings)
    }
  }

  /// Whether garbage collection may have changed the atom's value.
  func isUnsure(_ atom: AtomPlan, _ bindings: Bindings) -> Bool {
    switch atom {
    case .member, .increasing: return false
    case .exists(let query): return !isAnswered(query, bindings) && hasLost(query, bindings)
    case .compare(let left, let relation, let right):
      // The number of collected rows is unknown. The result is certain if both extremes agree.
      guard let less = lost(left, bindings), let more = lost(right, bindings) else { return true }
      if less == 0, more == 0 { return false }
      let (low, high) = (value(left, bindings), value(right, bindings))
      let least = relation.holds(low, high)
      return relation.holds(low + less, high + more) != least
        || relation.holds(low + less, high) != least || relation.holds(low, high + more) != least
    }
  }

  /// A bound on how much garbage-collected rows could add to the term; nil for `min` and `max`.
  private func lost(_ term: TermPlan, _ bindings: Bindings) -> Int128? {
    var sum: Int128 = 0
    for (factor, part) in term.parts {
      guard case .aggregate(let aggregate, _, let query) = part, hasLost(query, bindings) else {
        continue
      }
      if aggregate != .count { return nil }
      sum += Int128(factor) * Int128(UInt32.max)
    }
    return sum
  }

  /// Whether garbage collection may have removed a row that matches the query.
  private func hasLost(_ query: QueryPlan, _ bindings: Bindings) -> Bool {
    var isFirst = true
    for case .find(let lookup) in query.steps {
      let number = lookup.pattern.view
      if isFirst, views[number].table.isGone(lookup.index, key(lookup, bindings)) { return true }
      if !isFirst, views[number].table.hasForgotten { return true }
      isFirst = false
    }
    return false
  }

  private func isAnswered(_ query: QueryPlan, _ bindings: Bindings) -> Bool {
    var isFound = false
    answer(query, 0, bindings) { _ in
      isFound = true
      return false
    }
    return isFound
  }

  /// Whether the tuple is present or was garbage-collected. Collected facts remain true.
  private func isMember(_ lookup: Lookup, _ bindings: Bindings) -> Bool {
    let (number, key) = (lookup.pattern.view, key(lookup, bindings))
    if views[number].isCompact { return views[number].members.contains(key.hash) }
    return views[number].table.first(lookup.index, key) >= 0
      || views[number].table.isGone(lookup.index, key)
  }

  /// The index key for a lookup: the values of its bound columns.
  func key(_ lookup: Lookup, _ bindings: Bindings) -> FactValues {
    var key = FactValues(count: lookup.key.count)
    for number in lookup.key.indices {
      key[number] = bindings.value(lookup.pattern.arguments[lookup.key[number]])
    }
    return key
  }

  /// Evaluates a term. An unset parameter counts as 0.
  private func value(_ term: TermPlan, _ bindings: Bindings) -> Int128 {
    var sum = Int128(term.constant)
    for place in term.parts.indices {
      let value: Int128
      switch term.parts[place].part {
      case .variable(let variable): value = Int128(bindings[variable])
      case .parameter(let parameter): value = Int128(parameters[parameter] ?? 0)
      case .aggregate(.count, _, let query): value = Int128(count(query, bindings))
      case .aggregate(let end, let variable, let query):
        value = Int128(extreme(end, of: variable, query, bindings))
      }
      sum += Int128(term.parts[place].factor) * value
    }
    return sum
  }

  private func count(_ query: QueryPlan, _ bindings: Bindings) -> Int {
    var count = 0
    answer(query, 0, bindings) { _ in
      count += 1
      return true
    }
    // A tombstone represents at least one garbage-collected row.
    if case .find(let lookup)? = query.steps.first,
      views[lookup.pattern.view].table.isGone(lookup.index, key(lookup, bindings))
    {
      count += 1
    }
    return count
  }

  private func extreme(
    _ end: Aggregate, of variable: Int, _ query: QueryPlan, _ bindings: Bindings
  ) -> UInt64 {
    var extreme: UInt64?
    answer(query, 0, bindings) { found in
      let value = found[variable]
      guard let known = extreme else {
        extreme = value
        return true
      }
      extreme = end == .max ? max(known, value) : min(known, value)
      return true
    }
    return extreme ?? 0
  }

  /// Calls `take` for each match of the query, by a nested-loop join, until it returns false.
  ///
  /// - Returns: False if `take` stopped the search.
  @discardableResult
  private func answer(
    _ query: QueryPlan, _ step: Int, _ bindings: Bindings, _ take: (Bindings) -> Bool
  ) -> Bool {
    guard step < query.steps.count else { return take(bindings) }
    switch query.steps[step] {
    case .compare(let left, let relation, let right):
      guard relation.holds(value(left, bindings), value(right, bindings)) else { return true }
      return answer(query, step + 1, bindings, take)
    case .absent(let lookup):
      let isThere =
        lookup.open.isEmpty
        ? isMember(lookup, bindings)
        : views[lookup.pattern.view].table.first(lookup.index, key(lookup, bindings)) >= 0
      return isThere ? true : answer(query, step + 1, bindings, take)
    case .find(let lookup):
      if lookup.open.isEmpty {
        return isMember(lookup, bindings) ? answer(query, step + 1, bindings, take) : true
      }
      let (number, key) = (lookup.pattern.view, key(lookup, bindings))
      var row = views[number].table.first(lookup.index, key)
      while row >= 0 {
        var found = bindings
        let tuple = views[number].table.row(row)
        let fits = lookup.open.allSatisfy {
          found.unify(lookup.pattern.arguments[$0], with: tuple[$0])
        }
        if fits, !answer(query, step + 1, found, take) { return false }
        row = views[number].table.next(lookup.index, key, after: row)
      }
      return true
    }
  }
}
