import NocturneKit

/// The value that a field of a pattern reads from a line.
///
/// It is one word, with all that its quotes and brackets enclose, such as `Digest(a0 f3)`. If these
/// enclose the whole word, the value is their content.
struct LogValue {
  private let text: ArraySlice<UInt8>
  /// The position of the pattern's next text.
  let end: Int
  /// False if it reaches the end of the line, so that further text could change it.
  let isFinal: Bool
  /// Whether it ends at a bracket that only a later line closes, as in a pretty-printed structure.
  private(set) var isCut: Bool = false

  private static let backslash: UInt8 = UInt8(ascii: "\\")
  private static let space: UInt8 = UInt8(ascii: " ")

  /// A number, or else a string.
  var json: JSON {
    let string: String = String(decoding: text, as: UTF8.self)
    return Int(string).flatMap { $0.magnitude <= JSON.maxInteger ? JSON($0) : nil } ?? JSON(string)
  }

  private init(_ text: ArraySlice<UInt8>, end: Int, isFinal: Bool) {
    self.text = text
    self.end = end
    self.isFinal = isFinal
  }

  /// Reads the longest value that `next` follows; nil if there is none.
  ///
  /// - Precondition: The pattern's earlier text ends at `position`, which is above 0.
  init?(in line: [UInt8], at position: Int, before next: [UInt8]) {
    // A pattern may end inside the quotes or brackets that it has opened.
    let opened: Self? =
      next.isEmpty ? Self.rest(in: line, at: position, Self.closer(of: line[position - 1])) : nil
    let start: Int = line[position...].firstIndex { $0 != Self.space } ?? line.count
    // In `leader= term=3`, the first value is empty.
    if start > position, line[position - 1] == UInt8(ascii: "="), next.isEmpty,
      Self.beginsField(line[start...])
    {
      self.init([], end: position, isFinal: true)
      return
    }
    let inner: Int = line[start...].firstIndex { !" \"'([".utf8.contains($0) } ?? line.count
    let closer: UInt8? = next.first.flatMap { "\"')]}".utf8.contains($0) ? $0 : nil }
    guard
      let value = opened ?? Self.word(in: line, at: start, before: next)
        ?? Self.rest(in: line, at: position, closer, before: next)
        ?? Self.word(in: line, at: inner, before: next)
    else { return nil }
    self = value
  }

  /// All up to the end of the quotes or brackets in which `position` lies.
  private static func rest(
    in line: [UInt8], at position: Int, _ closer: UInt8?, before next: [UInt8] = []
  ) -> Self? {
    guard let closer, let end = index(of: closer, in: line[position...]),
      line[end...].starts(with: next)
    else { return nil }
    return Self(content(of: line[position..<end]), end: end, isFinal: true)
  }

  private static func word(in line: [UInt8], at start: Int, before next: [UInt8]) -> Self? {
    var ends: [Int] = []
    var position: Int = start
    // A pattern that has a comma or a semicolon beside the field separates its values by that.
    let joiners: [UInt8] = ",;".utf8.filter { $0 != line[start - 1] && $0 != next.first }
    while let end = endOfPart(in: line[start...], at: position, joiners: joiners) {
      // The punctuation of a sentence is no part of its last word.
      if end > position + 1 || !".:!,;".utf8.contains(line[position]) { ends.append(end) }
      position = end
    }
    for end in ends.reversed() {
      let afterClosers: Int = line[end...].firstIndex { !"\"')]".utf8.contains($0) } ?? line.count
      guard let resume = [end, afterClosers].first(where: { line[$0...].starts(with: next) })
      else { continue }
      let word: ArraySlice<UInt8> = line[start..<end]
      var value: Self = Self(content(of: word), end: resume, isFinal: position < line.count)
      value.isCut = !value.isFinal && "([{".utf8.contains(word.last { $0 > space } ?? 0)
      return value
    }
    return nil
  }

  /// The end of the character or the enclosure at a position; nil if the word ends there.
  ///
  /// - Parameter text: It begins with the word.
  /// - Parameter joiners: They belong to the word if it goes on at once, as in `1,000`.
  private static func endOfPart(in text: ArraySlice<UInt8>, at position: Int, joiners: [UInt8])
    -> Int?
  {
    guard position < text.endIndex else { return nil }
    let word: ArraySlice<UInt8> = text[..<position]
    let rest: ArraySlice<UInt8> = text[position...]
    // A structure follows the name of its type, as in `Block { height: 1 }`. JSON does not.
    let opensStructure: Bool =
      rest.starts(with: " {".utf8) && !rest.starts(with: " {\"".utf8)
      || rest.starts(with: " [".utf8) && beginsField(rest.dropFirst(2))
    if opensStructure, isNameOfType(word) {
      return enclosure(rest.dropFirst())?.end ?? text.endIndex
    }
    let byte: UInt8 = text[position]
    if joiners.contains(byte), !word.isEmpty, isInName(rest.dropFirst().first ?? space),
      !beginsField(rest.dropFirst(), before: "=:")
    {
      return position + 1
    }
    if "<`".utf8.contains(byte), let end = enclosure(rest)?.end { return end }
    if "([{".utf8.contains(byte) { return enclosure(rest)?.end ?? text.endIndex }
    if "\"'".utf8.contains(byte) || rest.starts(with: "\\\"".utf8) {
      // Elsewhere a quote ends a string around the word, as in JSON, or is an apostrophe.
      let isPrefixed: Bool =
        (word == [UInt8(ascii: "b")] || "=:".utf8.contains(word.last ?? space))
        && !" ,)]}".utf8.contains(rest.dropFirst().first ?? space)
      return word.isEmpty || isPrefixed ? enclosure(rest)?.end ?? text.endIndex : nil
    }
    return byte > space && !",;)]}".utf8.contains(byte) ? position + 1 : nil
  }

  private static func isInName(_ byte: UInt8) -> Bool {
    (0x30...0x39).contains(byte) || (0x61...0x7A).contains(byte | 0x20) || byte == 0x5F
  }

  /// Whether a text begins as `term=3` does.
  private static func beginsField(_ text: ArraySlice<UInt8>, before signs: String = "=") -> Bool {
    let name: ArraySlice<UInt8> = text.prefix(while: isInName)
    let rest: ArraySlice<UInt8> = text.dropFirst(name.count)
    // A word in Base64 can end in these signs too.
    return name.first ?? 0 > 0x39 && signs.utf8.contains(rest.first ?? space)
      && !" =".utf8.contains(rest.dropFirst().first ?? space)
  }

  private static func isNameOfType(_ word: ArraySlice<UInt8>) -> Bool {
    let name: ArraySlice<UInt8>? = word.split { ":.".utf8.contains($0) }.last
    return (0x41...0x5A).contains(name?.first ?? 0)
  }

  /// The quotes or brackets with which a text begins; nil if there are none, or they stay open.
  private static func enclosure(_ text: ArraySlice<UInt8>) -> (content: Range<Int>, end: Int)? {
    // A message inside JSON has its own quotes escaped.
    if text.starts(with: "\\\"".utf8) {
      let inside: ArraySlice<UInt8> = text.dropFirst(2)
      let end: Int? = inside.indices.first {
        inside[$0...].starts(with: "\\\"".utf8) && text[$0 - 1] != backslash
      }
      return end.map { (inside.startIndex..<$0, $0 + 2) }
    }
    guard let closer = text.first.flatMap(closer), let end = index(of: closer, in: text.dropFirst())
    else { return nil }
    return (text.startIndex + 1..<end, end + 1)
  }

  /// The position of a closing quote or bracket, past escapes, inner brackets and inner strings.
  private static func index(of closer: UInt8, in text: ArraySlice<UInt8>) -> Int? {
    let isQuote: Bool = "\"'`".utf8.contains(closer)
    var depth: Int = 0
    var position: Int = text.startIndex
    while position < text.endIndex {
      let byte: UInt8 = text[position]
      if byte == closer, depth == 0 { return position }
      if !isQuote { depth += byte == closer ? -1 : Self.closer(of: byte) == closer ? 1 : 0 }
      // Inside a word, a single quote is an apostrophe.
      let beginsWord: Bool = position == text.startIndex || !isInName(text[position - 1])
      let isString: Bool =
        !isQuote && (byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") && beginsWord)
      let last: Int? = isString ? index(of: byte, in: text[(position + 1)...]) : nil
      position = (last ?? position) + (byte == backslash ? 2 : 1)
    }
    return nil
  }

  private static func closer(of opener: UInt8) -> UInt8? {
    zip("\"'`([{<".utf8, "\"'`)]}>".utf8).first { $0.0 == opener }?.1
  }

  private static func content(of text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    var inner: ArraySlice<UInt8> = text
    while let (content, end) = enclosure(inner), end == inner.endIndex { inner = inner[content] }
    return inner
  }
}
