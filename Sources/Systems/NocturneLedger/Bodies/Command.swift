import NocturneKit

/// A client's request to the ledger.
@Canonical
package struct Command: Canonical {
  /// The maximum payload size: 64 KiB.
  package static let payloadLimit = 1 << 16

  package var client: PublicKey
  /// One of the client's independent command streams. Each lane executes in ``sequence`` order.
  package var lane: UInt16
  /// The sequence number within the lane, from 1.
  package var sequence: UInt64
  package var session: Name
  package var kind: CommandKind
  /// The arguments, in the format of ``kind``; at most ``payloadLimit`` bytes.
  package var payload: [UInt8]
  /// If set, the command is rejected unless this is the session's current head (compare-and-swap).
  package var expectedHead: LatestSessionEvent?
  /// The last slot in which the command may execute.
  package var expireSlot: UInt64?
  /// The client's clock in microseconds; advisory.
  package var clientTime: UInt64 = 0

  func validate() throws(InvalidValue) {
    guard payload.count <= Self.payloadLimit else {
      throw InvalidValue("a payload of \(payload.count) bytes")
    }
  }

  func signed(_ context: inout Context<Ledger>) -> SignedCommand {
    SignedCommand(command: self, signature: context.sign(self, .command))
  }
}

/// The latest event in a session's hash chain.
@Canonical
package struct LatestSessionEvent: Hashable, Canonical {
  /// The event's sequence number; 0 if the session has no events.
  package var sequence: UInt64
  /// The event's hash; the hash of the session's name if it has no events.
  package var hash: Digest
}

/// A command with its client's signature, which may be unverified.
@Canonical
package struct SignedCommand: Canonical {
  package var command: Command
  package var signature: Signature
}

/// The operation that a command requests.
package enum CommandKind: UInt8, CaseIterable, Canonical {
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
  /// A user's own event, for the ledger's application.
  case application
}
