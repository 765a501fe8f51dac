import NocturneDiagnostics

/// Parses a `.properties` file, such as:
///
/// ```text
/// /// No two replicas order different batches at one slot.
/// property Agreement (tla: "XavierPBFT!Agreement") =
///   forall k: G (count d: ordered(slot: k, batch: d) <= 1)
///
/// define settled(m) = final(command: m) | discarded(command: m)
/// ```
///
/// The grammar extends that of ``FormulaParser`` with quantifiers, fields, comparisons, aggregates
/// and time bounds. `Guides/Properties.md` describes them.
struct PropertyParser {
  /// A `define` macro. `body..<end` is the token range of its body.
  struct Definition {
    let name: String
    let parameters: [String]
    let body: Int
    let end: Int
  }

  /// The `0..3` of a variable, and its bytes in the text.
  typealias VariableRange = (values: ClosedRange<UInt64>, place: Range<Int>)

  /// The maximum nesting depth of `define` expansions.
  static let maxExpansionDepth = 16
  /// The maximum number of `define` expansions in one property.
  static let maxExpansions = 4_096
  /// The limits on distinct atoms per property, and on literals per query.
  static let maxAtoms = 256
  static let maxLiterals = 64
  /// The limit on variables per property, which is the capacity of `VariableBindings`.
  static let maxVariables = 12
  /// The limit on the product of the sizes of the ranges that queries enumerate.
  static let maxEnumeratedValues: UInt64 = 1 << 16

  let text: SourceText
  let schema: FactSchema
  let tokens: [Token]
  var cursor = 0
  var definitions: [Definition] = []

  // The following fields are reset for each property.
  var store = FormulaStore()
  var atoms: [StatePredicate] = []
  var variables: [(name: String, kind: ValueKind?)] = []
  /// The visible variables, or the arguments of the definition being expanded.
  var scope: [(name: String, meaning: PatternArgument)] = []
  /// The range of each `forall` variable, if it has one.
  var domains: [ClosedRange<UInt64>?] = []
  var bound: TimeBound?
  var depth = 0
  var expansions = 0
  var ambiguous: Diagnostic?
  var strings: [String] = []
  var comparisons: [(LinearExpression, ComparisonOperator, LinearExpression)] = []
  /// The variables of `min`, `max`, `sum` and `increasing`, and those of a query with a range.
  var orderedVariables: [Int] = []
  var enumeratedValues: UInt64 = 1

  private init(_ text: SourceText, _ schema: FactSchema) {
    self.text = text
    self.schema = schema
    var lexer = Lexer(text, .nocturne, isProperty: true)
    tokens = lexer.tokenise()
  }

  /// Parses a file. Returns the valid properties, and a diagnostic for each invalid declaration.
  static func read(
    _ text: SourceText, _ schema: FactSchema
  ) -> (properties: [ParsedProperty], diagnostics: [Diagnostic]) {
    if let diagnostic = FormulaParser.errorIfTooLong(text, "properties have") {
      return ([], [diagnostic])
    }
    var parser = PropertyParser(text, schema)
    return parser.parseFile()
  }

  /// Parses a single formula as a property.
  static func read(
    _ formula: SourceText, name: String, _ schema: FactSchema
  ) -> (property: ParsedProperty?, diagnostics: [Diagnostic]) {
    if let diagnostic = FormulaParser.errorIfTooLong(formula) { return (nil, [diagnostic]) }
    var parser = PropertyParser(formula, schema)
    do throws(ParseError) {
      let property = try parser.parsePropertyBody(name: name)
      if parser.token.kind != .end { throw parser.unexpectedTokenError("an operator or the end") }
      return (property, [])
    } catch {
      return (nil, [error.diagnostic])
    }
  }

  var token: Token { tokens[cursor] }

  /// Consumes the next token if it has this kind.
  mutating func accept(_ kind: Token.Kind) -> Bool {
    guard token.kind == kind else { return false }
    cursor += 1
    return true
  }

  mutating func expect(_ kind: Token.Kind, _ what: String) throws(ParseError) {
    guard accept(kind) else { throw unexpectedTokenError(what) }
  }

  mutating func parseName(_ what: String) throws(ParseError) -> String {
    guard case .name(let name) = token.kind else { throw unexpectedTokenError(what) }
    cursor += 1
    return name
  }

  // MARK: File

  private static let metadataWords = "'tla', 'claims', 'fairness' or 'published'"

  private mutating func parseFile() -> (properties: [ParsedProperty], diagnostics: [Diagnostic]) {
    var properties: [ParsedProperty] = []
    var diagnostics: [Diagnostic] = []
    while token.kind != .end {
      var summary: [String] = []
      while case .doc(let line) = token.kind {
        summary.append(line)
        cursor += 1
      }
      let start = cursor
      do throws(ParseError) {
        if accept(.name("define")) {
          try parseDefinition()
        } else if accept(.name("property")) {
          properties.append(try parseProperty(summary.joined(separator: " "), properties))
        } else if token.kind != .end {
          throw unexpectedTokenError("'property' or 'define'")
        }
      } catch {
        diagnostics.append(error.diagnostic)
        // Rewind first: an error in an expanded definition leaves the cursor inside that
        // definition.
        cursor = start
        skipToNextDeclaration()
      }
    }
    return (properties, diagnostics)
  }

  /// Recovers from an error by skipping to the next declaration.
  private mutating func skipToNextDeclaration() {
    cursor += token.kind == .end ? 0 : 1
    while !isDeclaration { cursor += 1 }
  }

  private var isDeclaration: Bool {
    if case .doc = token.kind { return true }
    return token.kind == .end || token.kind == .name("property") || token.kind == .name("define")
  }

  private mutating func parseDefinition() throws(ParseError) {
    let start = token.range
    let name = try parseName("the name of a definition")
    if definitions.contains(where: { $0.name == name }) || schema.propositionIndex(of: name) != nil
    {
      throw makeError(start, "'\(name)' is already defined", "choose another name")
    }
    var parameters: [String] = []
    if accept(.open) {
      repeat {
        parameters.append(try parseName("the name of a parameter"))
      } while accept(.sign(","))
      try expect(.close, "',' or ')'")
    }
    try expect(.sign("="), "'='")
    let body = cursor
    while !isDeclaration { cursor += 1 }
    if body == cursor { throw unexpectedTokenError("a formula") }
    definitions.append(Definition(name: name, parameters: parameters, body: body, end: cursor))
  }

  private mutating func parseProperty(
    _ summary: String, _ others: [ParsedProperty]
  ) throws(ParseError) -> ParsedProperty {
    let start = token.range
    let name = try parseName("the name of a property")
    if others.contains(where: { $0.name == name }) {
      throw makeError(start, "there is a property '\(name)' already", "choose another name")
    }
    var tla: String? = nil
    var published: String? = nil
    if accept(.open) {
      repeat {
        let key = token.range
        let word = try self.parseName(Self.metadataWords)
        try expect(.sign(":"), "':'")
        guard case .text(let value) = token.kind else {
          throw unexpectedTokenError("a text in quotes")
        }
        cursor += 1
        switch word {
        case "tla": tla = value
        case "published": published = value
        // These two are notes for the reader.
        case "claims", "fairness": break
        default:
          throw makeError(key, "unknown attribute '\(word)'", "it can be \(Self.metadataWords)")
        }
      } while accept(.sign(","))
      try expect(.close, "',' or ')'")
    }
    try expect(.sign("="), "'='")
    let property = try parsePropertyBody(
      name: name, summary: summary, tla: tla, published: published)
    if !isDeclaration { throw unexpectedTokenError("an operator or the next property") }
    return property
  }

  private mutating func parsePropertyBody(
    name: String, summary: String = "", tla: String? = nil, published: String? = nil
  ) throws(ParseError) -> ParsedProperty {
    store = FormulaStore()
    atoms = []
    variables = []
    scope = []
    domains = []
    bound = nil
    ambiguous = nil
    depth = 0
    expansions = 0
    strings = []
    comparisons = []
    orderedVariables = []
    enumeratedValues = 1
    let start = token.range.lowerBound
    while accept(.name("forall")) { try parseForallVariables() }
    let quantified = variables.count
    let inner = token.range.lowerBound
    let formula = try parseInfixExpression(depth: 0)
    if let ambiguous { throw ParseError(diagnostic: ambiguous) }
    if store.nestingDepth(of: formula) > FormulaParser.maxOperatorDepth {
      throw makeError(start..<start + 1, "the operators are nested too deep")
    }
    let end = max(inner + 1, tokens[max(cursor - 1, 0)].range.upperBound)
    return ParsedProperty(
      name: name, summary: summary, tla: tla, published: published,
      variables: variables.map { ($0.name, $0.kind ?? .number) }, quantifiedCount: quantified,
      formula: formula, store: store, atoms: atoms, domains: domains,
      openVariables: domains.indices.filter { domains[$0] == nil }, bound: bound,
      range: start..<end, body: inner..<end, text: text, strings: strings,
      fieldConstraints: try checkStrings(of: name, at: start..<end),
      usesParameter: comparisons.flatMap { $0.0.parts + $0.2.parts }.contains {
        if case .parameter = $0.part { true } else { false }
      })
  }

  /// The limit on the product of the sizes of all `in a..b` ranges.
  private static let maxBindings = 4_096

  private mutating func parseForallVariables() throws(ParseError) {
    for range in try parseVariableList(distinctFrom: 0) {
      domains.append(range?.values)
      let count = domains.compactMap(\.self).reduce(1) {
        $0 * (min($1.upperBound - $1.lowerBound, UInt64(Self.maxBindings)) + 1)
      }
      if let range, count > Self.maxBindings {
        throw makeError(
          range.place, "there are more than \(Self.maxBindings) bindings", "give smaller ranges")
      }
    }
  }

  /// Parses `x, y in 0..3:`, and brings the variables into scope. Returns their ranges.
  ///
  /// - Parameter first: The first variable whose name must not be used again.
  mutating func parseVariableList(distinctFrom first: Int) throws(ParseError) -> [VariableRange?] {
    var ranges: [VariableRange?] = []
    repeat {
      let range = token.range
      let name = try parseName("the name of a variable")
      if schema.parameters.contains(name) {
        throw makeError(range, "'\(name)' is a parameter of the system", "choose another name")
      }
      if variables[first...].contains(where: { $0.name == name }) {
        throw makeError(range, "'\(name)' is a variable already", "choose another name")
      }
      try declareVariable(name, at: range)
      ranges.append(accept(.name("in")) ? try parseVariableRange() : nil)
    } while accept(.sign(","))
    try expect(.sign(":"), "',' or ':'")
    return ranges
  }

  mutating func declareVariable(_ name: String, at range: Range<Int>) throws(ParseError) {
    guard variables.count < Self.maxVariables else {
      throw makeError(range, "there are more than \(Self.maxVariables) variables")
    }
    scope.append((name, .variable(variables.count, plus: 0)))
    variables.append((name, nil))
  }

  /// Parses `0..3` after `in`.
  private mutating func parseVariableRange() throws(ParseError) -> VariableRange {
    let start = token.range.lowerBound
    let low = try parseNumber()
    try expect(.sign(".."), "'..'")
    let high = try parseNumber()
    let range = start..<tokens[cursor - 1].range.upperBound
    guard low <= high else {
      throw makeError(range, "there is no number from \(low) to \(high)")
    }
    variables[variables.count - 1].kind = .number
    return (low...high, range)
  }

  mutating func parseNumber() throws(ParseError) -> UInt64 {
    guard case .number(let value, .number) = token.kind else {
      throw unexpectedTokenError("a number")
    }
    cursor += 1
    return value
  }

  // MARK: Diagnostics

  func makeError(
    _ range: Range<Int>, _ message: String, _ hint: String? = nil,
    _ code: LogicDiagnostic = .badProperty
  ) -> ParseError {
    ParseError(
      diagnostic: Diagnostic(in: text, at: range, code: code, message: message, hint: hint))
  }

  func unexpectedTokenError(_ expected: String) -> ParseError {
    if text.bytes[token.range].elementsEqual("\\".utf8) {
      let hint = #"a string has the escapes of JSON, such as \n, \u001B, \" and \\"#
      return makeError(token.range, "this is not a valid escape", hint, .badFormula)
    }
    return makeError(token.range, token.mismatch(expected, in: text), nil, .badFormula)
  }
}
