import NocturneDiagnostics

extension Parser {
  private static let sectionKeywords = """
    CONSTANT SPECIFICATION INIT NEXT INVARIANT INVARIANTS PROPERTY PROPERTIES CONSTRAINT CONSTRAINTS
    ACTION_CONSTRAINT ACTION_CONSTRAINTS SYMMETRY VIEW ALIAS POSTCONDITION POSTCONDITIONS
    CHECK_DEADLOCK _POSSIBLE
    """.spaceSeparated
  private static let refusedKeywords = ["_PERIODIC", "_RL_REWARD"]

  private var isInSection: Bool {
    guard next.isWord else { return next.kind != .end }
    return !Self.sectionKeywords.contains(next.text) && !Self.refusedKeywords.contains(next.text)
  }

  mutating func sections(into result: inout Configuration) throws(SpecError) {
    var seen: [String] = []
    while next.kind != .end {
      let keyword = next.text
      guard !isInSection else {
        let hint = DidYouMean.hint(for: keyword, among: Self.sectionKeywords, kind: "keywords")
        throw expected("a keyword", hint: hint)
      }
      guard !Self.refusedKeywords.contains(keyword) else {
        throw error("\(keyword) is not supported", hint: "remove this section", code: .unsupported)
      }
      guard !seen.contains(keyword) else {
        throw error("\(keyword) appears twice", hint: "remove one of them")
      }
      let rivals = keyword == "SPECIFICATION" ? ["INIT", "NEXT"] : ["SPECIFICATION"]
      if ["SPECIFICATION", "INIT", "NEXT"].contains(keyword),
        let other = seen.first(where: rivals.contains)
      {
        throw error(
          "\(keyword) cannot stand beside \(other)",
          hint: "name a SPECIFICATION, or an INIT and a NEXT", code: .configuration)
      }
      advance()
      switch keyword {
      case "CONSTANT": while isInSection { result.assignments.append(try assignment()) }
      case "INVARIANT", "INVARIANTS": result.invariants += try sectionNames()
      case "PROPERTY", "PROPERTIES": result.properties += try sectionNames()
      case "CONSTRAINT", "CONSTRAINTS": result.constraints += try sectionNames()
      case "ACTION_CONSTRAINT", "ACTION_CONSTRAINTS": result.actionConstraints += try sectionNames()
      case "POSTCONDITION", "POSTCONDITIONS": result.postconditions += try sectionNames()
      case "_POSSIBLE": result.possibilities += try sectionNames()
      default:
        seen.append(keyword)
        try singleSection(keyword, into: &result)
      }
    }
    result.words = strings
  }

  /// Parses a section that may appear only once.
  private mutating func singleSection(
    _ keyword: String, into result: inout Configuration
  ) throws(SpecError) {
    if keyword == "CHECK_DEADLOCK" {
      guard next.isWord, ["TRUE", "FALSE"].contains(next.text) else {
        throw expected("TRUE or FALSE")
      }
      result.checksDeadlock = advance().text == "TRUE"
      return
    }
    guard isInSection else { throw expected("a name after \(keyword)") }
    let name = try identifier()
    switch keyword {
    case "SPECIFICATION": result.specification = name
    case "INIT": result.initial = name
    case "NEXT": result.next = name
    case "SYMMETRY": result.symmetry = name
    case "VIEW": result.view = name
    default: result.alias = name
    }
  }

  private mutating func sectionNames() throws(SpecError) -> [Name] {
    var names: [Name] = []
    while isInSection {
      guard next.kind == .identifier else {
        throw expected(
          "a name", hint: "define the formula in the module; list names without commas")
      }
      names.append(advance())
    }
    return names
  }

  private mutating func assignment() throws(SpecError) -> Configuration.Assignment {
    let start = position
    var parts: [String] = []
    repeat { parts.append(try operatorName().text) } while accept("!")
    let name = Name(text: parts.joined(separator: "!"), span: span(from: start))
    guard next.mark != "(" else {
      throw error(
        "a value for single arguments of '\(name.text)' is not supported",
        hint: "define an operator in the module, and write '\(name.text) <- Operator'",
        code: .unsupported)
    }
    let isValue = accept("=")
    guard isValue || accept("<-") else {
      let keyword = DidYouMean.closestSpelling(to: name.text, among: Self.sectionKeywords)
      throw expected(
        "'=' or '<-' after '\(name.text)'", hint: keyword.map { "did you mean \($0)?" })
    }
    var module: Name?
    if next.mark == "[", peek(2).mark == "]" {
      advance()
      module = try identifier()
      advance()
    }
    return Configuration.Assignment(
      name: name, module: module,
      replacement: isValue || ["TRUE", "FALSE"].contains(next.text)
        ? .value(try value()) : .definition(try operatorName()))
  }

  private mutating func operatorName() throws(SpecError) -> Name {
    nextOperator == nil ? try identifier() : advance()
  }

  private mutating func value() throws(SpecError) -> TLAValue {
    switch next.kind {
    case .number(let number?):
      advance()
      return .int(number)
    case .string:
      strings.append(next.text)
      return .string(advance().text)
    case .identifier where isInSection:
      let word = advance().text
      if word == "TRUE" || word == "FALSE" { return .bool(word == "TRUE") }
      strings.append(word)
      return .model(word)
    default:
      guard accept("{") else {
        throw expected(
          "a natural number, a string, a model value or a set",
          hint: "define any other value in the module, and write 'Name <- Definition'")
      }
      try descend()
      defer { depth -= 1 }
      let elements =
        next.mark == "}" ? [] : try list { parser throws(SpecError) in try parser.value() }
      try expect("}")
      return .set(elements)
    }
  }
}
