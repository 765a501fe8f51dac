/// A failure to decode canonical bytes. `at` is a byte offset.
public enum CanonicalError: Error, Equatable, Sendable, CustomStringConvertible {
  /// The bytes end before the value does.
  case truncated(at: Int)
  /// This number of bytes remains after the value.
  case trailingBytes(Int)
  /// A tag, flag or enumeration value that no encoder writes.
  case unknownTag(UInt64, at: Int)
  /// The value is not in canonical form, such as a map with unsorted keys.
  case notCanonical(String, at: Int)

  public var description: String {
    switch self {
    case .truncated(let offset): "the bytes end at \(offset), in the middle of a value"
    case .trailingBytes(let count): "\(count) bytes are left after the value"
    case .unknownTag(let tag, let offset): "unknown tag \(tag) at byte \(offset)"
    case .notCanonical(let what, let offset): "\(what) at byte \(offset)"
    }
  }
}

/// The error of a `validate()` method; see ``Canonical()``. The decoder adds the value's offset.
public struct InvalidValue: Error {
  /// A description of the value, such as "an empty range".
  public let reason: String

  public init(_ reason: String) { self.reason = reason }
}

extension Array {
  /// Throws unless the keys are strictly ascending. `name` describes the elements in the error.
  package func requireAscending(_ name: String, by key: (Element) -> some Comparable)
    throws(InvalidValue)
  {
    guard isStrictlyAscending(by: key) else { throw InvalidValue("\(name) out of order") }
  }
}
