import NocturneKit

/// One replica's signature in a quorum certificate. Certificates list them ascending by replica.
@Canonical
public struct ReplicaSignature: Hashable, Canonical {
  public var replica: UInt16
  public var signature: Signature

  package init(replica: UInt16, signature: Signature) {
    self.replica = replica
    self.signature = signature
  }
}

extension [ReplicaSignature] {
  /// The list with a replica's signature inserted in order, or replaced.
  package func adding(_ signature: Signature, of replica: UInt16) -> Self {
    filter { $0.replica < replica } + [ReplicaSignature(replica: replica, signature: signature)]
      + filter { $0.replica > replica }
  }

  /// Throws unless the signatures are strictly ascending by replica, so that none counts twice.
  package func requireAscendingReplicas() throws(InvalidValue) {
    try requireAscending("endorsements", by: \.replica)
  }
}

/// A PREPREPARE without its batch, and matching PREPAREs from the rest of a quorum.
@Canonical
public struct PreparedCertificate: Hashable, Canonical {
  public var body: ProposalBody
  public var signature: Signature
  public var endorsements: [ReplicaSignature]

  func validate() throws(InvalidValue) {
    try endorsements.requireAscendingReplicas()
  }
}

/// A quorum of matching COMMITs from one view. It proves that a batch is decided.
@Canonical
public struct CommitCertificate: Hashable, Canonical {
  public var view: UInt32
  public var endorsements: [ReplicaSignature]

  func validate() throws(InvalidValue) {
    try endorsements.requireAscendingReplicas()
  }
}

/// A quorum of matching CHECKPOINTs. It proves that a checkpoint is stable.
@Canonical
public struct CheckpointProof: Hashable, Canonical {
  public var epoch: UInt32
  public var slot: UInt64
  public var execution: Digest
  public var state: Digest
  public var endorsements: [ReplicaSignature]

  func voteBody(of replica: UInt16) -> CheckpointBody {
    CheckpointBody(epoch: epoch, slot: slot, execution: execution, state: state, replica: replica)
  }

  func endorsed(by endorsements: [ReplicaSignature]) -> Self {
    Self(epoch: epoch, slot: slot, execution: execution, state: state, endorsements: endorsements)
  }

  func validate() throws(InvalidValue) {
    try endorsements.requireAscendingReplicas()
  }
}

extension CheckpointProof {
  init(_ header: ExecutionHeader, execution: Digest, endorsements: [ReplicaSignature] = []) {
    self.init(
      epoch: header.epoch, slot: header.slot, execution: execution, state: header.state,
      endorsements: endorsements)
  }
}

/// Proves that a slot is final: a quorum signed its header, or a later header chained to it.
@Canonical
package struct FinalityProof: Hashable, Canonical {
  /// The type of message that the quorum signed.
  package enum Kind: UInt8, CaseIterable, Canonical {
    case anchors, checkpoints
  }

  /// The headers after the slot's own, up to the signed header.
  package var chain: [ExecutionHeader]
  package var kind: Kind
  package var endorsements: [ReplicaSignature]

  package init(chain: [ExecutionHeader] = [], kind: Kind, endorsements: [ReplicaSignature]) {
    self.chain = chain
    self.kind = kind
    self.endorsements = endorsements
  }

  func validate() throws(InvalidValue) {
    guard zip(chain, chain.dropFirst()).allSatisfy({ $0.slot &+ 1 == $1.slot }) else {
      throw InvalidValue("headers out of order")
    }
    try endorsements.requireAscendingReplicas()
  }
}
