import Determinism
import Diagnostics

extension HOAReader {
  mutating func advanceToken() { token = lexer.next() }

  mutating func expect(_ sign: Unicode.Scalar) throws(ParseError) {
    guard consumeIfPresent(sign) else { throw unexpectedTokenError("'\(sign)'") }
  }

  mutating func consumeIfPresent(_ sign: Unicode.Scalar) -> Bool {
    guard token.kind == .sign(UInt8(ascii: sign)) else { return false }
    advanceToken()
    return true
  }

  mutating func parseNumber(_ what: String, below limit: Int) throws(ParseError) -> Int {
    guard case .number(let value) = token.kind else { throw unexpectedTokenError(what) }
    if value >= limit {
      let allowed = limit > 0 ? "but at most \(limit - 1)" : "as there is none"
      throw malformedError("\(what) cannot be \(tokenText), \(allowed)", at: token.range)
    }
    advanceToken()
    return value
  }

  // MARK: Labels

  /// Parses a Boolean expression. `!` binds tightest, then `&`, then `|`.
  mutating func parseLabel(depth: Int) throws(ParseError) -> BDD {
    var sum = BDD.never
    repeat {
      var product = BDD.always
      repeat {
        product = diagrams.and(product, try parseBooleanOperand(depth: depth))
      } while consumeIfPresent("&")
      sum = diagrams.or(sum, product)
      if diagrams.isExhausted { throw labelsTooLargeError() }
    } while consumeIfPresent("|")
    return sum
  }

  private mutating func parseBooleanOperand(depth: Int) throws(ParseError) -> BDD {
    var isNegated = false
    while consumeIfPresent("!") { isNegated.toggle() }
    var value: BDD
    switch token.kind {
    case .word("t"), .word("f"):
      value = token.kind == .word("t") ? .always : .never
      advanceToken()
    case .number(let number):
      if let atoms {
        value = diagrams.makeLiteral(try self.parseNumber("a proposition", below: atoms.count))
      } else {
        if number >= highestUncheckedAtom?.number ?? 0 {
          highestUncheckedAtom = (number, token.range)
        }
        value = diagrams.makeLiteral(
          try self.parseNumber("a proposition", below: Automaton.maxAtoms))
      }
    case .alias(let name):
      guard let known = aliases[name] else {
        throw malformedError("there is no alias '@\(name)'", at: token.range)
      }
      value = known
      advanceToken()
    case .sign(UInt8(ascii: "(")):
      guard depth < Self.maxParenthesisDepth else {
        throw tooLargeError("parentheses are nested more than \(Self.maxParenthesisDepth) deep")
      }
      advanceToken()
      value = try parseLabel(depth: depth + 1)
      try expect(")")
    default: throw unexpectedTokenError("a proposition's number, 't', 'f', '!', '@' or '('")
    }
    if isNegated { value = diagrams.not(value) }
    return value
  }

  // MARK: Diagnostics

  private var tokenText: String { String(decoding: text.bytes[token.range], as: UTF8.self) }

  func malformedError(_ message: String, at range: Range<Int>, hint: String? = nil) -> ParseError {
    ParseError(
      diagnostic: Diagnostic(
        in: text, at: range, code: LogicDiagnostic.badAutomaton, message: message, hint: hint))
  }

  func unexpectedTokenError(_ expected: String) -> ParseError {
    malformedError(
      "expected \(expected), found " + (token.kind == .endOfInput ? "the end" : "'\(tokenText)'"),
      at: token.range)
  }

  func unsupportedError(_ message: String, at range: Range<Int>? = nil, hint: String? = nil)
    -> ParseError
  {
    ParseError(
      diagnostic: Diagnostic(
        in: text, at: range ?? token.range, code: LogicDiagnostic.unsupportedAutomaton,
        message: message, hint: hint))
  }

  func labelsTooLargeError() -> ParseError { tooLargeError("the labels are too large to be read") }

  func tooLargeError(_ message: String) -> ParseError {
    ParseError(
      diagnostic: Diagnostic(
        in: text, at: token.range, code: LogicDiagnostic.automatonTooLarge, message: message))
  }
}
