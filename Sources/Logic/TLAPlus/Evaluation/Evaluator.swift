import NocturneDiagnostics

/// Evaluates the nodes of a program. One thread may use it at a time.
final class Evaluator: Workspace {
  let program: Program
  let variableCount: Int
  /// See ``Program``.
  let registers: RawArray<Value>
  let caches: RawArray<ResultCache>
  let recursiveOperators: RawArray<Program.RecursiveOperator>
  let parts: RawArray<Part>
  let firstPart: Int
  let memberRegister: Int
  /// The memory that the caches may still take, in words.
  var cacheBudget = 1 << 24
  var search = SolutionSearch()
  /// The states that the search has found. Each has its variables' values, then three words: its
  /// action, its weight, and an index into ``actionLabels``.
  var solutions = RawStack<Value>()
  /// If set, the search appends each action that it tries, with its arguments.
  var actionLabels: [String]?
  /// The last successor in which an action left a variable without a value.
  var incompleteSuccessor: [UInt32]?
  /// If set, `Print` adds to it.
  var printed: [String]?
  /// Whether formulas are evaluated only for a message, also behind false guards.
  var isExplaining = false
  /// Whether a sample was taken since the last search for solutions began.
  var hasSampled: Bool = false
  /// The details of the nodes that are already in ``Program/missingKeys``.
  var placesWithMissingKeys: [Int32] = []
  /// The latest error in an argument of a recursive call. Reading that parameter throws it.
  private var argumentFailure: Failure?
  var stackLimit = 0
  private var workLimit: Int

  init(_ program: Program) {
    self.program = program
    variableCount = program.variables.count
    registers = RawArray(repeating: .unset, count: program.registerNames.count)
    caches = RawArray(capacity: program.caches.count)
    for index in caches.indices { caches[index] = ResultCache(program.caches[index]) }
    recursiveOperators = RawArray(capacity: program.recursiveOperators.count)
    for index in recursiveOperators.indices {
      recursiveOperators[index] = program.recursiveOperators[index]
    }
    parts = RawArray(capacity: program.parts.count)
    for index in parts.indices { parts[index] = program.parts[index] }
    firstPart = program.firstPart
    memberRegister = program.memberRegister ?? 0
    workLimit = program.limits.work
    super.init(program.store, rankedLimit: program.rankedLimit, program.limits)
    if let depth = program.depthRegister { registers[Int(depth)] = Value(small: 0) }
    if let salt = program.saltRegister { registers[salt] = Value(small: 0) }
  }

  deinit {
    for cache in caches { cache.entries.free() }
    caches.free()
    registers.free()
    parts.free()
    recursiveOperators.free()
    solutions.storage.free()
  }

  /// Prepares a new evaluation. The previous one may have failed at any point.
  @inline(__always)
  func begin() {
    // After one evaluation has exceeded the work limit, lower the limit, so that the search ends
    // soon.
    if fuel < 0 { workLimit = min(workLimit, 1 << 20) }
    fuel = workLimit
    scratch.count = 0
    incomparable.0 = .unset
    stackLimit = stackAddress() &- limits.stackBytes
  }

  @inline(__always)
  func load(_ state: Span<UInt32>, primed: Bool = false) {
    let first = primed ? variableCount : 0
    for index in 0..<variableCount { registers[first &+ index].word = state[index] }
    if !primed { registers.part(from: firstPart, count: parts.count).fill(.unset) }
  }

  /// Runs an evaluation, and turns its failure into a diagnostic.
  func run<Result>(at span: SourceSpan, _ body: () throws(Failed) -> Result) throws(SpecError)
    -> Result
  {
    begin()
    do { return try body() } catch { throw SpecError([failureDiagnostic(at: span)]) }
  }

  func failureDiagnostic(at span: SourceSpan) -> Diagnostic {
    program.diagnostic(failure.message, at: failure.span ?? span, failure.code, hint: failure.hint)
  }

  /// Gives the current failure a place, if it has none.
  @inline(never)
  func locate(_ error: Failed, at node: Node) -> Failed {
    if failure.span == nil { failure.span = program[node].span }
    return error
  }

  @inline(__always)
  func checkDepth() throws(Failed) {
    try spend(1)
    if stackAddress() < stackLimit { throw fail("the recursion is too deep", .tooLarge) }
  }

  /// Sets a register while `body` runs.
  @inline(__always)
  func binding<Result>(_ register: Int, to value: Value, _ body: () throws(Failed) -> Result)
    throws(Failed) -> Result
  {
    let outer = registers[register]
    registers[register] = value
    defer { registers[register] = outer }
    return try body()
  }

  // MARK: Values

  @inline(__always)
  func evaluate(_ node: Node) throws(Failed) -> Value {
    if node.operation == .literal { return node.value }
    if node.operation == .register || node.operation == .once || node.operation == .part {
      let value = registers[node.index]
      if value != .unset { return value }
    }
    return try compute(node)
  }

  @inline(__always)
  func integer(_ node: Node) throws(Failed) -> Int { try integer(try evaluate(node)) }

  /// The elements of a set that a loop will visit.
  @inline(__always)
  func enumerate(_ node: Node) throws(Failed) -> RawArray<Value> {
    let set: Value
    do { set = try evaluate(node) } catch { throw failToEnumerate(node) }
    if heap.kind(set) != .set { throw locate(fail(expected: "a set", found: set), at: node) }
    try spend(heap.items(set).count)
    return heap.items(set)
  }

  /// An infinite set inside a value is `unsupported`, because TLC allows it. A loop over an
  /// infinite set is an evaluation error, as in TLC. This turns the first error into the second.
  @inline(never)
  private func failToEnumerate(_ set: Node) -> Failed {
    let isLoopSet = set.fields.isSymbolic && ![.set, .map].contains(set.uncached.operation)
    if failure.message == Self.infiniteValue && isLoopSet {
      failure.code = .evaluation
      failure.message = "cannot enumerate an infinite set"
    }
    return Failed()
  }

  static let infiniteValue = "an infinite set as a value is not supported"

  @inline(never)
  private func compute(_ node: Node) throws(Failed) -> Value {
    do {
      switch node.operation {
      case .apply: return try apply(try evaluate(node[0]), to: try evaluate(node[1]))
      case .part:
        let value: Value = content(of: node.index)
        return value != .unset ? value : try evaluate(node[0])
      case .cached: return try lookUp(node, countsForks: false)
      case .conditional: return try evaluate(try test(node[0]) ? node[1] : node[2])
      case .add: return try makeInteger(try integer(node[0]) &+ integer(node[1]))
      case .subtract: return try makeInteger(try integer(node[0]) &- integer(node[1]))
      case .except: return try update(try evaluate(node[0]), node, step: 1)
      case .and, .or, .not, .implies, .equivalent, .equal, .member, .less, .lessOrEqual, .forAll,
        .exists, .unchanged, .enabled, .action, .select:
        return Value(try test(node))
      case .set, .tuple, .record, .map, .function: return try construct(node)
      case .union, .intersection, .difference, .filter, .choose, .cardinality, .range:
        return try computeSet(node)
      case .length, .append, .head, .tail, .concatenate, .subsequence, .selectSequence,
        .sortSequence, .domain, .mapping, .merge, .component, .applyBody, .fold, .reverse,
        .elements, .image:
        return try computeFunction(node)
      case .flatten, .isFinite, .permutations, .powerSet, .functionSet, .recordSet, .naturals,
        .integers, .strings, .anything, .sequences:
        return try computeLargeSet(node)
      case .multiply, .divide, .modulo, .power: return try computeArithmetic(node)
      case .draw: return try evaluate(node[0])
      case .randomSubset, .randomSubsets: return try computeSample(node)
      case .cases: return try evaluate(try arm(of: node))
      case .call: return try call(node) { body throws(Failed) in try evaluate(body) }
      case .literal, .register, .once, .unsupported, .print, .assert, .toString, .always,
        .eventually, .fairness, .fails, .getRegister, .setRegister, .guards:
        return try computeOther(node)
      }
    } catch { throw locate(error, at: node) }
  }

  @inline(never)
  private func computeOther(_ node: Node) throws(Failed) -> Value {
    switch node.operation {
    case .register:
      if node.level == .constant, let argumentFailure {
        failure = argumentFailure
        throw Failed()
      }
      throw fail(
        "\(program.registerNames[node.index]) is read before it has a value",
        hint: "conjuncts are evaluated in order, and only 'x = e' and 'x \\in S' give x a value")
    case .once:
      registers[node.index] = try evaluate(node[0])
      store.pin(registers[node.index])
      return registers[node.index]
    case .unsupported:
      let (message, hint) = program.unsupportedMessages[node.index]
      throw fail(message, .unsupported, hint: hint)
    case .print:
      let value = try evaluate(node[0])
      if let count = printed?.count, count < 1_000 { printed?.append(text(value, limit: 10_000)) }
      return try evaluate(node[1])
    case .assert:
      if try test(node[0]) { return .true }
      throw fail("the assertion fails: \(shortText(try evaluate(node[1])))", .assertion)
    case .toString: return try makeText(text(try evaluate(node[0])))
    case .fails:
      let mark = scratch.count
      if (try? evaluate(node[0])) != nil { return .false }
      if failure.code == .unsupported || failure.code == .tooLarge { throw Failed() }
      scratch.count = mark
      return .true
    case .guards:
      let mark: Int = scratch.count
      var bits: Int = 0
      for index in node.operands.indices {
        // The search evaluates every disjunct of a guard, and must still meet their errors.
        if (try? forks(of: node[index])) != 0 { bits |= 1 << index }
        scratch.count = mark
      }
      return Value(small: bits)
    case .getRegister: return try userRegister(try evaluate(node[0]))
    case .setRegister:
      let key = try evaluate(node[0])
      guard key.isSmall else {
        throw fail("TLCSet of \(shortText(key)) is not supported", .unsupported)
      }
      setUserRegister(key, to: try evaluate(node[1]))
      return .true
    default: throw fail("a temporal formula has no value in a state", .level)
    }
  }

  /// The value of the first arm of a `CASE` whose guard is true.
  func arm(of node: Node) throws(Failed) -> Node {
    let count = node.operands.count
    for index in stride(from: 0, to: count - 1, by: 2) where try test(node[index]) {
      return node[index + 1]
    }
    if count % 2 == 1 { return node[count - 1] }
    throw fail("no guard of this CASE is true", hint: "add an arm '[] OTHER -> …'")
  }

  /// Binds the parameters of a recursive operator while `use` runs on its body.
  @inline(__always)
  func call<Result>(_ node: Node, _ use: (Node) throws(Failed) -> Result) throws(Failed) -> Result {
    try checkDepth()
    let callee = recursiveOperators[node.index]
    let mark = scratch.count
    guard let body = callee.body else { preconditionFailure("a recursive operator has no body") }
    for argument in node.operands { scratch.push(try evaluateArgument(argument)) }
    exchange(callee.parameters, withScratchAt: mark, count: node.operands.count)
    defer {
      exchange(callee.parameters, withScratchAt: mark, count: node.operands.count)
      scratch.count = mark
    }
    return try use(body)
  }

  /// An argument without a value is an error only if the operator uses it.
  @inline(__always)
  private func evaluateArgument(_ node: Node) throws(Failed) -> Value {
    let mark = scratch.count
    do { return try evaluate(node) } catch {
      if failure.code == .tooLarge { throw error }
      argumentFailure = failure
      scratch.count = mark
      return .unset
    }
  }

  @inline(__always)
  func exchange(_ register: Int, withScratchAt mark: Int, count: Int) {
    for index in 0..<count { swap(&registers[register &+ index], &scratch.storage[mark &+ index]) }
  }

  // MARK: Formulas

  @inline(never)
  func test(_ node: Node) throws(Failed) -> Bool {
    do {
      switch node.operation {
      case .and:
        for part in node.operands where !(try testOperand(part)) { return false }
        return true
      case .or:
        for part in node.operands where try testOperand(part) { return true }
        return false
      case .not: return !(try test(node[0]))
      case .implies: return try testOperand(node[0]) ? test(node[1]) : true
      case .equivalent: return try test(node[0]) == test(node[1])
      case .equal: return try testEquality(node)
      case .member: return try contains(node[1], try evaluate(node[0]))
      case .less: return try integer(node[0]) < integer(node[1])
      case .lessOrEqual: return try integer(node[0]) <= integer(node[1])
      case .forAll: return try first(node, whereBodyIs: false) == nil
      case .exists: return try first(node, whereBodyIs: true) != nil
      case .cached: return try boolean(try lookUp(node, countsForks: false))
      case .unchanged: return try isUnchanged(node)
      case .enabled: return try isEnabled(node)
      case .select: return try test(node[1])
      case .action:
        search.action = node
        return try test(node[0])
      default: return try boolean(try evaluate(node))
      }
    } catch { throw locate(error, at: node) }
  }

  /// Like ``test(_:)``, but `=` and `#` take no call.
  @inline(__always)
  func testOperand(_ node: Node) throws(Failed) -> Bool {
    let isNegated: Bool = node.operation == .not
    let inner: Node = isNegated ? node[0] : node
    if inner.operation != .equal { return try test(inner) != isNegated }
    do { return try testEquality(inner) != isNegated } catch { throw locate(error, at: inner) }
  }

  @inline(__always)
  private func testEquality(_ node: Node) throws(Failed) -> Bool {
    try areEqual(try evaluate(node[0]), try evaluate(node[1]))
  }

  /// The first element of a binder's set for which its body has the given truth value.
  @inline(__always)
  func first(_ node: Node, whereBodyIs wanted: Bool) throws(Failed) -> Value? {
    let elements = try enumerate(node[0])
    let outer = registers[node.index]
    defer { registers[node.index] = outer }
    for element in elements {
      registers[node.index] = element
      if try test(node[1]) == wanted { return element }
    }
    return nil
  }

  private func isUnchanged(_ node: Node) throws(Failed) -> Bool {
    for variable in node.operands {
      let next = registers[variableCount &+ variable.index]
      if next == .unset {
        throw fail("\(program.registerNames[variable.index])' is read before it has a value")
      }
      if !(try areEqual(next, registers[variable.index])) { return false }
    }
    return true
  }
}
