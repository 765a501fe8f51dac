/// Splits Swift source into tokens and comments, well enough to separate code from comments and
/// from the inside of string literals. Code inside an interpolation is code.
///
/// Every method is `mutating`, because unoptimised code copies the whole lexer to call any other.
struct Lexer {
  private(set) var tokens: [Token] = []
  private(set) var comments: [Comment] = []
  private(set) var lines: [Substring] = []
  /// The indices of the tokens with each text, strings left out.
  private(set) var places: [String: [Int]] = [:]
  /// The index of the closing bracket, by that of the opening one.
  private(set) var closings: [Int: Int] = [:]
  private var openBrackets: [Int] = []
  /// Valid only during `init`. Unoptimised, an array is several times as slow.
  private var bytes: UnsafePointer<UInt8>!
  private let count: Int
  private var offset = 0
  private var line = 1

  init(_ text: String) {
    count = text.utf8.count
    text.withCString(encodedAs: UTF8.self) {
      bytes = $0
      readLines()
      readCode(inInterpolation: false)
      bytes = nil
    }
  }

  private mutating func text(from start: Int, to end: Int) -> String {
    String(decoding: UnsafeBufferPointer(start: bytes + start, count: end - start), as: UTF8.self)
  }

  private mutating func readLines() {
    while offset < count {
      let end = lineEnd()
      lines.append(Substring(text(from: offset, to: end)))
      offset = end + 1
    }
    offset = 0
  }

  private mutating func lineEnd() -> Int {
    var end = offset
    while end < count, bytes[end] != 0x0A { end += 1 }
    return end
  }

  private mutating func peek(_ ahead: Int = 0) -> UInt8 {
    offset + ahead < count ? bytes[offset + ahead] : 0
  }

  /// Reads to the end, or to the parenthesis that closes an interpolation.
  private mutating func readCode(inInterpolation: Bool) {
    var depth = 0
    while offset < count {
      let byte = peek()
      if byte == UInt8(ascii: "\n") {
        line += 1
        offset += 1
      } else if byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") {
        offset += 1
      } else if byte == UInt8(ascii: "/") && peek(1) == UInt8(ascii: "/") {
        readLineComment()
      } else if byte == UInt8(ascii: "/") && peek(1) == UInt8(ascii: "*") {
        readBlockComment()
      } else if let hashes = stringStart() {
        readString(hashes: hashes)
      } else if Self.startsWord(byte) {
        append(.word, end: end(while: Self.continuesWord))
      } else if Self.isDigit(byte) {
        readNumber()
      } else {
        if byte == UInt8(ascii: "(") { depth += 1 }
        if byte == UInt8(ascii: ")") {
          depth -= 1
          if inInterpolation && depth < 0 { return }
        }
        pairBrackets(byte)
        append(.symbol, end: offset + 1)
      }
    }
  }

  private mutating func pairBrackets(_ byte: UInt8) {
    if byte == UInt8(ascii: "(") || byte == UInt8(ascii: "[") || byte == UInt8(ascii: "{") {
      openBrackets.append(tokens.count)
    } else if byte == UInt8(ascii: ")") || byte == UInt8(ascii: "]") || byte == UInt8(ascii: "}") {
      if let opening = openBrackets.popLast() { closings[opening] = tokens.count }
    }
  }

  // MARK: Comments

  private mutating func readLineComment() {
    let end = lineEnd()
    appendComment(end: end)
    offset = end
  }

  private mutating func readBlockComment() {
    let start = (offset: offset, line: line)
    var depth = 0
    repeat {
      if peek() == UInt8(ascii: "/") && peek(1) == UInt8(ascii: "*") {
        depth += 1
        offset += 2
      } else if peek() == UInt8(ascii: "*") && peek(1) == UInt8(ascii: "/") {
        depth -= 1
        offset += 2
      } else {
        if peek() == UInt8(ascii: "\n") { line += 1 }
        offset += 1
      }
    } while depth > 0 && offset < count
    let text = text(from: start.offset, to: min(offset, count))
    comments.append(
      Comment(line: start.line, lastLine: line, text: text, isAlone: isAlone(start.offset)))
  }

  private mutating func appendComment(end: Int) {
    let text = text(from: offset, to: end)
    comments.append(Comment(line: line, lastLine: line, text: text, isAlone: isAlone(offset)))
  }

  private mutating func isAlone(_ start: Int) -> Bool {
    var before = start - 1
    while before >= 0, bytes[before] == UInt8(ascii: " ") { before -= 1 }
    return before < 0 || bytes[before] == UInt8(ascii: "\n")
  }

  // MARK: Strings

  /// The number of `#` before an opening quote that starts here; nil where none does.
  private mutating func stringStart() -> Int? {
    var hashes = 0
    while peek(hashes) == UInt8(ascii: "#") { hashes += 1 }
    return peek(hashes) == UInt8(ascii: "\"") ? hashes : nil
  }

  private mutating func readString(hashes: Int) {
    let start = (offset: offset, line: line)
    offset += hashes
    let isMultiline = peek(1) == UInt8(ascii: "\"") && peek(2) == UInt8(ascii: "\"")
    let quotes = isMultiline ? 3 : 1
    offset += quotes
    var content: [UInt8] = []
    while offset < count {
      if closes(quotes: quotes, hashes: hashes) {
        offset += quotes + hashes
        break
      }
      if peek() == UInt8(ascii: "\\") && isEscape(hashes: hashes) {
        offset += 1 + hashes
        if peek() == UInt8(ascii: "(") {
          offset += 1
          readCode(inInterpolation: true)
        }
        offset += 1  // The escaped character, or the closing parenthesis.
        continue
      }
      if peek() == UInt8(ascii: "\n") {
        line += 1
        if !isMultiline { break }  // Not Swift; the compiler says so.
      }
      content.append(peek())
      offset += 1
    }
    tokens.append(
      Token(
        kind: .string, text: String(decoding: content, as: UTF8.self), line: start.line,
        isAttached: isAttached(start.offset)))
  }

  private mutating func closes(quotes: Int, hashes: Int) -> Bool {
    guard peek() == UInt8(ascii: "\"") else { return false }
    for ahead in 0..<quotes where peek(ahead) != UInt8(ascii: "\"") { return false }
    for ahead in quotes..<(quotes + hashes) where peek(ahead) != UInt8(ascii: "#") { return false }
    return true
  }

  private mutating func isEscape(hashes: Int) -> Bool {
    for ahead in 1..<(1 + hashes) where peek(ahead) != UInt8(ascii: "#") { return false }
    return true
  }

  // MARK: Words and numbers

  private mutating func readNumber() {
    // After a point digits are a tuple's member: `pair.0.1`. Nor is `$0.1` a fraction.
    let isMember =
      tokens.last.map { $0.isSymbol(".") || $0.isSymbol("$") } == true && isAttached(offset)
    var end = end { Self.continuesWord($0) }
    if !isMember, end + 1 < count, bytes[end] == UInt8(ascii: "."),
      Self.isDigit(bytes[end + 1])
    {
      end += 1
      while end < count, Self.continuesWord(bytes[end]) { end += 1 }
    }
    append(.number, end: end)
  }

  private mutating func end(while holds: (UInt8) -> Bool) -> Int {
    var end = offset
    while end < count, holds(bytes[end]) { end += 1 }
    return end
  }

  private mutating func append(_ kind: Token.Kind, end: Int) {
    let text = text(from: offset, to: end)
    places[text, default: []].append(tokens.count)
    tokens.append(Token(kind: kind, text: text, line: line, isAttached: isAttached(offset)))
    offset = end
  }

  private mutating func isAttached(_ start: Int) -> Bool {
    start > 0 && bytes[start - 1] != UInt8(ascii: " ") && bytes[start - 1] != UInt8(ascii: "\n")
  }

  private static func startsWord(_ byte: UInt8) -> Bool {
    if byte >= 0x61 { return byte <= 0x7A || byte >= 0x80 }
    return byte >= 0x41 && byte <= 0x5A || byte == 0x5F
  }

  private static func isDigit(_ byte: UInt8) -> Bool { byte >= 0x30 && byte <= 0x39 }

  private static func continuesWord(_ byte: UInt8) -> Bool { startsWord(byte) || isDigit(byte) }
}
