extension Compiler {
  /// Joins neighbouring disjuncts whose guards read the same registers, such as `pc[2]`, in
  /// `select` nodes. One cached result then tells a search which of them to try.
  func groupByGuards(_ disjuncts: [Node], at span: SourceSpan) throws(SpecError) -> [Node] {
    var groups: [Node] = []
    var rest: ArraySlice<Node> = disjuncts[...]
    while let first = rest.first {
      let key: [Int32]? = guards(of: first).first.map { program[$0].reads }
      // A small integer has 30 bits for them.
      let group: [Node] = rest.prefix(30).prefix { disjunct in
        key != nil && guards(of: disjunct).first.map { program[$0].reads } == key
      }.map { $0 }
      groups.append(group.count < 2 ? first : try select(among: group, at: span))
      rest = rest.dropFirst(max(1, group.count))
    }
    return groups
  }

  private func select(among disjuncts: [Node], at span: SourceSpan) throws(SpecError) -> Node {
    let tests: [Node] = try disjuncts.map { disjunct throws(SpecError) in
      try make(.and, guards(of: disjunct), at: span)
    }
    let bits: Node = cached(try make(.guards, tests, at: span), minimumCost: 0)
    let choice: Node = copy(try make(.or, disjuncts, at: span)) { fields, _ in
      fields.level = .action
    }
    return copy(try make(.select, [bits, choice], at: span)) { fields, _ in fields.level = .action }
  }

  /// The first conjuncts of an action, as far as they are silent and read the same unprimed values.
  private func guards(of action: Node) -> [Node] {
    let body: Node = (action.operation == .action ? action[0] : action).uncached
    guard body.operation == .and, body.level == .action else { return [] }
    return Array(
      body.operands.prefix { part in
        part.level < .action && program[part].isSilent
          && program[part].reads == program[body[0]].reads
      })
  }
}
