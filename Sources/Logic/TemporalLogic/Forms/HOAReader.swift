import Determinism
public import Diagnostics

/// Parses generalised Büchi automata in the Hanoi Omega-Automata (HOA) format.
///
/// Labels and marks may be on states or edges. Other acceptance conditions get a diagnostic.
///
/// - Source: Babiak and others, *The Hanoi Omega-Automata Format* (CAV 2015), version 1.
public struct HOAReader {
  public static let longest = 1 << 26
  public static let (maxStates, maxEdges) = (1 << 20, 1 << 22)
  static let maxAliases = 1 << 16
  /// The maximum nesting depth of parentheses.
  static let deepest = 256
  /// The limit on BDD nodes for all labels together.
  static let maxNodes = 1 << 20
  /// The atom limit for implicit labels, which need 2^n edges per state.
  static let maxListed = 16

  struct Stop: Error { let diagnostic: Diagnostic }

  let text: SourceText
  var lexer: HOALexer
  var token: HOAToken
  var diagrams = DecisionDiagrams()
  var atoms: [String]?
  var aliases = OrderedMap<String, Diagram>()
  /// The highest atom index that an alias used before the `AP:` header. Validated later.
  var unchecked: (number: Int, range: Range<Int>)?
  var stateCount: Int?
  var starts: [(state: Int, range: Range<Int>)] = []
  /// The mark bit of each acceptance set, or 0 if unused. Nil until `Acceptance:` is parsed.
  var markOfSet: [UInt64]?
  var edges: [[Automaton.Edge]] = []
  var isDeclared: [Bool] = []
  var edgeCount = 0
  /// The non-repeatable headers seen so far.
  var headers: [String] = []
  var claims: [HOAToken] = []
  var acceptanceName: [HOAToken] = []
  var usage = Usage()

  private init(_ text: SourceText) {
    self.text = text
    lexer = HOALexer(text)
    diagrams.limit = Self.maxNodes
    token = lexer.next()
  }

  /// Returns the automaton, or nil and a diagnostic if the text is invalid or unsupported.
  public static func read(_ text: SourceText) -> (automaton: Automaton?, diagnostics: [Diagnostic])
  {
    if text.bytes.count > longest {
      let diagnostic = Diagnostic(
        in: text, at: 0..<1, code: LogicDiagnostic.automatonTooLarge,
        message: "the automaton has \(text.bytes.count) bytes", hint: "at most \(longest) are read")
      return (nil, [diagnostic])
    }
    var reader = HOAReader(text)
    do throws(Stop) {
      return (try reader.automaton(), [])
    } catch {
      return (nil, [error.diagnostic])
    }
  }

  private mutating func automaton() throws(Stop) -> Automaton {
    guard token.kind == .header("HOA") else { throw unexpected("'HOA: v1'") }
    advance()
    guard token.kind == .word("v1") else {
      throw unsupported("only version 1 of the format is read", hint: "HOA: v1")
    }
    advance()
    while token.kind != .body { try headerItem() }
    guard let markOfSet else { throw unexpected("'Acceptance:' before the body") }
    let names = atoms ?? []
    if let unchecked, unchecked.number >= names.count {
      throw bad("there is no proposition \(unchecked.number)", at: unchecked.range)
    }
    atoms = names
    advance()
    try body()
    guard token.kind == .end else { throw unexpected("'State:' or '--END--'") }
    let end = token.range
    advance()
    guard token.kind == .nothing else {
      throw unsupported("only one automaton is read from a text")
    }
    try checkAcceptanceName(markOfSet)
    return try made(names, markCount: markOfSet.filter { $0 != 0 }.count, end)
  }

  /// Validates the parsed states, and builds an automaton with a single initial state.
  private mutating func made(_ names: [String], markCount: Int, _ end: Range<Int>) throws(Stop)
    -> Automaton
  {
    var places: [Int] = []
    var isStart = [Bool](repeating: false, count: edges.count)
    for (start, range) in starts {
      if start >= edges.count { throw bad("there is no state \(start)", at: range) }
      if !isStart[start] { places.append(start) }
      isStart[start] = true
    }
    if let state = isDeclared.firstIndex(of: false) {
      throw bad(
        "state \(state) has no definition", at: end,
        hint: "a state without edges still needs 'State: \(state)'")
    }
    var initial = places.first ?? edges.count
    if places.count != 1 {
      // Add an initial state that has the edges of all declared start states.
      initial = edges.count
      edges.append(places.flatMap { edges[$0] })
    }
    var automaton = Automaton(
      atoms: names, markCount: markCount, edges: edges, initial: initial, diagrams: diagrams)
    automaton.mergeEdges()
    try checkClaims(of: &automaton, starts: places.count)
    if automaton.diagrams.isExhausted { throw labelsTooLarge() }
    automaton.diagrams.limit = DecisionDiagrams.maxNodes
    return automaton
  }

  // MARK: Header

  private mutating func headerItem() throws(Stop) {
    guard case .header(let name) = token.kind else {
      throw unexpected("a header such as 'States:', or '--BODY--'")
    }
    let place = token.range
    if ["States", "AP", "Acceptance", "acc-name", "name", "tool"].contains(name) {
      if headers.contains(name) { throw bad("'\(name):' stands twice", at: place) }
      headers.append(name)
    }
    advance()
    switch name {
    case "properties": claims += values()
    case "acc-name": acceptanceName = values()
    case "States":
      let count = try number("the number of states", below: Self.maxStates + 1)
      stateCount = count
      reserve(count)
    case "Start":
      let range = token.range
      starts.append((try number("a state", below: Self.maxStates), range))
      try refuseConjunction()
    case "AP": try propositions(place)
    case "Alias":
      guard case .alias(let alias) = token.kind else { throw unexpected("a name such as '@a'") }
      if aliases[alias] != nil { throw bad("the alias '@\(alias)' stands twice", at: token.range) }
      if aliases.count == Self.maxAliases {
        throw tooLarge("there are more than \(Self.maxAliases) aliases")
      }
      advance()
      aliases[alias] = try label(depth: 0)
    case "Acceptance":
      try acceptance()
    case "HOA": throw bad("'HOA:' stands twice", at: place)
    default:
      // HOA lets a reader ignore an unknown header only if it starts in lower case.
      if let first = name.utf8.first, UInt8(ascii: "A")...UInt8(ascii: "Z") ~= first {
        throw unsupported("'\(name):' is not understood", at: place)
      }
      _ = values()
    }
  }

  private mutating func values() -> [HOAToken] {
    var values: [HOAToken] = []
    while true {
      switch token.kind {
      case .word, .number, .text: values.append(token)
      default: return values
      }
      advance()
    }
  }

  private mutating func propositions(_ place: Range<Int>) throws(Stop) {
    let count = try number("the number of propositions", below: Automaton.maxAtoms + 1)
    var names: [String] = []
    while case .text(let name) = token.kind {
      if names.count == count { throw bad("there are more than \(count) names", at: token.range) }
      if names.contains(name) {
        throw bad("two propositions are called '\(name)'", at: token.range)
      }
      names.append(name)
      advance()
    }
    if token.kind == .unknown { throw unexpected("a name in quotes") }
    if names.count != count {
      throw bad("there are \(names.count) names for \(count) propositions", at: place)
    }
    atoms = names
  }

  private mutating func acceptance() throws(Stop) {
    let count = try number("the number of acceptance sets", below: 65)
    var isAsked = [Bool](repeating: false, count: count)
    try conjunction(&isAsked, depth: 0)
    if token.kind == .sign(UInt8(ascii: "|")) { throw unsupportedAcceptance() }
    var next: UInt64 = 1
    markOfSet = isAsked.map { isAsked in
      defer { if isAsked { next <<= 1 } }
      return isAsked ? next : 0
    }
  }

  private mutating func conjunction(_ isAsked: inout [Bool], depth: Int) throws(Stop) {
    if depth > Self.deepest {
      throw tooLarge("parentheses are nested more than \(Self.deepest) deep")
    }
    while true {
      switch token.kind {
      case .word("t"): advance()
      case .word("Inf"):
        advance()
        try expect("(")
        if token.kind == .sign(UInt8(ascii: "!")) { throw unsupportedAcceptance() }
        isAsked[try number("an acceptance set", below: isAsked.count)] = true
        try expect(")")
      case .sign(UInt8(ascii: "(")):
        advance()
        try conjunction(&isAsked, depth: depth + 1)
        if token.kind == .sign(UInt8(ascii: "|")) { throw unsupportedAcceptance() }
        try expect(")")
      case .word("Fin"), .word("f"): throw unsupportedAcceptance()
      default: throw unexpected("'t' or 'Inf('")
      }
      guard token.kind == .sign(UInt8(ascii: "&")) else { return }
      advance()
    }
  }

  private func unsupportedAcceptance() -> Stop {
    unsupported(
      "this acceptance condition is not understood",
      hint: "'t', and conjunctions such as Inf(0)&Inf(1), are: all runs, and generalised Büchi")
  }
}
