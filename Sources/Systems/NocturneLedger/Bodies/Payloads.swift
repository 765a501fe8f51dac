public import Cryptography
public import Determinism
import Machine

/// One change of a session's values; the payload of a state transition is a list of them.
@Canonical
public enum StateOperation: Hashable, Canonical {
  /// Sets a value.
  case put(Name, [UInt8])
  /// Removes a value, if there is one.
  case delete(Name)
  /// Adds to a counter, which starts at 0.
  case add(Name, Int64)
}

/// The payload of a teleport: moves an object between virtual nodes of one domain.
@Canonical
public struct TeleportOrder: Hashable, Canonical {
  /// The domain of the object, which must be the session's.
  public var domain: Name
  /// The object.
  public var object: Name
  /// Where the client saw it.
  public var from: Name
  /// Where it is to go.
  public var to: Name
  /// The version of the object that the client saw.
  public var expectedVersion: UInt64

  /// Describes a teleport.
  public init(domain: Name, object: Name, from: Name, to: Name, expectedVersion: UInt64) {
    self.domain = domain
    self.object = object
    self.from = from
    self.to = to
    self.expectedVersion = expectedVersion
  }
}

/// The payload of a key's registration, with the proof that its owner wants it.
@Canonical
public struct KeyRegistration: Hashable, Canonical {
  /// What the new key signs, with the tag `rk`: itself, and who registers it.
  @Canonical
  public struct Proof: Hashable, Canonical {
    /// The new key.
    public var key: PublicKey
    /// The signer of the command.
    public var registrar: PublicKey

    /// Joins the two keys.
    public init(key: PublicKey, registrar: PublicKey) {
      self.key = key
      self.registrar = registrar
    }
  }

  /// The new key.
  public var key: PublicKey
  /// Its signature over the ``Proof``.
  public var signature: Signature

  /// Joins the key and its signature.
  public init(key: PublicKey, signature: Signature) {
    self.key = key
    self.signature = signature
  }
}

/// The payload that opens a session.
public struct SessionOpening: Hashable, Canonical {
  /// The domain of the new session.
  public var domain: Name
  /// The keys that may use it, strictly ascending; all when empty.
  public var access: [PublicKey]

  /// Describes a session to open; the keys are sorted here.
  public init(domain: Name, access: [PublicKey] = []) {
    self.domain = domain
    self.access = access.sorted()
  }

  /// Appends the fields.
  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(domain)
    writer.encode(access)
  }

  /// Reads the fields.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    domain = try reader.decode()
    access = try reader.takeAscending()
  }
}

/// The payload that puts a domain into quarantine or ends it, with the governors' signatures.
public struct QuarantineOrder: Hashable, Canonical {
  /// What the governors sign, with the tag `qd`.
  @Canonical
  public struct Body: Hashable, Canonical {
    /// The domain.
    public var domain: Name
    /// Whether it is to be in quarantine.
    public var isOn: Bool
    /// The version that the domain gets: one more than it has.
    public var version: UInt64

    /// Describes an order.
    public init(domain: Name, isOn: Bool, version: UInt64) {
      self.domain = domain
      self.isOn = isOn
      self.version = version
    }
  }

  /// What is ordered.
  public var body: Body
  /// The governors' signatures, ascending by position.
  public var endorsements: [Endorsement]

  /// Joins an order and its signatures.
  public init(body: Body, endorsements: [Endorsement]) {
    self.body = body
    self.endorsements = endorsements
  }

  /// Appends the order and the signatures.
  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(body)
    writer.encode(endorsements)
  }

  /// Reads the order and the signatures.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    body = try reader.decode()
    endorsements = try reader.takeEndorsements()
  }
}

/// A payload as one counted byte string, for hashing.
struct PayloadBytes: Canonical {
  let bytes: [UInt8]

  func encode(into writer: inout CanonicalWriter) { writer.put(bytes: bytes) }
}

extension PayloadBytes {
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    bytes = try reader.takeBytes()
  }
}
