public import NocturneKit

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
