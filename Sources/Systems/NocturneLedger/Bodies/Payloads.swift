public import NocturneKit

/// One change to a session's key-value store. A `stateTransition` command carries a list of these.
@Canonical
public enum StateOperation: Hashable, Canonical {
  case put(Name, [UInt8])
  case delete(Name)
  /// Adds to a counter, which starts at 0.
  case add(Name, Int64)
}

/// The payload of a teleport: moves an object between virtual nodes of one domain.
@Canonical
public struct MoveObjectPayload: Hashable, Canonical {
  /// The domain of the object, which must be the session's.
  public var domain: Name
  public var object: Name
  /// The virtual node that the client expects to hold the object.
  public var from: Name
  public var to: Name
  /// The version of the object that the client saw.
  public var expectedVersion: UInt64
}

/// The payload of `registerKey`: the new key, with a proof of possession.
@Canonical
public struct KeyRegistration: Hashable, Canonical {
  /// The body that the new key signs to prove possession.
  @Canonical
  public struct PossessionProofBody: Hashable, Canonical {
    /// The new key.
    public var key: PublicKey
    /// The signer of the command.
    public var registrar: PublicKey
  }

  public var key: PublicKey
  /// The new key's signature over the ``PossessionProofBody``.
  public var signature: Signature
}

/// The payload that opens a session.
@Canonical
public struct OpenSessionPayload: Hashable, Canonical {
  public var domain: Name
  /// The keys that may use the session, sorted. If empty, every key may.
  public var access: [PublicKey]

  public init(domain: Name, access: [PublicKey] = []) {
    self.domain = domain
    self.access = access.sorted()
  }

  func validate() throws(InvalidValue) {
    try access.requireAscending("keys", by: \.self)
  }
}

/// The payload that starts or ends a domain's quarantine, with the governors' signatures.
@Canonical
public struct QuarantinePayload: Hashable, Canonical {
  /// The part of the order that the governors sign.
  @Canonical
  public struct Body: Hashable, Canonical {
    public var domain: Name
    /// True to start the quarantine, false to end it.
    public var isOn: Bool
    /// The domain's current version plus 1. It prevents replay.
    public var version: UInt64
  }

  public var body: Body
  /// The governors' signatures, sorted by governor index.
  public var endorsements: [ReplicaSignature]

  func validate() throws(InvalidValue) {
    try endorsements.requireAscendingReplicas()
  }
}

/// A payload as a length-prefixed byte string, for hashing.
@Canonical
struct PayloadBytes: Canonical {
  let bytes: [UInt8]
}
