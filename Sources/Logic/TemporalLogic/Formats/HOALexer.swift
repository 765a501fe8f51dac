import Diagnostics

/// A token of the Hanoi Omega-Automata (HOA) format.
struct HOAToken: Sendable {
  enum Kind: Equatable, Sendable {
    /// A header name such as `States:`, without the colon.
    case header(String)
    case word(String)
    /// `@name`, without the `@`.
    case alias(String)
    case number(Int)
    case text(String)
    /// One of `[ ] { } ( ) ! & |`.
    case sign(UInt8)
    case body, end, abort
    case unknown
    case endOfInput
  }

  let kind: Kind
  let range: Range<Int>
}

/// Splits HOA text into tokens.
struct HOALexer {
  /// Numbers saturate at this value, which exceeds every limit of the reader.
  static let maxNumber = 1 << 40

  private let bytes: [UInt8]
  private var cursor = 0

  init(_ text: SourceText) { bytes = text.bytes }

  mutating func next() -> HOAToken {
    if let unfinished = skipSpace() {
      return HOAToken(kind: .unknown, range: unfinished..<unfinished + 2)
    }
    let start = cursor
    guard start < bytes.count else { return HOAToken(kind: .endOfInput, range: start..<start) }
    let byte = bytes[start]
    let kind: HOAToken.Kind
    switch byte {
    case _ where Self.signs.contains(byte):
      cursor += 1
      kind = .sign(byte)
    case UInt8(ascii: "\""): kind = scanString()
    case UInt8(ascii: "-"): kind = scanSectionMarker()
    case UInt8(ascii: "@"):
      cursor += 1
      let name = scanWord()
      kind = name.isEmpty ? .unknown : .alias(name)
    case UInt8(ascii: "0")...UInt8(ascii: "9"): kind = scanNumber()
    case _ where Self.isIdentifierByte(byte):
      let name = scanWord()
      let isHeader = cursor < bytes.count && bytes[cursor] == UInt8(ascii: ":")
      if isHeader { cursor += 1 }
      kind = isHeader ? .header(name) : .word(name)
    default:
      // Consume the whole UTF-8 sequence, so that the diagnostic can print the character.
      cursor += 1
      while cursor < bytes.count, bytes[cursor] & 0xC0 == 0x80 { cursor += 1 }
      kind = .unknown
    }
    return HOAToken(kind: kind, range: start..<cursor)
  }

  private static let signs = Array("[]{}()!&|".utf8)

  private static func isIdentifierByte(_ byte: UInt8) -> Bool {
    Lexer.isLetter(byte) || Lexer.isDigit(byte) || byte == UInt8(ascii: "-")
  }

  /// Skips white space and nested comments. Returns the offset of an unterminated comment, if any.
  private mutating func skipSpace() -> Int? {
    while cursor < bytes.count {
      if [0x20, 0x09, 0x0A, 0x0D].contains(bytes[cursor]) {
        cursor += 1
      } else if bytes[cursor...].starts(with: Self.opening) {
        let start = cursor
        var depth = 0
        repeat {
          if bytes[cursor...].starts(with: Self.opening) {
            depth += 1
            cursor += 2
          } else if bytes[cursor...].starts(with: Self.closing) {
            depth -= 1
            cursor += 2
          } else {
            cursor += 1
          }
        } while depth > 0 && cursor < bytes.count
        if depth > 0 { return start }
      } else {
        return nil
      }
    }
    return nil
  }

  private static let (opening, closing) = (Array("/*".utf8), Array("*/".utf8))

  private mutating func scanWord() -> String {
    let start = cursor
    while cursor < bytes.count, Self.isIdentifierByte(bytes[cursor]) { cursor += 1 }
    return String(decoding: bytes[start..<cursor], as: UTF8.self)
  }

  private mutating func scanNumber() -> HOAToken.Kind {
    var value = 0
    while cursor < bytes.count, case let digit = Int(bytes[cursor]) - 48, 0...9 ~= digit {
      value = min(value * 10 + digit, Self.maxNumber)
      cursor += 1
    }
    return .number(value)
  }

  /// Scans a quoted string. Returns `.unknown` if it is unterminated.
  private mutating func scanString() -> HOAToken.Kind {
    var content: [UInt8] = []
    var end = cursor + 1
    while end < bytes.count, bytes[end] != UInt8(ascii: "\"") {
      if bytes[end] == UInt8(ascii: "\\"), end + 1 < bytes.count { end += 1 }
      content.append(bytes[end])
      end += 1
    }
    guard end < bytes.count else {
      cursor += 1
      return .unknown
    }
    cursor = end + 1
    return .text(String(decoding: content, as: UTF8.self))
  }

  /// Scans `--BODY--`, `--END--` or `--ABORT--`.
  private mutating func scanSectionMarker() -> HOAToken.Kind {
    let marks: [(String, HOAToken.Kind)] = [
      ("--BODY--", .body), ("--END--", .end), ("--ABORT--", .abort),
    ]
    for (text, kind) in marks where bytes[cursor...].starts(with: Array(text.utf8)) {
      cursor += text.utf8.count
      return kind
    }
    cursor += 1
    return .unknown
  }
}
