/// A value of EDN (edn-format.org) or JSON, with its place in the file.
struct Datum {
  enum Content {
    case null
    case integer(Int64)
    case string(String)
    /// A keyword without its colon, a symbol, or a number that is not a 64-bit integer.
    case word(String)
    /// A vector, list or set.
    case list([Datum])
    /// Keys and values in turn.
    case map([Datum])
  }

  var content: Content
  var range: Range<Int>

  /// The text of a keyword. JSON has strings in their place.
  var name: String? {
    switch content {
    case .word(let name), .string(let name): name
    default: nil
    }
  }

  var pair: (Datum, Datum)? {
    guard case .list(let items) = content, items.count == 2 else { return nil }
    return (items[0], items[1])
  }
}

/// Reads EDN, and JSON as a dialect of it. Tags such as `#inst` are ignored.
struct EDNReader {
  private static let maxDepth = 100

  let bytes: [UInt8]
  var offset = 0
  /// The offset at which the input ends.
  var end: Int
  /// Whether a colon after a string is a separator. A map's first key decides that.
  private var isJSON = false

  init(_ bytes: [UInt8]) { (self.bytes, end) = (bytes, bytes.count) }

  /// Skips spaces, commas and comments, and returns the next character.
  mutating func peek() -> Unicode.Scalar? {
    while offset < end {
      let character = Unicode.Scalar(bytes[offset])
      if character == ";" {
        offset = bytes[offset..<end].firstIndex(of: UInt8(ascii: "\n")) ?? end
      } else if character <= " " || character == "," {
        offset += 1
      } else {
        return character
      }
    }
    return nil
  }

  mutating func read(depth: Int = 0) throws(HistoryError) -> Datum {
    guard let first = peek() else { throw syntax(end, "a value is missing") }
    let start = offset
    guard depth < Self.maxDepth else { throw syntax(start, "the values are nested too deeply") }
    let content: Datum.Content
    switch first {
    case "{": content = .map(try readItems(until: "}", isMap: true, depth: depth))
    case "[": content = .list(try readItems(until: "]", depth: depth))
    case "(": content = .list(try readItems(until: ")", depth: depth))
    case "}", "]", ")": throw syntax(start, "this '\(first)' closes nothing")
    case "\"": content = .string(try readString())
    case "#" where bytes[start..<end].starts(with: "#{".utf8):
      offset += 1
      content = .list(try readItems(until: "}", depth: depth))
    case "#" where bytes[start..<end].starts(with: "#_".utf8):
      throw syntax(start, "'#_' is not supported")
    case "#" where !bytes[start..<end].starts(with: "##".utf8):
      _ = readWord()
      return try read(depth: depth + 1)
    default: content = readWord()
    }
    return Datum(content: content, range: start..<offset)
  }

  private mutating func readItems(until closing: Unicode.Scalar, isMap: Bool = false, depth: Int)
    throws(HistoryError) -> [Datum]
  {
    let start = offset
    var items: [Datum] = []
    items.reserveCapacity(isMap ? 12 : 2)
    offset += 1
    if isMap, depth == 0 { isJSON = peek() == "\"" }
    while let next = peek() {
      if next == closing {
        offset += 1
        if isMap, items.count % 2 == 1 { throw syntax(offset - 1, "the last key has no value") }
        return items
      }
      items.append(try read(depth: depth + 1))
      if isJSON, isMap, items.count % 2 == 1, peek() == ":" { offset += 1 }
    }
    throw syntax(start, "this bracket is not closed")
  }

  private mutating func readWord() -> Datum.Content {
    let start = offset
    // A character literal such as `\(` may be a delimiter.
    offset = min(offset + (bytes[start] == UInt8(ascii: "\\") ? 2 : 1), end)
    scan: while offset < end {
      switch Unicode.Scalar(bytes[offset]) {
      case "\0"..." ", ",", ";", "\"", "(", ")", "[", "]", "{", "}": break scan
      default: offset += 1
      }
    }
    let isKeyword = bytes[start] == UInt8(ascii: ":")
    let word = String(decoding: bytes[(isKeyword ? start + 1 : start)..<offset], as: UTF8.self)
    if isKeyword { return .word(word) }
    if word == "nil" || word == "null" { return .null }
    return Int64(word).map { .integer($0) } ?? .word(word)
  }

  private mutating func readString() throws(HistoryError) -> String {
    let start = offset
    var (text, plain) = ("", start + 1)
    offset += 1
    while offset < end {
      let character = Unicode.Scalar(bytes[offset])
      offset += 1
      guard character == "\"" || character == "\\" else { continue }
      guard let part = String(validating: bytes[plain..<offset - 1], as: UTF8.self) else {
        throw syntax(start, "this string is not UTF-8")
      }
      text += part
      if character == "\"" { return text }
      text += try readEscapes()
      plain = offset
    }
    throw syntax(start, "this string is not closed")
  }

  /// Reads what follows a backslash. Two `\u` escapes in a row can be one character.
  private mutating func readEscapes() throws(HistoryError) -> String {
    let start = offset - 1
    if offset < end, let index = Array("\"\\/bfnrt".utf8).firstIndex(of: bytes[offset]) {
      offset += 1
      return ["\"", "\\", "/", "\u{8}", "\u{C}", "\n", "\r", "\t"][index]
    }
    var units: [UInt16] = []
    offset = start
    while offset + 6 <= end, bytes[offset...].starts(with: "\\u".utf8),
      let unit = UInt16(String(decoding: bytes[offset + 2..<offset + 6], as: UTF8.self), radix: 16)
    {
      units.append(unit)
      offset += 6
    }
    guard !units.isEmpty, let text = String(validating: units, as: UTF16.self) else {
      throw syntax(start, "this escape is not valid")
    }
    return text
  }

  func syntax(_ offset: Int, _ message: String) -> HistoryError {
    HistoryError(
      code: .syntax, range: offset..<offset + 1, message: message,
      hint: "an entry looks like {:process 0, :type :invoke, :f :write, :value 3}")
  }
}
