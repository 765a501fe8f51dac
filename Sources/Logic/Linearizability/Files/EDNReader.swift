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
  /// The items of the collections that have been read.
  private(set) var items: [Datum] = []
  /// The texts that are not plain ASCII in the file.
  private(set) var decoded: [String] = []
  /// The items of the collections that are still open.
  private var pending: [Datum] = []
  private let keywords: LookupTable<UInt64, Keyword> = Keyword.byCode

  init(_ bytes: [UInt8]) {
    start = bytes.starts(with: "\u{FEFF}".utf8) ? 3 : 0
    self.bytes = bytes
    offset = start
    end = bytes.count
  }

  /// Frees the texts and items of all values that have been read.
  mutating func forgetValues() {
    items.removeAll(keepingCapacity: true)
    if !decoded.isEmpty { decoded.removeAll(keepingCapacity: true) }
  }

  /// Skips spaces, commas and comments, and returns the next character.
  @inline(__always)
  mutating func peek(depth: Int = 0) throws(HistoryError) -> Unicode.Scalar? {
    guard depth <= Self.maxDepth else { throw syntax(offset, "the values are nested too deeply") }
    while offset < end {
      let character = Unicode.Scalar(bytes[offset])
      if character <= " " || character == "," {
        offset += 1
      } else if character == ";" {
        offset = bytes.find(in: offset..<end) { $0.marks(of: "\n") | $0.marks(of: "\r") }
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
  @inline(never)
  mutating func read(depth: Int = 0) throws(HistoryError) -> Datum {
    guard let first = try peek(depth: depth) else { throw syntax(end, "a value is missing") }
    return try read(from: first, depth: depth)
  }

  @inline(__always)
  private mutating func read(from first: Unicode.Scalar, depth: Int) throws(HistoryError) -> Datum {
    switch first {
    case "{": return try readItems(of: .map, until: "}", depth: depth)
    case "[": return try readItems(of: .list, until: "]", depth: depth)
    case "(": return try readItems(of: .list, until: ")", depth: depth)
    case "}", "]", ")": throw syntax(offset, "this '\(first)' closes nothing")
    case "\"": return try readString()
    case "#" where !bytes[offset..<end].starts(with: "##".utf8):
      return try readSetOrTagged(depth: depth)
    default: return try readAtom()
    }
  }

  @inline(never)
  private mutating func readSetOrTagged(depth: Int) throws(HistoryError) -> Datum {
    if bytes[offset..<end].starts(with: "#{".utf8) {
      return try readItems(of: .set, until: "}", depth: depth)
    }
    let tag: Datum = try readAtom()
    let value: Datum = try read(depth: depth + 1)
    items.append(tag)
    items.append(value)
    return Datum(
      kind: .tagged, range: tag.range.lowerBound..<offset, content: items.indices.suffix(2))
  }

  @inline(never)
  private mutating func readItems(of kind: Datum.Kind, until closing: Unicode.Scalar, depth: Int)
    throws(HistoryError) -> Datum
  {
    let start: Int = offset
    let first: Int = pending.count
    offset += kind == .set ? 2 : 1
    if kind == .map, depth == 0 { isJSON = try peek(depth: 1) == "\"" }
    var isAfterKey: Bool = false
    while let next = try peek(depth: depth + 1) {
      if next == closing {
        offset += 1
        if isAfterKey { throw syntax(offset - 1, "the last key has no value") }
        let count: Int = pending.count - first
        items.append(contentsOf: pending[first...])
        pending.removeLast(count)
        return Datum(kind: kind, range: start..<offset, content: items.count - count..<items.count)
      }
      let item: Datum = try read(from: next, depth: depth + 1)
      pending.append(item)
      isAfterKey = kind == .map && !isAfterKey
      guard isAfterKey, item.kind == .string else { continue }
      // In EDN, `"key" :word` has a keyword. Any other colon is JSON's.
      let keyEnd = offset
      guard try peek(depth: depth + 1) == ":" else { continue }
      if isJSON || offset == keyEnd || bytes[offset..<end].starts(with: ": ".utf8) { offset += 1 }
    }
    throw syntax(kind == .set ? start + 1 : start, "this bracket is not closed")
  }

  // MARK: Words

  /// Reads a word, a number or `nil`.
  @inline(__always)
  private mutating func readAtom() throws(HistoryError) -> Datum {
    let start: Int = offset
    let first: Unicode.Scalar = Unicode.Scalar(bytes[start])
    // A character literal such as `\(` may be a delimiter.
    var next: Int = min(start + (first == "\\" ? 2 : 1), end)
    var allBits: UInt8 = bytes[start]
    while next < end, !Self.isDelimiter(bytes[next]) {
      allBits |= bytes[next]
      next += 1
    }
    offset = next
    let range: Range<Int> = start..<next
    if bytes[start].isDigit, let number = bytes.decimal(in: range) {
      return Datum(kind: .integer, range: range, number: number)
    }
    if allBits >= 0x80 || first == "\\" || first == "+" || first == "-" || bytes[start].isDigit {
      return try decodeAtom(in: range)
    }
    let word: Datum = plain(
      .word, range, text: range, name: (first == ":" ? start + 1 : start)..<next)
    let isNull: Bool = first != ":" && (word.keyword == .nil || word.keyword == .null)
    return isNull ? Datum(kind: .null, range: range) : word
  }

  @inline(__always)
  private static func isDelimiter(_ byte: UInt8) -> Bool {
    switch Unicode.Scalar(byte) {
    case ",", ";", "\"", "(", ")", "[", "]", "{", "}": true
    default: byte <= 32
    }
  }

  /// Reads a character, a number other than plain digits, or a word that is not ASCII.
  @inline(never)
  private mutating func decodeAtom(in range: Range<Int>) throws(HistoryError) -> Datum {
    let point: Int = bytes.find(".", in: range)
    if point < range.upperBound, bytes.decimal(in: range.lowerBound..<point) != nil,
      bytes.decimal(in: point + 1..<range.upperBound) ?? 0 > 0
    {
      return plain(.word, range, text: range, name: range)
    }
    guard var word = String(validating: bytes[range], as: UTF8.self) else {
      throw syntax(range.lowerBound, "this word is not UTF-8")
    }
    word = Self.character(word)
    if isJSON, Int64(word) == nil, let integer = Numeral(word)?.integer { word = "\(integer)" }
    return Int64(word).map { Datum(kind: .integer, range: range, number: $0) }
      ?? store(word, as: .word, range)
  }

  /// One spelling for `\a` and `\u0061`, and for `\space` and `\u0020`.
  private static func character(_ word: String) -> String {
    let code = word.hasPrefix("\\u") ? UInt16(word.dropFirst(2), radix: 16) : nil
    guard let scalar = code.flatMap(Unicode.Scalar.init) else { return word }
    let names = [(" ", "space"), ("\t", "tab"), ("\n", "newline"), ("\r", "return")]
    return "\\" + (names.first { text, _ in text == String(scalar) }?.1 ?? String(scalar))
  }

  // MARK: Strings

  @inline(__always)
  private mutating func readString() throws(HistoryError) -> Datum {
    let start: Int = offset
    let stop: Int = bytes.find(in: start + 1..<end) { $0 | $0.marks(of: "\"") | $0.marks(of: "\\") }
    guard stop < end, bytes[stop] == UInt8(ascii: "\"") else {
      let text: String = try decodeString()
      return store(text, as: .string, start..<offset)
    }
    offset = stop + 1
    return plain(.string, start..<offset, text: start + 1..<stop, name: start + 1..<stop)
  }

  @inline(never)
  private mutating func decodeString() throws(HistoryError) -> String {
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

  // MARK: Names

  /// The keyword that these bytes spell, without a colon.
  func keyword(in range: Range<Int>) -> Keyword? { keywords[bytes.code(of: range)] }

  /// A string or word whose text is in the file.
  @inline(__always)
  private func plain(_ kind: Datum.Kind, _ range: Range<Int>, text: Range<Int>, name: Range<Int>)
    -> Datum
  {
    let code: UInt64 = bytes.code(of: name)
    return Datum(
      kind: kind, keyword: name.count > 7 ? nil : keywords[code], range: range, content: text,
      number: Int64(truncatingIfNeeded: code))
  }

  /// A string or word whose text the reader keeps.
  @inline(never)
  mutating func store(_ text: String, as kind: Datum.Kind, _ range: Range<Int>) -> Datum {
    decoded.append(text)
    var datum = Datum(kind: kind, isDecoded: true, range: range, content: decoded.indices.suffix(1))
    let code: UInt64 = name(of: datum)?.code ?? 0
    datum.keyword = keywords[code]
    datum.number = Int64(truncatingIfNeeded: code)
    return datum
  }

  func syntax(_ offset: Int, _ message: String) -> HistoryError {
    HistoryError(
      code: .syntax, range: offset..<offset + 1, message: message,
      hint: "an entry looks like {:process 0, :type :invoke, :f :write, :value 3}")
  }
}
