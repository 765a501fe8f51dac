import NocturneDeterminism

/// Makes copies of formulas that a search evaluates faster, with the same results and errors.
///
/// A quantifier over a small constant set becomes a conjunction or a disjunction. Then `pc[self]`
/// has a constant key, and becomes a ``Part``. A cache whose key is a few parts hits far more often
/// than one whose key is their variables. A copy has lost its bound names, so it explains nothing.
final class Unroller {
  /// The values of the names whose quantifiers are unrolled.
  private typealias Bindings = [(register: Int32, value: Value)]

  /// The number of nodes that the copies may have. More would not fit the processor's caches.
  private static var maxNodes: Int { 50_000 }

  private let compiler: Compiler
  private let program: Program
  /// Evaluates constants in the original nodes.
  private let evaluator: Evaluator
  private var copies: [Node] = []
  /// The index in ``copies`` for each original and its bindings.
  private var indices: LookupTable<Fingerprint128, Int> = .init()
  private var nodesLeft: Int = Unroller.maxNodes

  init(_ compiler: Compiler) {
    self.compiler = compiler
    program = compiler.program
    evaluator = Evaluator(program)
    program.firstPart = program.registerNames.count
    program.registerNames += repeatElement("", count: Part.maxCount)
  }

  /// Returns the copy of a formula, or the formula itself if the copy would be too large.
  func unroll(_ formula: Node) -> Node {
    guard program.limits.usesCaches else { return formula }
    let before: Int = nodesLeft
    for instances in [256, 16, 1] {
      nodesLeft = before
      if let node = try? copy(formula, [], instances: instances) { return node }
      indices.removeAll()
    }
    nodesLeft = before
    return formula
  }

  /// - Parameter instances: How many copies of a body the quantifiers inside may make.
  private func copy(_ formula: Node, _ outer: Bindings, instances: Int) throws(SpecError) -> Node {
    let detail: NodeDetail = program[formula]
    let bindings: Bindings = outer.filter { detail.reads.contains($0.register) }
    if bindings.isEmpty && formula.level == .constant { return formula }
    var key: FingerprintAccumulator = .init()
    key.combine(UInt64(formula.fields.detail))
    for (register, value) in bindings { key.combine(UInt64(register) << 32 | UInt64(value.word)) }
    if let known = indices[key.value] { return copies[known] }
    try compiler.spend(at: detail.span)
    let node: Node = try rebuild(formula, bindings, instances: instances)
    _ = indices.insert(key.value, copies.count)
    copies.append(node)
    return node
  }

  private func rebuild(_ node: Node, _ bindings: Bindings, instances: Int) throws(SpecError) -> Node
  {
    switch node.operation {
    case .register: return try bindings.isEmpty ? node : constant(bindings[0].value, like: node)
    case .cached:
      return compiler.cached(try copy(node[0], bindings, instances: instances), minimumCost: 10)
    // It replaces the variables by the primed ones, which have no parts.
    case .enabled where node.index == 1: return try bind(bindings, around: node)
    case .forAll, .exists:
      guard node[0].uncached.operation != .draw, let set = value(of: node[0], bindings),
        evaluator.heap.kind(set) == .set, evaluator.heap.items(set).count <= min(instances, 16)
      else { break }
      let elements: RawArray<Value> = evaluator.heap.items(set)
      let bodies: [Node] = try elements.map { element throws(SpecError) in
        let inner: Bindings = bindings + [(Int32(node.index), element)]
        return try copy(node[1], inner, instances: instances / elements.count)
      }
      return try make(node.operation == .forAll ? .and : .or, bodies, like: node)
    default: break
    }
    let operands: [Node] = try node.operands.map { operand throws(SpecError) in
      try copy(operand, bindings, instances: instances)
    }
    let made: Node = try make(node.operation, operands, like: node)
    if node.operation == .apply { return part(made, key: node[1], bindings) }
    return try bind(bindings, around: made)
  }

  /// The value of a node; nil unless it is constant and cheap, and has a value.
  private func value(of node: Node, _ bindings: Bindings) -> Value? {
    let isBound: Bool = program[node].reads.allSatisfy(bindings.map(\.register).contains)
    guard isBound, program[node].isSilent else { return nil }
    for (register, value) in bindings { evaluator.registers[Int(register)] = value }
    evaluator.begin()
    evaluator.fuel = min(program.limits.work, 2_000)
    return try? evaluator.evaluate(node)
  }

  // MARK: Building nodes

  /// A node that a search treats like the original, and that has its place.
  private func make(_ operation: Operation, _ parts: [Node], like original: Node) throws(SpecError)
    -> Node
  {
    let old: NodeDetail = program[original]
    var operands: [Node] = parts
    if [.and, .or].contains(operation) && !original.isSubscripted {
      operands = parts.flatMap { part in
        let isJoined: Bool = part.uncached.operation == operation && part.level == .action
        return isJoined ? Array(part.uncached.operands) : [part]
      }
      nodesLeft -= operands.count
      if operation == .or { operands = try compiler.groupByGuards(operands, at: old.span) }
    }
    nodesLeft -= parts.count
    if nodesLeft < 0 { throw compiler.error("the copy is too large", at: old.span, .tooLarge) }
    var fields: Node.Fields = original.fields
    if operation != original.operation {
      fields.operation = operation
      fields.index = 0
    }
    var detail: NodeDetail = try compiler.describe(
      operation, &operands, at: old.span, index: original.index)
    detail.hasEffects = old.hasEffects
    if operation == .call, let body = program.recursiveOperators[original.index].body {
      let first: Int = program.recursiveOperators[original.index].parameters
      let inner: [Int32] = program[body].reads.filter { $0 < first || $0 >= first + parts.count }
      detail.reads = program.coarsened(Compiler.merged(detail.reads + inner))
    }
    return program.add(fields, operands, detail)
  }

  private func constant(_ value: Value, like original: Node) throws(SpecError) -> Node {
    try compiler.make(.literal, [], at: program[original].span, value: value) { $0.isName = true }
  }

  /// Gives their values to the names that a node still reads, such as in a recursive operator.
  private func bind(_ bindings: Bindings, around body: Node) throws(SpecError) -> Node {
    var node: Node = body
    for (register, value) in bindings where program[body].reads.contains(register) {
      let key: Node = try constant(value, like: body)
      let span: SourceSpan = program[body].span
      let operands: [Node] = [try compiler.make(.anything, [], at: span), node, key]
      let bound: Node = try compiler.make(.applyBody, operands, at: span, index: Int(register))
      node = compiler.copy(bound) { fields, _ in fields.level = body.level }
    }
    return node
  }

  /// Turns `f[key]` into a part, if `f` is a variable or a part and the key is constant.
  private func part(_ application: Node, key: Node, _ bindings: Bindings) -> Node {
    let whole: Node = application[0]
    let isVariable: Bool = whole.operation == .register && whole.index < program.variables.count
    guard isVariable || whole.operation == .part, let key = value(of: key, bindings) else {
      return application
    }
    let known: Int? = program.parts.firstIndex { $0.whole == whole.index && $0.key == key }
    let index: Int = known ?? program.parts.count
    if index == Part.maxCount { return application }
    if known == nil { program.parts.append(Part(whole: whole.index, key: key)) }
    let register: Int32 = Int32(program.firstPart + index)
    let detail: NodeDetail = NodeDetail(span: program[application].span, reads: [register])
    return program.add(
      Node.Fields(operation: .part, level: .state, index: register), [application], detail)
  }
}
