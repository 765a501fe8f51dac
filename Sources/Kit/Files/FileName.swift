/// The text that stands for a name or a path, which on Linux is any bytes.
///
/// A byte that is not UTF-8 is written as one of the last 128 characters of Unicode, which are for
/// private use. If a name has such a character itself, each of its four bytes is written so.
package enum FileName {
  private static let byteOffset: UInt32 = 0x10_FF00
  private static let firstByte: Unicode.Scalar = "\u{10FF80}"

  package static func bytes(of text: String) -> [UInt8] {
    if !text.utf8.contains(0xF4) { return Array(text.utf8) }
    return text.unicodeScalars.flatMap {
      $0 < firstByte ? Array($0.utf8) : [UInt8($0.value - byteOffset)]
    }
  }

  package static func text(of bytes: [UInt8]) -> String {
    if !bytes.contains(0xF4), let text = String(validating: bytes, as: UTF8.self) { return text }
    var text = ""
    var rest = bytes[...]
    while let byte = rest.first {
      let valid = (1...4).compactMap { String(validating: rest.prefix($0), as: UTF8.self) }
      if let scalar = valid.first?.unicodeScalars.first, scalar < firstByte {
        text.unicodeScalars.append(scalar)
        rest.removeFirst(scalar.utf8.count)
      } else {
        text += String(decoding: [byteOffset + UInt32(byte)], as: UTF32.self)
        rest.removeFirst()
      }
    }
    return text
  }

  /// The name for a trace, with such a byte as `\xfe`.
  static func description(of bytes: [UInt8]) -> String {
    text(of: bytes).unicodeScalars.map {
      $0 < firstByte ? String($0) : "\\x" + String($0.value - byteOffset, radix: 16)
    }.joined()
  }
}
