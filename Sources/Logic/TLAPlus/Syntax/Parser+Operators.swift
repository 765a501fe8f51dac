import NocturneDeterminism
import NocturneDiagnostics

extension Parser {
  var nextOperator: OperatorSymbol? { OperatorSymbol.all[next.mark] }

  /// Mutating, so that it sees the tokens that are consumed while `kind` is evaluated.
  mutating func node(_ kind: Expression.Kind, from start: Int) -> Expression {
    Expression(kind: kind, span: span(from: start))
  }

  mutating func expressions() throws(SpecError) -> [Expression] {
    try list { parser throws(SpecError) in try parser.expression() }
  }

  /// Parses an expression that follows the operator `left`. It ends at the first operator that does
  /// not bind tighter than `left`.
  mutating func expression(after left: OperatorSymbol? = nil) throws(SpecError) -> Expression {
    let start = position
    let deepestOutside = deepest
    deepest = 0
    size += 1
    try descend()
    defer {
      depth -= 1
      deepest = max(deepest, deepestOutside)
    }
    var result = try operand()
    while let kind = try continuation(of: result, after: left) { result = node(kind, from: start) }
    return result
  }

  /// Applies the next subscript, postfix operator or infix operator to `first`.
  private mutating func continuation(
    of first: Expression, after left: OperatorSymbol?
  ) throws(SpecError) -> Expression.Kind? {
    if next.mark == "[" || next.mark == "." {
      try reach(deepest + 1)
      return .subscripted(first, try selector())
    }
    guard let symbol = nextOperator, symbol.form != .prefix, try binds(symbol, after: left) else {
      return nil
    }
    // The new node pushes all of `first` one level down.
    try reach(deepest + 1)
    let name = advance()
    var operands = [first]
    if symbol.isInfix { operands.append(try expression(after: symbol)) }
    guard ["/\\", "\\/", "\\X"].contains(name.text) else {
      return .apply(.init(name: name, arguments: operands), instances: [])
    }
    while accept(name.text) { operands.append(try expression(after: symbol)) }
    return name.text == "/\\"
      ? .and(operands) : name.text == "\\/" ? .or(operands) : .product(operands)
  }

  /// In `a left b symbol c`, whether `b` is an operand of `symbol`.
  private func binds(_ symbol: OperatorSymbol, after left: OperatorSymbol?) throws(SpecError)
    -> Bool
  {
    guard let left else { return true }
    if left.text == symbol.text, left.form == .leftAssociative { return false }
    guard left.precedence.overlaps(symbol.precedence) else {
      return left.precedence.upperBound < symbol.precedence.lowerBound
    }
    throw error(
      "neither '\(left.text)' nor '\(symbol.text)' has precedence over the other",
      hint: "add parentheses; in a bulleted list, check that the bullets are in one column")
  }

  /// The argument that `[a]`, `[a, b]` or `.a` stands for.
  mutating func selector() throws(SpecError) -> Expression {
    let start = position
    if accept(".") { return node(.string(try field().text), from: start + 1) }
    try expect("[")
    let arguments = try expressions()
    try expect("]")
    return arguments.count == 1 ? arguments[0] : node(.tuple(arguments), from: start)
  }

  /// The name of a field, which may be a reserved word.
  mutating func field() throws(SpecError) -> Name {
    guard next.isWord else { throw expected("the name of a field") }
    var name = advance()
    name.text = String(decoding: source.bytes[name.span.range], as: UTF8.self)
    return name
  }

  /// An expression, a `LAMBDA` or an operator symbol.
  mutating func argument() throws(SpecError) -> Expression {
    let start = position
    if accept("LAMBDA") {
      let names = try identifiers()
      try expect(":")
      return node(.lambda(names, try expression()), from: start)
    }
    guard let symbol = nextOperator else { return try expression() }
    let canBegin = symbol.form == .prefix || ["-", "/\\", "\\/"].contains(symbol.text)
    let isAlone = canBegin ? [",", ")"].contains(peek(1).mark) : peek(1).mark != "("
    guard isAlone else { return try expression() }
    return node(.apply(.init(name: advance()), instances: []), from: start)
  }

  /// A name with its arguments and instances, or a reference to a subexpression.
  mutating func reference() throws(SpecError) -> Expression.Kind {
    var isSubexpression = next.kind == .step || subexpressions.contains(next.range.lowerBound)
    var calls = [Expression.Call(name: advance(), arguments: try arguments())]
    let afterName = position
    while accept("!") {
      if next.kind == .identifier || nextOperator != nil {
        calls.append(.init(name: advance(), arguments: try arguments()))
      } else if !accept(":") {
        isSubexpression = true
        if case .number = next.kind {
          let isFirst = position == afterName + 1 && calls[0].arguments.isEmpty
          if let number = Int(advance().text), isFirst, next.mark != "!" {
            return .item(calls[0].name, number)
          }
        } else if !(accept("<<") || accept(">>") || accept("@")), try arguments().isEmpty {
          throw expected("a name after '!'")
        }
      }
    }
    if isSubexpression { return .unsupported("a reference to a subexpression") }
    return .apply(calls.removeLast(), instances: calls)
  }

  private mutating func arguments() throws(SpecError) -> [Expression] {
    guard accept("(") else { return [] }
    try descend()
    defer { depth -= 1 }
    let arguments = try list { parser throws(SpecError) in try parser.argument() }
    try expect(")")
    return arguments
  }
}
