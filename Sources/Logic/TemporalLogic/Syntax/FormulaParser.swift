import NocturneDiagnostics

/// A parser for propositional LTL formulas.
///
/// Prefix operators bind tightest. The ``Dialect`` sets the precedence of infix operators.
package struct FormulaParser {
  package static let maxBytes = 1 << 20
  package static let maxParenthesisDepth = 256
  /// The maximum nesting depth of operators. A chain of `&`, or of `|`, counts as one level.
  package static let maxOperatorDepth = 1_000

  private let text: SourceText
  private let dialect: Dialect
  private let isLenient: Bool
  private let tokens: [Token]
  private var cursor = 0
  private var store: FormulaStore
  /// The number of operators and atoms parsed so far, with bounded operators expanded.
  private var size = 0
  /// The error for the first expression that SPIN and Spot group differently.
  private var ambiguous: Diagnostic?

  private init(
    _ text: SourceText, _ dialect: Dialect, isLenient: Bool, keepsNames: Bool, _ store: FormulaStore
  ) {
    self.text = text
    self.dialect = dialect
    self.isLenient = isLenient
    self.store = store
    var lexer = Lexer(text, dialect, keepsNames: keepsNames)
    tokens = lexer.tokenise()
  }

  /// Parses a formula into a store.
  ///
  /// - Parameters:
  ///   - text: The source text.
  ///   - dialect: The syntax of the text.
  ///   - isLenient: Whether to follow Spot, instead of failing, where Spot and SPIN disagree.
  ///   - keepsNames: Whether to read `Final` as a name instead of `F inal`.
  ///   - store: Receives the formula.
  /// - Returns: The formula and any warnings, or nil and an error.
  package static func read(
    _ text: SourceText, dialect: Dialect = .nocturne, isLenient: Bool = false,
    keepsNames: Bool = false, into store: inout FormulaStore
  ) -> (formula: FormulaID?, diagnostics: [Diagnostic]) {
    if let diagnostic = errorIfTooLong(text) { return (nil, [diagnostic]) }
    var parser = FormulaParser(text, dialect, isLenient: isLenient, keepsNames: keepsNames, store)
    do throws(ParseError) {
      var formula = try parser.parseFormula()
      if dialect == .spot {
        formula = parser.store.rebuildBottomUp(formula) { $0.makeSimplified($1, $2) }
      }
      store = parser.store
      return (formula, parser.warnings)
    } catch {
      return (nil, [error.diagnostic])
    }
  }

  static func errorIfTooLong(_ text: SourceText, _ subject: String = "formula has") -> Diagnostic? {
    if text.bytes.count <= maxBytes { return nil }
    return Diagnostic(
      in: text, at: 0..<1, code: LogicDiagnostic.formulaTooLarge,
      message: "the \(subject) \(text.bytes.count) bytes", hint: "at most \(maxBytes) are read")
  }

  private mutating func parseFormula() throws(ParseError) -> FormulaID {
    let formula = try parseInfixExpression(depth: 0)
    if token.kind != .end { throw unexpectedTokenError("an operator or the end") }
    if let ambiguous { throw ParseError(diagnostic: ambiguous) }
    if store.nestingDepth(of: formula) > Self.maxOperatorDepth {
      throw nestingTooDeepError(0..<1, "operators", Self.maxOperatorDepth)
    }
    return formula
  }

  private var token: Token { tokens[cursor] }

  // MARK: Grammar

  private mutating func parseInfixExpression(depth: Int) throws(ParseError) -> FormulaID {
    let start = token.range.lowerBound
    var chain = FlatInfixExpression(first: try parseOperand(depth: depth))
    while case .infix(let op) = token.kind {
      cursor += 1
      size += 1
      chain.append(op, try parseOperand(depth: depth))
    }
    if dialect == .nocturne, !isLenient, ambiguous == nil, chain.isAmbiguous() {
      ambiguous = chain.ambiguityDiagnostic(
        in: text, at: start..<tokens[cursor - 1].range.upperBound, &store)
    }
    return chain.applyPrecedence(as: dialect, &store)
  }

  private mutating func parseOperand(depth: Int) throws(ParseError) -> FormulaID {
    let start = cursor
    let sizeBefore = size
    skipping: while true {
      switch token.kind {
      case .prefix, .bounded: cursor += 1
      default: break skipping
      }
    }
    let prefixes = tokens[start..<cursor]
    var result: FormulaID
    switch token.kind {
    case .name(let name):
      cursor += 1
      size += 1
      result = store.makeAtom(name)
      if parseEqualsZeroOrOne() == false { result = applyOperator(.not, to: [result]) }
    case .constant(let value):
      cursor += 1
      size += 1
      result = value ? FormulaStore.true : FormulaStore.false
    case .open:
      guard depth < Self.maxParenthesisDepth else {
        throw nestingTooDeepError(token.range, "parentheses", Self.maxParenthesisDepth)
      }
      cursor += 1
      result = try parseInfixExpression(depth: depth + 1)
      guard token.kind == .close else { throw unexpectedTokenError("an operator or ')'") }
      cursor += 1
    case .prefix, .bounded, .infix, .close, .sign, .number, .text, .doc, .unknown, .end:
      throw unexpectedTokenError("a proposition or an operator before one")
    }
    for prefix in prefixes.reversed() {
      if case .prefix(let op) = prefix.kind {
        result = applyOperator(op, to: [result])
      } else if case .bounded(let bound) = prefix.kind {
        result = try expandBoundedOperator(bound, at: prefix.range, result, size: size - sizeBefore)
      }
    }
    return result
  }

  private mutating func applyOperator(_ op: Operator, to parts: [FormulaID]) -> FormulaID {
    size += 1
    return store.make(op, parts)
  }

  /// Expands a bounded operator into nested `X` operators.
  private mutating func expandBoundedOperator(
    _ bound: StepBoundedOperator, at sign: Range<Int>, _ operand: FormulaID,
    size operandSize: Int
  ) throws(ParseError) -> FormulaID {
    let last = bound.last ?? bound.first
    if last < bound.first { throw makeError(sign, .badFormula, "the range ends before it begins") }
    if last > Self.maxOperatorDepth {
      throw nestingTooDeepError(sign, "operators", Self.maxOperatorDepth)
    }
    // The store shares the copies, but nested bounds multiply the printed text.
    size += operandSize * (last - bound.first)
    if size > Self.maxBytes {
      throw makeError(
        sign, .formulaTooLarge, "the bounds expand to more than \(Self.maxBytes) operators")
    }
    var result = bound.last == nil ? applyOperator(bound.op, to: [operand]) : operand
    for position in (0..<last).reversed() {
      result = applyOperator(bound.step, to: [result])
      if position >= bound.first {
        result = applyOperator(bound.op == .always ? .and : .or, to: [operand, result])
      }
    }
    return result
  }

  /// Parses Spot's optional `=1` or `=0` after an atom.
  private mutating func parseEqualsZeroOrOne() -> Bool? {
    guard dialect != .spin, case .unknown = token.kind,
      text.bytes[token.range] == [UInt8(ascii: "=")], cursor + 1 < tokens.count,
      case .constant(let value) = tokens[cursor + 1].kind,
      tokens[cursor + 1].range.lowerBound == token.range.upperBound
    else { return nil }
    cursor += 2
    return value
  }

  // MARK: Diagnostics

  /// Warnings for words such as `Final`, which look like a name but parse as `F inal`.
  private var warnings: [Diagnostic] {
    let words: [Range<Int>] = zip(tokens, tokens.dropFirst()).compactMap { first, second in
      let range = first.range.lowerBound..<second.range.upperBound
      guard dialect == .nocturne, case .prefix = first.kind, case .name = second.kind,
        text.bytes[range].prefix(3).count(where: Lexer.isLetter) == 3, first.range.count == 1,
        range.lowerBound == 0 || !Lexer.isLetter(text.bytes[range.lowerBound - 1])
      else { return nil }
      return range
    }
    return words.prefix(10).map { range in
      let word = String(decoding: text.bytes[range], as: UTF8.self)
      return Diagnostic(
        in: text, at: range, code: LogicDiagnostic.ambiguousFormula, severity: .warning,
        message: "'\(word)' is read as '\(word.prefix(1)) \(word.dropFirst())'",
        hint: "write the space, or \"\(word)\" in quotes for a proposition")
    }
  }

  private func makeError(
    _ range: Range<Int>, _ code: LogicDiagnostic, _ message: String, hint: String? = nil
  ) -> ParseError {
    ParseError(
      diagnostic: Diagnostic(in: text, at: range, code: code, message: message, hint: hint))
  }

  private func nestingTooDeepError(_ range: Range<Int>, _ what: String, _ limit: Int) -> ParseError
  {
    makeError(range, .formulaTooLarge, "the \(what) are nested more than \(limit) deep")
  }

  private func unexpectedTokenError(_ expected: String) -> ParseError {
    var hint = looksLikePropertySyntax ? Self.factsHint : nil
    if text.bytes[token.range].elementsEqual("[".utf8) {
      hint = "bounds in steps are X[2], F[1..3] and G[1..3]" + (hint.map { "; " + $0 } ?? "")
    }
    if dialect == .spin, token.kind == .unknown {
      hint = "SPIN knows [] <> X U V ! && || -> <-> and names that begin with a small letter"
    }
    return makeError(token.range, .badFormula, token.mismatch(expected, in: text), hint: hint)
  }

  /// Whether the unexpected token suggests property syntax: quantifiers, fields or time bounds.
  private var looksLikePropertySyntax: Bool {
    guard dialect == .nocturne, cursor > 0 else { return false }
    let sign = text.bytes[token.range]
    return switch tokens[cursor - 1].kind {
    case .name(let word): ["forall", "exists", "count"].contains(word) || token.kind == .open
    case .prefix: sign.elementsEqual("[".utf8)
    default: false
    }
  }

  private static let factsHint =
    "'forall', values and bounds in time are for formulas on runs: 'formulas:' in a scenario"
}
