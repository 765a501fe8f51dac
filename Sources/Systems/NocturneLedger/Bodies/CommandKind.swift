public import Determinism

/// The operation that a command requests.
public enum CommandKind: UInt8, CaseIterable, Canonical {
  /// Changes the values and counters of a session.
  case stateTransition
  /// Moves an object to another virtual node of its domain.
  case teleport
  /// Registers a key. A governor may add a client; a client may rotate its own key.
  case registerKey
  case revokeKey
  case openSession
  /// Closes a session permanently.
  case closeSession
  /// Starts or ends the quarantine of a domain.
  case quarantineDomain
}

extension CanonicalReader {
  /// Reads a one-byte enumeration tag.
  mutating func takeCase<Value: RawRepresentable<UInt8>>() throws(CanonicalError) -> Value {
    let raw = try take(UInt8.self)
    guard let value = Value(rawValue: raw) else {
      throw .unknownTag(UInt64(raw), at: offset - 1)
    }
    return value
  }
}
