public import NocturneKit

/// One replica's signature in a quorum certificate. Certificates list them ascending by replica.
@Canonical
public struct ReplicaSignature: Hashable, Canonical {
  public var replica: UInt16
  public var signature: Signature

  public init(replica: UInt16, signature: Signature) {
    (self.replica, self.signature) = (replica, signature)
  }
}

extension [ReplicaSignature] {
  /// The list with a replica's signature inserted in order, or replaced.
  public func adding(_ signature: Signature, of replica: UInt16) -> Self {
    filter { $0.replica < replica } + [ReplicaSignature(replica: replica, signature: signature)]
      + filter { $0.replica > replica }
  }
}

extension CanonicalReader {
  /// Reads endorsements, which must be strictly ascending by replica.
  public mutating func decodeReplicaSignatures() throws(CanonicalError) -> [ReplicaSignature] {
    let start = offset
    let list = try decode([ReplicaSignature].self)
    guard list.isStrictlyAscending(by: { $0.replica }) else {
      throw .notCanonical("endorsements out of order", at: start)
    }
    return list
  }
}

/// A PREPREPARE without its batch, and matching PREPAREs from the rest of a quorum.
public struct PreparedCertificate: Hashable, Canonical {
  public var body: ProposalBody
  public var signature: Signature
  public var endorsements: [ReplicaSignature]
}

extension PreparedCertificate {
  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(body)
    writer.encode(signature)
    writer.encode(endorsements)
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    body = try reader.decode()
    signature = try reader.decode()
    endorsements = try reader.decodeReplicaSignatures()
  }
}

/// A quorum of matching COMMITs from one view. It proves that a batch is decided.
public struct CommitCertificate: Hashable, Canonical {
  public var view: UInt32
  public var endorsements: [ReplicaSignature]
}

extension CommitCertificate {
  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(view)
    writer.encode(endorsements)
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    view = try reader.take()
    endorsements = try reader.decodeReplicaSignatures()
  }
}

/// A quorum of matching CHECKPOINTs. It proves that a checkpoint is stable.
public struct CheckpointProof: Hashable, Canonical {
  public var epoch: UInt32
  public var slot: UInt64
  public var execution: Digest
  public var state: Digest
  public var endorsements: [ReplicaSignature]

  func voteBody(of replica: UInt16) -> CheckpointBody {
    CheckpointBody(epoch: epoch, slot: slot, execution: execution, state: state, replica: replica)
  }
}

extension CheckpointProof {
  init(_ header: ExecutionHeader, execution: Digest, endorsements: [ReplicaSignature] = []) {
    self.init(
      epoch: header.epoch, slot: header.slot, execution: execution, state: header.state,
      endorsements: endorsements)
  }

  public func encode(into writer: inout CanonicalWriter) {
    writer.put(epoch)
    writer.put(slot)
    writer.encode(execution)
    writer.encode(state)
    writer.encode(endorsements)
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    epoch = try reader.take()
    slot = try reader.take()
    execution = try reader.decode()
    state = try reader.decode()
    endorsements = try reader.decodeReplicaSignatures()
  }
}

/// Proves that a slot is final: a quorum signed its header, or a later header chained to it.
public struct FinalityProof: Hashable, Canonical {
  /// The type of message that the quorum signed.
  public enum Kind: UInt8, CaseIterable, Canonical {
    case anchors, checkpoints
  }

  /// The headers after the slot's own, up to the signed header.
  public var chain: [ExecutionHeader]
  public var kind: Kind
  public var endorsements: [ReplicaSignature]

  public init(chain: [ExecutionHeader] = [], kind: Kind, endorsements: [ReplicaSignature]) {
    (self.chain, self.kind, self.endorsements) = (chain, kind, endorsements)
  }

  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(chain)
    writer.encode(kind)
    writer.encode(endorsements)
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let start = reader.offset
    chain = try reader.decode()
    guard zip(chain, chain.dropFirst()).allSatisfy({ $0.slot &+ 1 == $1.slot }) else {
      throw .notCanonical("headers out of order", at: start)
    }
    kind = try reader.decode()
    endorsements = try reader.decodeReplicaSignatures()
  }
}
