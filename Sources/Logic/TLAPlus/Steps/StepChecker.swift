import NocturneDiagnostics

/// A state of a specification. It is valid only for that ``Specification`` and its copies.
package struct SpecState: Hashable, Sendable {
  /// One interned value per variable. Equal states have equal words, but the words can differ
  /// between processes.
  package var words: [UInt32]
}

/// A change to a variable, or to the part of it at a path, as in `EXCEPT ![a][b]`.
public enum SpecUpdate: Sendable {
  case assign(String, at: [TLAValue] = [], TLAValue)
  /// Adds an element to a set.
  case insert(String, at: [TLAValue] = [], TLAValue)
  /// Removes an element from a set.
  case remove(String, at: [TLAValue] = [], TLAValue)
  /// Appends an element to a sequence.
  case append(String, at: [TLAValue] = [], TLAValue)
}

/// The reason why a specification does not allow a step or an initial state.
package struct StepMismatch: Sendable {
  /// The action that came closest, with its arguments, such as `Commit(2)`.
  package var nearest: String
  /// The text of that action's first false conjunct, on one line.
  package var conjunct: String
  /// The conjunct's place, with the source line and a caret.
  package var place: Diagnostic
  /// The variables and bound names that the conjunct reads. A primed variable ends in `'`.
  package var values: [(name: String, value: String)]
  /// The parts of the state that the step changed, such as `view[2]`.
  package var changes: [(name: String, before: String, after: String)]
}

/// The result of checking one step.
package enum StepMatch: Sendable {
  case stutter
  /// A step of the action with this index in ``Specification/actions``.
  case action(Int)
  case mismatch(StepMismatch)
}

/// The action and the witnesses that a mapping gives for a step. Hints never allow more steps.
struct StepHints {
  var action: String?
  var witnesses: [(name: String, value: Value)] = []

  /// Whether an `action` node is the named action, or a part of it.
  func allows(_ detail: NodeDetail) -> Bool {
    action == nil || detail.uses.contains { $0.name == action }
  }

  func witness(for name: String) -> Value? { witnesses.first { $0.name == name }?.value }
}

/// Checks given states and steps against a specification. One thread may use it at a time.
///
/// Every method throws if an expression that decides its result has no value.
package final class StepChecker {
  package let specification: Specification
  private let evaluator: Evaluator
  private let variables: [String]
  /// For each action name that a hint has used, the next-state relation restricted to that action.
  private var relations: [(action: String?, relation: Relation?)] = []

  /// The structure of the next-state relation, as far as hints can affect it.
  private indirect enum Relation {
    case formula(Node)
    case action(Int, Relation)
    case and([Relation])
    case or([Relation])
    case exists(Node, name: String, Relation)
    case conditional(Node, then: Relation?, else: Relation?)
  }

  package init(_ specification: Specification) {
    self.specification = specification
    variables = specification.variables
    evaluator = Evaluator(specification.program)
  }

  /// The place of errors that belong to no expression.
  private var moduleSpan: SourceSpan {
    specification.program.variables.first?.span ?? SourceSpan(file: 0, range: 0..<0)
  }

  /// Makes a state from a value for each variable.
  package func makeState(_ values: [(name: String, value: TLAValue)]) throws(SpecError) -> SpecState
  {
    var state = SpecState(words: variables.map { _ in Value.unset.word })
    for (name, value) in values { try apply(.assign(name, value), to: &state) }
    guard let missing = state.words.firstIndex(of: Value.unset.word) else { return state }
    let message = "the mapping gives no value to this variable"
    let program = specification.program
    throw SpecError([program.diagnostic(message, at: program.variables[missing].span, .evaluation)])
  }

  /// Changes a state. Assigning to a new key extends a function.
  package func apply(_ update: SpecUpdate, to state: inout SpecState) throws(SpecError) {
    try evaluator.run(at: moduleSpan) { () throws(Failed) in
      switch update {
      case .assign(let name, let path, let value), .insert(let name, let path, let value),
        .remove(let name, let path, let value), .append(let name, let path, let value):
        guard let index = variables.firstIndex(of: name) else {
          throw evaluator.fail("the mapping changes '\(name)', which is not a variable")
        }
        let old = Value(word: state.words[index])
        state.words[index] = try apply(update, try evaluator.make(value), to: old, at: path[...])
          .word
      }
    }
  }

  private func apply(
    _ update: SpecUpdate, _ value: Value, to old: Value, at path: ArraySlice<TLAValue>
  ) throws(Failed) -> Value {
    guard let first = path.first else {
      switch update {
      case .assign: return value
      case .insert: return try evaluator.union(old, try evaluator.singleton(value))
      case .remove: return try evaluator.filter(old) { $0 != value }
      case .append: return try evaluator.append(value, to: old)
      }
    }
    let key = try evaluator.make(first)
    if case .assign = update, path.count == 1,
      try evaluator.position(of: key, inDomainOf: old) == nil
    {
      return try evaluator.merge(old, try evaluator.mapping(key, to: value))
    }
    let part = try apply(update, value, to: try evaluator.apply(old, to: key), at: path.dropFirst())
    return try evaluator.replacing(
      try evaluator.position(of: key, inDomainOf: old) ?? 0, in: old, with: part)
  }

  /// Returns the first `ASSUME` that is false, as an error; nil if all are true.
  ///
  /// - Parameter constants: The values that the specification was given, for the hint.
  package func checkAssumptions(constants: [(name: String, value: TLAValue)]) throws(SpecError)
    -> Diagnostic?
  {
    try evaluator.run(at: moduleSpan) { () throws(Failed) -> Diagnostic? in
      let program = specification.program
      for assumption in specification.assumptions where !(try evaluator.test(assumption)) {
        let span = program[evaluator.blame(assumption.node)?.node ?? assumption.node].span
        let words = program.text(at: span).split { !$0.isLetter && !$0.isNumber && $0 != "_" }
        var values: [String] = []
        for (name, value) in constants where words.contains(name[...]) {
          values.append("\(name) = \(evaluator.text(try evaluator.make(value), limit: 80))")
        }
        return program.diagnostic(
          "this assumption is false for the scenario", at: span, .falseFormula,
          hint: (values.isEmpty ? "" : "it gives \(values.joined(separator: ", ")); ")
            + "change the scenario, or the ASSUME")
      }
      return nil
    }
  }

  /// Returns nil if the state satisfies the initial predicate.
  package func checkInitial(_ state: SpecState) throws(SpecError) -> StepMismatch? {
    try evaluator.run(at: moduleSpan) { () throws(Failed) in
      let initial = try behaviour().initial
      evaluator.load(state.words.span)
      return try evaluator.test(initial) ? nil : mismatch(initial, StepHints(), named: "Init")
    }
  }

  /// Checks a step against the next-state relation.
  ///
  /// The order of the disjuncts does not matter. If none is true, the nearest one gives the
  /// mismatch, or the error if it cannot be evaluated.
  ///
  /// - Parameters:
  ///   - state: The state before the step.
  ///   - next: The state after the step.
  ///   - action: If set, only the actions of this name may match.
  ///   - witnesses: Values for the names that `\E` binds in the actions. Such a quantifier is not
  ///     enumerated, so its set may be large or infinite. The value must be in the set.
  package func checkStep(
    from state: SpecState, to next: SpecState, action: String? = nil,
    witnesses: [(name: String, value: TLAValue)] = []
  ) throws(SpecError) -> StepMatch {
    if state == next { return .stutter }
    return try evaluator.run(at: moduleSpan) { () throws(Failed) in
      var hints = StepHints(action: action)
      for (name, value) in witnesses { hints.witnesses.append((name, try evaluator.make(value))) }
      evaluator.load(state.words.span)
      evaluator.load(next.words.span, primed: true)
      var matched = 0
      if holds(try relation(for: hints), hints, &matched) { return .action(matched) }
      var mismatch = try mismatch(try behaviour().next, hints, named: action ?? "Next")
      mismatch.changes = evaluator.changes(from: state.words, to: next.words)
      return .mismatch(mismatch)
    }
  }

  /// Returns the first invariant of the configuration that is false in a state; nil if all hold.
  package func checkInvariants(_ state: SpecState) throws(SpecError) -> StepMismatch? {
    try evaluator.run(at: moduleSpan) { () throws(Failed) -> StepMismatch? in
      evaluator.load(state.words.span)
      for property in specification.properties {
        for invariant in property.invariants where !(try evaluator.test(invariant)) {
          var mismatch = try mismatch(invariant.node, StepHints(), named: property.name)
          mismatch.nearest = property.name
          return mismatch
        }
      }
      return nil
    }
  }

  /// Returns a hash of each variable's content. Unlike the words, it is equal in all processes.
  package func hashes(of state: SpecState) -> [UInt64] {
    state.words.map { evaluator.heap.hash(Value(word: $0)) }
  }

  private func behaviour() throws(Failed) -> (initial: Node, next: Node) {
    if let behaviour = specification.behaviour { return behaviour }
    throw evaluator.fail("the configuration names no specification", .configuration)
  }

  private func mismatch(_ node: Node, _ hints: StepHints, named name: String) throws(Failed)
    -> StepMismatch
  {
    let blame = evaluator.blame(node, hints)
    if let failure = blame?.failure {
      evaluator.failure = failure
      throw Failed()
    }
    // Witnesses do not reach into a CASE, so a formula that is true with them can still fail.
    if blame == nil { _ = try evaluator.test(node) }
    let program = specification.program
    let span = program[blame?.node ?? node].span
    return StepMismatch(
      nearest: blame?.action ?? name,
      conjunct: (blame?.boundName.map { "\($0) \\in " } ?? "") + program.text(at: span),
      place: program.diagnostic("this conjunct is false", at: span, .falseFormula, .note),
      values: blame.map(evaluator.values) ?? [], changes: [])
  }

  // MARK: Matching

  private func relation(for hints: StepHints) throws(Failed) -> Relation {
    let known = relations.first { $0.action == hints.action }
    let relation = known != nil ? known?.relation : try prune(try behaviour().next, hints)
    if known == nil { relations.append((hints.action, relation)) }
    if let relation { return relation }
    throw evaluator.fail(
      "the mapping names '\(hints.action ?? "")', which is not an action",
      hint: DidYouMean.hint(for: hints.action ?? "", among: specification.actions, kind: "actions"))
  }

  /// Returns nil if the hint excludes the formula.
  private func prune(_ formula: Node, _ hints: StepHints) throws(Failed) -> Relation? {
    let node = formula.uncached
    try evaluator.checkDepth()
    func parts(_ nodes: some Collection<Node>) throws(Failed) -> [Relation?] {
      try nodes.map { node throws(Failed) in try prune(node, hints) }
    }
    switch node.operation {
    case .action:
      guard hints.allows(specification.program[node]) else { return nil }
      return try prune(node[0], hints).map { .action(node.index, $0) }
    case _ where node.level < .action: return .formula(formula)
    case .and:
      let kept = try parts(node.operands).compactMap { $0 }
      return kept.count < node.operands.count ? nil : .and(kept)
    case .or:
      let kept = try parts(node.operands).compactMap { $0 }
      return kept.isEmpty ? nil : .or(kept)
    case .exists:
      let name = specification.program.registerNames[node.index]
      return try prune(node[1], hints).map { .exists(node, name: name, $0) }
    case .conditional:
      let branches = try parts(node.operands[1...])
      if branches.allSatisfy({ $0 == nil }) { return nil }
      return .conditional(node[0], then: branches[0], else: branches[1])
    default: return .formula(formula)
    }
  }

  /// Whether the relation is surely true. A part without a value leaves that to the others.
  private func holds(_ relation: Relation, _ hints: StepHints, _ action: inout Int) -> Bool {
    func test(_ node: Node) -> Bool? {
      evaluator.attempt { () throws(Failed) in try evaluator.test(node) }
    }
    switch relation {
    case .formula(let node): return test(node) == true
    case .action(let index, let body):
      action = index
      return holds(body, hints, &action)
    case .and(let parts): return parts.allSatisfy { holds($0, hints, &action) }
    case .or(let parts): return parts.contains { holds($0, hints, &action) }
    case .conditional(let condition, let then, let other):
      guard let isTrue = test(condition), let branch = isTrue ? then : other else { return false }
      return holds(branch, hints, &action)
    case .exists(let node, let name, let body):
      func holdsFor(_ element: Value) -> Bool {
        (try? evaluator.binding(node.index, to: element) { holds(body, hints, &action) }) == true
      }
      if let witness = hints.witness(for: name) {
        return evaluator.attempt { () throws(Failed) in try evaluator.contains(node[0], witness) }
          == true && holdsFor(witness)
      }
      // If the set cannot be listed, the body may still be true without reading the name.
      return evaluator.attempt { () throws(Failed) in try evaluator.enumerate(node[0]) }?
        .contains(where: holdsFor) ?? (holdsFor(.unset) && evaluator.isKnownNotEmpty(node[0]))
    }
  }
}
