/// Writes one JSON document with its keys in the order given.
///
/// The writer adds commas, escapes and indentation. Numbers are integers of any width.
///
/// ```swift
/// var json = JSONWriter()
/// json.object { json in
///   json.field("schema", 1)
///   json.array("seeds") { json in
///     for seed in seeds { json.element(seed) }
///   }
/// }
/// ```
public struct JSONWriter: Sendable {
  /// The document so far; complete once the outermost call has returned.
  public private(set) var text = ""
  private let isPretty: Bool
  private var depth = 0
  private var isFirst = true

  /// Creates a writer. With `isPretty`, the output is indented; otherwise it is a single line.
  public init(isPretty: Bool = false) {
    self.isPretty = isPretty
  }

  // MARK: Top-level values and array elements

  public mutating func writeObject(_ members: (inout JSONWriter) -> Void) {
    writeSeparator()
    writeInBrackets("{", "}", members)
  }

  public mutating func writeArray(_ elements: (inout JSONWriter) -> Void) {
    writeSeparator()
    writeInBrackets("[", "]", elements)
  }

  public mutating func writeElement(_ value: some BinaryInteger) {
    writeSeparator()
    text += String(value)
  }

  public mutating func writeElement(_ value: String) {
    writeSeparator()
    writeQuoted(value)
  }

  public mutating func writeElement(_ value: Bool) {
    writeSeparator()
    text += value ? "true" : "false"
  }

  public mutating func writeNull() {
    writeSeparator()
    text += "null"
  }

  // MARK: Members of an object

  public mutating func writeObject(_ key: String, _ members: (inout JSONWriter) -> Void) {
    writeKey(key)
    writeInBrackets("{", "}", members)
  }

  public mutating func writeArray(_ key: String, _ elements: (inout JSONWriter) -> Void) {
    writeKey(key)
    writeInBrackets("[", "]", elements)
  }

  /// Writes an array with one object for each of `items`.
  mutating func writeObjects<StepOrEnding>(
    _ key: String, _ items: [StepOrEnding], _ fields: (inout JSONWriter, StepOrEnding) -> Void
  ) {
    writeArray(key) { json in
      for item in items { json.writeObject { fields(&$0, item) } }
    }
  }

  public mutating func writeArray(_ key: String, of values: [String]) {
    writeArray(key) { json in
      for value in values { json.writeElement(value) }
    }
  }

  public mutating func writeField(_ key: String, _ value: some BinaryInteger) {
    writeKey(key)
    text += String(value)
  }

  public mutating func writeField<Number: BinaryInteger>(_ key: String, _ value: Number?) {
    guard let value else { return writeNull(key) }
    writeField(key, value)
  }

  public mutating func writeField(_ key: String, _ value: String) {
    writeKey(key)
    writeQuoted(value)
  }

  public mutating func writeField(_ key: String, _ value: String?) {
    guard let value else { return writeNull(key) }
    writeField(key, value)
  }

  public mutating func writeField(_ key: String, _ value: Bool) {
    writeKey(key)
    text += value ? "true" : "false"
  }

  public mutating func writeNull(_ key: String) {
    writeKey(key)
    text += "null"
  }

  // MARK: Layout

  private mutating func writeSeparator() {
    if !isFirst { text += "," }
    isFirst = false
    if depth > 0 { breakLine() }
  }

  private mutating func writeKey(_ key: String) {
    writeSeparator()
    writeQuoted(key)
    text += isPretty ? ": " : ":"
  }

  private mutating func writeInBrackets(
    _ open: String, _ close: String, _ content: (inout JSONWriter) -> Void
  ) {
    text += open
    depth += 1
    isFirst = true
    content(&self)
    depth -= 1
    if !isFirst { breakLine() }
    text += close
    isFirst = false
  }

  private mutating func breakLine() {
    if isPretty { text += "\n" + String(repeating: "  ", count: depth) }
  }

  /// Writes a string literal. Escapes only the characters that RFC 8259 §7 requires.
  private mutating func writeQuoted(_ value: String) {
    text += "\""
    for scalar in value.unicodeScalars {
      switch scalar {
      case "\"": text += "\\\""
      case "\\": text += "\\\\"
      case "\n": text += "\\n"
      case "\r": text += "\\r"
      case "\t": text += "\\t"
      case "\u{0}"..<" ":
        let hex = String(scalar.value, radix: 16)
        text += "\\u" + String(repeating: "0", count: 4 - hex.count) + hex
      default: text.unicodeScalars.append(scalar)
      }
    }
    text += "\""
  }
}
