import NocturneDeterminism

/// Converts arbitrary text to safe file names.
package enum FileName {
  /// Names with more bytes are shortened. A path then still fits in a line.
  static let maxLength = 64
  /// The name that is reserved for the empty text.
  private static let empty = "default"

  /// Returns a portable file name. Different texts get different names.
  ///
  /// Letters, digits and `-_=,+.` are kept, and other bytes are percent-encoded. So is a leading or
  /// repeated dot, which prevents hidden files and path traversal. A long name is truncated, and
  /// ends in `~` and a hash.
  package static func percentEncoded(_ text: String) -> String {
    if text.isEmpty { return empty }
    var name = ""
    var previous = UInt8(ascii: ".")
    for byte in text.utf8 {
      let isHidden = byte == UInt8(ascii: ".") && previous == byte
      let isReserved = name.isEmpty && text == empty
      let isSafe = byte.isAlphanumeric || "-_=,+.".utf8.contains(byte)
      previous = byte
      if isSafe, !isHidden, !isReserved {
        name.unicodeScalars.append(Unicode.Scalar(byte))
      } else {
        name += "%" + [byte].hex.uppercased()
      }
    }
    guard name.count > maxLength else { return name }
    return name.prefix(maxLength - 17) + "~" + Array(SHA256.hash(text.utf8).prefix(8)).hex
  }
}
