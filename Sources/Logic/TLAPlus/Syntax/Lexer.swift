import NocturneDeterminism
import NocturneDiagnostics

/// Splits a module or a configuration into tokens. The longest token wins, as in SANY.
struct Lexer {
  private let source: SourceText
  private var offset = 0
  /// The column of the byte at `counted`, from 0.
  private var column = 0
  private var counted = 0

  /// The tokens from the first module header to that module's last line, then an `end` token.
  static func module(in source: SourceText, from start: Int = 0) throws(SpecError) -> [Token] {
    try SpecError.checkEncoding(of: source)
    var lexer = Lexer(source: source)
    guard let header = header(in: source, from: start) else {
      throw lexer.error(
        "there is no module here", hint: "a module begins with '---- MODULE Name ----'")
    }
    lexer.offset = header
    var tokens: [Token] = []
    var openModules = 0
    while true {
      let token = try lexer.next()
      if token.mark == "MODULE", tokens.last?.mark == "----" { openModules += 1 }
      if token.mark == "====" { openModules -= 1 }
      tokens.append(token)
      if token.kind == .end { return tokens }
      if token.mark == "====", openModules <= 0 { return tokens + [lexer.token(.end, length: 0)] }
    }
  }

  /// All tokens of a text, then an `end` token.
  static func tokens(in source: SourceText) throws(SpecError) -> [Token] {
    var lexer = Lexer(source: source)
    var tokens: [Token] = []
    while tokens.last?.kind != .end { tokens.append(try lexer.next()) }
    return tokens
  }

  /// The offset of the next module header, or of the next one with this name.
  static func header(in source: SourceText, from start: Int, named name: String? = nil) -> Int? {
    var lexer = Lexer(source: source)
    lexer.offset = start
    while lexer.offset < source.bytes.count {
      let dashes = lexer.run { $0 == "-" }
      var end = dashes + lexer.run(from: dashes) { dashes >= 4 && $0 == " " }
      if dashes >= 4, lexer.has("MODULE", at: end) {
        end += 6 + lexer.run(from: end + 6) { $0 == " " }
        let found = lexer.text(end..<end + lexer.run(from: end, isWordPart))
        if name == nil || name == found { return lexer.offset }
      }
      lexer.offset += max(dashes, 1)
    }
    return nil
  }

  private mutating func next() throws(SpecError) -> Token {
    try skipSpaceAndComments()
    guard offset < source.bytes.count else { return token(.end, length: 0) }
    if self[0] == "\"" { return try string() }
    if Self.isWordPart(self[0]) { return word() }
    for rule in ["----", "===="] where has(rule) {
      return token(.symbol, rule, length: run { $0 == self[0] })
    }
    if let token = numberWithBase() ?? step() { return token }
    let rest = source.bytes[offset...]
    let candidates = Token.symbols[Int(source.bytes[offset])]
    guard let (bytes, text) = candidates.first(where: { rest.starts(with: $0.bytes) }) else {
      throw error("this character is not part of TLA+", hint: #"a comment begins with \* or (*"#)
    }
    return token(text.first?.isLetter == true ? .identifier : .symbol, text, length: bytes.count)
  }

  private mutating func skipSpaceAndComments() throws(SpecError) {
    while true {
      offset += run { $0 == " " || ("\t"..."\r").contains($0) }
      if has("\\*") {
        offset += run { $0 != "\n" && $0 != "\r" }
      } else if has("(*") {
        var length = 2
        var depth = 1
        while depth > 0 {
          guard offset + length < source.bytes.count else {
            throw error("this comment never ends", hint: "comments nest: each (* needs its own *)")
          }
          let change = has("(*", at: length) ? 1 : has("*)", at: length) ? -1 : 0
          depth += change
          length += change == 0 ? 1 : 2
        }
        offset += length
      } else {
        return
      }
    }
  }

  private mutating func word() -> Token {
    if has("WF_") || has("SF_") { return token(.symbol, length: 3) }
    let length = run(Self.isWordPart)
    let digits = run(Self.isDigit)
    if digits == length {
      let fraction = self[digits] == "." ? run(from: digits + 1, Self.isDigit) : 0
      if fraction > 0 { return token(.number(nil), length: digits + 1 + fraction) }
      return token(.number(Int32(text(0..<length)).map(Int.init)), length: length)
    }
    let word = text(0..<length)
    if let keyword = Token.keywords[word] { return token(.keyword, keyword, length: length) }
    return token(word == "_" ? .symbol : .identifier, word, length: length)
  }

  /// `\b101`, `\o17` or `\hFF`.
  private mutating func numberWithBase() -> Token? {
    let bases: [(letters: String, radix: Int)] = [("bB", 2), ("oO", 8), ("hH", 16)]
    guard self[0] == "\\",
      let radix = bases.first(where: { $0.letters.unicodeScalars.contains(self[1]) })?.radix
    else { return nil }
    let length = 2 + run(from: 2) { Character($0).hexDigitValue ?? radix < radix }
    guard length > 2 else { return nil }
    return token(.number(Int32(text(2..<length), radix: radix).map(Int.init)), length: length)
  }

  /// `<1>`, `<2>a.`, `<*>` or `<+>`.
  private mutating func step() -> Token? {
    guard self[0] == "<" else { return nil }
    let level = self[1] == "*" || self[1] == "+" ? 1 : run(from: 1, Self.isDigit)
    guard level > 0, self[level + 1] == ">", self[level + 2] != ">" else { return nil }
    let name = level + 2 + run(from: level + 2, Self.isWordPart)
    return token(.step, length: name + run(from: name) { $0 == "." })
  }

  private mutating func string() throws(SpecError) -> Token {
    let escapes = Array(#""\tnfr"#.unicodeScalars)
    let meanings = Array("\"\\\t\n\u{C}\r".utf8)
    var value: [UInt8] = []
    var length = 1
    while self[length] != "\"" {
      guard offset + length < source.bytes.count, self[length] != "\n" else {
        throw error("this string never ends", hint: "close it with \" on the same line")
      }
      if self[length] == "\\" {
        guard let escape = escapes.firstIndex(of: self[length + 1]) else {
          offset += length
          throw error("unknown escape in a string", hint: #"the escapes are \" \\ \t \n \f \r"#)
        }
        value.append(meanings[escape])
        length += 2
      } else {
        value.append(source.bytes[offset + length])
        length += 1
      }
    }
    return token(.string, String(decoding: value, as: UTF8.self), length: length + 1)
  }

  // MARK: Bytes

  private static func isDigit(_ byte: Unicode.Scalar) -> Bool { byte >= "0" && byte <= "9" }

  private static func isWordPart(_ byte: Unicode.Scalar) -> Bool {
    byte >= "a" && byte <= "z" || byte >= "A" && byte <= "Z" || byte == "_" || isDigit(byte)
  }

  /// The byte that is this far ahead; 0 after the end.
  private subscript(ahead: Int) -> Unicode.Scalar {
    Unicode.Scalar(offset + ahead < source.bytes.count ? source.bytes[offset + ahead] : 0)
  }

  private func has(_ text: String, at ahead: Int = 0) -> Bool {
    var index = offset + ahead
    for byte in text.utf8 {
      guard index < source.bytes.count, source.bytes[index] == byte else { return false }
      index += 1
    }
    return true
  }

  /// The number of bytes in a row that pass the test.
  private func run(from start: Int = 0, _ test: (Unicode.Scalar) -> Bool) -> Int {
    var end = start
    while offset + end < source.bytes.count, test(self[end]) { end += 1 }
    return end - start
  }

  private func text(_ ahead: Range<Int>) -> String {
    let bytes = source.bytes[offset + ahead.lowerBound..<offset + ahead.upperBound]
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Consumes a token.
  private mutating func token(_ kind: Token.Kind, _ text: String? = nil, length: Int) -> Token {
    while counted < offset {
      switch source.bytes[counted] {
      case UInt8(ascii: "\n"), UInt8(ascii: "\r"): column = 0
      case UInt8(ascii: "\t"): column += 8 - column % 8
      case let byte: if !UTF8.isContinuation(byte) { column += 1 }
      }
      counted += 1
    }
    defer { offset += length }
    return Token(
      kind: kind, text: text ?? self.text(0..<length), range: offset..<offset + length,
      column: column + 1)
  }

  private func error(_ message: String, hint: String) -> SpecError {
    SpecError(in: source, at: offset..<offset + 1, .syntax, message, hint: hint)
  }
}
