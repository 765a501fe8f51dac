import NocturneKit

/// A quorum's signatures on one digest for one slot, in a form that can be compared with others.
@Canonical
public struct SlotCertificate: Hashable, Canonical {
  /// The type of message that the quorum signed.
  package enum Kind: UInt8, Canonical {
    case commits, anchors, checkpoints
  }

  package var kind: Kind
  public var epoch: UInt32
  public var slot: UInt64
  /// The batch digest for COMMITs, and otherwise the execution digest.
  public var digest: Digest
  /// The view of the COMMITs; otherwise 0.
  public var view: UInt32 = 0
  /// The state digest of the CHECKPOINTs; otherwise zero.
  public var state = Digest.zero
  public var endorsements: [ReplicaSignature]

  /// Whether the certificates conflict. If both are valid, more than f replicas are faulty.
  package func conflicts(with other: Self) -> Bool {
    kind == other.kind && epoch == other.epoch && slot == other.slot && digest != other.digest
  }

  var signers: NodeSet { NodeSet(endorsements.map { NodeID(Int($0.replica)) }) }
}

extension SlotCertificate {
  /// The commit certificate of a record whose batch has this digest.
  public init<S>(committing record: SlotRecord<S>, digest: Digest) {
    self.init(
      kind: .commits, epoch: record.batch.epoch, slot: record.batch.slot, digest: digest,
      view: record.certificate.view, endorsements: record.certificate.endorsements)
  }
}

extension LogEntry {
  /// The commit certificate, and the proof of finality if it is for this very slot.
  package var certificates: [SlotCertificate] {
    let commits = SlotCertificate(committing: record, digest: header.batch)
    guard let proof else { return [commits] }
    let isCheckpoint = proof.kind == .checkpoints
    return [
      commits,
      SlotCertificate(
        kind: isCheckpoint ? .checkpoints : .anchors, epoch: header.epoch, slot: header.slot,
        digest: execution, state: isCheckpoint ? header.state : .zero,
        endorsements: proof.endorsements),
    ]
  }
}

extension PBFTConfiguration {
  /// Whether a quorum of this epoch has signed the certificate.
  package func isValid(
    _ certificate: SlotCertificate, _ crypto: inout some CryptoVerifier & ~Copyable
  ) -> Bool {
    guard certificate.epoch == epoch, certificate.slot > origin else { return false }
    let slot = certificate.slot
    let digest = certificate.digest
    let signatures = certificate.endorsements
    switch certificate.kind {
    case .commits:
      let body = ProposalBody(epoch: epoch, view: certificate.view, slot: slot, batch: digest)
      return verifyQuorum(signatures, size: voteQuorum, .commit, &crypto, body: body.voteBody)
    case .anchors:
      return verifyQuorum(signatures, size: quorum, .anchor, &crypto) {
        AnchorBody(epoch: epoch, slot: slot, execution: digest, replica: $0)
      }
    case .checkpoints:
      let proof = CheckpointProof(
        epoch: epoch, slot: slot, execution: digest, state: certificate.state,
        endorsements: signatures)
      return isValid(proof, &crypto)
    }
  }
}
