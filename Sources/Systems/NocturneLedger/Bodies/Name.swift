import NocturneKit

/// The name of a session, domain, virtual node, object, key or counter: 1 to 64 bytes of UTF-8,
/// without ASCII's space and control characters.
///
/// Names are compared by their bytes, so that nothing depends on Unicode normalisation.
@Canonical
package struct Name: Hashable, Comparable, Canonical, CustomStringConvertible {
  /// The maximum length in bytes.
  package static let limit = 64

  package let text: String

  /// Returns nil unless the text has 1 to 64 bytes, each above 0x20 and not 0x7F.
  package init?(_ text: String) {
    let count = text.utf8.count
    guard count > 0, count <= Self.limit, text.utf8.allSatisfy({ $0 > 0x20 && $0 != 0x7F }) else {
      return nil
    }
    self.text = text
  }

  /// - Precondition: The text is a valid name.
  package init(known text: String) {
    guard let name = Self(text) else { preconditionFailure("'\(text)' is no name") }
    self = name
  }

  package static func == (left: Self, right: Self) -> Bool {
    left.text.utf8.elementsEqual(right.text.utf8)
  }

  package static func < (left: Self, right: Self) -> Bool {
    left.text.utf8.lexicographicallyPrecedes(right.text.utf8)
  }

  package var description: String { text }

  func validate() throws(InvalidValue) {
    guard Self(text) != nil else {
      throw InvalidValue("not a name of 1 to \(Self.limit) printable bytes")
    }
  }
}
