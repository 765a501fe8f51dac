import NocturneDiagnostics

/// Turns expressions into nodes. It compiles only what the configuration uses.
///
/// A definition is expanded at each use, with its arguments in place of its parameters. That is
/// the meaning that TLA+ gives to operators and instances, and it leaves no work for run time.
final class Compiler {
  /// The scope of an expression, and whether the expression is under a prime.
  struct Context {
    var scope: Scope
    var isPrimed = false
  }

  let modules: ModuleSet
  let program: Program
  /// Builds the literals.
  let workspace: Workspace
  var scopes: [Scope] = []
  var replacements: [Replacement] = []
  /// The symbols that hold a compiled form. Recursion and `ENABLED` use the list to discard them.
  var compiledSymbols: [(symbol: Symbol, isPrimed: Bool)] = []
  var assumptions: [(expression: Expression, scope: Scope)] = []
  /// Whether the primed registers stand for an instance's variables, inside its `ENABLED`.
  var isHidingVariables = false
  /// Grows whenever an `ENABLED` is compiled, or a call that leads to one.
  var enabledCount = 0
  var warnings: [Diagnostic] = []
  private let stackLimit: Int
  private var budget: Int

  init(_ modules: ModuleSet, _ configuration: Configuration, _ limits: EvaluationLimits) {
    self.modules = modules
    program = Program(modules.sources, configuration: configuration.source, limits)
    workspace = Workspace(program.store, rankedLimit: .max, limits)
    stackLimit = stackAddress() - limits.stackBytes
    budget = limits.nodes
  }

  deinit {
    // An instantiation and its scopes refer to each other.
    for scope in scopes {
      scope.instantiation?.rootScope = nil
      scope.instantiation = nil
    }
  }

  func error(_ message: String, at span: SourceSpan, _ code: SpecDiagnostic, hint: String? = nil)
    -> SpecError
  {
    SpecError([program.diagnostic(message, at: span, code, hint: hint)])
  }

  func warn(_ message: String, at span: SourceSpan, _ code: SpecDiagnostic, hint: String? = nil) {
    let warning = program.diagnostic(message, at: span, code, .warning, hint: hint)
    if !warnings.contains(warning) { warnings.append(warning) }
  }

  /// Counts work towards the limits on size and depth.
  func spend(_ work: Int = 1, at span: SourceSpan) throws(SpecError) {
    budget -= work
    if budget >= 0 && stackAddress() > stackLimit { return }
    throw error(
      "the definitions are too large or too deep when they are expanded", at: span, .tooLarge,
      hint: "a definition that the configuration replaces cannot be used by its replacement")
  }

  func makeScope(in parent: Scope?) -> Scope {
    scopes.append(Scope(in: parent))
    return scopes[scopes.count - 1]
  }

  // MARK: Building nodes

  /// Builds a value while compiling.
  func value(at span: SourceSpan, _ build: (Workspace) throws(Failed) -> Value) throws(SpecError)
    -> Value
  {
    do { return try build(workspace) } catch {
      throw self.error(workspace.failure.message, at: span, workspace.failure.code)
    }
  }

  func literal(_ tree: TLAValue, at span: SourceSpan) throws(SpecError) -> Node {
    let value = try value(at: span) { workspace throws(Failed) in try workspace.make(tree) }
    return try make(.literal, [], at: span, value: value)
  }

  /// A node that fails only when it is evaluated, because unsupported parts are often unused.
  func unsupported(_ what: String, at span: SourceSpan, hint: String? = nil) throws(SpecError)
    -> Node
  {
    program.unsupportedMessages.append(("\(what) is not supported", hint))
    return try make(.unsupported, [], at: span, index: program.unsupportedMessages.count - 1)
  }

  /// Builds a node.
  func make(
    _ operation: Operation, _ operands: [Node], at span: SourceSpan, index: Int = 0,
    value: Value = .unset, adjust: (inout NodeDetail) -> Void = { _ in }
  ) throws(SpecError) -> Node {
    var operands: [Node] = operands
    var detail: NodeDetail = try describe(operation, &operands, at: span, index: index)
    adjust(&detail)
    var fields = Node.Fields(operation: operation, index: Int32(index), value: value)
    fields.level = try level(of: operation, operands, detail)
    fields.isSymbolic = operation.isSymbolic(given: operands)
    fields.forks = operation.forks(given: operands)
    if fields.isSymbolic, operation.hasCostlyMembers, program.limits.usesCaches,
      detail.reads.isEmpty, !detail.hasEffects
    {
      let register: Int = program.memberRegister ?? program.addRegister("")
      program.memberRegister = register
      fields.index = ~Int32(program.addCaches(key: [Int32(register)], cost: 20 + detail.cost))
    }
    return program.add(fields, operands, detail)
  }

  /// The details of a new node. A costly operand gets a cache if it reads less than the node.
  func describe(_ operation: Operation, _ operands: inout [Node], at span: SourceSpan, index: Int)
    throws(SpecError) -> NodeDetail
  {
    var detail = NodeDetail(span: span)
    detail.hasEffects =
      [.print, .getRegister, .setRegister, .randomSubset, .randomSubsets].contains(operation)
      || operands.contains { program[$0].hasEffects }
    detail.mayWarn =
      [.except, .call].contains(operation) || operands.contains { program[$0].mayWarn }
    detail.depth = 1 + (operands.map { program[$0].depth }.max() ?? 0)
    detail.reads = program.coarsened(Self.merged(operands.flatMap { program[$0].reads }))
    try spend(detail.depth > 1_000 ? .max / 2 : 1 + detail.reads.count / 8, at: span)
    operands = operands.map {
      let isAlike: Bool = program[$0].reads == detail.reads || program[$0].hasActions
      return isAlike ? $0 : cached($0, minimumCost: 20)
    }
    detail.hasActions = operation == .action || operands.contains { program[$0].hasActions }
    let costs = operands.reduce(operation.cost) { $0 + program[$1].cost }
    detail.cost = min(operation.isLoop ? 4 * costs : costs, 1 << 30)
    adjustReads(&detail.reads, of: operation, index: index)
    return detail
  }

  static func merged(_ registers: [Int32]) -> [Int32] {
    registers.sorted().reduce(into: []) { if $0.last != $1 { $0.append($1) } }
  }

  private func adjustReads(_ reads: inout [Int32], of operation: Operation, index: Int) {
    let count = Int32(program.variables.count)
    switch operation {
    case .register: reads = [Int32(index)]
    case .unchanged: reads += reads.map { $0 + count }
    case .enabled:
      reads.removeAll { (count..<2 * count).contains($0) }
      reads = reads.map { $0 < count ? $0 + Int32(index) * count : $0 }
    case .forAll, .exists, .choose, .filter, .map, .function, .selectSequence, .applyBody, .except:
      reads.removeAll { $0 == index }
    case .sortSequence, .fold: reads.removeAll { $0 == index || $0 == index + 1 }
    default: break
    }
  }

  private func level(of operation: Operation, _ operands: [Node], _ detail: NodeDetail)
    throws(SpecError) -> Level
  {
    if [.always, .eventually, .fairness].contains(operation) { return .temporal }
    if operands.contains(where: { $0.level == .temporal }) {
      let connectives: [Operation] = [
        .and, .or, .not, .implies, .equivalent, .conditional, .forAll, .exists,
      ]
      if connectives.contains(operation) { return .temporal }
      throw error("a temporal formula cannot be used here", at: detail.span, .level)
    }
    let count = Int32(program.variables.count)
    if detail.reads.contains(where: (count..<2 * count).contains) { return .action }
    return detail.reads.contains { $0 < count || $0 == program.depthRegister } ? .state : .constant
  }

  /// Adds a cache to a node, if that may save time.
  ///
  /// The key is the content of every register that the node reads, so an entry is never stale.
  func cached(_ node: Node, minimumCost: Int) -> Node {
    var detail = program[node]
    let cheap: [Operation] = [.literal, .register, .part, .once, .cached, .unsupported]
    guard !cheap.contains(node.operation), node.level != .temporal,
      detail.reads.isEmpty || detail.cost >= minimumCost
    else { return node }
    // A cache without a key is switched off, but it still counts work.
    let isUsed = program.limits.usesCaches && !detail.hasEffects && detail.reads.count <= 24
    var fields = node.fields
    if isUsed && detail.reads.isEmpty {
      fields.operation = .once
      fields.index = Int32(program.addRegister(""))
      detail.cost = 1
    } else {
      let cache = program.addCaches(key: isUsed ? detail.reads : [], cost: detail.cost)
      fields.operation = .cached
      fields.index = Int32(cache)
      detail.cost = min(detail.cost, 12 + detail.cost / 4)
    }
    return program.add(fields, [node], detail)
  }

  /// A copy of a node, with changed fields or details.
  func copy(_ node: Node, _ change: (inout Node.Fields, inout NodeDetail) -> Void) -> Node {
    var fields = node.fields
    var detail = program[node]
    change(&fields, &detail)
    return program.add(fields, Array(node.operands), detail)
  }
}

extension Operation {
  fileprivate var isLoop: Bool {
    [.forAll, .exists, .choose, .filter, .map, .function, .selectSequence, .sortSequence, .fold]
      .contains(self)
  }

  /// Whether `\in` looks into the value, or tries several sets.
  fileprivate var hasCostlyMembers: Bool {
    [.sequences, .powerSet, .functionSet, .recordSet, .union].contains(self)
  }

  /// The time for the operation itself, where reading a register takes 1.
  fileprivate var cost: Int {
    switch self {
    case .call, .enabled, .flatten, .powerSet, .functionSet, .recordSet, .permutations, .merge: 24
    case .guards: 24
    case .elements, .image, .reverse: 8
    case .union, .intersection, .difference, .except, .append, .concatenate, .sequences: 8
    case .set, .tuple, .record, .mapping, .tail, .subsequence, .range, .map, .function, .filter: 5
    default: 1
    }
  }

  fileprivate func isSymbolic(given operands: [Node]) -> Bool {
    switch self {
    case .naturals, .integers, .strings, .anything, .sequences, .range, .powerSet, .functionSet,
      .recordSet:
      true
    case .union, .intersection, .difference, .conditional, .cases, .flatten, .set:
      operands.contains { $0.fields.isSymbolic }
    case .filter: operands[0].fields.isSymbolic
    case .map: operands[1].fields.isSymbolic
    default: false
    }
  }

  fileprivate func forks(given operands: [Node]) -> Bool {
    switch self {
    case .or, .exists, .call, .select: true
    case .function, .applyBody: operands[1].fields.forks
    case .and, .forAll, .implies, .conditional, .cases, .action:
      operands.contains { $0.fields.forks }
    default: false
    }
  }
}
