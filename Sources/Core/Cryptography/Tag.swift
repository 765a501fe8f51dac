import NocturneDeterminism

/// A domain-separation tag, such as `pp` or `cmd`: names the type of a hashed or signed value.
///
/// A tag is 1 to 8 printable ASCII bytes, packed into one word.
@frozen
public struct Tag: Hashable, Sendable, CustomStringConvertible {
  /// The bytes in big-endian order, padded with trailing zeros.
  public let word: UInt64

  /// The number of bytes, 1 to 8.
  @inlinable
  public var count: Int { 8 - word.trailingZeroBitCount / 8 }

  /// Creates a tag from a string literal.
  ///
  /// - Precondition: The text is 1 to 8 printable ASCII bytes, without a space.
  @inlinable
  public init(_ text: StaticString) {
    // Safe: a static string is never freed.
    let packed = text.withUTF8Buffer { unsafe Self.packIntoWord($0) }
    precondition(packed != 0, "a tag is 1 to 8 printable ASCII characters")
    word = packed
  }

  /// Reads a tag that a user wrote; nil unless it is 1 to 8 printable ASCII bytes without a space.
  public init?(parsing text: some StringProtocol) {
    word = Self.packIntoWord(text.utf8)
    if word == 0 { return nil }
  }

  /// Packs the bytes into a word; returns 0 if they are not a valid tag.
  @inlinable
  static func packIntoWord(_ bytes: some Collection<UInt8>) -> UInt64 {
    var word: UInt64 = 0
    var count = 0
    for byte in bytes {
      guard count < 8, byte > 0x20, byte < 0x7F else { return 0 }
      word |= UInt64(byte) << UInt64(56 - 8 * count)
      count += 1
    }
    return word
  }

  public var text: String {
    String(
      decoding: (0..<count).map { UInt8(truncatingIfNeeded: word >> UInt64(56 - 8 * $0)) },
      as: UTF8.self)
  }

  public var description: String { text }

  /// Appends a `u8` length and the bytes.
  @inlinable
  func writeLengthPrefixed(into writer: inout CanonicalWriter) {
    let count = count
    writer.put(UInt8(count))
    for index in 0..<count {
      writer.put(UInt8(truncatingIfNeeded: word >> UInt64(56 - 8 * index)))
    }
  }
}
