import NocturneDeterminism

extension Parser {
  /// An expression that does not begin with another expression.
  mutating func operand() throws(SpecError) -> Expression {
    skipLabels()
    let start = position
    guard accept("(") else { return node(try operandKind(), from: start) }
    let inner = try expression()
    try expect(")")
    return inner
  }

  private mutating func skipLabels() {
    while next.kind == .identifier {
      var length = 1
      if peek(1).mark == "(" {
        repeat { length += 2 } while peek(length).mark == ","
        guard peek(length).mark == ")" else { return }
        length += 1
      }
      guard peek(length).mark == "::" else { return }
      position += length + 1
    }
  }

  private mutating func operandKind() throws(SpecError) -> Expression.Kind {
    switch next.kind {
    case .identifier, .step: return try reference()
    case .number(let value):
      let text = advance().text
      return value.map { .number($0) }
        ?? .unsupported("the number \(text), which is not a 32-bit integer")
    case .string:
      strings.append(next.text)
      return .string(advance().text)
    case .keyword, .symbol, .end: break
    }
    switch next.mark {
    case "/\\": return .and(try bulletedList())
    case "\\/": return .or(try bulletedList())
    case "IF": return try conditional()
    case "CASE": return try cases()
    case "LET": return try local()
    case "\\A", "\\E", "\\AA", "\\EE", "CHOOSE": return try quantifier()
    case "{": return try braces()
    case "[": return try brackets()
    case "<<": return try angles()
    case "WF_", "SF_": return try fairness()
    case "@": return .apply(.init(name: advance()), instances: [])
    default: return try prefixed()
    }
  }

  private mutating func prefixed() throws(SpecError) -> Expression.Kind {
    let symbol = OperatorSymbol.all[next.mark == "-" ? "-." : next.mark]
    guard let symbol, symbol.form == .prefix else {
      // An infix operator can be called like any other: `+(1, 2)`.
      if symbol != nil, peek(1).mark == "(" { return try reference() }
      let hint = next.mark == "LAMBDA" ? "a LAMBDA can only be an operator's argument" : nil
      throw expected("an expression", hint: hint)
    }
    let name = Name(text: symbol.text, span: advance().span)
    return .apply(.init(name: name, arguments: [try expression(after: symbol)]), instances: [])
  }

  private mutating func bulletedList() throws(SpecError) -> [Expression] {
    let bullet = next
    let outerColumn = bulletColumn
    bulletColumn = bullet.column
    defer { bulletColumn = outerColumn }
    var items: [Expression] = []
    while peek(0).mark == bullet.mark, peek(0).column == bullet.column {
      advance()
      items.append(try expression())
    }
    return items
  }

  private mutating func conditional() throws(SpecError) -> Expression.Kind {
    advance()
    let condition = try expression()
    try expect("THEN")
    let value = try expression()
    try expect("ELSE", hint: "every IF needs an ELSE")
    return .conditional(condition, then: value, else: try expression())
  }

  private mutating func cases() throws(SpecError) -> Expression.Kind {
    advance()
    var arms: [(guard: Expression, value: Expression)] = []
    repeat {
      let condition = !arms.isEmpty && accept("OTHER") ? nil : try expression()
      try expect("->")
      guard let condition else { return .cases(arms, other: try expression()) }
      arms.append((condition, try expression()))
    } while accept("[]")
    return .cases(arms, other: nil)
  }

  private mutating func local() throws(SpecError) -> Expression.Kind {
    advance()
    var units: [Unit] = []
    repeat {
      units.append(try definition())
    } while next.kind == .identifier || next.mark == "RECURSIVE" || next.mark == "-."
    try expect("IN")
    return .local(units, in: try expression())
  }

  private mutating func quantifier() throws(SpecError) -> Expression.Kind {
    let symbol = advance().text
    let bounds = try bounds(mayBeUnbounded: true)
    if symbol == "CHOOSE", bounds.count > 1 {
      throw error("CHOOSE binds one name", hint: "write CHOOSE <<x, y>> \\in S \\X T : …")
    }
    try expect(":")
    let body = try expression()
    switch symbol {
    case "\\A": return .forAll(bounds, body)
    case "\\E": return .exists(bounds, body)
    case "CHOOSE": return .choose(bounds[0], body)
    default: return .unsupported("the temporal quantifier \(symbol)")
    }
  }

  /// `x, y \in S, <<a, b>> \in T`, or only names.
  mutating func bounds(mayBeUnbounded: Bool = false) throws(SpecError) -> [Expression.Bound] {
    var bounds: [Expression.Bound] = []
    repeat {
      let isTuple = accept("<<")
      let names = try identifiers()
      if isTuple { try expect(">>") }
      var set: Expression?
      if !mayBeUnbounded || !bounds.isEmpty || next.mark == "\\in" {
        try expect("\\in")
        let sizeBefore = size
        set = try expression()
        if !isTuple { size += (size - sizeBefore) * (names.count - 1) }
        try reach(depth)
      }
      bounds +=
        isTuple
        ? [.init(names: names, isTuple: true, set: set)]
        : names.map { .init(names: [$0], set: set) }
    } while bounds[0].set != nil && accept(",")
    return bounds
  }

  private mutating func braces() throws(SpecError) -> Expression.Kind {
    advance()
    if accept("}") { return .set([]) }
    let start = next.range.lowerBound
    let firstString = strings.count
    let elements = try expressions()
    var kind = Expression.Kind.set(elements)
    if elements.count == 1, accept(":") {
      if let bound = Self.bound(elements[0], at: start) {
        kind = .filter(bound, try expression())
      } else {
        // SANY analyses the bounds first.
        let later = Array(strings[firstString...])
        strings.removeLast(later.count)
        kind = .map(elements[0], try bounds())
        strings += later
      }
    }
    try expect("}")
    return kind
  }

  /// Reads `x \in S` or `<<x, y>> \in S` as a bound, unless parentheses precede it.
  private static func bound(_ expression: Expression, at start: Int) -> Expression.Bound? {
    guard case .apply(let call, _) = expression.kind, call.name.text == "\\in",
      call.arguments.count == 2, call.arguments[0].span.range.lowerBound == start
    else { return nil }
    var bound = Expression.Bound(names: [], set: call.arguments[1])
    var parts = [call.arguments[0]]
    if case .tuple(let elements) = parts[0].kind {
      parts = elements
      bound.isTuple = true
    }
    for part in parts {
      guard case .apply(let call, let instances) = part.kind, call.arguments.isEmpty,
        instances.isEmpty, call.name.text != "@"
      else { return nil }
      bound.names.append(call.name)
    }
    return parts.isEmpty ? nil : bound
  }

  private mutating func brackets() throws(SpecError) -> Expression.Kind {
    advance()
    let kind: Expression.Kind
    if next.isWord, peek(1).mark == "|->" {
      kind = .record(try fields("|->"))
    } else if next.isWord, peek(1).mark == ":" {
      kind = .recordSet(try fields(":"))
    } else if peek(distance(to: "|->", from: 0)).mark == "|->" {
      let bounds = try bounds()
      try expect("|->")
      kind = .function(bounds, try expression())
    } else {
      let first = try expression()
      if accept("]_") { return .actionOrStutter(first, subscript: try subscriptOperand()) }
      if accept("->") {
        kind = .functionSet(first, try expression())
      } else {
        guard accept("EXCEPT") else { throw expected("'->', 'EXCEPT' or ']_'") }
        kind = .except(first, try list { parser throws(SpecError) in try parser.update() })
      }
    }
    try expect("]")
    return kind
  }

  private mutating func fields(
    _ separator: String
  ) throws(SpecError) -> [(field: Name, value: Expression)] {
    try list { parser throws(SpecError) in
      let name = try parser.field()
      try parser.expect(separator)
      return (name, try parser.expression())
    }
  }

  private mutating func update() throws(SpecError) -> (path: [Expression], value: Expression) {
    let hint = "an update has the form '![key].field = value'"
    try expect("!", hint: hint)
    let outerDepth = depth
    defer { depth = outerDepth }
    var path: [Expression] = []
    repeat {
      // Each part of a path is a nested update.
      try descend()
      path.append(try selector())
    } while next.mark == "[" || next.mark == "."
    try expect("=", hint: hint)
    return (path, try expression())
  }

  private mutating func angles() throws(SpecError) -> Expression.Kind {
    advance()
    let elements = next.mark == ">>" ? [] : try expressions()
    if elements.count == 1, accept(">>_") {
      return .actionWithChange(elements[0], subscript: try subscriptOperand())
    }
    try expect(">>")
    return .tuple(elements)
  }

  private mutating func subscriptOperand() throws(SpecError) -> Expression {
    try descend()
    defer { depth -= 1 }
    return try operand()
  }

  private mutating func fairness() throws(SpecError) -> Expression.Kind {
    let isStrong = advance().text == "SF_"
    var variables = try subscriptOperand()
    // The `v(A)` of `WF_v(A)` was read as a call.
    if next.mark != "(", case .apply(var call, let instances) = variables.kind,
      call.arguments.count == 1
    {
      let action = call.arguments.removeLast()
      variables.kind = .apply(call, instances: instances)
      variables.span.range = variables.span.range.lowerBound..<call.name.span.range.upperBound
      return .fairness(isStrong: isStrong, action, subscript: variables)
    }
    try expect("(", hint: "fairness has the form WF_vars(Action)")
    let action = try expression()
    try expect(")")
    return .fairness(isStrong: isStrong, action, subscript: variables)
  }
}
