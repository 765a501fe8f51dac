import NocturneDiagnostics

/// A recursive-descent parser for one file. It stops at the first error.
///
/// - Source: Lamport, *Specifying Systems* (2002), chapter 15, and *TLA+ Version 2* (2018).
struct Parser {
  /// The greatest height of a syntax tree. Every recursive pass relies on it.
  static let maxDepth = 250
  /// The maximum number of operands in a file. In `x, y \in S`, the set counts twice, because later
  /// passes visit it twice.
  static let maxSize = 2_000_000

  let source: SourceText
  let file: Int
  let tokens: [Token]
  var position = 0
  /// The column of the innermost bullet. A token that is not to its right ends the item.
  var bulletColumn = 0
  /// The nesting depth at the current token. ``deepest`` is its maximum in the current expression.
  var depth = 0
  var deepest = 0
  var size = 0
  /// The offsets of each `A!b` in which `A` is not an instance. ``NameCheck`` finds them, and the
  /// file is then parsed again.
  var subexpressions: [Int] = []
  /// The modules that the file instantiates, or that its submodules extend.
  var imports: [Name] = []
  var submodules: [String] = []
  /// The string literals, in the order in which SANY analyses them.
  var strings: [String] = []

  /// The next token, or an `end` token if it is outside the current list item.
  var next: Token {
    var token = tokens[position]
    if token.column <= bulletColumn { token.kind = .end }
    return token
  }

  /// A later token, whatever its column.
  func peek(_ ahead: Int) -> Token { tokens[min(position + ahead, tokens.count - 1)] }

  /// Consumes the next token, which must not be the last.
  @discardableResult
  mutating func advance() -> Name {
    position += 1
    return Name(text: tokens[position - 1].text, span: span(from: position - 1))
  }

  mutating func accept(_ mark: String) -> Bool {
    guard next.mark == mark else { return false }
    position += 1
    return true
  }

  mutating func expect(_ mark: String, hint: String? = nil) throws(SpecError) {
    guard accept(mark) else { throw expected("'\(mark)'", hint: hint) }
  }

  mutating func identifier() throws(SpecError) -> Name {
    guard next.kind == .identifier else {
      throw expected("a name", hint: next.kind == .keyword ? "this word is reserved" : nil)
    }
    return advance()
  }

  /// One or more items with commas between them.
  mutating func list<Item>(
    _ item: (inout Parser) throws(SpecError) -> Item
  ) throws(SpecError) -> [Item] {
    var items = [try item(&self)]
    while accept(",") { items.append(try item(&self)) }
    return items
  }

  mutating func identifiers() throws(SpecError) -> [Name] {
    try list { parser throws(SpecError) in try parser.identifier() }
  }

  /// The span from the token with this index to the last consumed one.
  func span(from start: Int) -> SourceSpan {
    SourceSpan(
      file: file, range: tokens[start].range.lowerBound..<tokens[position - 1].range.upperBound)
  }

  /// The distance to the first `mark` outside brackets, or else to the bracket that closes the
  /// group. The search begins `start` tokens ahead.
  func distance(to mark: String? = nil, from start: Int) -> Int {
    var ahead = start
    var open = 0
    while position + ahead < tokens.count {
      switch tokens[position + ahead].mark {
      case "(", "[", "{", "<<": open += 1
      case ")", "]", "]_", "}", ">>", ">>_": open -= 1
      case let other: if open == 0, other == mark { return ahead }
      }
      if open < 0 { break }
      ahead += 1
    }
    return ahead
  }

  /// Enters a nested construct. The caller decrements ``depth`` when it leaves.
  mutating func descend() throws(SpecError) {
    depth += 1
    try reach(depth)
  }

  mutating func reach(_ height: Int) throws(SpecError) {
    deepest = max(deepest, height)
    guard height > Self.maxDepth || size > Self.maxSize else { return }
    let excess = size > Self.maxSize ? "too large" : "nested more than \(Self.maxDepth) deep"
    throw error("this expression is \(excess)", hint: "move a part into its own definition")
  }

  // MARK: Errors

  func expected(_ what: String, hint: String? = nil) -> SpecError {
    let token = tokens[position]
    guard token.kind != .end else {
      return error("expected \(what), but the file ends", hint: hint)
    }
    let found = String(decoding: source.bytes[token.range].prefix(40), as: UTF8.self)
    var hint = hint
    if token.column <= bulletColumn {
      hint = "a list item ends here, because this is not to the right of its bullet"
    } else if token.mark == "<", position > 0, tokens[position - 1].mark == "<=" {
      hint = "'=<' means 'at most': write a space between '=' and '<<'"
    } else if token.mark == "==" {
      hint = "the previous definition may be incomplete; a comparison is written with '='"
    }
    return error("expected \(what), but found '\(found)'", hint: hint)
  }

  /// An error at the next token.
  func error(_ message: String, hint: String?, code: SpecDiagnostic? = nil) -> SpecError {
    let code = code ?? (file == Configuration.file ? .configuration : .syntax)
    return SpecError(in: source, at: tokens[position].range, code, message, hint: hint)
  }
}
