/// The contents of a file or command-line argument, to which diagnostics refer.
///
/// Any bytes are accepted. Invalid UTF-8 is displayed as U+FFFD, one column each. A parser can
/// reject it by checking ``firstInvalidByte``.
public struct SourceText: Sendable {
  /// The name shown in diagnostics, typically a path.
  public let name: String
  public let bytes: [UInt8]
  /// Whether a diagnostic may show more of the text than a position.
  public let isQuotable: Bool
  /// The offset of each line's first byte; never empty.
  private let lineStarts: [Int]

  public init(name: String, bytes: [UInt8], isQuotable: Bool = true) {
    self.name = name
    self.bytes = bytes
    self.isQuotable = isQuotable
    // A plain loop, because this module is not optimised and generic algorithms are slow in it.
    var starts = [0]
    var offset = 0
    let newline = UInt8(ascii: "\n")
    let count = bytes.count
    while offset < count {
      if bytes[offset] == newline { starts.append(offset + 1) }
      offset += 1
    }
    lineStarts = starts
  }

  public init(name: String, text: String) {
    self.init(name: name, bytes: Array(text.utf8))
  }

  /// The whole text, with U+FFFD in place of invalid UTF-8.
  public var text: String { String(decoding: bytes, as: UTF8.self) }

  /// The number of lines. A trailing newline adds an empty last line.
  public var lineCount: Int { lineStarts.count }

  /// The bytes of a 1-based line, without its line break. Empty if the line is out of range.
  public func lineBytes(_ line: Int) -> ArraySlice<UInt8> {
    guard line >= 1, line <= lineStarts.count else { return [] }
    let start = lineStarts[line - 1]
    var end = line < lineStarts.count ? lineStarts[line] - 1 : bytes.count
    if end > start, bytes[end - 1] == UInt8(ascii: "\r") { end -= 1 }
    return bytes[start..<end]
  }

  /// The text of a line without its line break.
  public func line(_ line: Int) -> String { String(decoding: lineBytes(line), as: UTF8.self) }

  /// Shortens a line to `width` columns around `column`, and marks omissions with `…`.
  ///
  /// - Returns: The excerpt, and the number of columns omitted before it.
  func excerpt(of line: Int, around column: Int, width: Int) -> (text: String, leftOut: Int) {
    let scalars = Array(self.line(line).unicodeScalars)
    guard scalars.count > width else { return (self.line(line), 0) }
    let before = min(column - 1, scalars.count)
    let start = max(0, min(before - width / 4, scalars.count - width))
    var text = String.UnicodeScalarView(scalars[start..<start + width])
    if start > 0 { text.replaceSubrange(text.startIndex...text.startIndex, with: ["…"]) }
    if start + width < scalars.count { text.append("…") }
    return (String(text), start)
  }

  /// The line and column of a byte offset. The offset is clamped to the text.
  ///
  /// - Complexity: O(log lines + length of the line).
  package func position(at offset: Int) -> SourcePosition {
    let offset = min(max(offset, 0), bytes.count)
    var low = 0
    var high = lineStarts.count - 1
    while low < high {
      let middle = (low + high + 1) / 2
      if lineStarts[middle] <= offset { low = middle } else { high = middle - 1 }
    }
    return SourcePosition(line: low + 1, column: scalarCount(lineStarts[low]..<offset) + 1)
  }

  /// The byte offset of a position, clamped to the end of its line.
  ///
  /// - Complexity: O(length of the line).
  package func offset(of position: SourcePosition) -> Int {
    guard position.line >= 1 else { return 0 }
    guard position.line <= lineStarts.count else { return bytes.count }
    var offset = lineStarts[position.line - 1]
    var left = position.column - 1
    for scalar in line(position.line).unicodeScalars where left > 0 {
      offset += UTF8.width(scalar)
      left -= 1
    }
    return min(offset, bytes.count)
  }

  /// The number of Unicode scalars in a byte range.
  public func scalarCount(_ range: Range<Int>) -> Int {
    let range = range.clamped(to: 0..<bytes.count)
    return String(decoding: bytes[range], as: UTF8.self).unicodeScalars.count
  }

  /// The offset of the first byte that is not valid UTF-8, if there is one.
  public var firstInvalidByte: Int? {
    if String(validating: bytes, as: UTF8.self) != nil { return nil }
    var decoder = Unicode.UTF8.ForwardParser()
    var rest = bytes.makeIterator()
    var offset = 0
    while true {
      switch decoder.parseScalar(from: &rest) {
      case .valid(let scalar): offset += scalar.count
      case .error: return offset
      case .emptyInput: return nil
      }
    }
  }
}
