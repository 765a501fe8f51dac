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
  struct Stop: Error { var diagnostic: Diagnostic }

  /// A name in scope: a variable, or an argument of the definition being expanded.
  enum Meaning {
    case variable(Int)
    case argument(Argument)
  }

  /// A `define` macro. `body..<end` is the token range of its body.
  struct Definition {
    let name: String
    let parameters: [String]
    let body: Int
    let end: Int
  }

  /// The maximum nesting depth of `define` expansions.
  static let deepest = 16
  /// The maximum number of `define` expansions in one property.
  static let maxExpansions = 4_096
  /// The limits on distinct atoms per property, and on literals per query.
  static let (maxAtoms, maxLiterals) = (256, 64)
  /// The limit on variables per property, which is the capacity of `Bindings`.
  static let maxVariables = 12

  let text: SourceText
  let schema: FactSchema
  let tokens: [Token]
  var place = 0
  var definitions: [Definition] = []

  // The following fields are reset for each property.
  var store = FormulaStore()
  var atoms: [StateAtom] = []
  var variables: [(name: String, kind: ValueKind?)] = []
  var scope: [(name: String, meaning: Meaning)] = []
  var domains: [ClosedRange<UInt64>] = []
  var bound: TimeBound?
  var (depth, expansions) = (0, 0)
  var ambiguous: Diagnostic?

  private init(_ text: SourceText, _ schema: FactSchema) {
    (self.text, self.schema) = (text, schema)
    var lexer = Lexer(text, .nocturne, isProperty: true)
    tokens = lexer.tokens()
  }

  /// Parses a file. Returns the valid properties, and a diagnostic for each invalid declaration.
  static func read(
    _ text: SourceText, _ schema: FactSchema
  ) -> (properties: [PropertyText], diagnostics: [Diagnostic]) {
    if let diagnostic = tooLong(text, "properties have") { return ([], [diagnostic]) }
    var parser = PropertyParser(text, schema)
    return parser.file()
  }

  /// Parses a single formula as a property.
  static func read(
    _ formula: SourceText, name: String, summary: String, _ schema: FactSchema
  ) -> (property: PropertyText?, diagnostics: [Diagnostic]) {
    if let diagnostic = tooLong(formula, "formula has") { return (nil, [diagnostic]) }
    var parser = PropertyParser(formula, schema)
    do throws(Stop) {
      let property = try parser.body(
        name: name, summary: summary, Metadata(claims: []))
      if parser.token.kind != .end { throw parser.unexpected("an operator or the end") }
      return (property, [])
    } catch {
      return (nil, [error.diagnostic])
    }
  }

  private static func tooLong(_ text: SourceText, _ what: String) -> Diagnostic? {
    if text.bytes.count <= FormulaParser.longest { return nil }
    return Diagnostic(
      in: text, at: 0..<1, code: LogicDiagnostic.formulaTooLarge,
      message: "the \(what) \(text.bytes.count) bytes",
      hint: "at most \(FormulaParser.longest) are read")
  }

  var token: Token { tokens[place] }

  func isSign(_ sign: String) -> Bool { token.kind == .sign(sign) }

  func isWord(_ word: String) -> Bool { token.kind == .name(word) }

  mutating func take(_ kind: Token.Kind, _ what: String) throws(Stop) {
    guard token.kind == kind else { throw unexpected(what) }
    place += 1
  }

  mutating func name(_ what: String) throws(Stop) -> String {
    guard case .name(let name) = token.kind else { throw unexpected(what) }
    place += 1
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

  private mutating func file() -> (properties: [PropertyText], diagnostics: [Diagnostic]) {
    var (properties, diagnostics): ([PropertyText], [Diagnostic]) = ([], [])
    while token.kind != .end {
      var summary: [String] = []
      while case .doc(let line) = token.kind {
        summary.append(line)
        place += 1
      }
      let start = place
      do throws(Stop) {
        if isWord("define") {
          try definition()
        } else if isWord("property") {
          let property = try property(summary.joined(separator: " "), properties)
          properties.append(property)
        } else if token.kind != .end {
          throw unexpected("'property' or 'define'")
        }
      } catch {
        diagnostics.append(error.diagnostic)
        // Rewind first: an error in an expanded definition leaves the cursor inside that
        // definition.
        place = start
        skip()
      }
    }
    return (properties, diagnostics)
  }

  /// Recovers from an error by skipping to the next declaration.
  private mutating func skip() {
    place += token.kind == .end ? 0 : 1
    while !isDeclaration { place += 1 }
  }

  private var isDeclaration: Bool {
    if case .doc = token.kind { return true }
    return token.kind == .end || isWord("property") || isWord("define")
  }

  private mutating func definition() throws(Stop) {
    place += 1
    let start = token.range
    let name = try name("the name of a definition")
    if definitions.contains(where: { $0.name == name }) || schema.number(of: name) != nil {
      throw mistake(start, "'\(name)' has a meaning already", "choose another name")
    }
    var parameters: [String] = []
    if token.kind == .open {
      place += 1
      repeat {
        if !parameters.isEmpty { place += 1 }
        parameters.append(try self.name("the name of a parameter"))
      } while isSign(",")
      try take(.close, "',' or ')'")
    }
    try take(.sign("="), "'='")
    let body = place
    while !isDeclaration { place += 1 }
    if body == place { throw unexpected("a formula") }
    definitions.append(
      Definition(name: name, parameters: parameters, body: body, end: place))
  }

  private mutating func property(
    _ summary: String, _ others: [PropertyText]
  ) throws(Stop) -> PropertyText {
    place += 1
    let start = token.range
    let name = try name("the name of a property")
    if others.contains(where: { $0.name == name }) {
      throw mistake(start, "there is a property '\(name)' already", "choose another name")
    }
    var metadata = Metadata(claims: [])
    if token.kind == .open {
      repeat {
        place += 1
        let key = token.range
        let word = try self.name(Self.metadataWords)
        try take(.sign(":"), "':'")
        guard case .text(let value) = token.kind else { throw unexpected("a text in quotes") }
        place += 1
        switch word {
        case "tla": metadata.tla = value
        case "fairness": metadata.fairness = value
        case "published": metadata.published = value
        case "claims":
          metadata.claims = value.split { $0 == "," || $0 == " " }.map { String($0) }
        default:
          throw mistake(key, "nothing is known of '\(word)'", "it can be \(Self.metadataWords)")
        }
      } while isSign(",")
      try take(.close, "',' or ')'")
    }
    try take(.sign("="), "'='")
    let property = try body(name: name, summary: summary, metadata)
    if !isDeclaration { throw unexpected("an operator or the next property") }
    return property
  }

  private mutating func body(
    name: String, summary: String, _ metadata: Metadata
  ) throws(Stop) -> PropertyText {
    (store, atoms, variables, scope) = (FormulaStore(), [], [], [])
    (domains, bound, ambiguous, depth, expansions) = ([], nil, nil, 0, 0)
    let start = token.range.lowerBound
    if isWord("forall") {
      place += 1
      try declare(takesDomains: true)
    }
    let quantified = variables.count
    let inner = token.range.lowerBound
    let formula = try chain(depth: 0)
    if let ambiguous { throw Stop(diagnostic: ambiguous) }
    if store.depth(of: formula) > FormulaParser.maxNested {
      throw mistake(start..<start + 1, "the operators are nested too deep", nil)
    }
    let end = max(inner + 1, tokens[max(place - 1, 0)].range.upperBound)
    return PropertyText(
      name: name, summary: summary, tla: metadata.tla, claims: metadata.claims,
      fairness: metadata.fairness, published: metadata.published,
      variables: variables.map { ($0.name, $0.kind ?? .number) }, quantified: quantified,
      formula: formula, store: store, atoms: atoms, domains: domains, bound: bound,
      range: start..<end, body: inner..<end, text: text)
  }

  /// The limit on the product of the sizes of all `in a..b` ranges.
  private static let maxBindings = 4_096

  /// Parses `x, y:` or `x in 0..3, y in 1..2:`, and brings the variables into scope.
  mutating func declare(takesDomains: Bool = false) throws(Stop) {
    let first = variables.count
    while true {
      let range = token.range
      let name = try name("the name of a variable")
      if schema.parameters.contains(name) {
        throw mistake(range, "'\(name)' is a parameter of the system", "choose another name")
      }
      if variables[first...].contains(where: { $0.name == name }) {
        throw mistake(range, "'\(name)' is a variable already", "choose another name")
      }
      guard variables.count < Self.maxVariables else {
        throw mistake(range, "there are more than \(Self.maxVariables) variables", nil)
      }
      scope.append((name, .variable(variables.count)))
      variables.append((name, nil))
      if takesDomains, isWord("in") { try takeDomain() }
      if isSign(",") {
        place += 1
        continue
      }
      try take(.sign(":"), "',' or ':'")
      if !domains.isEmpty, takesDomains, domains.count < variables.count - first {
        throw mistake(
          range, "either all variables have their values given or none",
          "write 'in 0..3' behind each, or leave the values to the emitted facts")
      }
      return
    }
  }

  /// Parses `in 0..3`.
  private mutating func takeDomain() throws(Stop) {
    place += 1
    let start = token.range.lowerBound
    let low = try number()
    try take(.sign(".."), "'..'")
    let high = try number()
    let range = start..<tokens[place - 1].range.upperBound
    guard low <= high else {
      throw mistake(range, "there is no number from \(low) to \(high)", nil)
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
      throw mistake(
        range, "there are more than \(Self.maxBindings) bindings", "give smaller ranges")
    }
  }

  private mutating func number() throws(Stop) -> UInt64 {
    guard case .number(let value, .number) = token.kind else { throw unexpected("a number") }
    place += 1
    return value
  }

  // MARK: Diagnostics

  func mistake(
    _ range: Range<Int>, _ message: String, _ hint: String?,
    _ code: LogicDiagnostic = .badProperty
  ) -> Stop {
    Stop(diagnostic: Diagnostic(in: text, at: range, code: code, message: message, hint: hint))
  }

  func unexpected(_ expected: String) -> Stop {
    let found =
      token.kind == .end
      ? "the end" : "'\(String(decoding: text.bytes[token.range], as: UTF8.self))'"
    return mistake(token.range, "expected \(expected), found \(found)", nil, .badFormula)
  }
}
