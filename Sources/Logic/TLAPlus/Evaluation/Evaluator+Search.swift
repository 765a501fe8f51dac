/// The state of a search for the values of variables that satisfy a formula.
struct SolutionSearch {
  /// The first register to assign: the first variable for `Init`, else the first primed variable.
  var first = 0
  /// Formulas below this level assign nothing.
  var level = Level.action
  var unassigned = 0
  /// Whether one solution suffices, and may leave variables without a value, as for `ENABLED`.
  var stopsAtFirst = false
  /// The number of ways in which the formulas so far are true. TLC emits a successor for each.
  var weight = 1
  var solutionCount = 0
  /// The `action` node above the current formula.
  var action: Node?
  var actionLabel = 0
  var recursionDepth = 0
}

/// The formulas that remain to be satisfied after the current one. The items are on the call stack.
@safe
private struct Continuation {
  enum Kind {
    /// The operands of `node` from `position` on.
    case conjuncts
    /// The body of the quantifier `node`, for the elements of `value` from `position` on.
    case instances
    /// Sets the register `position` back to `value`, which it had before a recursive call.
    case restore
  }

  /// A reference to a continuation; empty if nothing remains.
  @safe struct Link {
    fileprivate var pointer: UnsafePointer<Continuation>?

    /// Safe: nil refers to nothing.
    static var end: Link { unsafe Link(pointer: nil) }
    /// Safe: a link is used only during the call of `withLink` that made it.
    var target: Continuation? { unsafe pointer?.pointee }
  }

  var kind: Kind
  var node: Node
  var position: Int
  var value = Value.unset
  var rest: Link

  @inline(__always)
  func withLink(_ body: (Link) throws(Failed) -> Bool) throws(Failed) -> Bool {
    // Safe: see `target`.
    try unsafe withUnsafePointer(to: self) { pointer throws(Failed) in
      try body(unsafe Link(pointer: pointer))
    }
  }
}

// The search follows TLC's rules, so it finds the same successors and counts them as TLC does. The
// `satisfy` functions return true to end the search, and false to look for more solutions.
//
// Source: Lamport, *Specifying Systems* (2002), §14.2.6.
extension Evaluator {
  /// Fills ``solutions`` with the initial states, or with the successors of the loaded state.
  func findSolutions(of node: Node, isInitial: Bool) throws(Failed) {
    search = SolutionSearch(
      first: isInitial ? 0 : variableCount, level: isInitial ? .state : .action,
      unassigned: variableCount)
    solutions.count = 0
    for index in search.first..<2 &* variableCount { registers[index] = .unset }
    _ = try satisfy(node, .end)
  }

  func isEnabled(_ node: Node) throws(Failed) -> Bool {
    let outer = search
    let mark = scratch.count
    scratch.push(contentsOf: registers.part(from: 0, count: 2 &* variableCount))
    defer {
      registers.copy(scratch.storage.part(from: mark, count: 2 &* variableCount))
      search = outer
      scratch.count = mark
    }
    for index in 0..<variableCount {
      if node.index == 1 { registers[index] = registers[variableCount &+ index] }
      registers[variableCount &+ index] = .unset
    }
    search = SolutionSearch(first: variableCount, unassigned: variableCount, stopsAtFirst: true)
    return try satisfy(node[0], .end)
  }

  @inline(never)
  private func satisfy(_ formula: Node, _ rest: Continuation.Link) throws(Failed) -> Bool {
    let node = formula.uncached
    do {
      if node.level < search.level || search.unassigned == 0 {
        let weight = search.weight
        defer { search.weight = weight }
        return try admits(formula) ? proceed(rest) : false
      }
      try checkDepth()
      switch node.operation {
      case .and: return try satisfyConjuncts(node, from: 0, rest)
      case .or:
        for part in node.operands where try satisfyDisjunct(part, rest) { return true }
        return false
      // `ENABLED` stops at its first witness, and the cached guards count all of them.
      case .select where search.stopsAtFirst: return try satisfy(node[1], rest)
      case .select: return try satisfySelected(node, rest)
      case .exists:
        for element in try enumerate(candidates(in: node[0]))
        where try satisfy(node[1], with: node.index, as: element, rest) { return true }
        return false
      case .forAll:
        let set = try evaluate(node[0])
        _ = try elements(ofSet: set)
        return try satisfyInstances(node, in: set, from: 0, rest)
      case .equal where isUnassigned(node[0]):
        if triesAllOutcomes(of: node[1]) {
          return try assignEach(of: node[1].uncached[1], to: node[0].index, rest)
        }
        return try assign(try evaluate(node[1]), to: node[0].index, rest)
      case .member where isUnassigned(node[0]):
        return try assignEach(of: candidates(in: node[1]), to: node[0].index, rest)
      case .unchanged: return try satisfyUnchanged(node, rest)
      case .conditional: return try satisfy(try test(node[0]) ? node[1] : node[2], rest)
      case .cases: return try satisfy(try arm(of: node), rest)
      case .implies: return try test(node[0]) ? satisfy(node[1], rest) : proceed(rest)
      case .action: return try satisfyAction(node, rest)
      case .applyBody: return try satisfy(node[1], with: node.index, as: try key(of: node), rest)
      case .call: return try satisfyCall(node, rest)
      default: return try test(formula) ? proceed(rest) : false
      }
    } catch { throw locate(error, at: node) }
  }

  @inline(__always)
  private func satisfySelected(_ node: Node, _ rest: Continuation.Link) throws(Failed) -> Bool {
    var bits: Int = try evaluate(node[0]).small
    while bits != 0 {
      if try satisfyDisjunct(node[1].uncached[bits.trailingZeroBitCount], rest) { return true }
      bits &= bits &- 1
    }
    return false
  }

  /// Most disjuncts are actions whose first conjunct is false. This gets there without a call.
  @inline(__always)
  private func satisfyDisjunct(_ node: Node, _ rest: Continuation.Link) throws(Failed) -> Bool {
    let isAction: Bool = node.operation == .action && node.level >= search.level
    return isAction ? try satisfyAction(node, rest) : try satisfy(node, rest)
  }

  @inline(__always)
  private func satisfyAction(_ node: Node, _ rest: Continuation.Link) throws(Failed) -> Bool {
    search.action = node
    if actionLabels != nil { labelAction(node) }
    let body: Node = node[0].uncached
    if body.operation != .and { return try satisfy(node[0], rest) }
    let hasGuard: Bool =
      !body.operands.isEmpty && body[0].level < search.level && !body[0].fields.forks
    if hasGuard, !(try testOperand(body[0])) { return false }
    do { return try satisfyConjuncts(body, from: hasGuard ? 1 : 0, rest) } catch {
      throw locate(error, at: body)
    }
  }

  /// Tests a formula that assigns nothing, and multiplies the weight by its forks.
  @inline(__always)
  private func admits(_ node: Node) throws(Failed) -> Bool {
    // Once every variable has a value, TLC no longer forks.
    if !node.fields.forks || search.unassigned == 0 || search.stopsAtFirst {
      return try testOperand(node)
    }
    search.weight = min(search.weight &* (try forks(of: node)), Self.maxForks)
    return search.weight > 0
  }

  @inline(__always)
  private func isUnassigned(_ node: Node) -> Bool {
    node.operation == .register && node.level == search.level && registers[node.index] == .unset
  }

  @inline(__always)
  private func assign(_ value: Value, to register: Int, _ rest: Continuation.Link) throws(Failed)
    -> Bool
  {
    let unassigned: Int = search.unassigned
    let mark: Int = scratch.count
    defer { undoAssignments(at: mark, until: unassigned) }
    assign(value, to: register)
    return try proceed(rest)
  }

  /// `ENABLED` must not choose the outcome that suits it, so there a draw is an ordinary value.
  @inline(__always)
  private func triesAllOutcomes(of node: Node) -> Bool {
    node.uncached.operation == .draw && !search.stopsAtFirst
  }

  /// The set whose elements a search tries for `\in` this node.
  @inline(__always)
  private func candidates(in node: Node) -> Node {
    triesAllOutcomes(of: node) ? node.uncached[2] : node
  }

  @inline(__always)
  private func assignEach(of set: Node, to register: Int, _ rest: Continuation.Link)
    throws(Failed) -> Bool
  {
    for element in try enumerate(set) where try assign(element, to: register, rest) { return true }
    return false
  }

  @inline(__always)
  private func proceed(_ link: Continuation.Link) throws(Failed) -> Bool {
    guard let next = link.target else { return search.stopsAtFirst ? true : try emit() }
    switch next.kind {
    case .conjuncts: return try satisfyConjuncts(next.node, from: next.position, next.rest)
    case .instances:
      return try satisfyInstances(next.node, in: next.value, from: next.position, next.rest)
    case .restore: return try restore(next)
    }
  }

  @inline(never)
  private func satisfyConjuncts(_ node: Node, from start: Int, _ rest: Continuation.Link)
    throws(Failed) -> Bool
  {
    let weight: Int = search.weight
    let unassigned: Int = search.unassigned
    let mark: Int = scratch.count
    defer {
      search.weight = weight
      undoAssignments(at: mark, until: unassigned)
    }
    // The place of an error in the solution itself, such as a variable without a value.
    var latest: Node?
    for index in start..<node.operands.count {
      let part = node[index]
      if part.level < search.level || search.unassigned == 0 {
        if try admits(part) { continue }
        return false
      }
      let inner: Node = part.uncached
      latest = inner
      do throws(Failed) {
        if inner.operation == .unchanged {
          if try assignUnchanged(inner) { continue }
          return false
        }
        if inner.operation == .equal, isUnassigned(inner[0]), !triesAllOutcomes(of: inner[1]) {
          assign(try evaluate(inner[1]), to: inner[0].index)
          continue
        }
      } catch { throw locate(error, at: inner) }
      if index &+ 1 == node.operands.count { return try satisfy(part, rest) }
      return try Continuation(kind: .conjuncts, node: node, position: index &+ 1, rest: rest)
        .withLink { link throws(Failed) in try satisfy(part, link) }
    }
    do { return try proceed(rest) } catch { throw latest.map { locate(error, at: $0) } ?? error }
  }

  @inline(never)
  private func satisfyInstances(
    _ node: Node, in set: Value, from start: Int, _ rest: Continuation.Link
  ) throws(Failed) -> Bool {
    let elements = heap.items(set)
    let weight = search.weight
    defer { search.weight = weight }
    for index in start..<elements.count {
      if search.unassigned == 0 {
        if try test(node[1], with: node.index, as: elements[index]) { continue }
        return false
      }
      return try Continuation(
        kind: .instances, node: node, position: index &+ 1, value: set, rest: rest
      ).withLink { link throws(Failed) in
        try satisfy(node[1], with: node.index, as: elements[index], link)
      }
    }
    return try proceed(rest)
  }

  @inline(never)
  private func satisfyUnchanged(_ node: Node, _ rest: Continuation.Link)
    throws(Failed) -> Bool
  {
    let unassigned: Int = search.unassigned
    let mark: Int = scratch.count
    defer { undoAssignments(at: mark, until: unassigned) }
    return try assignUnchanged(node) ? proceed(rest) : false
  }

  // MARK: Bound names

  @inline(__always)
  private func satisfy(
    _ body: Node, with register: Int, as value: Value, _ rest: Continuation.Link
  ) throws(Failed) -> Bool {
    let outer = registers[register]
    return try binding(register, to: value) { () throws(Failed) in
      // In a recursion, `rest` may belong to an outer call that uses the same register.
      if search.recursionDepth == 0 { return try satisfy(body, rest) }
      return try Continuation(
        kind: .restore, node: body, position: register, value: outer, rest: rest
      )
      .withLink { link throws(Failed) in try satisfy(body, link) }
    }
  }

  @inline(never)
  private func restore(_ item: Continuation) throws(Failed) -> Bool {
    try checkDepth()
    return try binding(item.position, to: item.value) { () throws(Failed) in try proceed(item.rest)
    }
  }

  @inline(never)
  private func satisfyCall(_ node: Node, _ rest: Continuation.Link) throws(Failed) -> Bool {
    let mark = scratch.count
    let first = recursiveOperators[node.index].parameters
    search.recursionDepth += 1
    defer { search.recursionDepth -= 1 }
    return try call(node) { body throws(Failed) in
      // `call` has left the caller's parameters on the scratch stack.
      func restoring(_ index: Int, _ rest: Continuation.Link) throws(Failed) -> Bool {
        if index == node.operands.count { return try satisfy(body, rest) }
        let outer = scratch.storage[mark + index]
        return try Continuation(
          kind: .restore, node: node, position: first + index, value: outer, rest: rest
        ).withLink { link throws(Failed) in try restoring(index + 1, link) }
      }
      return try restoring(0, rest)
    }
  }

  // MARK: Solutions

  @inline(never)
  private func emit() throws(Failed) -> Bool {
    if search.unassigned > 0 { throw failForUnassigned() }
    search.solutionCount &+= search.weight
    try checkSize(search.solutionCount)
    solutions.push(contentsOf: registers.part(from: search.first, count: variableCount))
    solutions.push(Value(word: UInt32(search.action?.index ?? 0)))
    solutions.push(Value(word: UInt32(search.weight)))
    solutions.push(Value(word: UInt32(search.actionLabel)))
    return false
  }

  @inline(never)
  private func failForUnassigned() -> Failed {
    let missing = (search.first..<search.first + variableCount).filter { registers[$0] == .unset }
    let names = missing.map { program.registerNames[$0] }.joined(separator: ", ")
    let isInitial = search.level == .state
    if !isInitial {
      incompleteSuccessor = registers[search.first...].prefix(variableCount).map(\.word)
    }
    let error = fail(
      "\(isInitial ? "the initial predicate" : "this action") gives no value to \(names)",
      hint: isInitial ? nil : "list the variables that keep their value in UNCHANGED")
    failure.span = search.action.map { program[$0].span }
    return error
  }

  @inline(never)
  private func labelAction(_ node: Node) {
    let label = describeAction(node)
    search.actionLabel = actionLabels?.count ?? 0
    actionLabels?.append(label)
  }

  /// The name of an `action` node with the values of its arguments, such as `Commit(2)`.
  func describeAction(_ node: Node) -> String {
    let use = program[node].uses[0]
    let mark = scratch.count
    defer { scratch.count = mark }
    let arguments = use.arguments.map { $0.flatMap { try? evaluate($0) }.map(shortText) ?? "_" }
    return arguments.isEmpty ? use.name : "\(use.name)(\(arguments.joined(separator: ", ")))"
  }
}
