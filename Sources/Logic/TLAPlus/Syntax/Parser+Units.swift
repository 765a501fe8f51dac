extension Parser {
  mutating func module() throws(SpecError) -> Module {
    try descend()
    defer { depth -= 1 }
    try expect("----")
    try expect("MODULE")
    var module = Module(name: try identifier())
    try expect("----", hint: "a module begins with '---- MODULE Name ----'")
    if accept("EXTENDS") { module.extends = try identifiers() }
    if depth > 1 { imports += module.extends }
    while !accept("====") {
      guard next.kind != .end else { throw expected("'===='", hint: "that line ends a module") }
      if let unit = try unit() { module.units.append(unit) }
    }
    return module
  }

  /// Nil for a part that defines nothing.
  private mutating func unit() throws(SpecError) -> Unit? {
    if next.mark == "----", peek(1).mark == "MODULE" {
      let module = try module()
      submodules.append(module.name.text)
      return .submodule(module)
    }
    if accept("----") { return nil }
    if accept("CONSTANT") { return .constants(try parameters()) }
    if accept("VARIABLE") { return .variables(try identifiers()) }
    if accept("ASSUME") { return .assumption(statementName(), try expression()) }
    // As in TLC, an axiom is only for proofs.
    if accept("AXIOM") {
      let name = statementName()
      let body = try expression()
      return name.map { .definition(Definition(name: $0, body: body), isLocal: false) }
    }
    if accept("USE") || accept("HIDE") {
      try skipFacts()
      return nil
    }
    if accept("THEOREM") {
      let name = statementName()
      let body = try statement()
      try skipProof()
      return name.map { .definition(Definition(name: $0, body: body), isLocal: false) }
    }
    let isLocal = accept("LOCAL")
    if next.mark == "INSTANCE" { return .instance(try instance(), isLocal: isLocal) }
    return try definition(isLocal: isLocal)
  }

  private mutating func statementName() -> Name? {
    guard next.kind == .identifier, peek(1).mark == "==" else { return nil }
    defer { advance() }
    return advance()
  }

  /// A definition, a named instance or a `RECURSIVE` declaration.
  mutating func definition(isLocal: Bool = false) throws(SpecError) -> Unit {
    if accept("RECURSIVE") { return .recursive(try parameters()) }
    if next.kind == .identifier, peek(1).mark == "[" {
      let name = advance()
      let start = position
      advance()
      let bounds = try bounds()
      try expect("]")
      try expect("==")
      let body = node(.function(bounds, try expression()), from: start)
      return .definition(Definition(name: name, body: body, isFunction: true), isLocal: isLocal)
    }
    let (name, parameters) = try head()
    try expect("==", hint: "a definition has the form 'Name == expression'")
    guard next.mark == "INSTANCE" else {
      let definition = Definition(name: name, parameters: parameters, body: try expression())
      return .definition(definition, isLocal: isLocal)
    }
    var instance = try instance()
    instance.name = name
    instance.parameters = parameters
    return .instance(instance, isLocal: isLocal)
  }

  /// `F`, `F(a, G(_))`, `a + b`, `-. a` or `a ^+`.
  private mutating func head() throws(SpecError) -> (Name, [Parameter]) {
    if nextOperator?.form == .prefix { return (advance(), [Parameter(name: try identifier())]) }
    guard next.kind == .identifier else {
      let hint =
        next.mark == "EXTENDS"
        ? "a module has one EXTENDS, directly after its first line"
        : "the expression before this is complete; check its brackets and its bullets' columns"
      throw expected("a definition or a declaration", hint: hint)
    }
    let first = advance()
    if accept("(") {
      let parameters = try parameters()
      try expect(")")
      return (first, parameters)
    }
    if nextOperator?.form == .postfix { return (advance(), [Parameter(name: first)]) }
    guard nextOperator?.isInfix == true, peek(2).mark == "==" else { return (first, []) }
    return (advance(), [Parameter(name: first), Parameter(name: try identifier())])
  }

  private mutating func parameters() throws(SpecError) -> [Parameter] {
    try list { parser throws(SpecError) in try parser.parameter() }
  }

  /// `x`, `F(_, _)`, `_ + _`, `-. _` or `_ ^+`.
  mutating func parameter() throws(SpecError) -> Parameter {
    if accept("_") {
      guard let symbol = nextOperator, symbol.form != .prefix else { throw expected("an operator") }
      let name = advance()
      if symbol.isInfix { try expect("_") }
      return Parameter(name: name, arity: symbol.isInfix ? 2 : 1)
    }
    if nextOperator?.form == .prefix {
      let name = advance()
      try expect("_")
      return Parameter(name: name, arity: 1)
    }
    let name = try identifier()
    guard accept("(") else { return Parameter(name: name) }
    let arity = try list { parser throws(SpecError) in try parser.expect("_") }.count
    try expect(")")
    return Parameter(name: name, arity: arity)
  }

  mutating func instance() throws(SpecError) -> Instance {
    try expect("INSTANCE")
    var instance = Instance(module: try identifier())
    imports.append(instance.module)
    guard accept("WITH") else { return instance }
    repeat {
      let name = nextOperator == nil ? try identifier() : advance()
      try expect("<-", hint: "a substitution has the form 'name <- expression'")
      instance.substitutions.append((name, try argument()))
    } while next.mark == "," && peek(2).mark == "<-" && accept(",")
    return instance
  }
}
