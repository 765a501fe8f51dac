import Diagnostics

// Tokens that occur only in property declarations.
extension Lexer {
  /// The additional punctuation, longest first.
  static let propertySigns = [
    "<=", ">=", "!=", "..", "<", ">", "=", ",", ":", "+", "-", "*", "[", "]",
  ]

  /// Skips `#` comments, then scans a doc comment, `!=`, a string or a number, if one is next.
  mutating func propertyToken() -> Token? {
    while place < text.bytes.count, text.bytes[place] == UInt8(ascii: "#") {
      place = lineEnd
      while place < text.bytes.count, text.bytes[place] <= 0x20 { place += 1 }
    }
    let start = place
    guard start < text.bytes.count else { return nil }
    if text.bytes[start...].starts(with: Array("///".utf8)) {
      place = lineEnd
      let line = String(decoding: text.bytes[start + 3..<place], as: UTF8.self)
      return Token(kind: .doc(Self.trimmed(line)), range: start..<place)
    }
    if text.bytes[start...].starts(with: Array("!=".utf8)) {
      place += 2
      return Token(kind: .sign("!="), range: start..<place)
    }
    if let content = Self.quoted(in: text.bytes, at: &place) {
      return Token(kind: .text(content), range: start..<place)
    }
    return Self.isDigit(text.bytes[start]) ? number() : nil
  }

  private var lineEnd: Int {
    text.bytes[place...].firstIndex { $0 == 0x0A || $0 == 0x0D } ?? text.bytes.count
  }

  private static func trimmed(_ line: String) -> String {
    String(line.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
  }

  /// Scans an integer with an optional time unit. The value must be below 2^53.
  private mutating func number() -> Token {
    let start = place
    // Stop at a dot, so that `0..3` is a range.
    while place < text.bytes.count, Self.isWord(text.bytes[place]),
      text.bytes[place] != UInt8(ascii: ".")
    {
      place += 1
    }
    let range = start..<place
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
