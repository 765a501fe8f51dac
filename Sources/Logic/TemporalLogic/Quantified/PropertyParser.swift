import Diagnostics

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
/// and time bounds. `Guides/Formulas.md` describes them.
struct PropertyParser {
  struct ParseError: Error { var diagnostic: Diagnostic }

  /// A `define` macro. `body..<end` is the token range of its body.
  struct Definition {
    let name: String
    let parameters: [String]
    let body: Int
    let end: Int
  }

  /// The maximum nesting depth of `define` expansions.
  static let maxExpansionDepth = 16
  /// The maximum number of `define` expansions in one property.
  static let maxExpansions = 4_096
  /// The limits on distinct atoms per property, and on literals per query.
  static let (maxAtoms, maxLiterals) = (256, 64)
  /// The limit on variables per property, which is the capacity of `VariableBindings`.
  static let maxVariables = 12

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
  var domains: [ClosedRange<UInt64>] = []
  var bound: TimeBound?
  var (depth, expansions) = (0, 0)
  var ambiguous: Diagnostic?

  private init(_ text: SourceText, _ schema: FactSchema) {
    (self.text, self.schema) = (text, schema)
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
    _ formula: SourceText, name: String, summary: String, _ schema: FactSchema
  ) -> (property: ParsedProperty?, diagnostics: [Diagnostic]) {
    if let diagnostic = FormulaParser.errorIfTooLong(formula) { return (nil, [diagnostic]) }
    var parser = PropertyParser(formula, schema)
    do throws(ParseError) {
      let property = try parser.parsePropertyBody(
        name: name, summary: summary, Metadata(claims: []))
      if parser.token.kind != .end { throw parser.unexpectedTokenError("an operator or the end") }
      return (property, [])
    } catch {
      return (nil, [error.diagnostic])
    }
  }

  var token: Token { tokens[cursor] }

  func isAtSymbol(_ sign: String) -> Bool { token.kind == .sign(sign) }

  func isAtKeyword(_ word: String) -> Bool { token.kind == .name(word) }

  mutating func expect(_ kind: Token.Kind, _ what: String) throws(ParseError) {
    guard token.kind == kind else { throw unexpectedTokenError(what) }
    cursor += 1
  }

  mutating func parseName(_ what: String) throws(ParseError) -> String {
    guard case .name(let name) = token.kind else { throw unexpectedTokenError(what) }
    cursor += 1
    return name
  }

  // MARK: File

  private static let metadataWords = "'tla', 'claims', 'fairness' or 'published'"

  /// The attributes in parentheses after a property's name.
  struct Metadata {
    var tla: String?
    var claims: [String]
    var fairness: String?
    var published: String?
  }

  private mutating func parseFile() -> (properties: [ParsedProperty], diagnostics: [Diagnostic]) {
    var (properties, diagnostics): ([ParsedProperty], [Diagnostic]) = ([], [])
    while token.kind != .end {
      var summary: [String] = []
      while case .doc(let line) = token.kind {
        summary.append(line)
        cursor += 1
      }
      let start = cursor
      do throws(ParseError) {
        if isAtKeyword("define") {
          try parseDefinition()
        } else if isAtKeyword("property") {
          let property = try parseProperty(summary.joined(separator: " "), properties)
          properties.append(property)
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
    return token.kind == .end || isAtKeyword("property") || isAtKeyword("define")
  }

  private mutating func parseDefinition() throws(ParseError) {
    cursor += 1
    let start = token.range
    let name = try parseName("the name of a definition")
    if definitions.contains(where: { $0.name == name }) || schema.propositionIndex(of: name) != nil
    {
      throw makeError(start, "'\(name)' is already defined", "choose another name")
    }
    var parameters: [String] = []
    if token.kind == .open {
      cursor += 1
      repeat {
        if !parameters.isEmpty { cursor += 1 }
        parameters.append(try self.parseName("the name of a parameter"))
      } while isAtSymbol(",")
      try expect(.close, "',' or ')'")
    }
    try expect(.sign("="), "'='")
    let body = cursor
    while !isDeclaration { cursor += 1 }
    if body == cursor { throw unexpectedTokenError("a formula") }
    definitions.append(
      Definition(name: name, parameters: parameters, body: body, end: cursor))
  }

  private mutating func parseProperty(
    _ summary: String, _ others: [ParsedProperty]
  ) throws(ParseError) -> ParsedProperty {
    cursor += 1
    let start = token.range
    let name = try parseName("the name of a property")
    if others.contains(where: { $0.name == name }) {
      throw makeError(start, "there is a property '\(name)' already", "choose another name")
    }
    var metadata = Metadata(claims: [])
    if token.kind == .open {
      repeat {
        cursor += 1
        let key = token.range
        let word = try self.parseName(Self.metadataWords)
        try expect(.sign(":"), "':'")
        guard case .text(let value) = token.kind else {
          throw unexpectedTokenError("a text in quotes")
        }
        cursor += 1
        switch word {
        case "tla": metadata.tla = value
        case "fairness": metadata.fairness = value
        case "published": metadata.published = value
        case "claims":
          metadata.claims = value.split { $0 == "," || $0 == " " }.map { String($0) }
        default:
          throw makeError(key, "unknown attribute '\(word)'", "it can be \(Self.metadataWords)")
        }
      } while isAtSymbol(",")
      try expect(.close, "',' or ')'")
    }
    try expect(.sign("="), "'='")
    let property = try parsePropertyBody(name: name, summary: summary, metadata)
    if !isDeclaration { throw unexpectedTokenError("an operator or the next property") }
    return property
  }

  private mutating func parsePropertyBody(
    name: String, summary: String, _ metadata: Metadata
  ) throws(ParseError) -> ParsedProperty {
    (store, atoms, variables, scope) = (FormulaStore(), [], [], [])
    (domains, bound, ambiguous, depth, expansions) = ([], nil, nil, 0, 0)
    let start = token.range.lowerBound
    if isAtKeyword("forall") {
      cursor += 1
      try parseVariableList(takesDomains: true)
    }
    let quantified = variables.count
    let inner = token.range.lowerBound
    let formula = try parseInfixExpression(depth: 0)
    if let ambiguous { throw ParseError(diagnostic: ambiguous) }
    if store.nestingDepth(of: formula) > FormulaParser.maxOperatorDepth {
      throw makeError(start..<start + 1, "the operators are nested too deep", nil)
    }
    let end = max(inner + 1, tokens[max(cursor - 1, 0)].range.upperBound)
    return ParsedProperty(
      name: name, summary: summary, tla: metadata.tla, claims: metadata.claims,
      fairness: metadata.fairness, published: metadata.published,
      variables: variables.map { ($0.name, $0.kind ?? .number) }, quantifiedCount: quantified,
      formula: formula, store: store, atoms: atoms, domains: domains, bound: bound,
      range: start..<end, body: inner..<end, text: text)
  }

  /// The limit on the product of the sizes of all `in a..b` ranges.
  private static let maxBindings = 4_096

  /// Parses `x, y:` or `x in 0..3, y in 1..2:`, and brings the variables into scope.
  mutating func parseVariableList(takesDomains: Bool = false) throws(ParseError) {
    let first = variables.count
    while true {
      let range = token.range
      let name = try parseName("the name of a variable")
      if schema.parameters.contains(name) {
        throw makeError(range, "'\(name)' is a parameter of the system", "choose another name")
      }
      if variables[first...].contains(where: { $0.name == name }) {
        throw makeError(range, "'\(name)' is a variable already", "choose another name")
      }
      try declareVariable(name, at: range)
      if takesDomains, isAtKeyword("in") { try parseVariableRange() }
      if isAtSymbol(",") {
        cursor += 1
        continue
      }
      try expect(.sign(":"), "',' or ':'")
      if !domains.isEmpty, takesDomains, domains.count < variables.count - first {
        throw makeError(
          range, "either all variables have their values given or none",
          "write 'in 0..3' after each, or leave the values to the emitted facts")
      }
      return
    }
  }

  mutating func declareVariable(_ name: String, at range: Range<Int>) throws(ParseError) {
    guard variables.count < Self.maxVariables else {
      throw makeError(range, "there are more than \(Self.maxVariables) variables", nil)
    }
    scope.append((name, .variable(variables.count, plus: 0)))
    variables.append((name, nil))
  }

  /// Parses `in 0..3`.
  private mutating func parseVariableRange() throws(ParseError) {
    cursor += 1
    let start = token.range.lowerBound
    let low = try parseNumber()
    try expect(.sign(".."), "'..'")
    let high = try parseNumber()
    let range = start..<tokens[cursor - 1].range.upperBound
    guard low <= high else {
      throw makeError(range, "there is no number from \(low) to \(high)", nil)
    }
    domains.append(low...high)
    variables[variables.count - 1].kind = .number
    var count: UInt64 = 1
    for domain in domains where count <= Self.maxBindings {
      let (size, isHuge) = (domain.upperBound - domain.lowerBound).addingReportingOverflow(1)
      count = isHuge ? .max : count.multipliedReportingOverflow(by: size).partialValue
      if isHuge || size > Self.maxBindings { count = .max }
    }
    if count > Self.maxBindings {
      throw makeError(
        range, "there are more than \(Self.maxBindings) bindings", "give smaller ranges")
    }
  }

  private mutating func parseNumber() throws(ParseError) -> UInt64 {
    guard case .number(let value, .number) = token.kind else {
      throw unexpectedTokenError("a number")
    }
    cursor += 1
    return value
  }

  // MARK: Diagnostics

  func makeError(
    _ range: Range<Int>, _ message: String, _ hint: String?, _ code: LogicDiagnostic = .badProperty
  ) -> ParseError {
    ParseError(
      diagnostic: Diagnostic(in: text, at: range, code: code, message: message, hint: hint))
  }

  func unexpectedTokenError(_ expected: String) -> ParseError {
    let found =
      token.kind == .end
      ? "the end" : "'\(String(decoding: text.bytes[token.range], as: UTF8.self))'"
    return makeError(token.range, "expected \(expected), found \(found)", nil, .badFormula)
  }
}
