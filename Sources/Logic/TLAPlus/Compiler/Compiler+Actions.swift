extension Compiler {
  /// Compiles `ENABLED`. In an instance, `ENABLED` quantifies over the instance's own primed
  /// variables, and not over the expressions that `WITH` substitutes for them.
  ///
  /// - Source: Lamport, *Specifying Systems* (2002), §17.8.
  func enabled(
    in scope: Scope?, isPrimed: Bool, at span: SourceSpan, _ action: () throws(SpecError) -> Node
  ) throws(SpecError) -> Node {
    func enabled() throws(SpecError) -> Node {
      cached(try make(.enabled, [try action()], at: span, index: isPrimed ? 1 : 0), minimumCost: 0)
    }
    enabledCount += 1
    let variables = try substitutedVariables(around: scope, at: span)
    if isHidingVariables ? variables.first?.hiddenIndex != nil : variables.isEmpty {
      return try enabled()
    }
    guard !isHidingVariables, variables.count <= program.variables.count else {
      return try unsupported("ENABLED, WF or SF under this instance's substitutions", at: span)
    }
    // The primed variables get a new meaning here, so earlier compiled forms cannot be reused.
    let outer = compiledSymbols.map { ($0, $0.symbol.nodes, $0.symbol.recursions) }
    func forget() {
      for (symbol, _) in compiledSymbols {
        symbol.nodes = [nil, nil]
        symbol.recursions = [nil, nil]
      }
      compiledSymbols = []
    }
    try spend(outer.count / 8, at: span)
    forget()
    isHidingVariables = true
    for (index, variable) in variables.enumerated() { variable.hiddenIndex = index }
    let node = try enabled()
    forget()
    isHidingVariables = false
    for variable in variables { variable.hiddenIndex = nil }
    for (entry, nodes, recursions) in outer {
      entry.symbol.nodes = nodes
      entry.symbol.recursions = recursions
      compiledSymbols.append(entry)
    }
    return node
  }

  /// The variables of the innermost instance whose substitution is not a one-to-one renaming of
  /// variables. Empty if there is no such instance.
  private func substitutedVariables(around scope: Scope?, at span: SourceSpan) throws(SpecError)
    -> [Symbol]
  {
    var instantiation = scope?.instantiation
    while let variables = instantiation?.variables {
      var targets: [Int32] = []
      for variable in variables {
        let node = try compile(variable, isPrimed: false, at: span)
        if node.operation == .register && node.level == .state { targets.append(Int32(node.index)) }
      }
      if Self.merged(targets).count < variables.count { return variables }
      instantiation = instantiation?.instance?.scope.instantiation
    }
    return []
  }

  /// Marks the actions of a next-state relation with `action` nodes, so that every path through
  /// its disjunctions passes exactly one.
  ///
  /// - Parameters:
  ///   - formula: The relation, or a part of it.
  ///   - outer: The definitions around the formula, innermost first. The first names the action.
  ///   - names: The actions so far.
  func markActions(in formula: Node, _ outer: [NodeDetail.Use], _ names: inout [String])
    throws(SpecError) -> Node
  {
    let node = formula.uncached
    let span = program[node].span
    try spend(at: span)
    var own = program[formula].uses
    if outer.isEmpty { own = own.isEmpty ? [.init(name: "Next", arguments: [])] : own.reversed() }
    var operands = Array(node.operands)
    var parts: [Int] = []
    switch node.operation {
    case _ where node.level < .action: break
    case .or: parts = Array(operands.indices)
    case .exists: parts = [1]
    case .conditional: parts = operands[1...].allSatisfy(isNamed) ? [1, 2] : []
    case .and:
      // An unnamed conjunction takes the name of its first effect: `up[n] /\ Receive(n)` is the
      // action `Receive`.
      let effect = operands.firstIndex { $0.level == .action && $0.operation != .unchanged }
      let isUnnamed = outer.isEmpty || own.isEmpty
      if let effect, isNamed(operands[effect]), isUnnamed || isChoice(operands[effect]) {
        parts = [effect]
      }
    default: break
    }
    for part in parts { operands[part] = try markActions(in: operands[part], own + outer, &names) }
    var fields = node.fields
    var detail = program[node]
    if !parts.isEmpty { return program.add(fields, operands, detail) }
    detail.uses = own + outer
    if !names.contains(detail.uses[0].name) { names.append(detail.uses[0].name) }
    fields.operation = .action
    fields.index = Int32(names.firstIndex(of: detail.uses[0].name) ?? 0)
    return program.add(fields, [formula], detail)
  }

  /// Whether a formula is a defined action, or a disjunction of defined actions.
  private func isNamed(_ formula: Node) -> Bool {
    !program[formula].uses.isEmpty || isChoice(formula)
  }

  private func isChoice(_ formula: Node) -> Bool {
    let node = formula.uncached
    return node.operation == .or && node.operands.allSatisfy(isNamed)
      || node.operation == .exists && isChoice(node[1])
  }
}
