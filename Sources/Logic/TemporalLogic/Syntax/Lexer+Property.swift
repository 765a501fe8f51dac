import NocturneDeterminism
import NocturneDiagnostics

// Tokens that occur only in property declarations.
extension Lexer {
  /// The additional punctuation, longest first.
  static let propertySigns = [
    "<=", ">=", "!=", "..", "<", ">", "=", ",", ":", "+", "-", "*", "[", "]",
  ]

  /// Skips `#` comments, then scans a doc comment, `!=`, a string or a number, if one is next.
  mutating func scanPropertyToken() -> Token? {
    while cursor < text.bytes.count, text.bytes[cursor] == UInt8(ascii: "#") {
      cursor = lineEnd
      while cursor < text.bytes.count, text.bytes[cursor] <= 0x20 { cursor += 1 }
    }
    let start = cursor
    guard start < text.bytes.count else { return nil }
    if text.bytes[start...].starts(with: "///".utf8) {
      cursor = lineEnd
      var line = text.bytes[start + 3..<cursor].drop { $0 == UInt8(ascii: " ") }
      while line.last == UInt8(ascii: " ") { line.removeLast() }
      return Token(kind: .doc(String(decoding: line, as: UTF8.self)), range: start..<cursor)
    }
    if text.bytes[start...].starts(with: "!=".utf8) {
      cursor += 2
      return Token(kind: .sign("!="), range: start..<cursor)
    }
    if text.bytes[start] == UInt8(ascii: "\"") { return scanString() }
    return Self.isDigit(text.bytes[start]) ? scanNumber() : nil
  }

  /// Scans a string as JSON writes it. Returns nil if it is not closed.
  private mutating func scanString() -> Token? {
    var content = [UInt8]()
    var rest = text.bytes[(cursor + 1)...]
    while let byte = rest.popFirst(), byte >= 0x20 {
      if byte == UInt8(ascii: "\"") {
        let range = cursor..<rest.startIndex
        cursor = range.upperBound
        return Token(kind: .text(String(decoding: content, as: UTF8.self)), range: range)
      }
      if byte != UInt8(ascii: "\\") {
        content.append(byte)
      } else if let scalar = JSONString.readEscape(&rest) {
        content += scalar.utf8
      } else {
        cursor = lineEnd
        return Token(kind: .unknown, range: rest.startIndex - 1..<rest.startIndex)
      }
    }
    return nil
  }

  private var lineEnd: Int {
    text.bytes[cursor...].firstIndex { $0 == 0x0A || $0 == 0x0D } ?? text.bytes.count
  }

  /// Scans an integer with an optional time unit. The value must be below 2^53.
  private mutating func scanNumber() -> Token {
    let start = cursor
    // Stop at a dot, so that `0..3` is a range.
    while cursor < text.bytes.count, Self.isIdentifierByte(text.bytes[cursor]),
      text.bytes[cursor] != UInt8(ascii: ".")
    {
      cursor += 1
    }
    let range = start..<cursor
    let word = text.bytes[range]
    let digits = word.prefix { Self.isDigit($0) }
    let unit = String(decoding: word.dropFirst(digits.count), as: UTF8.self)
    let factors: [(unit: String, factor: UInt64)] = [
      ("", 1), ("us", 1), ("ms", 1_000), ("s", 1_000_000), ("min", 60_000_000),
    ]
    guard let factor = factors.first(where: { $0.unit == unit })?.factor,
      let value = UInt64(String(decoding: digits, as: UTF8.self)), value < 1 << 53 / factor
    else { return Token(kind: .unknown, range: range) }
    return Token(kind: .number(value * factor, unit.isEmpty ? .number : .time), range: range)
  }
}
