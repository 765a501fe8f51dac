import NocturneDiagnostics

// Parsing of state predicates: patterns, queries and arithmetic terms.
extension PropertyParser {
  /// Parses the optional `(field: value, …)` after a proposition's name.
  mutating func parsePattern(_ name: String, at range: Range<Int>) throws(ParseError) -> FactPattern
  {
    guard let number = schema.propositionIndex(of: name) else {
      if name == "forall" {
        throw makeError(
          range, "'forall' stands only at the start of a formula",
          "list all variables there, as in 'forall k, r in 0..3:'")
      }
      let names = schema.propositions.map(\.name) + definitions.map(\.name)
      throw makeError(
        range, "there is no proposition '\(name)'",
        DidYouMean.hint(for: name, among: names, kind: "propositions"), .unknownProposition)
    }
    let fields = schema.propositions[number].fields
    var arguments = [PatternArgument](repeating: .any, count: fields.count)
    if !accept(.open) || accept(.close) {
      return FactPattern(proposition: number, arguments: arguments)
    }
    var position = 0
    repeat {
      let start = token.range
      var field = position
      if case .name(let word) = token.kind, tokens[cursor + 1].kind == .sign(":") {
        guard let named = fields.firstIndex(where: { $0.name == word }) else {
          throw makeError(
            start, "'\(name)' has no field '\(word)'",
            DidYouMean.hint(for: word, among: fields.map(\.name), kind: "fields"))
        }
        field = named
        cursor += 2
      }
      guard field < fields.count else {
        throw makeError(start, "'\(name)' has \(fields.count) fields")
      }
      if arguments[field] != .any {
        throw makeError(start, "the field '\(fields[field].name)' was set already")
      }
      arguments[field] = try parseArgument(kind: fields[field].kind)
      position = field + 1
    } while accept(.sign(","))
    try expect(.close, "',' or ')'")
    return FactPattern(proposition: number, arguments: arguments)
  }

  /// Parses a wildcard, a constant, or a variable with an optional offset.
  mutating func parseArgument(kind: ValueKind?) throws(ParseError) -> PatternArgument {
    let start = token.range
    switch token.kind {
    case .name("_"):
      cursor += 1
      return .any
    case .number(let value, let unit):
      if let kind, kind.unified(with: unit) == nil, !(kind == .time && value == 0) {
        throw makeError(start, "expected a \(kind.rawValue), found a \(unit.rawValue)")
      }
      cursor += 1
      return .constant(value)
    case .sign("-"):
      if let kind, !kind.isSigned { throw makeError(start, "this field is never negative") }
      cursor += 1
      return .constant(0 &- (try parseNumber()))
    case .constant(let flag) where (kind ?? .number).unified(with: .number) != nil:
      cursor += 1
      return .constant(flag ? 1 : 0)
    case .text(let text):
      if let kind, kind.unified(with: .name) == nil {
        throw makeError(
          start, "expected a \(kind.rawValue), found a name",
          "texts in quotes are names; let a variable stand for any other value")
      }
      return .constant(takeString(text))
    case .name(let name):
      cursor += 1
      guard let known = scope.last(where: { $0.name == name }) else {
        throw makeError(start, "'\(name)' is not a variable in scope", unboundVariableHint(name))
      }
      var plus: Int64 = 0
      if let sign = acceptSign() {
        guard case .number(let value, _) = token.kind else {
          throw unexpectedTokenError("a number")
        }
        cursor += 1
        plus = sign * Int64(clamping: value)
      }
      switch known.meaning {
      case .variable(let variable, let offset):
        if let kind { try checkVariableType(variable, kind, start) }
        return .variable(variable, plus: plus &+ offset)
      case .constant(let value): return .constant(value &+ UInt64(truncatingIfNeeded: plus))
      case .any: return .any
      }
    default: throw unexpectedTokenError("a variable, a value or '_'")
    }
  }

  /// Consumes a string literal, and returns its code.
  private mutating func takeString(_ text: String) -> UInt64 {
    cursor += 1
    strings.append(text)
    return FactDatum.text(text).code
  }

  private func unboundVariableHint(_ name: String) -> String {
    let names = scope.map(\.name)
    return names.isEmpty
      ? "start the formula with 'forall \(name):'"
      : "the variables are \(names.joined(separator: ", "))"
  }

  /// Infers the variable's type. Throws if it conflicts with an earlier use.
  private mutating func checkVariableType(
    _ variable: Int, _ kind: ValueKind, _ range: Range<Int>
  ) throws(ParseError) {
    let known = variables[variable].kind ?? kind
    guard let common = known.unified(with: kind) else {
      throw makeError(
        range,
        "'\(variables[variable].name)' is a \(known.rawValue), but a \(kind.rawValue) is expected "
          + "here")
    }
    variables[variable].kind = common
  }

  /// Parses `x, y: (literal & literal …)` after `count`, `sum`, `max`, `min` or `exists`.
  mutating func parseQuery() throws(ParseError) -> Query {
    let outside = scope.count
    let first = variables.count
    let ranges = try parseVariableList(distinctFrom: first)
    // Take the range now: nested queries append their own variables.
    let own = first..<variables.count
    let isBracketed = accept(.open)
    var literals = [try parseQueryConjunct()]
    while isBracketed, accept(.infix(.and)) {
      guard literals.count < Self.maxLiterals else {
        throw makeError(
          token.range, "a query has more than \(Self.maxLiterals) parts", nil, .formulaTooLarge)
      }
      literals.append(try parseQueryConjunct())
    }
    if isBracketed { try expect(.close, "'&' or ')'") }
    scope.removeLast(scope.count - outside)
    var query = Query(variables: Array(own), literals: literals)
    for (variable, range) in zip(own, ranges) { try bind(variable, to: range, in: &query) }
    return query
  }

  /// Lets a query's variable take its values from a pattern, from its range, or from both.
  private mutating func bind(_ variable: Int, to range: VariableRange?, in query: inout Query)
    throws(ParseError)
  {
    let isFound = query.literals.contains { literal in
      guard case .pattern(let pattern) = literal else { return false }
      return pattern.arguments.contains(.variable(variable, plus: 0))
    }
    guard let (values, place) = range else {
      if isFound { return }
      throw makeError(
        token.range, "no proposition binds '\(variables[variable].name)'",
        "use it as an argument of a proposition without '!', or give it a range, as in 'r in 0..3'")
    }
    orderedVariables.append(variable)
    if isFound {
      let value = LinearExpression(parts: [(1, .variable(variable))])
      return query.literals += [
        .comparison(value, .atLeast, LinearExpression(constant: Int64(values.lowerBound))),
        .comparison(value, .atMost, LinearExpression(constant: Int64(values.upperBound))),
      ]
    }
    query.enumerations.append(.init(variable: variable, values: values))
    enumeratedValues *= min(values.upperBound - values.lowerBound, Self.maxEnumeratedValues) + 1
    guard enumeratedValues <= Self.maxEnumeratedValues else {
      throw makeError(place, "the ranges have too many values together", "give smaller ranges")
    }
  }

  private mutating func parseQueryConjunct() throws(ParseError) -> Query.Literal {
    let start = token.range
    if accept(.prefix(.not)) {
      let range = token.range
      return .absent(try parsePattern(parseName("a proposition"), at: range))
    }
    if case .name(let name) = token.kind, !scope.contains(where: { $0.name == name }),
      !schema.parameters.contains(name)
    {
      cursor += 1
      return .pattern(try parsePattern(name, at: start))
    }
    let (left, relation, right) = try parseComparison()
    return .comparison(left, relation, right)
  }

  /// Parses `x -> y: proposition` after `increasing`.
  mutating func parseIncreasingPredicate() throws(ParseError) -> StatePredicate {
    let outside = scope.count
    var pair: [Int] = []
    for separator in [Token.Kind.infix(.implies), .sign(":")] {
      let range = token.range
      let name = try parseName("the name of a variable")
      pair.append(variables.count)
      try declareVariable(name, at: range)
      try expect(separator, separator == .sign(":") ? "':'" : "'->'")
    }
    let start = token.range
    let pattern = try parsePattern(parseName("a proposition"), at: start)
    scope.removeLast(scope.count - outside)
    for variable in pair where !pattern.arguments.contains(.variable(variable, plus: 0)) {
      throw makeError(start, "'\(variables[variable].name)' does not occur in the proposition")
    }
    orderedVariables += pair
    return .increasing(pair[0], pair[1], pattern)
  }

  /// Parses a linear expression such as `2 * Q - n + 1`.
  mutating func parseLinearExpression() throws(ParseError) -> LinearExpression {
    if case .text(let text) = token.kind {
      return LinearExpression(constant: Int64(takeString(text)))
    }
    var term = LinearExpression()
    try parseSummand(accept(.sign("-")) ? -1 : 1, &term)
    while let sign = acceptSign() { try parseSummand(sign, &term) }
    return term
  }

  /// The aggregate that begins at the cursor. Without a variable after it, `sum` is a plain name.
  var nextAggregate: AggregateFunction? {
    guard case .name(let name) = token.kind else { return nil }
    if case .name = tokens[cursor + 1].kind { return AggregateFunction(rawValue: name) }
    return name == "sum" ? nil : AggregateFunction(rawValue: name)
  }

  /// Gives a variable to each omitted field of the summed facts. Otherwise two accounts with equal
  /// balances would be one match.
  private mutating func matchingEachFact(_ query: Query, at range: Range<Int>) throws(ParseError)
    -> Query
  {
    let outside = scope
    let first = variables.count
    defer { scope = outside }
    var literals = query.literals
    for case (let index, .pattern(let pattern)) in literals.enumerated()
    where pattern.arguments.contains(.variable(query.variables[0], plus: 0)) {
      var arguments = pattern.arguments
      for field in arguments.indices where arguments[field] == .any {
        arguments[field] = .variable(variables.count, plus: 0)
        try declareVariable("_", at: range)
      }
      literals[index] = .pattern(
        FactPattern(proposition: pattern.proposition, arguments: arguments))
    }
    return Query(
      variables: query.variables + (first..<variables.count), literals: literals,
      enumerations: query.enumerations)
  }

  /// Consumes a `+` or a `-`, and returns 1 or -1.
  private mutating func acceptSign() -> Int64? {
    accept(.sign("+")) ? 1 : accept(.sign("-")) ? -1 : nil
  }

  private mutating func parseSummand(_ sign: Int64, _ term: inout LinearExpression)
    throws(ParseError)
  {
    var factor = sign
    let start = token.range
    if case .number(let value, _) = token.kind {
      guard let number = Int64(exactly: value), number < 1 << 53 else {
        throw makeError(start, "the number is too large", "numbers are below 2^53")
      }
      cursor += 1
      guard accept(.sign("*")) else {
        term.constant &+= sign * number
        return
      }
      factor *= number
    }
    let range = token.range
    let aggregate = nextAggregate
    let name = try parseName("a variable, a parameter, 'count', 'sum', 'max', 'min' or a number")
    if let aggregate {
      var query = try parseQuery()
      if aggregate == .sum { query = try matchingEachFact(query, at: range) }
      if aggregate != .count { orderedVariables += query.variables.prefix(1) }
      term.parts.append((factor, .aggregate(aggregate, query)))
      return
    }
    if let known = scope.last(where: { $0.name == name }) {
      switch known.meaning {
      case .variable(let variable, let plus):
        term.parts.append((factor, .variable(variable)))
        term.constant &+= factor &* plus
      case .constant(let value): term.constant &+= factor &* Int64(bitPattern: value)
      case .any: throw makeError(range, "'_' is not a number")
      }
      return
    }
    guard let parameter = schema.parameters.firstIndex(of: name) else {
      throw makeError(range, "'\(name)' is neither a variable nor a parameter", knownParameters)
    }
    term.parts.append((factor, .parameter(parameter)))
  }
}
