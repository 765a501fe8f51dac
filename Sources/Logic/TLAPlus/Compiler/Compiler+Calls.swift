import NocturneDiagnostics

extension Compiler {
  /// Finds the symbol of `I(a)!J!name`.
  func symbol(_ name: Name, through instances: [Expression.Call], in scope: Scope)
    throws(SpecError) -> Symbol
  {
    var inner = scope
    for call in instances {
      let symbol = try replaced(try symbol(named: call.name, in: inner))
      guard case .instance(let instance) = symbol.meaning, let outer = symbol.scope else {
        let what = "a reference to a part of a definition"
        return Symbol(.rigid(try unsupported(what, at: call.name.span)))
      }
      let given = try arguments(of: call, for: symbol, in: scope)
      if let known = symbol.instanceScope {
        inner = known
        continue
      }
      inner = try instantiate(instance, in: bind(instance.parameters, to: given, in: outer))
      if given.isEmpty { symbol.instanceScope = inner }
    }
    let symbol = try symbol(named: name, in: inner)
    return instances.isEmpty ? symbol : Symbol(.imported(symbol))
  }

  func arguments(of call: Expression.Call, for symbol: Symbol, in scope: Scope) throws(SpecError)
    -> [Symbol]
  {
    // The configuration can replace an operator by a value, which ignores its arguments.
    if case .rigid = symbol.meaning { return [] }
    let arities = parameters(of: symbol)
    guard arities.count == call.arguments.count else {
      let message = "'\(call.name.text)' takes \(arities.count) arguments"
      throw error(message, at: call.name.span, .unknownName)
    }
    var symbols: [Symbol] = []
    for (value, arity) in zip(call.arguments, arities) {
      symbols.append(try argument(value, arity: arity, in: scope))
    }
    return symbols
  }

  /// The symbol for a parameter of the given arity.
  func argument(_ value: Expression, arity: Int, in scope: Scope) throws(SpecError) -> Symbol {
    if arity == 0 { return Symbol(.argument(value), in: scope) }
    switch value.kind {
    case .lambda(let names, let body):
      let lambda = Definition(
        name: Name(text: "LAMBDA", span: value.span), parameters: names.map { Parameter(name: $0) },
        body: body)
      return Symbol(.definition(lambda, isRecursive: false), in: scope)
    case .apply(let call, let instances) where call.arguments.isEmpty:
      let named = try symbol(call.name, through: instances, in: scope)
      return try original(of: named, usedAt: value.span) ?? named
    default: throw error("expected an operator with \(arity) parameters", at: value.span, .syntax)
    }
  }

  private func bind(_ parameters: [Parameter], to arguments: [Symbol], in outer: Scope) -> Scope {
    if parameters.isEmpty { return outer }
    let scope = makeScope(in: outer)
    for (parameter, argument) in zip(parameters, arguments) {
      scope.define(parameter.name.text, argument)
    }
    return scope
  }

  /// Compiles a symbol with its arguments.
  func compile(_ symbol: Symbol, _ arguments: [Symbol] = [], isPrimed: Bool, at span: SourceSpan)
    throws(SpecError) -> Node
  {
    let symbol = try replaced(symbol)
    try spend(at: span)
    if case .rigid(let node) = symbol.meaning { return node }
    guard parameters(of: symbol).count == arguments.count else {
      throw error(
        "this operator takes \(parameters(of: symbol).count) arguments", at: span, .syntax)
    }
    if let known = symbol.nodes[isPrimed ? 1 : 0] { return known }
    var node: Node
    switch (symbol.meaning, symbol.scope) {
    case (.parameter(let register, let recursion), _):
      if isPrimed != recursion.isPrimed { recursion.primesParameter = true }
      return register
    case (.alias(let value), _):
      guard isPrimed, let index = symbol.hiddenIndex else {
        return try compile(value, isPrimed: isPrimed, at: span).withoutChoice
      }
      return try make(.register, [], at: span, index: program.variables.count + index)
    case (.variable, _) where isPrimed && isHidingVariables:
      return try unsupported("this primed variable inside an instance's ENABLED", at: span)
    case (.variable(let index), _):
      return try make(
        .register, [], at: span, index: index + (isPrimed ? program.variables.count : 0))
    case (.builtin(let name, _), _):
      return try compileBuiltin(name, arguments, isPrimed: isPrimed, at: span)
    case (.argument(let expression), let scope?):
      node = try compile(expression, Context(scope: scope, isPrimed: isPrimed))
    case (.definition(let definition, let isRecursive), let scope?):
      let context = Context(scope: scope, isPrimed: isPrimed)
      warnIfTLCHasOtherFold(symbol, at: definition.name.span)
      if isRecursive && !arguments.isEmpty || definition.isFunction {
        node = try compileRecursive(symbol, definition, arguments, context, at: span)
      } else {
        node = try expand(definition, arguments, context)
      }
    default: throw error("this name has no value", at: span, .unknownName)
    }
    if !arguments.isEmpty { return node }
    if symbol.origin != nil { node = try samplingOnce(node) }
    node = cached(node, minimumCost: 10)
    // TLC evaluates a module's constant definitions beforehand, so they do not fork.
    if node.operation == .once && symbol.origin != nil {
      node = copy(node) { fields, _ in fields.forks = false }
    }
    symbol.nodes[isPrimed ? 1 : 0] = node.withoutChoice
    compiledSymbols.append((symbol, isPrimed))
    // The first use of an argument is the place where it is written, as in `x' = Guess(S)`.
    if case .argument = symbol.meaning { return node }
    return node.withoutChoice
  }

  /// TLC replaces these operators by name, with folds that run from the first element to the last.
  private func warnIfTLCHasOtherFold(_ symbol: Symbol, at span: SourceSpan) {
    let folds = """
      Functions!FoldFunction Functions!FoldFunctionOnSet FiniteSetsExt!FoldSet SequencesExt!FoldSeq
      BagsExt!FoldBag SequencesExt!SelectInSubSeq SequencesExt!SelectLastInSubSeq
      """
    guard let origin = symbol.origin, origin.contains("!Fold") || origin.contains("SubSeq"),
      folds.spaceSeparated.contains(origin),
      !program.source(of: span).name.hasSuffix(EmbeddedModule.suffix)
    else { return }
    warn(
      "this definition counts as it is written, but TLC replaces it, and can give another result",
      at: span, .module, hint: "without this file, the built-in module gives TLC's result")
  }

  private func expand(_ definition: Definition, _ arguments: [Symbol], _ context: Context)
    throws(SpecError) -> Node
  {
    var inner = context
    inner.scope = bind(definition.parameters, to: arguments, in: context.scope)
    let body = try compile(definition.body, inner)
    if body.level < .action { return body }
    let use = NodeDetail.Use(name: definition.name.text, arguments: arguments.map { $0.nodes[0] })
    return copy(body) { _, detail in detail.uses = [use] + detail.uses.prefix(8) }
  }

  // MARK: Recursion

  private func compileRecursive(
    _ symbol: Symbol, _ definition: Definition, _ arguments: [Symbol], _ context: Context,
    at span: SourceSpan
  ) throws(SpecError) -> Node {
    if definition.isFunction, case .function(let bounds, let body) = definition.body.kind {
      let recursion = try recursion(of: symbol, context, names: [""]) {
        _, registers throws(SpecError) in
        try compile(body, try bind(bounds, to: registers[0], context))
      }
      return try compileBinder(.function, bounds, context, at: definition.body.span) {
        _, register throws(SpecError) in try call(recursion, [register], at: span)
      }
    }
    let plain = arguments.indices.filter { definition.parameters[$0].arity == 0 }
    let operators = arguments.indices.filter { !plain.contains($0) }.map { arguments[$0] }
    guard let special = specialise(symbol, for: operators) else {
      return try unsupported(
        "a recursive operator that passes itself a new operator in each call", at: span)
    }
    let names = plain.map { definition.parameters[$0].name.text }
    let recursion = try recursion(of: special, context, names: names) {
      recursion, registers throws(SpecError) in
      var parameters = arguments
      for (index, register) in zip(plain, registers) {
        parameters[index] = Symbol(.parameter(register, of: recursion))
      }
      symbol.openSpecialisations += 1
      defer { symbol.openSpecialisations -= 1 }
      return try expand(definition, parameters, context)
    }
    var values: [Node] = []
    for argument in plain.map({ arguments[$0] }) {
      values.append(try compile(argument, isPrimed: context.isPrimed, at: span))
    }
    if recursion.usesEnabled && values.contains(where: { $0.level == .action }) {
      return try unsupported(
        "an action as the argument of a recursive operator with ENABLED", at: span)
    }
    if recursion.primesParameter {
      return try unsupported("a recursive operator that primes a parameter", at: span)
    }
    return try call(recursion, values, at: span)
  }

  /// Returns the copy of a recursive operator for these operators, which cannot be in registers.
  /// Returns nil if each copy seems to need another.
  private func specialise(_ symbol: Symbol, for operators: [Symbol]) -> Symbol? {
    if operators.isEmpty { return symbol }
    let known = symbol.specialisations.last { $0.operators.elementsEqual(operators, by: ===) }
    guard known == nil, symbol.openSpecialisations < 6 else { return known?.symbol }
    let special = Symbol(symbol.meaning, in: symbol.scope)
    symbol.specialisations.append((operators, special))
    return special
  }

  private func call(_ recursion: Recursion, _ arguments: [Node], at span: SourceSpan)
    throws(SpecError) -> Node
  {
    recursion.isCalled = true
    if recursion.usesEnabled { enabledCount += 1 }
    return try make(.call, arguments, at: span, index: recursion.index) { detail in
      detail.reads = Self.merged(detail.reads + recursion.reads)
      detail.hasEffects = detail.hasEffects || recursion.hasEffects
    }
  }

  /// Compiles the body of a recursive definition, once for each symbol.
  ///
  /// A recursive call reads the same registers as the body, and these are not yet known. So the
  /// body is compiled repeatedly, until that set of registers reaches a fixed point.
  private func recursion(
    of symbol: Symbol, _ context: Context, names: [String],
    body: (Recursion, _ parameters: [Node]) throws(SpecError) -> Node
  ) throws(SpecError) -> Recursion {
    if let known = symbol.recursions[context.isPrimed ? 1 : 0] { return known }
    guard case .definition(let definition, _) = symbol.meaning else {
      preconditionFailure("only a definition can be recursive")
    }
    let recursion = Recursion(index: program.recursiveOperators.count, isPrimed: context.isPrimed)
    let registers = program.registerNames.count..<program.registerNames.count + names.count
    program.registerNames += names
    program.recursiveOperators.append(.init(parameters: registers.lowerBound))
    symbol.recursions[context.isPrimed ? 1 : 0] = recursion
    compiledSymbols.append((symbol, context.isPrimed))
    var parameters: [Node] = []
    for index in registers {
      parameters.append(try make(.register, [], at: definition.name.span, index: index))
    }
    let mark = compiledSymbols.count
    let enabledBefore = enabledCount
    while true {
      let primedBefore = recursion.primesParameter
      let node = cached(try body(recursion, parameters), minimumCost: 20)
      if node.level == .temporal {
        throw error(
          "a recursive temporal formula is not supported", at: definition.name.span, .unsupported)
      }
      let reads = program[node].reads.filter { !registers.contains(Int($0)) }
      let usesEnabled = enabledCount > enabledBefore
      let isStable =
        reads == recursion.reads && program[node].hasEffects == recursion.hasEffects
        && usesEnabled == recursion.usesEnabled && primedBefore == recursion.primesParameter
      recursion.usesEnabled = usesEnabled
      recursion.reads = reads
      recursion.hasEffects = program[node].hasEffects
      if isStable || !recursion.isCalled {
        program.recursiveOperators[recursion.index].body = node
        return recursion
      }
      for (other, isPrimed) in compiledSymbols[mark...] {
        other.nodes[isPrimed ? 1 : 0] = nil
        if other !== symbol || isPrimed != context.isPrimed {
          other.recursions[isPrimed ? 1 : 0] = nil
        }
      }
      compiledSymbols.removeSubrange(mark...)
    }
  }
}
