/// Text as a terminal may have it: characters that steer it, or turn the direction of what is read, are shown and not obeyed.
///
/// They come with names of files, cases and propositions, which are somebody else's. The form `\u001B` means the same in JSON.
enum VisibleText {
  /// The bytes of a text; lines and tabs stay.
  static func bytes(_ text: String) -> [UInt8] {
    let bytes = Array(text.utf8)
    guard bytes.indices.contains(where: { steering(at: $0, in: bytes) != nil }) else {
      return bytes
    }
    var visible: [UInt8] = []
    var index = 0
    while index < bytes.count {
      guard let (scalar, length) = steering(at: index, in: bytes) else {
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

  static func of(_ text: String) -> String { String(decoding: bytes(text), as: UTF8.self) }

  /// The character that steers a terminal at a place, and how many bytes it has.
  private static func steering(at index: Int, in bytes: [UInt8]) -> (scalar: UInt32, length: Int)? {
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
