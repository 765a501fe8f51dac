/// The strings of JSON (RFC 8259 §7). EDN and formulas have the same escapes.
package enum JSONString {
  private static let backslash: UInt8 = UInt8(ascii: "\\")

  /// Puts a text between quotes, and escapes only what JSON requires.
  ///
  /// - Parameter usesLetters: Whether a line break is `\n` and not `\u000a`. The digest of a
  ///   ledger's state depends on the second form.
  package static func quoted(_ text: String, usesLetters: Bool = true) -> String {
    if text.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x22 && $0 != 0x5C }) {
      return "\"" + text + "\""
    }
    var quoted: String = "\""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\"", "\\": quoted += "\\\(scalar)"
      case "\n" where usesLetters: quoted += "\\n"
      case "\r" where usesLetters: quoted += "\\r"
      case "\t" where usesLetters: quoted += "\\t"
      case "\0"..<" ": quoted += escape(scalar).lowercased()
      default: quoted.unicodeScalars.append(scalar)
      }
    }
    return quoted + "\""
  }

  /// A character as one `\u` escape for each of its UTF-16 units, such as `\u001B`.
  package static func escape(_ scalar: Unicode.Scalar) -> String {
    scalar.utf16.map { "\\u" + $0.canonicalBytes.hex.uppercased() }.joined()
  }

  /// Reads the escape whose backslash comes just before `rest`.
  ///
  /// - Returns: Nil if the escape stands for no character. Then `rest` is unchanged.
  package static func readEscape(_ rest: inout ArraySlice<UInt8>) -> Unicode.Scalar? {
    guard let first = unit(at: rest, after: "u") else {
      let pairs = zip("\"\\/bfnrt".utf8, "\"\\/\u{8}\u{C}\n\r\t".unicodeScalars)
      guard let pair = pairs.first(where: { $0.0 == rest.first }) else { return nil }
      rest.removeFirst()
      return pair.1
    }
    let units: [UInt16] =
      UTF16.isLeadSurrogate(first)
      ? [first, unit(at: rest.dropFirst(5), after: "\\u") ?? 0] : [first]
    guard let text = String(validating: units, as: UTF16.self) else { return nil }
    rest.removeFirst(6 * units.count - 1)
    return text.unicodeScalars.first
  }

  /// The text between two quotes. Half of a character becomes U+FFFD, and an unknown escape stays.
  package static func unescaped(_ content: ArraySlice<UInt8>) -> String {
    var text: String = ""
    var rest: ArraySlice<UInt8> = content
    while let index = rest.firstIndex(of: backslash) {
      text += String(decoding: rest[..<index], as: UTF8.self)
      rest = rest[(index + 1)...]
      if let scalar = readEscape(&rest) {
        text.unicodeScalars.append(scalar)
      } else if unit(at: rest, after: "u") != nil {
        text += "\u{FFFD}"
        rest.removeFirst(5)
      } else {
        text += "\\"
      }
    }
    return text + String(decoding: rest, as: UTF8.self)
  }

  /// The value of the four hexadecimal digits that follow `prefix`.
  private static func unit(at bytes: ArraySlice<UInt8>, after prefix: String) -> UInt16? {
    guard bytes.starts(with: prefix.utf8) else { return nil }
    let digits = String(decoding: bytes.dropFirst(prefix.utf8.count).prefix(4), as: UTF8.self)
    return digits.count(where: \.isHexDigit) == 4 ? UInt16(digits, radix: 16) : nil
  }
}
