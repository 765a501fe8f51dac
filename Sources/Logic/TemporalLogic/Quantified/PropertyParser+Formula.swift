import NocturneDiagnostics

// Parsing of temporal and Boolean operators.
extension PropertyParser {
  mutating func parseInfixExpression(depth: Int) throws(ParseError) -> FormulaID {
    let start = token.range.lowerBound
    var chain = FlatInfixExpression(first: try parseOperand(depth: depth))
    while case .infix(let op) = token.kind {
      cursor += 1
      chain.append(op, try parseOperand(depth: depth))
    }
    if ambiguous == nil, chain.isAmbiguous() {
      ambiguous = chain.ambiguityDiagnostic(
        in: text, at: start..<tokens[cursor - 1].range.upperBound, &store)
    }
    return chain.applyPrecedence(as: .nocturne, &store)
  }

  private mutating func parseOperand(depth: Int) throws(ParseError) -> FormulaID {
    var prefixes: [Operator] = []
    while case .prefix(let op) = token.kind {
      let range = token.range
      prefixes.append(op)
      cursor += 1
      if token.kind == .sign("[") { try parseTimeBound(op, range) }
    }
    var formula = try parsePrimary(depth: depth)
    for op in prefixes.reversed() { formula = store.make(op, formula) }
    return formula
  }

  /// Parses `[<= 500ms]` after `F` or `G`, or `[<= bound after p]` after `F`.
  private mutating func parseTimeBound(_ op: Operator, _ range: Range<Int>) throws(ParseError) {
    guard op == .eventually || op == .always else {
      throw makeError(
        range, "only F and G have bounds in time",
        "write G (p -> F[<=500ms] q) for a wait with a limit")
    }
    if bound != nil {
      throw makeError(token.range, "a property may have one bound in time", "make two properties")
    }
    cursor += 1
    guard accept(.sign("<=")) else {
      var error = unexpectedTokenError("'<='")
      error.diagnostic.hint =
        "on a run, a bound is a time, as in F[<=500ms]; only 'ltl' counts steps"
      throw error
    }
    let span: TimeBoundDuration
    let start = token.range
    switch token.kind {
    case .number(let value, .time): span = .microseconds(value)
    case .name(let name):
      guard let parameter = schema.parameters.firstIndex(of: name) else {
        throw makeError(start, "there is no parameter '\(name)'", knownParameters)
      }
      span = .parameter(parameter)
    default: throw invalidTimeError()
    }
    cursor += 1
    var after: FactPattern?
    if token.kind == .name("after") {
      if op == .always {
        throw makeError(token.range, "'after' is allowed only in a bound of F")
      }
      cursor += 1
      let start = token.range
      after = try parsePattern(parseName("a proposition"), at: token.range)
      if after?.arguments.contains(where: { $0 != .any }) == true {
        throw makeError(
          start, "the proposition after 'after' cannot have values", "write '_' for each")
      }
    }
    try expect(.sign("]"), "']'")
    bound = TimeBound(op: op, span: span, after: after)
  }

  private func invalidTimeError() -> ParseError {
    var stop = unexpectedTokenError("a time such as 500ms, or a parameter")
    stop.diagnostic.hint =
      switch token.kind {
      case .number: "a time is one word, with its unit: us, ms, s or min"
      case .unknown: "a time is a whole number below 2^53 us, in us, ms, s or min"
      default: knownParameters
      }
    return stop
  }

  var knownParameters: String? {
    schema.parameters.isEmpty
      ? nil : "the system's parameters are \(schema.parameters.joined(separator: ", "))"
  }

  private mutating func parsePrimary(depth: Int) throws(ParseError) -> FormulaID {
    let start = token.range
    switch token.kind {
    case .constant(let value):
      cursor += 1
      return value ? FormulaStore.true : FormulaStore.false
    case .open:
      guard depth < FormulaParser.maxParenthesisDepth else {
        throw makeError(
          token.range,
          "the parentheses are nested more than \(FormulaParser.maxParenthesisDepth) deep", nil,
          .formulaTooLarge)
      }
      cursor += 1
      let formula = try parseInfixExpression(depth: depth + 1)
      try expect(.close, "an operator or ')'")
      return formula
    case .name("exists"):
      cursor += 1
      return try findOrAddAtom(.exists(try parseQuery()), start)
    case .name("increasing"):
      cursor += 1
      return try findOrAddAtom(try parseIncreasingPredicate(), start)
    case .name(let name):
      if let definition = definitions.first(where: { $0.name == name }) {
        cursor += 1
        return try expandDefinition(definition, start, depth: depth)
      }
      let isValue =
        nextAggregate != nil || scope.contains { $0.name == name }
        || schema.parameters.contains(name)
      if isValue { return try parseComparisonAtom(start) }
      cursor += 1
      return try findOrAddAtom(.pattern(try parsePattern(name, at: start)), start)
    case .number, .text, .sign("-"): return try parseComparisonAtom(start)
    default: throw unexpectedTokenError("a proposition or an operator before one")
    }
  }

  private mutating func parseComparisonAtom(_ start: Range<Int>) throws(ParseError) -> FormulaID {
    let (left, relation, right) = try parseComparison()
    return try findOrAddAtom(.comparison(left, relation, right), start)
  }

  /// Parses `term relation term`, such as `x + 1 <= y`.
  mutating func parseComparison() throws(ParseError) -> (
    LinearExpression, ComparisonOperator, LinearExpression
  ) {
    let left = try parseLinearExpression()
    guard case .sign(let sign) = token.kind, let relation = ComparisonOperator(rawValue: sign)
    else {
      throw unexpectedTokenError("a comparison: = != < <= > >=")
    }
    cursor += 1
    let comparison = (left, relation, try parseLinearExpression())
    comparisons.append(comparison)
    return comparison
  }

  /// Finds or creates the atomic proposition for `atom`, named by its source text.
  private mutating func findOrAddAtom(
    _ atom: StatePredicate, _ start: Range<Int>
  ) throws(ParseError) -> FormulaID {
    if let known = atoms.firstIndex(of: atom) { return store.makeAtom(store.atoms[known]) }
    guard atoms.count < Self.maxAtoms else {
      throw makeError(
        start, "there are more than \(Self.maxAtoms) propositions", "split the property",
        .formulaTooLarge)
    }
    var name = text.singleLineText(in: start.lowerBound..<tokens[cursor - 1].range.upperBound)
    // Keep names unique: two expansions of a definition can give different atoms the same text.
    while store.atoms.contains(name) { name += "'" }
    atoms.append(atom)
    return store.makeAtom(name)
  }

  private mutating func expandDefinition(
    _ definition: Definition, _ start: Range<Int>, depth: Int
  ) throws(ParseError) -> FormulaID {
    var arguments: [PatternArgument] = []
    if accept(.open) {
      repeat { arguments.append(try parseArgument(kind: nil)) } while accept(.sign(","))
      try expect(.close, "',' or ')'")
    }
    guard arguments.count == definition.parameters.count else {
      throw makeError(
        start,
        "'\(definition.name)' takes \(definition.parameters.count) values, and has "
          + "\(arguments.count)")
    }
    guard self.depth < Self.maxExpansionDepth else {
      throw makeError(start, "definitions use each other more than \(Self.maxExpansionDepth) deep")
    }
    expansions += 1
    guard expansions <= Self.maxExpansions else {
      throw makeError(
        start, "definitions are expanded more than \(Self.maxExpansions) times", nil,
        .formulaTooLarge)
    }
    let outside = scope
    let back = cursor
    scope = zip(definition.parameters, arguments).map { ($0, $1) }
    self.depth += 1
    cursor = definition.body
    let formula = try parseInfixExpression(depth: depth)
    guard cursor == definition.end else { throw unexpectedTokenError("an operator or the end") }
    scope = outside
    cursor = back
    self.depth -= 1
    return formula
  }
}
