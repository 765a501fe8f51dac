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
    /// If set, no conjunct is false, but `node` has no value. So the formula may be true.
    var failure: Failure?

    /// A formula whose effect has no value is further than a false guard, but nearer than a wrong
    /// effect.
    fileprivate var rank: Int { failure == nil ? 2 * distance : distance < 4 ? 0 : 7 }
  }

  /// Returns nil if the formula is true. Among disjuncts, it blames the one nearest to true.
  ///
  /// It evaluates all conjuncts, and blames one without a value only if none is false.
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
    case .or where isAction:
      let parts: [Blame?] = node.operands.map { blame($0, hints) }
      // Among equally near disjuncts, their order in the module must not decide.
      return Self.nearest(parts.sorted { sortKey(of: $0) < sortKey(of: $1) })
    case .forAll where !program.registerNames[node.index].isEmpty:
      guard let elements = try? enumerate(node[0]) else { break }
      return elements.lazy.compactMap(blameBody).first
    case .exists where isAction:
      if let witness = hints.witness(for: program.registerNames[node.index]) {
        return Self.all([blame(witness, outside: node), blameBody(witness)])
      }
      guard let elements = attempt({ () throws(Failed) in try enumerate(node[0]) }) else {
        return blame(unlisted: node, hints)
      }
      if !elements.isEmpty { return Self.nearest(elements.map(blameBody)) }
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
    return leaf(node, distance: !isAction ? 1 : node.operation == .exists ? 12 : 4) {
      () throws(Failed) in try test(node)
    }
  }

  /// Blames an `\E` whose set has just failed to be listed. Its name stays without a value.
  private func blame(unlisted quantifier: Node, _ hints: StepHints) -> Blame? {
    let reason: Failure = failure
    let found: Blame? = try? binding(quantifier.index, to: .unset) { blame(quantifier[1], hints) }
    guard var found else {
      return isKnownNotEmpty(quantifier[0])
        ? nil : Blame(distance: 1, node: quantifier[0], registers: [], failure: reason)
    }
    if found.failure != nil, found.registers.contains(where: { $0.index == quantifier.index }) {
      found.failure = reason
    }
    return found
  }

  private func sortKey(of blame: Blame?) -> (String, String) {
    (blame?.action ?? "", blame.map { program.text(at: program[$0.node].span) } ?? "")
  }

  /// Returns nil if a witness is in the set of its quantifier.
  private func blame(_ witness: Value, outside quantifier: Node) -> Blame? {
    let set: Node = quantifier[0]
    guard var blame = leaf(set, distance: 1, { () throws(Failed) in try contains(set, witness) })
    else { return nil }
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

  private func leaf(_ node: Node, distance: Int, _ isTrue: () throws(Failed) -> Bool) -> Blame? {
    let result: Bool? = attempt(isTrue)
    if result == true { return nil }
    let values = program[node].reads.map { (Int($0), registers[Int($0)]) }
    return Blame(
      distance: distance, node: node, registers: values, failure: result == nil ? failure : nil)
  }

  private static func all(_ parts: [Blame?]) -> Blame? {
    let failed = parts.compactMap { $0 }
    guard var first = failed.first(where: { $0.failure == nil }) ?? failed.first else { return nil }
    first.distance = failed.reduce(0) { min($0 + $1.distance, 1 << 30) }
    first.action = failed.lazy.compactMap(\.action).first
    return first
  }

  private static func nearest(_ parts: [Blame?]) -> Blame? {
    parts.contains { $0 == nil } ? nil : parts.compactMap { $0 }.min { $0.rank < $1.rank }
  }

  /// Returns nil if the evaluation fails. The evaluator can then go on with another formula.
  func attempt<Result>(_ body: () throws(Failed) -> Result) -> Result? {
    let mark: Int = scratch.count
    do { return try body() } catch {
      scratch.count = mark
      incomparable.0 = .unset
      return nil
    }
  }

  /// Whether a set, which may be infinite, surely has an element.
  func isKnownNotEmpty(_ set: Node) -> Bool {
    let node: Node = set.uncached
    switch node.operation {
    case .naturals, .integers, .strings, .anything, .sequences, .powerSet: return true
    case .functionSet: return isKnownNotEmpty(node[1])
    case .recordSet: return node.operands.allSatisfy(isKnownNotEmpty)
    case .union: return node.operands.contains(where: isKnownNotEmpty)
    case .range:
      return attempt { () throws(Failed) in try integer(node[0]) <= integer(node[1]) } ?? false
    default:
      // Small numbers decide it for a set such as `Nat \ {0}`.
      return attempt { () throws(Failed) in try enumerate(set).count > 0 }
        ?? (0...64).contains { number in
          attempt { () throws(Failed) in try contains(set, Value(small: number)) } == true
        }
    }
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
