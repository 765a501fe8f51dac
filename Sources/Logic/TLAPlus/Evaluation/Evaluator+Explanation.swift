import NocturneDiagnostics

extension Evaluator {
  /// The reason why a formula is false.
  struct Blame {
    /// How far the formula is from true. A wrong effect weighs more than a false guard.
    var distance: Int
    var action: String?
    /// The first false conjunct.
    var node: Node
    /// The registers that it reads, with their values.
    var registers: [(index: Int, value: Value)]
    /// If set, `node` is a set that lacks the witness for this name.
    var boundName: String?
  }

  /// Returns nil if the formula is true. Among disjuncts, it blames the one nearest to true.
  ///
  /// It also evaluates the conjuncts after a false guard. If one has no value, it counts as false.
  ///
  /// - Parameter hints: Restricts the actions and quantifiers.
  func blame(_ formula: Node, _ hints: StepHints = StepHints()) -> Blame? {
    let node = formula.uncached
    let mark = scratch.count
    let wasExplaining = isExplaining
    isExplaining = true
    defer {
      scratch.count = mark
      isExplaining = wasExplaining
    }
    let isAction = node.level == .action
    func blameBody(_ element: Value) -> Blame? {
      try? binding(node.index, to: element) { () throws(Failed) in blame(node[1], hints) }
    }
    switch node.operation {
    case _ where (try? checkDepth()) == nil: break
    case _ where isExcluded(node, by: hints):
      return Blame(distance: 1 << 20, node: node, registers: [])
    case .action:
      var found = blame(node[0], hints)
      found?.action = describeAction(node)
      return found
    case .and: return Self.all(node.operands.map { blame($0, hints) })
    case .or where isAction: return Self.nearest(node.operands.map { blame($0, hints) })
    case .forAll where !program.registerNames[node.index].isEmpty:
      guard let elements = try? enumerate(node[0]) else { break }
      return elements.lazy.compactMap(blameBody).first
    case .exists where isAction:
      if let witness = hints.witness(for: program.registerNames[node.index]) {
        return Self.all([blame(witness, outside: node), blameBody(witness)])
      }
      guard let elements = try? enumerate(node[0]), !elements.isEmpty else { break }
      return Self.nearest(elements.map(blameBody))
    case .conditional, .implies:
      guard let isTrue = try? test(node[0]) else { break }
      return isTrue
        ? blame(node[1], hints) : node.operation == .implies ? nil : blame(node[2], hints)
    case .cases: if let arm = try? arm(of: node) { return blame(arm, hints) }
    case .unchanged:
      let changed = node.operands.map(\.index).filter {
        registers[$0] != registers[variableCount + $0]
      }
      if changed.isEmpty { return nil }
      let values = changed.flatMap { [$0, variableCount + $0] }.map { ($0, registers[$0]) }
      return Blame(distance: 4 * changed.count, node: node, registers: values)
    default: break
    }
    if (try? test(node)) == true { return nil }
    return leaf(node, distance: !isAction ? 1 : node.operation == .exists ? 12 : 4)
  }

  /// Returns nil if a witness is in the set of its quantifier.
  private func blame(_ witness: Value, outside quantifier: Node) -> Blame? {
    if (try? contains(quantifier[0], witness)) == true { return nil }
    var blame = leaf(quantifier[0], distance: 1)
    blame.registers.append((quantifier.index, witness))
    blame.boundName = program.registerNames[quantifier.index]
    var body = quantifier[1].uncached
    while body.operation == .exists { body = body[1].uncached }
    if body.operation == .action {
      blame.action = try? binding(quantifier.index, to: witness) { describeAction(body) }
    }
    return blame
  }

  /// Whether the formula has only actions that the hints do not allow.
  private func isExcluded(_ formula: Node, by hints: StepHints) -> Bool {
    let node = formula.uncached
    return switch node.operation {
    case .action: !hints.allows(program[node])
    case .exists: isExcluded(node[1], by: hints)
    case .or: node.operands.allSatisfy { isExcluded($0, by: hints) }
    default: false
    }
  }

  private func leaf(_ node: Node, distance: Int) -> Blame {
    let values = program[node].reads.map { (Int($0), registers[Int($0)]) }
    return Blame(distance: distance, node: node, registers: values)
  }

  private static func all(_ parts: [Blame?]) -> Blame? {
    let failed = parts.compactMap { $0 }
    guard var first = failed.first else { return nil }
    first.distance = failed.reduce(0) { min($0 + $1.distance, 1 << 30) }
    first.action = failed.lazy.compactMap(\.action).first
    return first
  }

  private static func nearest(_ parts: [Blame?]) -> Blame? {
    parts.contains { $0 == nil } ? nil : parts.compactMap { $0 }.min { $0.distance < $1.distance }
  }

  /// The named registers of a false conjunct, with their values.
  func values(of blame: Blame) -> [(name: String, value: String)] {
    blame.registers.filter { !program.registerNames[$0.index].isEmpty }
      .map { (program.registerNames[$0.index], text($0.value, limit: 400)) }
  }

  /// The parts in which two states differ.
  func changes(from state: [UInt32], to next: [UInt32])
    -> [(name: String, before: String, after: String)]
  {
    begin()
    return program.variables.indices.flatMap {
      differences(program.variables[$0].text, Value(word: state[$0]), Value(word: next[$0]))
    }
  }
}
