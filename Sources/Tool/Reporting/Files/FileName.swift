import Determinism

/// Converts arbitrary text to safe file names.
public enum FileName {
  /// Names with more bytes are shortened. File systems allow 255.
  static let maxLength = 200

  /// Returns a portable file name. Different texts get different names.
  ///
  /// Letters, digits and `-_=,+.` are kept, and other bytes are percent-encoded. So is a leading or
  /// repeated dot, which prevents hidden files and path traversal. A long name is truncated, and
  /// ends in `~` and a hash.
  ///
  /// - Parameters:
  ///   - text: The text to encode.
  ///   - empty: The name that is reserved for the empty text.
  public static func encode(_ text: String, empty: String = "default") -> String {
    if text.isEmpty { return empty }
    var bytes: [UInt8] = []
    var previous = UInt8(ascii: ".")
    for byte in text.utf8 {
      let isDot = byte == UInt8(ascii: ".")
      let isHidden = isDot && previous == UInt8(ascii: ".")
      previous = byte
      if (isSafeCharacter(byte) || isDot) && !isHidden {
        bytes.append(byte)
      } else {
        appendPercentEncoded(byte, to: &bytes)
      }
    }
    var name = String(decoding: bytes, as: UTF8.self)
    if name == empty {
      bytes.removeFirst()
      var first: [UInt8] = []
      appendPercentEncoded(empty.utf8.first ?? 0, to: &first)
      name = String(decoding: first + bytes, as: UTF8.self)
    }
    guard bytes.count > maxLength else { return name }
    let hash = Array(SHA256.hash(text.utf8).prefix(16)).hex
    return String(decoding: bytes.prefix(maxLength - 40), as: UTF8.self) + "~" + hash
  }

  private static func isSafeCharacter(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
      UInt8(ascii: "0")...UInt8(ascii: "9"):
      true
    default: "-_=,+".utf8.contains(byte)
    }
  }

  private static func appendPercentEncoded(_ byte: UInt8, to bytes: inout [UInt8]) {
    let digits = Array("0123456789ABCDEF".utf8)
    bytes += [UInt8(ascii: "%"), digits[Int(byte >> 4)], digits[Int(byte & 15)]]
  }
}
