extension Compiler {
  func compile(_ expression: Expression, _ context: Context) throws(SpecError) -> Node {
    let span = expression.span
    try spend(0, at: span)
    func node(_ operation: Operation, _ parts: [Expression]) throws(SpecError) -> Node {
      try make(operation, try compile(parts, context), at: span)
    }
    switch expression.kind {
    case .number(let number): return try literal(.int(number), at: span)
    case .string(let text): return try literal(.string(text), at: span)
    case .apply(let call, let instances):
      let named = try symbol(call.name, through: instances, in: context.scope)
      let symbol = try original(of: named, usedAt: span) ?? named
      let given = try arguments(of: call, for: try replaced(symbol), in: context.scope)
      return try compile(symbol, given, isPrimed: context.isPrimed, at: span)
    case .and(let parts): return try node(.and, parts)
    case .or(let parts): return try node(.or, parts)
    case .set(let elements): return try node(.set, elements)
    case .tuple(let elements): return try node(.tuple, elements)
    case .product(let sets): return try product(of: try compile(sets, context), at: span)
    case .conditional(let condition, let then, let other):
      return try node(.conditional, [condition, then, other])
    case .cases(let arms, let other):
      return try node(.cases, arms.flatMap { [$0.guard, $0.value] } + (other.map { [$0] } ?? []))
    case .local(let units, let body):
      var inner = context
      inner.scope = makeScope(in: context.scope)
      try define(units, in: inner.scope, of: nil)
      return try compile(body, inner)
    case .forAll(let bounds, let body):
      return try quantify(.forAll, bounds, body, context, at: span)
    case .exists(let bounds, let body):
      return try quantify(.exists, bounds, body, context, at: span)
    case .choose(let bound, let body): return try bind(.choose, [bound], body, context, at: span)
    case .filter(let bound, let body): return try bind(.filter, [bound], body, context, at: span)
    case .map(let body, let bounds): return try bind(.map, bounds, body, context, at: span)
    case .function(let bounds, let body):
      return try bind(.function, bounds, body, context, at: span)
    case .record(let fields): return try compileRecord(.record, fields, context, at: span)
    case .recordSet(let fields): return try compileRecord(.recordSet, fields, context, at: span)
    case .functionSet(let domain, let range): return try node(.functionSet, [domain, range])
    case .subscripted(let function, let key):
      return try apply(try compile(function, context), to: try compile(key, context), at: span)
    case .except(let function, let updates):
      return try compileExcept(function, updates, context, at: span)
    case .actionOrStutter(let action, let state):
      return try subscripted(.or, action, state, context, at: span)
    case .actionWithChange(let action, let state):
      return try subscripted(.and, action, state, context, at: span)
    case .fairness(let isStrong, let action, let state):
      let step = try subscripted(.and, action, state, context, at: span)
      let enabled = try enabled(in: context.scope, isPrimed: false, at: span) {
        () throws(SpecError) in
        try subscripted(.and, action, state, context, at: span)
      }
      return try make(.fairness, [enabled, step], at: span, index: isStrong ? 1 : 0)
    case .item(let call, let number): return try compileItem(number, of: call, context, at: span)
    case .lambda: throw error("LAMBDA can only be an argument", at: span, .syntax)
    case .unsupported(let what): return try unsupported(what, at: span)
    }
  }

  private func compile(_ expressions: [Expression], _ context: Context) throws(SpecError) -> [Node]
  {
    try expressions.map { expression throws(SpecError) in try compile(expression, context) }
  }

  /// Compiles `Name!2`, for a bulleted list only. TLA+ reads the infix form `a /\ b /\ c` as two
  /// operands, but our parser keeps three.
  private func compileItem(_ number: Int, of name: Name, _ context: Context, at span: SourceSpan)
    throws(SpecError) -> Node
  {
    let symbol = try symbol(named: name, in: context.scope)
    if case .definition(let definition, _) = symbol.meaning, definition.parameters.isEmpty,
      let scope = symbol.scope, let bullet = program.text(at: definition.body.span).first
    {
      switch definition.body.kind {
      case .and(let items) where "/∧".contains(bullet), .or(let items) where "\\∨".contains(bullet):
        guard items.indices.contains(number - 1),
          items[0].span.range.lowerBound > definition.body.span.range.lowerBound
        else { break }
        return try compile(items[number - 1], Context(scope: scope, isPrimed: context.isPrimed))
      default: break
      }
    }
    return try unsupported("this reference to a subexpression", at: span)
  }

  // MARK: Bound names

  /// Nests one quantifier for each bound. As in TLC, the first name changes fastest.
  private func quantify(
    _ operation: Operation, _ bounds: [Expression.Bound], _ body: Expression, _ context: Context,
    at span: SourceSpan
  ) throws(SpecError) -> Node {
    guard let last = bounds.last else { return try compile(body, context) }
    // In `a, b \in S`, both names come from one value of the set.
    let isShared = bounds.dropLast().last?.set?.span == last.set?.span
    return try compileBinder(operation, [last], context, at: span, mayChoose: !isShared) {
      inner, _ throws(SpecError) in
      try quantify(operation, bounds.dropLast(), body, inner, at: span)
    }
  }

  private func bind(
    _ operation: Operation, _ bounds: [Expression.Bound], _ body: Expression, _ context: Context,
    at span: SourceSpan
  ) throws(SpecError) -> Node {
    try compileBinder(operation, bounds, context, at: span) { inner, _ throws(SpecError) in
      try compile(body, inner)
    }
  }

  /// Compiles an operation that binds one register. For several bounds, the register is a tuple.
  func compileBinder(
    _ operation: Operation, _ bounds: [Expression.Bound], _ context: Context, at span: SourceSpan,
    mayChoose: Bool = true, body: (Context, _ register: Node) throws(SpecError) -> Node
  ) throws(SpecError) -> Node {
    let sets = try compile(bounds.compactMap(\.set), context).map {
      mayChoose ? $0 : $0.withoutChoice
    }
    guard sets.count == bounds.count else {
      return try unsupported(
        "a quantifier or CHOOSE without a set", at: span,
        hint: "write 'x \\in S', or give the definition a model value in the configuration")
    }
    let names = bounds.flatMap(\.names).map(\.text)
    let index = program.addRegister(
      names.count == 1 ? names[0] : "<<\(names.joined(separator: ", "))>>")
    let register = try make(.register, [], at: span, index: index)
    let set = sets.count == 1 ? sets[0] : try product(of: sets, at: span)
    let inner = try bind(bounds, to: register, context)
    return try make(operation, [set, try body(inner, register)], at: span, index: index)
  }

  /// Defines the names of the bounds as the parts of a value.
  func bind(_ bounds: [Expression.Bound], to value: Node, _ context: Context) throws(SpecError)
    -> Context
  {
    func component(_ index: Int, of count: Int, _ tuple: Node, _ name: Name) throws(SpecError)
      -> Node
    {
      try make(.component, [tuple], at: name.span, index: index, value: Value(small: count))
    }
    let scope = makeScope(in: context.scope)
    for (index, bound) in bounds.enumerated() {
      for (position, name) in bound.names.enumerated() {
        var node = bounds.count == 1 ? value : try component(index, of: bounds.count, value, name)
        if bound.isTuple { node = try component(position, of: bound.names.count, node, name) }
        scope.define(name.text, Symbol(.rigid(node)))
      }
    }
    return Context(scope: scope, isPrimed: context.isPrimed)
  }

  // MARK: Functions

  /// A product is the set of "records" whose fields are `1..n`.
  private func product(of sets: [Node], at span: SourceSpan) throws(SpecError) -> Node {
    let domain = try value(at: span) { space throws(Failed) in try space.range(1, sets.count) }
    return try make(.recordSet, sets, at: span, value: domain)
  }

  private func compileRecord(
    _ operation: Operation, _ fields: [(field: Name, value: Expression)], _ context: Context,
    at span: SourceSpan
  ) throws(SpecError) -> Node {
    let positions = try value(at: span) { workspace throws(Failed) in
      try workspace.make(
        .function(fields.indices.map { (.string(fields[$0].field.text), .int($0)) }))
    }
    let order = workspace.heap.items(positions)
    guard order.count == fields.count + 1 else {
      throw error("a field appears twice", at: span, .syntax)
    }
    let values = try compile(order.dropLast().map { fields[$0.small].value }, context)
    return try make(operation, values, at: span, value: order[fields.count])
  }

  /// Compiles `f[key]`. If `f` is `[x \in S |-> e]`, it is not built, because `S` may be infinite.
  private func apply(_ function: Node, to key: Node, at span: SourceSpan) throws(SpecError) -> Node
  {
    let inner = function.uncached
    // A field of a figure is a figure of its own, so that a missing one is refused by name.
    if inner.operation == .getRegister,
      [inner[0], key].allSatisfy({
        $0.operation == .literal && workspace.heap.kind($0.value) == .string
      })
    {
      let name = workspace.characters(inner[0].value) + "." + workspace.characters(key.value)
      return try make(.getRegister, [try literal(.string(name), at: span)], at: span)
    }
    if inner.operation == .record, key.operation == .literal,
      let field = workspace.heap.items(inner.value).firstIndex(of: key.value),
      inner[field].fields.isSymbolic
    {
      return inner[field]
    }
    guard inner.operation == .function, !program[key].reads.contains(Int32(inner.index)) else {
      return try make(.apply, [function, key], at: span)
    }
    let node = try make(.applyBody, [inner[0], inner[1], key], at: span, index: inner.index)
    return function.fields.forks ? node : copy(node) { fields, _ in fields.forks = false }
  }

  private func compileExcept(
    _ function: Expression, _ updates: [(path: [Expression], value: Expression)],
    _ context: Context, at span: SourceSpan
  ) throws(SpecError) -> Node {
    var node = try compile(function, context)
    for update in updates {
      let index = program.addRegister("@")
      let inner = Context(scope: makeScope(in: context.scope), isPrimed: context.isPrimed)
      inner.scope.define("@", Symbol(.rigid(try make(.register, [], at: span, index: index))))
      let operands =
        [node] + (try compile(update.path, context)) + [try compile(update.value, inner)]
      node = try make(.except, operands, at: span, index: index)
    }
    return node
  }

  // MARK: Actions

  /// `[A]_v` with `or`, and `<<A>>_v` with `and`.
  private func subscripted(
    _ operation: Operation, _ action: Expression, _ state: Expression, _ context: Context,
    at span: SourceSpan
  ) throws(SpecError) -> Node {
    let state = Symbol(.argument(state), in: context.scope)
    var frame = try compileBuiltin("UNCHANGED", [state], isPrimed: context.isPrimed, at: span)
    if operation == .and { frame = try make(.not, [frame], at: span) }
    let body = try compile(action, context)
    if body.level == .temporal { throw error("expected an action", at: action.span, .level) }
    return try make(operation, [body, frame], at: span, index: 1)
  }
}
