import NocturneDiagnostics

/// Wraps and truncates text for the terminal.
package enum Text {
  /// The maximum line width of reports. Commands and digests may exceed it.
  package static let width = 100

  /// Wraps `text` at spaces. `indent` applies to the first line, and `hanging` to the following
  /// lines; it defaults to `indent`.
  package static func wrapped(
    _ text: String, indent: Int = 0, hanging: Int? = nil, width: Int = width
  )
    -> [String]
  {
    wrapped(text, after: spaces(indent), hanging: hanging ?? indent, width: width)
  }

  /// Wraps `text` at spaces. The first line begins with `margin`, such as a label.
  package static func wrapped(
    _ text: String, after margin: String, hanging: Int, width: Int = width
  )
    -> [String]
  {
    let first = margin.printable()
    let lines = wrapWords(text.printable(), width: width - hanging, firstWidth: width - first.count)
    guard lines != [""] else { return [] }
    return lines.indices.map {
      (($0 == 0 ? first : spaces(hanging)) + lines[$0]).printable(.leftMargin)
    }
  }

  /// Joins the first items that fit in `columns`, and counts the others: `a, b +3`.
  package static func list(_ items: [String], within columns: Int) -> String {
    func text(_ count: Int) -> String {
      items.prefix(count).joined(separator: ", ")
        + (count < items.count ? " +\(items.count - count)" : "")
    }
    return text((0...items.count).last { $0 <= 1 || text($0).count <= columns } ?? 0)
  }

  /// Truncates `text` to `columns`, ending with an ellipsis.
  package static func truncated(_ text: String, to columns: Int) -> String {
    text.count <= columns ? text : text.prefix(max(columns - 1, 0)) + "…"
  }

  /// Makes `text` printable, and shortens hashes (24 or more hexadecimal digits) to 12 digits.
  package static func abbreviatingHashes(_ text: String) -> String {
    replacingHashes(in: text.printable()) { hash, _ in String(hash.prefix(12)) }
  }

  /// Replaces each run of 24 or more hexadecimal digits, unless it looks like a number or a
  /// counter with many zeros. `prefix` is the result so far.
  package static func replacingHashes(
    in text: String, with replacement: (_ hash: String, _ prefix: String) -> String
  ) -> String {
    func isDigit(_ byte: UInt8) -> Bool {
      byte >= 0x30 && byte <= 0x39 || byte >= 0x61 && byte <= 0x66
    }
    let bytes = Array(text.utf8)
    var result = ""
    var copied = 0
    var start = 0
    while start + 24 <= bytes.count {
      var end = start
      while end < bytes.count, isDigit(bytes[end]) { end += 1 }
      defer { start = end + 1 }
      if end - start < 24 { continue }
      let digits = String(decoding: bytes[start..<end], as: UTF8.self)
      if digits.contains("00000000") || digits.allSatisfy(\.isNumber) { continue }
      result += String(decoding: bytes[copied..<start], as: UTF8.self)
      let short = replacement(digits, result)
      result += short
      copied = end
    }
    return copied == 0 ? text : result + String(decoding: bytes[copied...], as: UTF8.self)
  }

  package static func spaces(_ count: Int) -> String {
    String(repeating: " ", count: max(count, 0))
  }
}

extension String {
  package var firstLine: String { String(prefix { $0 != "\n" }) }

  package var laterLines: [String] {
    split(separator: "\n").dropFirst().map { String($0).printable(.leftMargin) }
  }

  /// The names and numbers in the text.
  package var words: [String] {
    split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init)
  }
}

extension UInt8 {
  /// Whether the byte is an ASCII letter or digit.
  package var isAlphanumeric: Bool {
    (0x61...0x7A).contains(self | 0x20) || (0x30...0x39).contains(self)
  }
}
