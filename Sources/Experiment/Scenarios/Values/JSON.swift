import NocturneDeterminism

/// An error at some bytes of a line of JSON.
package struct WireError: Error {
  package let message: String
  package let range: Range<Int>
  package var hint: String?

  package init(message: String, range: Range<Int>, hint: String? = nil) {
    self.message = message
    self.range = range
    self.hint = hint
  }
}

/// A valid JSON value (RFC 8259) inside a line. Its parts are parsed only on request, because most
/// of a reply passes through unread.
public struct JSON: Hashable, Sendable {
  /// The value's text, without white space around it. The indices are those of the line.
  package let bytes: ArraySlice<UInt8>

  package static let maxDepth = 200
  /// The largest integer that every language reads exactly.
  package static let maxInteger: UInt64 = (1 << 53) - 1

  package init(parsing line: [UInt8]) throws(WireError) {
    var scanner = Scanner(line[...])
    self = try scanner.readValue(depth: 0)
    guard scanner.peek() == nil else { throw scanner.error("there is more text after the value") }
    guard line.allSatisfy({ $0 < 0x80 }) || String(validating: line, as: UTF8.self) != nil else {
      throw error("the text is not UTF-8")
    }
  }

  /// - Precondition: The bytes are a valid value.
  package init(trusting bytes: ArraySlice<UInt8>) { self.bytes = bytes }

  package func error(_ message: String, hint: String? = nil) -> WireError {
    WireError(message: message, range: bytes.indices, hint: hint)
  }

  public var text: String { String(decoding: bytes, as: UTF8.self) }
  package var isList: Bool { bytes.first == UInt8(ascii: "[") }
  package var isObject: Bool { bytes.first == UInt8(ascii: "{") }
  package var isString: Bool { bytes.first == UInt8(ascii: "\"") }
  public var isNull: Bool { bytes.first == UInt8(ascii: "n") }

  public var boolean: Bool? {
    bytes.first == UInt8(ascii: "t") ? true : bytes.first == UInt8(ascii: "f") ? false : nil
  }

  /// Nil unless the value is an integer from 0 to ``maxInteger``.
  package var number: UInt64? {
    guard bytes.count <= 16, bytes.allSatisfy(\.isDigit) else { return nil }
    let value = bytes.reduce(0) { $0 * 10 + UInt64($1 - 0x30) }
    return value <= Self.maxInteger ? value : nil
  }

  /// Whether the value is this string, written without escapes.
  package func isString(_ ascii: StaticString) -> Bool {
    // Safe: the buffer is only read.
    isString && bytes.count == ascii.utf8CodeUnitCount + 2
      && ascii.withUTF8Buffer { unsafe bytes.dropFirst().dropLast().elementsEqual($0) }
  }

  /// An error calls the value `what`.
  package func integer(_ what: String, upTo limit: UInt64 = maxInteger) throws(WireError) -> UInt64
  {
    guard let number, number <= limit else {
      throw error("\(what) must be an integer from 0 to \(limit)")
    }
    return number
  }

  package func string(_ what: String) throws(WireError) -> String {
    guard isString else { throw error("\(what) must be a string") }
    return JSONString.unescaped(bytes.dropFirst().dropLast())
  }

  package func list(_ what: String) throws(WireError) -> [JSON] {
    guard isList else { throw error("\(what) must be a list") }
    return parts
  }

  /// The elements of a list, or the keys and values of an object in turn. Empty for other values.
  public var parts: [JSON] {
    guard isList || isObject else { return [] }
    var scanner = Scanner(bytes.dropFirst())
    var parts = [JSON]()
    parts.reserveCapacity(6)
    while let part = try? scanner.readValue(depth: 0) {
      parts.append(part)
      guard scanner.skip(",") || scanner.skip(":") else { break }
    }
    return parts
  }

  /// The keys and values of an object, in order. Empty for other values.
  public var members: [(key: JSON, value: JSON)] {
    let parts = isObject ? parts : []
    return stride(from: 0, to: parts.count, by: 2).map { (parts[$0], parts[$0 + 1]) }
  }

  /// Returns the values of an object's fields. Refuses a field that is no case of `Key`.
  package func fields<Key>(_ what: String, _: Key.Type) throws(WireError) -> Fields<Key> {
    guard isObject else { throw error("\(what) must be an object") }
    var fields = Fields<Key>()
    for (name, value) in members {
      let text = String(decoding: name.bytes.dropFirst().dropLast(), as: UTF8.self)
      guard Key(rawValue: text) != nil else {
        throw name.error(
          "\(what) has no field \(name.text)",
          hint: "its fields are " + Key.allCases.map(\.rawValue).joined(separator: ", "))
      }
      if fields.values.contains(where: { $0.name == text }) {
        throw name.error("the field \(name.text) stands twice")
      }
      fields.values.append((text, value))
    }
    return fields
  }

  /// The fields of an object, by the cases of an enum.
  package struct Fields<Key: CaseIterable & RawRepresentable<String>> {
    fileprivate var values: [(name: String, value: JSON)] = []

    package subscript(key: Key) -> JSON? {
      let name = key.rawValue
      return values.first { $0.name == name }?.value
    }
  }
}

/// Finds the end of a JSON value, and checks its syntax.
private struct Scanner {
  private let bytes: ArraySlice<UInt8>
  private var position: Int

  init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    position = bytes.startIndex
  }

  func error(_ message: String) -> WireError {
    WireError(message: message, range: position..<min(position + 1, bytes.endIndex))
  }

  private var current: UInt8? { position < bytes.endIndex ? bytes[position] : nil }

  /// Skips white space, and returns the next byte.
  mutating func peek() -> UInt8? {
    while let byte = current, byte == 0x20 || byte == 0x09 || byte == 0x0D { position += 1 }
    return current
  }

  mutating func skip(_ symbol: Unicode.Scalar) -> Bool { peek() != nil && take(symbol) }

  private mutating func take(_ symbol: Unicode.Scalar) -> Bool {
    guard current == UInt8(ascii: symbol) else { return false }
    position += 1
    return true
  }

  mutating func readValue(depth: Int) throws(WireError) -> JSON {
    _ = peek()
    let start = position
    try skipValue(depth: depth)
    return JSON(trusting: bytes[start..<position])
  }

  private mutating func skipValue(depth: Int) throws(WireError) {
    guard depth <= JSON.maxDepth else {
      throw error("it is nested more than \(JSON.maxDepth) deep")
    }
    switch peek() {
    case UInt8(ascii: "\""): try skipString()
    case UInt8(ascii: "["): try skipParts(until: "]", depth: depth + 1)
    case UInt8(ascii: "{"): try skipParts(until: "}", depth: depth + 1)
    case UInt8(ascii: "t"): try skipWord("true")
    case UInt8(ascii: "f"): try skipWord("false")
    case UInt8(ascii: "n"): try skipWord("null")
    default:
      _ = take("-")
      if !take("0") { try skipDigits() }
      if take(".") { try skipDigits() }
      if take("e") || take("E") {
        _ = take("+") || take("-")
        try skipDigits()
      }
    }
  }

  private mutating func skipParts(until end: Unicode.Scalar, depth: Int) throws(WireError) {
    position += 1
    if skip(end) { return }
    repeat {
      if end == "}" {
        guard peek() == UInt8(ascii: "\"") else { throw error("a key must be a string") }
        try skipString()
        guard skip(":") else { throw error("':' is missing") }
      }
      try skipValue(depth: depth)
    } while skip(",")
    guard skip(end) else { throw error("',' or '\(end)' is missing") }
  }

  private mutating func skipWord(_ word: String) throws(WireError) {
    guard bytes[position...].starts(with: word.utf8) else { throw error("this is not JSON") }
    position += word.utf8.count
  }

  private mutating func skipDigits() throws(WireError) {
    guard current?.isDigit == true else { throw error("this is not JSON") }
    while current?.isDigit == true { position += 1 }
  }

  private mutating func skipString() throws(WireError) {
    position += 1
    while let byte = current, byte >= 0x20 {
      position += 1
      if byte == UInt8(ascii: "\"") { return }
      guard byte == 0x5C else { continue }
      let digits = bytes[position...].dropFirst().prefix(4)
      if digits.count == 4, digits.allSatisfy("0123456789abcdefABCDEF".utf8.contains), take("u") {
        position += 4
      } else {
        guard current.map(#""\/bfnrt"#.utf8.contains) == true else { throw error("unknown escape") }
        position += 1
      }
    }
    throw error("the string does not end")
  }
}
