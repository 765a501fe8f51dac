// The values of a formula's `forall` variables.
extension PropertyPlan {
  /// The bindings that matter now. A variable takes each value of its range, or else each value
  /// that the current facts name.
  func currentBindings(_ base: FactBase) -> [VariableBindings] {
    if property.hasFixedBindings {
      return completions(of: VariableBindings(), replacesRanged: true)
    }
    var all: [VariableBindings] = []
    for pattern in generators {
      let table = base.projections[pattern.projectionID].table
      table.forEachRow { row in
        var found = VariableBindings()
        guard unify(pattern, with: table.valuesOfRow(row), &found) else { return }
        all += completions(of: found, replacesRanged: true)
      }
    }
    return all
  }

  /// Extends a binding by each value of the variables that have a range.
  ///
  /// - Parameter replacesRanged: If false, such a variable keeps its value if it has one.
  func completions(of bindings: VariableBindings, replacesRanged: Bool) -> [VariableBindings] {
    guard replacesRanged || isInRange(bindings) else { return [] }
    var all = [bindings]
    for case (let variable, let domain?) in property.domains.enumerated()
    where replacesRanged || !bindings.isBound(variable) {
      all = all.flatMap { partial in
        domain.map { value in
          var whole = partial
          whole.bindVariable(variable, value)
          return whole
        }
      }
    }
    return all
  }

  /// Whether each bound variable is within its `in a..b` range.
  func isInRange(_ bindings: VariableBindings) -> Bool {
    property.domains.enumerated().allSatisfy {
      $1?.contains(bindings[$0]) != false || !bindings.isBound($0)
    }
  }

  /// Matches a tuple against a pattern, and binds only the `forall` variables.
  func unify(
    _ pattern: WildcardFreePattern, with tuple: FactValues, _ bindings: inout VariableBindings
  ) -> Bool {
    unify(pattern.arguments, with: tuple, &bindings)
  }

  func unify(
    _ arguments: [PatternArgument], with tuple: FactValues, _ bindings: inout VariableBindings
  ) -> Bool {
    for offset in arguments.indices {
      let argument = arguments[offset]
      if case .variable(let variable, _) = argument, variable >= property.quantifiedCount {
        continue
      }
      if !bindings.unify(argument, with: tuple[offset]) { return false }
    }
    return true
  }

  func makeBindings(_ values: FactValues) -> VariableBindings {
    var bindings = VariableBindings()
    for offset in 0..<property.quantifiedCount { bindings.bindVariable(offset, values[offset]) }
    return bindings
  }

  func valuesOfForallVariables(_ bindings: VariableBindings) -> FactValues {
    var values = FactValues(count: property.quantifiedCount)
    for offset in 0..<property.quantifiedCount { values[offset] = bindings[offset] }
    return values
  }
}
