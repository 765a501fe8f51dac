/// Escapes terminal control characters and bidirectional overrides.
///
/// Names of files and cases are untrusted input. The escapes are also valid in JSON.
enum TerminalEscaping {
  /// The escaped text as UTF-8. Line breaks and tabs are kept.
  static func escapedUTF8(_ text: String) -> [UInt8] {
    let bytes = Array(text.utf8)
    guard bytes.indices.contains(where: { controlCharacter(at: $0, in: bytes) != nil }) else {
      return bytes
    }
    var visible: [UInt8] = []
    var index = 0
    while index < bytes.count {
      guard let (scalar, length) = controlCharacter(at: index, in: bytes) else {
        visible.append(bytes[index])
        index += 1
        continue
      }
      let digits = String(scalar, radix: 16, uppercase: true)
      visible += "\\u\(String(repeating: "0", count: 4 - digits.count))\(digits)".utf8
      index += length
    }
    return visible
  }

  static func escape(_ text: String) -> String {
    String(decoding: escapedUTF8(text), as: UTF8.self)
  }

  /// The control character at `index` and its length in bytes; nil for any other character.
  private static func controlCharacter(at index: Int, in bytes: [UInt8]) -> (
    scalar: UInt32, length: Int
  )? {
    let byte = bytes[index]
    if byte < 0x20 || byte == 0x7F { return byte == 0x0A || byte == 0x09 ? nil : (UInt32(byte), 1) }
    if byte == 0xC2, index + 1 < bytes.count, bytes[index + 1] < 0xA0 {
      return (UInt32(bytes[index + 1]), 2)
    }
    guard byte == 0xE2, index + 2 < bytes.count else { return nil }
    switch (bytes[index + 1], bytes[index + 2]) {
    case (0x80, 0xAA...0xAE): return (0x2000 + UInt32(bytes[index + 2] & 0x3F), 3)
    case (0x81, 0xA6...0xA9): return (0x2040 + UInt32(bytes[index + 2] & 0x3F), 3)
    default: return nil
    }
  }
}
