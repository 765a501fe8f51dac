public import NocturneKit

/// The name of a session, domain, virtual node, object, key or counter: 1 to 64 printable ASCII
/// characters, without spaces.
///
/// ASCII avoids any dependence on Unicode normalisation.
public struct Name: Hashable, Comparable, Canonical, CustomStringConvertible {
  /// The maximum length in bytes.
  public static let limit = 64

  public let text: String

  /// Returns nil unless the text has 1 to 64 bytes, each from 0x21 to 0x7E.
  public init?(_ text: String) {
    let count = text.utf8.count
    guard count > 0, count <= Self.limit, text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }) else {
      return nil
    }
    self.text = text
  }

  /// - Precondition: The text is a valid name.
  public init(known text: String) {
    guard let name = Self(text) else { preconditionFailure("'\(text)' is no name") }
    self = name
  }

  public static func < (left: Self, right: Self) -> Bool { left.text < right.text }

  public var description: String { text }

  /// Appends a `u32` count and the bytes.
  public func encode(into writer: inout CanonicalWriter) {
    writer.put(UInt32(text.utf8.count))
    for byte in text.utf8 { writer.put(byte) }
  }

  /// - Throws: `CanonicalError`, also for an invalid name.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let start = reader.offset
    guard let name = Self(try reader.readASCIIString()) else {
      throw .notCanonical("not a name of 1 to \(Self.limit) printable bytes", at: start)
    }
    self = name
  }
}
