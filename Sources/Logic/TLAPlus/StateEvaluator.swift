import NocturneDeterminism
import NocturneDiagnostics

/// Evaluates a specification on states, for a model checker. One thread may use it at a time.
///
/// A state has ``Specification/width`` words. Equal states have equal words in all evaluators of
/// one ``Specification``, but the words can differ between processes.
package final class StateEvaluator {
  private let specification: Specification
  private let evaluator: Evaluator
  private let permuter: Permuter?
  private let depthRegister: Int32?
  private let saltRegister: Int?
  /// The number of the random walk. It decides the samples of the initial states.
  package var walk: Int = 0
  /// The word of the solutions that decides the samples of their own steps.
  private var nextSalt: Value?
  private var stride: Int { evaluator.variableCount &+ 3 }
  /// The search word of the solutions; see ``Specification/hasSearchWord``.
  private var searchWord: UInt32?
  private let permit: GarbageCollector.Permit
  /// The number of nested calls that use temporary values.
  private var entries = 0

  package init(_ specification: Specification) {
    self.specification = specification
    evaluator = Evaluator(specification.program)
    permuter = specification.hasSymmetry ? Permuter() : nil
    depthRegister = specification.program.depthRegister
    saltRegister = specification.program.saltRegister
    permit = specification.collector.makePermit()
  }

  deinit { specification.collector.discard(permit) }

  /// Keeps the temporary values alive until `leave`. Around several tests, it saves their locks.
  @inline(__always)
  package func enter() {
    entries &+= 1
    guard entries == 1, specification.collector.enter(permit) else { return }
    evaluator.clearCaches()
    permuter?.clearCache()
  }

  @inline(__always)
  package func leave() {
    entries &-= 1
    if entries == 0 { permit.leave() }
  }

  @inline(__always)
  private func loadVariables(_ state: Span<UInt32>) {
    evaluator.begin()
    if !state.isEmpty { evaluator.load(state) }
    if let saltRegister {
      evaluator.registers[saltRegister] =
        state.isEmpty ? Self.salt(after: walk) : Value(word: state[evaluator.variableCount])
    }
    guard let register = depthRegister else { return }
    evaluator.registers[Int(register)] = Value(small: Self.level(of: state))
  }

  private static func salt(after number: Int) -> Value {
    var random = RandomStream(seed: 0, name: "salt", index: UInt64(number))
    return Value(small: Int(random.randomBelow(1 << 30)))
  }

  private static func level(of state: Span<UInt32>) -> Int {
    state.isEmpty ? 0 : Int(state[state.count - 1] >> 1)
  }

  // MARK: Successors

  /// Finds the successors of a state, or the initial states if `state` is empty.
  ///
  /// After an error, ``solutionCount`` counts the states that were found before it.
  package func findSolutions(from state: Span<UInt32>) throws(SpecError) {
    guard let (initial, next) = specification.behaviour else { return }
    // The labels need the bound names.
    let unrolled: Node? = evaluator.actionLabels == nil ? specification.unrolledNext : nil
    let node = state.isEmpty ? initial : unrolled ?? next
    enter()
    defer {
      pinSolutions()
      leave()
    }
    loadVariables(state)
    if specification.hasSearchWord { searchWord = UInt32(Self.level(of: state) + 1) << 1 }
    if let saltRegister {
      nextSalt = Self.salt(after: evaluator.registers[saltRegister].small)
      evaluator.hasSampled = false
    }
    if evaluator.incompleteSuccessor != nil { evaluator.incompleteSuccessor = nil }
    do { try evaluator.findSolutions(of: node, isInitial: state.isEmpty) } catch {
      throw failure(at: node)
    }
  }

  private func pinSolutions() {
    let store = evaluator.store
    for solution in 0..<solutionCount {
      for variable in 0..<evaluator.variableCount {
        store.pin(evaluator.solutions.storage[solution &* stride &+ variable])
      }
    }
    guard let incomplete = evaluator.incompleteSuccessor else { return }
    for word in incomplete { store.pin(Value(word: word)) }
  }

  /// Whether the solutions depend on a sample.
  package var hasSampled: Bool { evaluator.hasSampled }

  package var solutionCount: Int { evaluator.solutions.count / stride }

  /// The variables that have a value, if the last search failed because an action left one out.
  package var incompleteSuccessor: [(name: String, value: String)]? {
    evaluator.incompleteSuccessor.map { describe($0).filter { $0.value != "…" } }
  }

  /// Copies a solution into `state`.
  ///
  /// - Returns: Its action, and the number of times that TLC generates this solution.
  package func solution(_ index: Int, into state: inout [UInt32]) -> (action: Int, count: Int) {
    precondition(index < solutionCount, "solution \(index) of \(solutionCount)")
    let words = evaluator.solutions.storage.part(from: index &* stride, count: stride)
    for variable in 0..<evaluator.variableCount { state[variable] = words[variable].word }
    if let nextSalt { state[evaluator.variableCount] = nextSalt.word }
    if let searchWord { state[state.count &- 1] = searchWord }
    return (Int(words[stride &- 3].word), Int(words[stride &- 2].word))
  }

  /// The action that leads from one state to another, with its arguments, such as `Commit(2)`.
  package func describeStep(from state: [UInt32], to next: [UInt32]) -> String {
    evaluator.actionLabels = []
    defer { evaluator.actionLabels = nil }
    try? findSolutions(from: state.span)
    var found = next
    for index in 0..<solutionCount {
      let action = solution(index, into: &found).action
      let label = Int(evaluator.solutions.storage[(index + 1) * stride - 1].word)
      if found.prefix(evaluator.variableCount) == next.prefix(evaluator.variableCount) {
        return evaluator.actionLabels?.dropFirst(label).first ?? specification.actions[action]
      }
    }
    return "Next"
  }

  // MARK: Predicates

  /// Sets the state, and the next state if there is one, for `test(_:)`.
  package func load(_ state: Span<UInt32>, next: Span<UInt32>) {
    loadVariables(state)
    if !next.isEmpty { evaluator.load(next, primed: true) }
  }

  /// Whether all predicates are true of the loaded state or step.
  package func test(_ predicates: [SpecPredicate]) throws(SpecError) -> Bool {
    enter()
    defer { leave() }
    for index in predicates.indices where !(try holds(predicates[index])) { return false }
    return true
  }

  package func test(_ predicate: SpecPredicate) throws(SpecError) -> Bool {
    enter()
    defer { leave() }
    return try holds(predicate)
  }

  @inline(__always)
  private func holds(_ predicate: borrowing SpecPredicate) throws(SpecError) -> Bool {
    let formula: Node = predicate.unrolled ?? predicate.node
    let node = formula.uncached
    for (register, value) in predicate.bindings { evaluator.registers[register] = value }
    do {
      // For `[A]_v` and `<<A>>_v`, the subscript often decides, and is far cheaper.
      if node.isSubscripted {
        let isOr = node.operation == .or
        return try evaluator.test(node[1]) == isOr ? isOr : try evaluator.test(node[0])
      }
      return try evaluator.test(formula)
    } catch { throw failure(at: node) }
  }

  /// Points at the first false conjunct of the predicates in the loaded state or step.
  package func explain(_ predicates: [SpecPredicate], _ message: String) -> Diagnostic? {
    enter()
    defer { leave() }
    guard let predicate = predicates.first(where: { (try? test($0)) == false }),
      let blame = evaluator.blame(predicate.node)
    else { return nil }
    let values = evaluator.values(of: blame).filter { value in
      !evaluator.program.registerNames.prefix(2 * evaluator.variableCount).contains(value.name)
    }
    let hint = values.map { "\($0.name) = \($0.value)" }.joined(separator: ", ")
    return evaluator.program.diagnostic(
      message, at: evaluator.program[blame.node].span, .falseFormula, .note,
      hint: hint.isEmpty ? nil : "with " + hint)
  }

  /// Evaluates the assumptions, and returns the place of the first false one.
  package func checkAssumptions(printing printed: inout [String]) throws(SpecError) -> Diagnostic? {
    evaluator.printed = []
    defer {
      printed = evaluator.printed ?? []
      evaluator.printed = nil
    }
    for assumption in specification.assumptions {
      evaluator.begin()
      if try test(assumption) { continue }
      printed = evaluator.printed ?? []
      evaluator.printed = nil
      defer { evaluator.printed = printed }
      let span = evaluator.program[assumption.node].span
      return explain([assumption], "this assumption is false")
        ?? evaluator.program.diagnostic("this assumption is false", at: span, .falseFormula, .note)
    }
    return nil
  }

  /// Gives `TLCGet` a figure of the search, such as `"distinct"`.
  package func setFigure(_ name: String, to tree: TLAValue) {
    enter()
    defer { leave() }
    evaluator.begin()
    guard let key = try? evaluator.makeText(name), let value = try? evaluator.make(tree) else {
      return
    }
    evaluator.setUserRegister(key, to: value)
    guard case .function(let fields) = tree else { return }
    for case (.string(let field), let part) in fields { setFigure(name + "." + field, to: part) }
  }

  /// A diagnostic at a predicate's place.
  package func diagnostic(
    _ message: String, at predicate: SpecPredicate?, _ code: SpecDiagnostic, _ severity: Severity
  ) -> Diagnostic {
    let node = predicate?.node ?? specification.behaviour?.initial
    let span = node.map { evaluator.program[$0].span } ?? SourceSpan(file: 0, range: 0..<0)
    return evaluator.program.diagnostic(message, at: span, code, severity)
  }

  @inline(never)
  private func failure(at node: Node) -> SpecError {
    SpecError([evaluator.failureDiagnostic(at: evaluator.program[node].span)])
  }

  // MARK: Identity

  /// A hash of a state's content, or of its `VIEW`. It is equal in all processes.
  package func fingerprint(of state: Span<UInt32>, usesView: Bool) throws(SpecError) -> UInt64 {
    if usesView, let view = try view(of: state) {
      return ValueHeap.mix(0, evaluator.heap.hash(view))
    }
    var hash: UInt64 = 0
    for index in 0..<evaluator.variableCount {
      hash = ValueHeap.mix(hash, evaluator.heap.hash(Value(word: state[index])))
    }
    return hash
  }

  /// A hash of a state's words, or of its `VIEW`. It can differ between processes. That affects no
  /// result, because a collision in 128 bits is very unlikely.
  package func fingerprint128(of state: Span<UInt32>, usesView: Bool) throws(SpecError)
    -> Fingerprint128
  {
    var hash = FingerprintAccumulator()
    if usesView, let view = try view(of: state) {
      hash.combine(UInt64(view.word))
    } else {
      for index in 0..<evaluator.variableCount { hash.combine(UInt64(state[index])) }
    }
    return hash.value
  }

  @inline(__always)
  private func view(of state: Span<UInt32>) throws(SpecError) -> Value? {
    guard let view = specification.view else { return nil }
    enter()
    defer { leave() }
    loadVariables(state)
    do {
      let value = try evaluator.evaluate(view)
      evaluator.store.pin(value)
      return value
    } catch { throw failure(at: view) }
  }

  /// Replaces a state by the least of its images under the symmetry group, as TLC does.
  package func canonicalise(_ state: inout MutableSpan<UInt32>) throws(SpecError) {
    guard let permuter, let initial = specification.behaviour?.initial else { return }
    let variables = 0..<evaluator.variableCount
    enter()
    defer { leave() }
    loadVariables(state.span)
    do {
      for permutation in specification.permutations {
        var order = 0
        for index in variables where order <= 0 {
          let image = try permuter.permute(
            evaluator.registers[index], by: permutation, in: evaluator)
          if order == 0 { order = evaluator.compare(image, Value(word: state[index])) }
          if order < 0 { state[index] = image.word }
          evaluator.incomparable.0 = .unset
        }
      }
      for index in variables { evaluator.store.pin(Value(word: state[index])) }
    } catch {
      for index in variables { state[index] = evaluator.registers[index].word }
      throw failure(at: initial)
    }
  }

  // MARK: Text

  /// Each variable with its value in TLA+ syntax.
  package func describe(_ state: [UInt32]) -> [(name: String, value: String)] {
    zip(evaluator.program.variables, state).map { ($0.text, evaluator.text(Value(word: $1))) }
  }

  /// The fields of the `ALIAS`; nil if there is none, or if it does not evaluate to a record.
  package func describeAlias(_ state: [UInt32], next: [UInt32]) -> [(name: String, value: String)]?
  {
    enter()
    defer { leave() }
    load(state.span, next: next.span)
    guard let alias = specification.alias, let record = try? evaluator.evaluate(alias),
      let keys = try? evaluator.domain(record),
      evaluator.heap.items(keys).allSatisfy({ evaluator.heap.kind($0) == .string })
    else { return nil }
    return zip(evaluator.heap.items(keys), evaluator.heap.items(record)).map {
      (evaluator.characters($0), evaluator.text($1))
    }
  }

  /// The parts in which two states differ, such as `view[2]`.
  package func changes(from state: [UInt32], to next: [UInt32])
    -> [(name: String, before: String, after: String)]
  {
    enter()
    defer { leave() }
    return evaluator.changes(from: state, to: next)
  }
}
