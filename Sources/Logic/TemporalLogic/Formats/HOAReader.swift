import Determinism
public import Diagnostics

/// Parses generalised Büchi automata in the Hanoi Omega-Automata (HOA) format.
///
/// Labels and marks may be on states or edges. Other acceptance conditions get a diagnostic.
///
/// - Source: Babiak and others, *The Hanoi Omega-Automata Format* (CAV 2015), version 1.
public struct HOAReader {
  public static let maxBytes = 1 << 26
  public static let (maxStates, maxEdges) = (1 << 20, 1 << 22)
  static let maxAliases = 1 << 16
  static let maxParenthesisDepth = 256
  /// The limit on BDD nodes for all labels together.
  static let maxNodes = 1 << 20
  /// The maximum number of propositions if edges have no labels. Then n propositions need 2^n edges
  /// per state.
  static let maxImplicitLabelAtoms = 16

  struct ParseError: Error { let diagnostic: Diagnostic }

  let text: SourceText
  var lexer: HOALexer
  var token: HOAToken
  var diagrams = BDDStore()
  var atoms: [String]?
  var aliases = OrderedMap<String, BDD>()
  /// The highest atom index that an alias used before the `AP:` header. Validated later.
  var highestUncheckedAtom: (number: Int, range: Range<Int>)?
  var stateCount: Int?
  var starts: [(state: Int, range: Range<Int>)] = []
  /// The mark bit of each acceptance set, or 0 if unused. Nil until `Acceptance:` is parsed.
  var markOfSet: [UInt64]?
  var edges: [[Automaton.Edge]] = []
  var isDeclared: [Bool] = []
  var edgeCount = 0
  /// The non-repeatable headers seen so far.
  var headers: [String] = []
  var declaredProperties: [HOAToken] = []
  var acceptanceName: [HOAToken] = []
  var usage = SyntaxUsedInBody()

  private init(_ text: SourceText) {
    self.text = text
    lexer = HOALexer(text)
    diagrams.limit = Self.maxNodes
    token = lexer.next()
  }

  /// Returns the automaton, or nil and a diagnostic if the text is invalid or unsupported.
  public static func read(_ text: SourceText) -> (automaton: Automaton?, diagnostics: [Diagnostic])
  {
    if text.bytes.count > maxBytes {
      let diagnostic = Diagnostic(
        in: text, at: 0..<1, code: LogicDiagnostic.automatonTooLarge,
        message: "the automaton has \(text.bytes.count) bytes", hint: "at most \(maxBytes) are read"
      )
      return (nil, [diagnostic])
    }
    var reader = HOAReader(text)
    do throws(ParseError) {
      return (try reader.parseAutomaton(), [])
    } catch {
      return (nil, [error.diagnostic])
    }
  }

  private mutating func parseAutomaton() throws(ParseError) -> Automaton {
    guard token.kind == .header("HOA") else { throw unexpectedTokenError("'HOA: v1'") }
    advanceToken()
    guard token.kind == .word("v1") else {
      throw unsupportedError("only version 1 of the format is read", hint: "HOA: v1")
    }
    advanceToken()
    while token.kind != .body { try parseHeaderItem() }
    guard let markOfSet else { throw unexpectedTokenError("'Acceptance:' before the body") }
    let names = atoms ?? []
    if let highestUncheckedAtom, highestUncheckedAtom.number >= names.count {
      throw malformedError(
        "there is no proposition \(highestUncheckedAtom.number)", at: highestUncheckedAtom.range)
    }
    atoms = names
    advanceToken()
    try parseBody()
    guard token.kind == .end else { throw unexpectedTokenError("'State:' or '--END--'") }
    let end = token.range
    advanceToken()
    guard token.kind == .endOfInput else {
      throw unsupportedError("only one automaton is read from a text")
    }
    try checkAcceptanceName(markOfSet)
    return try buildAutomaton(names, markCount: markOfSet.filter { $0 != 0 }.count, end)
  }

  /// Validates the parsed states, and builds an automaton with a single initial state.
  private mutating func buildAutomaton(_ names: [String], markCount: Int, _ end: Range<Int>)
    throws(ParseError)
    -> Automaton
  {
    var startStates: [Int] = []
    var isStart = [Bool](repeating: false, count: edges.count)
    for (start, range) in starts {
      if start >= edges.count { throw malformedError("there is no state \(start)", at: range) }
      if !isStart[start] { startStates.append(start) }
      isStart[start] = true
    }
    if let state = isDeclared.firstIndex(of: false) {
      throw malformedError(
        "state \(state) has no definition", at: end,
        hint: "a state without edges still needs 'State: \(state)'")
    }
    var initial = startStates.first ?? edges.count
    if startStates.count != 1 {
      // Add an initial state that has the edges of all declared start states.
      initial = edges.count
      edges.append(startStates.flatMap { edges[$0] })
    }
    var automaton = Automaton(
      atoms: names, markCount: markCount, edges: edges, initial: initial, diagrams: diagrams)
    automaton.mergeParallelEdges()
    try checkDeclaredProperties(of: &automaton, starts: startStates.count)
    if automaton.diagrams.isExhausted { throw labelsTooLargeError() }
    automaton.diagrams.limit = BDDStore.maxNodes
    return automaton
  }

  // MARK: Header

  private mutating func parseHeaderItem() throws(ParseError) {
    guard case .header(let name) = token.kind else {
      throw unexpectedTokenError("a header such as 'States:', or '--BODY--'")
    }
    let location = token.range
    if ["States", "AP", "Acceptance", "acc-name", "name", "tool"].contains(name) {
      if headers.contains(name) { throw malformedError("'\(name):' appears twice", at: location) }
      headers.append(name)
    }
    advanceToken()
    switch name {
    case "properties": declaredProperties += parseHeaderValues()
    case "acc-name": acceptanceName = parseHeaderValues()
    case "States":
      let count = try parseNumber("the number of states", below: Self.maxStates + 1)
      stateCount = count
      ensureStateCount(count)
    case "Start":
      let range = token.range
      starts.append((try parseNumber("a state", below: Self.maxStates), range))
      try rejectAlternatingAutomaton()
    case "AP": try parsePropositions(location)
    case "Alias":
      guard case .alias(let alias) = token.kind else {
        throw unexpectedTokenError("a name such as '@a'")
      }
      if aliases[alias] != nil {
        throw malformedError("the alias '@\(alias)' appears twice", at: token.range)
      }
      if aliases.count == Self.maxAliases {
        throw tooLargeError("there are more than \(Self.maxAliases) aliases")
      }
      advanceToken()
      aliases[alias] = try parseLabel(depth: 0)
    case "Acceptance":
      try parseAcceptance()
    case "HOA": throw malformedError("'HOA:' appears twice", at: location)
    default:
      // HOA lets a reader ignore an unknown header only if it starts in lower case.
      if let first = name.utf8.first, UInt8(ascii: "A")...UInt8(ascii: "Z") ~= first {
        throw unsupportedError("'\(name):' is not understood", at: location)
      }
      _ = parseHeaderValues()
    }
  }

  private mutating func parseHeaderValues() -> [HOAToken] {
    var values: [HOAToken] = []
    while true {
      switch token.kind {
      case .word, .number, .text: values.append(token)
      default: return values
      }
      advanceToken()
    }
  }

  private mutating func parsePropositions(_ location: Range<Int>) throws(ParseError) {
    let count = try parseNumber("the number of propositions", below: Automaton.maxAtoms + 1)
    var names: [String] = []
    while case .text(let name) = token.kind {
      if names.count == count {
        throw malformedError("there are more than \(count) names", at: token.range)
      }
      if names.contains(name) {
        throw malformedError("two propositions are called '\(name)'", at: token.range)
      }
      names.append(name)
      advanceToken()
    }
    if token.kind == .unknown { throw unexpectedTokenError("a name in quotes") }
    if names.count != count {
      throw malformedError("there are \(names.count) names for \(count) propositions", at: location)
    }
    atoms = names
  }

  private mutating func parseAcceptance() throws(ParseError) {
    let count = try parseNumber("the number of acceptance sets", below: 65)
    var isRequired = [Bool](repeating: false, count: count)
    try parseBuchiAcceptance(&isRequired, depth: 0)
    if token.kind == .sign(UInt8(ascii: "|")) { throw unsupportedAcceptanceError() }
    var next: UInt64 = 1
    markOfSet = isRequired.map { isRequired in
      defer { if isRequired { next <<= 1 } }
      return isRequired ? next : 0
    }
  }

  private mutating func parseBuchiAcceptance(_ isRequired: inout [Bool], depth: Int)
    throws(ParseError)
  {
    if depth > Self.maxParenthesisDepth {
      throw tooLargeError("parentheses are nested more than \(Self.maxParenthesisDepth) deep")
    }
    while true {
      switch token.kind {
      case .word("t"): advanceToken()
      case .word("Inf"):
        advanceToken()
        try expect("(")
        if token.kind == .sign(UInt8(ascii: "!")) { throw unsupportedAcceptanceError() }
        isRequired[try parseNumber("an acceptance set", below: isRequired.count)] = true
        try expect(")")
      case .sign(UInt8(ascii: "(")):
        advanceToken()
        try parseBuchiAcceptance(&isRequired, depth: depth + 1)
        if token.kind == .sign(UInt8(ascii: "|")) { throw unsupportedAcceptanceError() }
        try expect(")")
      case .word("Fin"), .word("f"): throw unsupportedAcceptanceError()
      default: throw unexpectedTokenError("'t' or 'Inf('")
      }
      guard consumeIfPresent("&") else { return }
    }
  }

  private func unsupportedAcceptanceError() -> ParseError {
    unsupportedError(
      "this acceptance condition is not supported",
      hint: "use 't', or a generalised Büchi condition such as Inf(0)&Inf(1)")
  }
}
