import NocturneKit

/// One change to a session's key-value store. A `stateTransition` command carries a list of these.
@Canonical
package enum StateOperation: Hashable, Canonical {
  case put(Name, [UInt8])
  case delete(Name)
  /// Adds to a counter, which starts at 0.
  case add(Name, Int64)
}

/// The payload of a teleport: moves an object between virtual nodes of one domain.
@Canonical
package struct MoveObjectPayload: Hashable, Canonical {
  /// The domain of the object, which must be the session's.
  package var domain: Name
  package var object: Name
  /// The virtual node that the client expects to hold the object.
  package var from: Name
  package var to: Name
  /// The version of the object that the client saw.
  package var expectedVersion: UInt64
}

/// The payload of `registerKey`: the new key, with a proof of possession.
@Canonical
package struct KeyRegistration: Hashable, Canonical {
  /// The body that the new key signs to prove possession.
  @Canonical
  package struct PossessionProofBody: Hashable, Canonical {
    /// The new key.
    package var key: PublicKey
    /// The signer of the command.
    package var registrar: PublicKey
  }

  package var key: PublicKey
  /// The new key's signature over the ``PossessionProofBody``.
  package var signature: Signature
}

/// The payload that opens a session.
@Canonical
package struct OpenSessionPayload: Hashable, Canonical {
  package var domain: Name
  /// The keys that may use the session, sorted. If empty, every key may.
  package var access: [PublicKey]

  package init(domain: Name, access: [PublicKey] = []) {
    self.domain = domain
    self.access = access.sorted()
  }

  func validate() throws(InvalidValue) {
    try access.requireAscending("keys", by: \.self)
  }
}

/// The payload that starts or ends a domain's quarantine, with the governors' signatures.
@Canonical
package struct QuarantinePayload: Hashable, Canonical {
  /// The part of the order that the governors sign.
  @Canonical
  package struct Body: Hashable, Canonical {
    package var domain: Name
    /// True to start the quarantine, false to end it.
    package var isOn: Bool
    /// The domain's current version plus 1. It prevents replay.
    package var version: UInt64
  }

  package var body: Body
  /// The governors' signatures, sorted by governor index.
  package var endorsements: [ReplicaSignature]

  func validate() throws(InvalidValue) {
    try endorsements.requireAscendingReplicas()
  }
}

/// A payload as a length-prefixed byte string, for hashing.
@Canonical
struct PayloadBytes: Canonical {
  let bytes: [UInt8]
}
