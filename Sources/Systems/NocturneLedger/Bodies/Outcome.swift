import NocturneKit

/// The result of a command: an event if it was accepted, or a receipt if it was rejected.
package enum Outcome: Hashable, Canonical {
  case event(LedgerEvent)
  case receipt(RejectionReceipt)

  /// The hash of the command.
  package var command: Digest {
    switch self {
    case .event(let event): event.command
    case .receipt(let receipt): receipt.command
    }
  }

  package var slot: UInt64 {
    switch self {
    case .event(let event): event.slot
    case .receipt(let receipt): receipt.slot
    }
  }

  /// The position of the command in its batch.
  package var index: UInt32 {
    switch self {
    case .event(let event): event.index
    case .receipt(let receipt): receipt.index
    }
  }

  /// Whether this is a receipt of the application.
  var isDiscarded: Bool {
    if case .receipt(let receipt) = self { receipt.reason == .discarded } else { false }
  }

  package func digest(_ crypto: inout some CryptoVerifier & ~Copyable) -> OutcomeDigest {
    switch self {
    case .event(let event): OutcomeDigest(kind: .event, hash: crypto.hash(event, .event))
    case .receipt(let receipt): OutcomeDigest(kind: .receipt, hash: crypto.hash(receipt, .receipt))
    }
  }

  package static var untrustedType: Any.Type? { nil }

  package func encode(into writer: inout CanonicalWriter) {
    switch self {
    case .event(let event):
      writer.encode(OutcomeDigest.Kind.event)
      writer.encode(event)
    case .receipt(let receipt):
      writer.encode(OutcomeDigest.Kind.receipt)
      writer.encode(receipt)
    }
  }

  package init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    switch try reader.decode(OutcomeDigest.Kind.self) {
    case .event: self = .event(try reader.decode())
    case .receipt: self = .receipt(try reader.decode())
    case .none: throw .unknownTag(0, at: reader.offset - 1)
    }
  }
}

/// The kind and hash of an outcome. A slot's record has one for each command.
@Canonical
package struct OutcomeDigest: Hashable, Canonical {
  /// The possible results of executing a command.
  package enum Kind: UInt8, Canonical {
    /// The command was skipped, for example as a duplicate.
    case none
    case event
    case receipt
  }

  package var kind: Kind
  /// The hash of the event or receipt; zero if the command was skipped.
  package var hash: Digest

  package static let none = OutcomeDigest(kind: .none, hash: .zero)

  /// The leaf in the slot's Merkle tree: SHA-256(kind ‖ hash).
  package var leaf: Digest { leaf(nil) }

  package func leaf(_ cache: HashCache?) -> Digest {
    MerkleTree.outcomeLeaf(kind: kind.rawValue, hash: hash, cache)
  }

  func validate() throws(InvalidValue) {
    guard kind != .none || hash == .zero else { throw InvalidValue("a hash of no outcome") }
  }
}

extension MerkleTree {
  /// The leaf for a command's outcome or rejection: SHA-256(kind ‖ hash).
  static func outcomeLeaf(kind: UInt8, hash: Digest, _ cache: HashCache? = nil) -> Digest {
    var writer = CanonicalWriter(capacity: 48)
    writer.put(kind)
    writer.encode(hash)
    if let cache { return cache.sha256(writer) }
    return Hashing.sha256(writer)
  }
}
