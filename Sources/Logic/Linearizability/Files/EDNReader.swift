import NocturneDeterminism

/// Reads EDN, and JSON as a dialect of it.
struct EDNReader {
  private static let maxDepth = 100

  let bytes: [UInt8]
  /// The offset after a byte order mark.
  let start: Int
  var offset: Int
  /// The offset at which the input ends.
  var end: Int
  /// Whether every colon after a string is a separator, and 1.0 equals 1. An entry's first key
  /// decides that.
  var isJSON = false

  init(_ bytes: [UInt8]) {
    start = bytes.starts(with: "\u{FEFF}".utf8) ? 3 : 0
    self.bytes = bytes
    offset = start
    end = bytes.count
  }

  /// Skips spaces, commas and comments, and returns the next character.
  mutating func peek(depth: Int = 0) throws(HistoryError) -> Unicode.Scalar? {
    guard depth <= Self.maxDepth else { throw syntax(offset, "the values are nested too deeply") }
    while offset < end {
      let character = Unicode.Scalar(bytes[offset])
      if character == ";" {
        offset = bytes[offset..<end].firstIndex(of: UInt8(ascii: "\n")) ?? end
      } else if character <= " " || character == "," {
        offset += 1
      } else if character == "#", bytes[offset..<end].starts(with: "#_".utf8) {
        offset += 2
        _ = try read(depth: depth + 1)
      } else {
        return character
      }
    }
    return nil
  }

  /// Reads one value. Depth 0 is for the entries of a history.
  mutating func read(depth: Int = 0) throws(HistoryError) -> Datum {
    guard let first = try peek(depth: depth) else { throw syntax(end, "a value is missing") }
    let start = offset
    let content: Datum.Content
    switch first {
    case "{":
      let items = try readItems(until: "}", isMap: true, depth: depth)
      content = .map(stride(from: 0, to: items.count, by: 2).map { (items[$0], items[$0 + 1]) })
    case "[": content = .list(try readItems(until: "]", depth: depth))
    case "(": content = .list(try readItems(until: ")", depth: depth))
    case "}", "]", ")": throw syntax(start, "this '\(first)' closes nothing")
    case "\"": content = .string(try readString())
    case "#" where bytes[start..<end].starts(with: "#{".utf8):
      offset += 1
      content = .set(try readItems(until: "}", depth: depth))
    case "#" where !bytes[start..<end].starts(with: "##".utf8):
      content = .tagged(try readWord(), try read(depth: depth + 1))
    case "\\": content = .word(Self.character(try readWord()))
    default:
      var word = try readWord()
      if isJSON, Int64(word) == nil, let integer = Numeral(word)?.integer { word = "\(integer)" }
      content =
        word == "nil" || word == "null" ? .null : Int64(word).map { .integer($0) } ?? .word(word)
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
    if isMap, depth == 0 { isJSON = try peek(depth: 1) == "\"" }
    while let next = try peek(depth: depth + 1) {
      if next == closing {
        offset += 1
        if isMap, items.count % 2 == 1 { throw syntax(offset - 1, "the last key has no value") }
        return items
      }
      items.append(try read(depth: depth + 1))
      guard isMap, items.count % 2 == 1, case .string = items[items.count - 1].content else {
        continue
      }
      // In EDN, `"key" :word` has a keyword. Any other colon is JSON's.
      let keyEnd = offset
      guard try peek(depth: depth + 1) == ":" else { continue }
      if isJSON || offset == keyEnd || bytes[offset..<end].starts(with: ": ".utf8) { offset += 1 }
    }
    throw syntax(start, "this bracket is not closed")
  }

  private mutating func readWord() throws(HistoryError) -> String {
    let start = offset
    // A character literal such as `\(` may be a delimiter.
    offset = min(offset + (bytes[start] == UInt8(ascii: "\\") ? 2 : 1), end)
    scan: while offset < end {
      switch Unicode.Scalar(bytes[offset]) {
      case "\0"..." ", ",", ";", "\"", "(", ")", "[", "]", "{", "}": break scan
      default: offset += 1
      }
    }
    if let word = String(validating: bytes[start..<offset], as: UTF8.self) { return word }
    throw syntax(start, "this word is not UTF-8")
  }

  /// One spelling for `\a` and `\u0061`, and for `\space` and `\u0020`.
  private static func character(_ word: String) -> String {
    let code = word.hasPrefix("\\u") ? UInt16(word.dropFirst(2), radix: 16) : nil
    guard let scalar = code.flatMap(Unicode.Scalar.init) else { return word }
    let names = [(" ", "space"), ("\t", "tab"), ("\n", "newline"), ("\r", "return")]
    return "\\" + (names.first { text, _ in text == String(scalar) }?.1 ?? String(scalar))
  }

  private mutating func readString() throws(HistoryError) -> String {
    let start = offset
    var text = ""
    var plain = start + 1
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
      var rest = bytes[offset..<end]
      guard let scalar = JSONString.readEscape(&rest) else {
        throw syntax(offset - 1, "this escape is not valid")
      }
      text.unicodeScalars.append(scalar)
      offset = rest.startIndex
      plain = offset
    }
    throw syntax(start, "this string is not closed")
  }

  func syntax(_ offset: Int, _ message: String) -> HistoryError {
    HistoryError(
      code: .syntax, range: offset..<offset + 1, message: message,
      hint: "an entry looks like {:process 0, :type :invoke, :f :write, :value 3}")
  }
}
