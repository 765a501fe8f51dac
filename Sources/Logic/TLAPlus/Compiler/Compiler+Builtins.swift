extension Compiler {
  /// The operators that compile to a single operation, with their arguments as its operands.
  private static let operations: [(name: String, operation: Operation)] = [
    ("=", .equal), ("\\in", .member), ("~", .not), ("=>", .implies), ("<=>", .equivalent),
    ("/\\", .and), ("\\/", .or), ("\\cup", .union), ("\\cap", .intersection), ("\\", .difference),
    ("SUBSET", .powerSet), ("UNION", .flatten), ("STRING", .strings), ("[]", .always),
    ("<>", .eventually), ("Nat", .naturals), ("Int", .integers), ("+", .add), ("-", .subtract),
    ("*", .multiply), ("\\div", .divide), ("%", .modulo), ("^", .power), ("<", .less),
    ("<=", .lessOrEqual), ("..", .range), ("Seq", .sequences), ("Len", .length),
    ("\\o", .concatenate), ("Append", .append), ("Head", .head), ("Tail", .tail),
    ("SubSeq", .subsequence), ("Cardinality", .cardinality), ("IsFiniteSet", .isFinite),
    ("Print", .print), ("Assert", .assert), (":>", .mapping), ("@@", .merge),
    ("Permutations", .permutations), ("Any", .anything), ("ToString", .toString),
    ("AssertEq", .equal), ("Kernel_Elements", .elements), ("Kernel_Reverse", .reverse),
    ("Kernel_Range", .image),
  ]

  func compileBuiltin(_ name: String, _ arguments: [Symbol], isPrimed: Bool, at span: SourceSpan)
    throws(SpecError) -> Node
  {
    func operand(_ index: Int) throws(SpecError) -> Node {
      try compile(arguments[index], isPrimed: isPrimed, at: span)
    }
    func node(_ operation: Operation, _ operands: Node...) throws(SpecError) -> Node {
      try make(operation, operands, at: span)
    }
    if let entry = Self.operations.first(where: { $0.name == name }) {
      return try make(entry.operation, try arguments.indices.map(operand), at: span)
    }
    switch name {
    case "TRUE", "FALSE": return try literal(.bool(name == "TRUE"), at: span)
    case "BOOLEAN": return try literal(.set([false, true]), at: span)
    case "#": return try node(.not, node(.equal, operand(0), operand(1)))
    case "\\notin": return try node(.not, node(.member, operand(0), operand(1)))
    case ">": return try node(.less, operand(1), operand(0))
    case ">=": return try node(.lessOrEqual, operand(1), operand(0))
    case "-.": return try node(.subtract, literal(0, at: span), operand(0))
    case "\\subseteq": return try subset(operand(0), of: operand(1), at: span)
    case "DOMAIN":
      let function = try operand(0)
      return function.uncached.operation == .function
        ? function.uncached[0] : try node(.domain, function)
    case "~>": return try node(.always, node(.implies, operand(0), node(.eventually, operand(1))))
    case "TLCEval", "TLCCache", "TLCNoOp": return try operand(0)
    // TLC also compares the error's text, which differs here.
    case "AssertError": return try node(.fails, operand(1))
    case "TLCGet": return try register(operand(0), isPrimed: isPrimed, at: span)
    case "TLCSet":
      program.setsRegisters = true
      return try node(.setRegister, operand(0), operand(1))
    case "PrintT": return try node(.print, operand(0), literal(true, at: span))
    case "'": return try primed(arguments[0], isPrimed: isPrimed, at: span)
    case "UNCHANGED":
      let next = try primed(arguments[0], isPrimed: isPrimed, at: span)
      return try unchanged(operand(0), next, at: span)
    case "ENABLED":
      return try enabled(in: arguments[0].scope, isPrimed: isPrimed, at: span) {
        () throws(SpecError) in
        try compile(arguments[0], isPrimed: false, at: span)
      }
    case "SelectSeq", "SortSeq":
      let (test, first) = try body(of: arguments[1], isPrimed: isPrimed, at: span)
      let operation: Operation = name == "SortSeq" ? .sortSequence : .selectSequence
      return try make(operation, [operand(0), test], at: span, index: first)
    case "Kernel_Function":
      // TLC's `IsInjective` reads the set of records `[a: 1]` as the record `[a |-> 1]`.
      let given = try operand(0).uncached
      guard given.operation == .recordSet else { return try operand(0) }
      return try make(.record, Array(given.operands), at: span, value: given.value)
    case "Kernel_Fold":
      let (join, first) = try body(of: arguments[0], isPrimed: isPrimed, at: span)
      return try make(.fold, [operand(2), join, operand(1)], at: span, index: first)
    case "Guess", "Gen", "RandomSubset", "RandomSetOfSubsets":
      return try draw(name, try arguments.indices.map(operand), in: arguments[0].scope, at: span)
    default: return try unsupported("the operator '\(name)'", at: span)
    }
  }

  /// Compiles an operator with a new register for each parameter. Returns the first register too.
  private func body(of symbol: Symbol, isPrimed: Bool, at span: SourceSpan) throws(SpecError)
    -> (Node, Int)
  {
    let first = program.registerNames.count
    var arguments: [Symbol] = []
    for _ in parameters(of: symbol) {
      let register = try make(.register, [], at: span, index: program.addRegister(""))
      arguments.append(Symbol(.rigid(register)))
    }
    return (try compile(symbol, arguments, isPrimed: isPrimed, at: span), first)
  }

  /// Compiles `TLCGet(key)`. The level is part of a state, so a formula that reads it is cached.
  private func register(_ key: Node, isPrimed: Bool, at span: SourceSpan) throws(SpecError) -> Node
  {
    guard key.operation == .literal, key.value == (try literal("level", at: span)).value else {
      return try make(.getRegister, [key], at: span)
    }
    let index = program.depthRegister.map(Int.init) ?? program.addRegister("TLCGet(\"level\")")
    program.depthRegister = Int32(index)
    let level = try make(.register, [], at: span, index: index)
    return try make(.add, [level, try literal(isPrimed ? 1 : 0, at: span)], at: span)
  }

  private func primed(_ symbol: Symbol, isPrimed: Bool, at span: SourceSpan) throws(SpecError)
    -> Node
  {
    if isPrimed { throw error("an expression is primed twice", at: span, .level) }
    let node = try compile(symbol, isPrimed: true, at: span)
    if node.level == .temporal { throw error("a temporal formula is primed", at: span, .level) }
    return node.operation == .register ? copy(node) { _, detail in detail.span = span } : node
  }

  /// `UNCHANGED` assigns to each variable of a tuple, and compares anything else.
  private func unchanged(_ current: Node, _ next: Node, at span: SourceSpan) throws(SpecError)
    -> Node
  {
    var variables: [Node] = []
    var others: [Node] = []
    var pending = [(current, next)]
    while let (current, next) = pending.popLast() {
      try spend(at: span)
      if current.uncached.operation == .tuple && next.uncached.operation == .tuple {
        pending += zip(current.uncached.operands, next.uncached.operands).reversed()
      } else if current.operation == .register, current.level == .state,
        next.operation == .register,
        next.index == current.index + program.variables.count
      {
        variables.append(current)
      } else {
        others.append(try make(.equal, [next, current], at: span))
      }
    }
    let frame = try make(.unchanged, variables, at: span)
    return others.isEmpty ? frame : try make(.and, [frame] + others, at: span)
  }

  /// For a variable, this is `small \in SUBSET large`, which can assign it. Otherwise it is
  /// `\A e \in small : e \in large`, which makes better use of the caches.
  private func subset(_ small: Node, of large: Node, at span: SourceSpan) throws(SpecError) -> Node
  {
    // A refinement mapping may replace two constants by the same infinite set.
    if small.uncached.operation == large.uncached.operation,
      [.naturals, .integers, .strings].contains(small.uncached.operation)
    {
      return try make(.literal, [], at: span, value: .true)
    }
    if small.operation == .register && small.level > .constant {
      return try make(.member, [small, try make(.powerSet, [large], at: span)], at: span)
    }
    let index = program.addRegister("")
    let test = try make(
      .member, [try make(.register, [], at: span, index: index), large], at: span)
    return try make(.forAll, [small, test], at: span, index: index)
  }
}
