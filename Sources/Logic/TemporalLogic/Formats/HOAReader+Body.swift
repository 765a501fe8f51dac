extension HOAReader {
  mutating func parseBody() throws(ParseError) {
    while token.kind == .header("State") {
      advanceToken()
      try parseState()
    }
    if token.kind == .abort { throw unsupportedError("the automaton was not finished") }
    // Without a `States:` header, the highest state mentioned determines the count.
    if stateCount == nil, let last = starts.map(\.state).max() { ensureStateCount(last + 1) }
  }

  /// Grows the automaton to at least `count` states.
  mutating func ensureStateCount(_ count: Int) {
    while edges.count < count {
      edges.append([])
      isDeclared.append(false)
    }
  }

  private mutating func parseStateNumber() throws(ParseError) -> Int {
    let number = try parseNumber("a state", below: stateCount ?? Self.maxStates)
    ensureStateCount(number + 1)
    return number
  }

  private mutating func parseState() throws(ParseError) {
    let shared = try parseBracketedLabel()
    let location = token.range
    let state = try parseStateNumber()
    if isDeclared[state] { throw malformedError("the state \(state) appears twice", at: location) }
    isDeclared[state] = true
    if case .text = token.kind { advanceToken() }
    let own = try parseAcceptanceSets()
    if own != 0 { usage.stateMarks = true }
    if shared != nil { usage.stateLabels = true }
    var unlabelled = 0
    while true {
      let start = token.range
      let label = try parseBracketedLabel()
      guard case .number = token.kind else {
        if label != nil { throw unexpectedTokenError("a state") }
        break
      }
      if label != nil, shared != nil {
        throw malformedError("edges of a state with a label have none of their own", at: start)
      }
      if label == nil, shared == nil { unlabelled += 1 }
      let target = try parseStateNumber()
      try rejectAlternatingAutomaton()
      edgeCount += 1
      if edgeCount > Self.maxEdges {
        throw tooLargeError("there are more than \(Self.maxEdges) edges")
      }
      let marks = try parseAcceptanceSets()
      if marks != 0 { usage.edgeMarks = true }
      if label != nil { usage.edgeLabels = true }
      edges[state].append(.init(label ?? shared ?? .always, own | marks, to: target))
    }
    if unlabelled > 0 { try assignImplicitLabels(state, unlabelled, location) }
  }

  /// Assigns HOA's implicit labels: edge i reads letter i, with the first atom as the lowest bit.
  private mutating func assignImplicitLabels(
    _ state: Int, _ unlabelled: Int, _ location: Range<Int>
  ) throws(ParseError) {
    usage.implicitLabels = true
    let count = atoms?.count ?? 0
    guard unlabelled == edges[state].count else {
      throw malformedError(
        "some edges of the state \(state) have labels and some have none", at: location)
    }
    guard count <= Self.maxImplicitLabelAtoms, unlabelled == 1 << count else {
      throw malformedError(
        "the state \(state) has \(unlabelled) edges without labels", at: location,
        hint: "without labels there is an edge for each of the 2^\(count) letters")
    }
    for letter in edges[state].indices {
      var label = BDD.always
      for number in (0..<count).reversed() {
        label = diagrams.and(diagrams.makeLiteral(number, letter >> number & 1 == 1), label)
      }
      edges[state][letter].label = label
    }
  }

  private mutating func parseBracketedLabel() throws(ParseError) -> BDD? {
    guard consumeIfPresent("[") else { return nil }
    let label = try parseLabel(depth: 0)
    try expect("]")
    return label
  }

  /// Parses an optional list of acceptance sets, such as `{0 1}`.
  private mutating func parseAcceptanceSets() throws(ParseError) -> UInt64 {
    guard consumeIfPresent("{") else { return 0 }
    var marks: UInt64 = 0
    let sets = markOfSet ?? []
    while case .number = token.kind {
      marks |= sets[try parseNumber("an acceptance set", below: sets.count)]
    }
    try expect("}")
    return marks
  }

  mutating func rejectAlternatingAutomaton() throws(ParseError) {
    if token.kind == .sign(UInt8(ascii: "&")) {
      throw unsupportedError("alternating automata are not supported")
    }
  }
}
