import NocturneKit

// Signatures and certificates are checked against the configuration alone, never against state.
extension PBFTConfiguration {
  func verify(
    _ signature: Signature, of body: some Canonical, _ tag: Tag, by replica: UInt16,
    _ crypto: inout some CryptoVerifier & ~Copyable
  ) -> Bool {
    guard isMember(replica) else { return false }
    return crypto.verify(signature, of: body, tag, by: keys[Int(replica)])
  }

  /// Whether a member of this epoch has signed the message.
  public func verify<Body>(
    _ message: Signed<Body>, _ tag: Tag, by replica: UInt16,
    _ crypto: inout some CryptoVerifier & ~Copyable
  ) -> Bool {
    guard isMember(replica) else { return false }
    if mutant(.skipVoteSignature), tag == .prepare || tag == .commit { return true }
    if mutant(.viewChangeUnsigned), tag == .viewChange { return true }
    return verify(message.signature, of: message.body, tag, by: replica, &crypto)
  }

  /// Whether at least `size` distinct replicas have signed, and all signatures are valid.
  func verifyQuorum<Body: Canonical>(
    _ endorsements: [ReplicaSignature], size: Int, _ tag: Tag,
    _ crypto: inout some CryptoVerifier & ~Copyable, body: (_ replica: UInt16) -> Body
  ) -> Bool {
    var size = size
    if mutant(.slotsUncertified), tag == .commit { size = 0 }
    if mutant(.staleCheckpointAccepted), tag == .checkpoint { size = 0 }
    return endorsements.count >= size && endorsements.isStrictlyAscending { $0.replica }
      && endorsements.allSatisfy {
        verify($0.signature, of: body($0.replica), tag, by: $0.replica, &crypto)
      }
  }

  /// Whether the record's commit certificate is valid for the batch with this digest.
  public func hasCommitCertificate<S>(
    _ record: SlotRecord<S>, digest: Digest, _ context: inout Context<S>
  )
    -> Bool
  {
    let batch = record.batch
    let certificate = record.certificate
    let body = ProposalBody(
      epoch: batch.epoch, view: certificate.view, slot: batch.slot, batch: digest)
    return verifyQuorum(
      certificate.endorsements, size: voteQuorum, .commit, &context, body: body.voteBody)
  }

  func isValid(_ certificate: PreparedCertificate, _ crypto: inout some CryptoVerifier & ~Copyable)
    -> Bool
  {
    if mutant(.preparedUnproved) { return true }
    let body = certificate.body
    let prepares = certificate.endorsements
    let primary = primary(of: body.view)
    return body.epoch == epoch
      && verify(certificate.signature, of: body, .prePrepare, by: primary, &crypto)
      && !prepares.contains { $0.replica == primary }
      && verifyQuorum(prepares, size: voteQuorum - 1, .prepare, &crypto, body: body.voteBody)
  }

  /// Whether a quorum of this epoch has signed the checkpoint.
  package func isValid(_ proof: CheckpointProof, _ crypto: inout some CryptoVerifier & ~Copyable)
    -> Bool
  {
    proof.epoch == epoch && proof.slot > 0 && isCheckpointSlot(proof.slot)
      && verifyQuorum(proof.endorsements, size: quorum, .checkpoint, &crypto, body: proof.voteBody)
  }

  func isValid(_ change: ViewChange, _ crypto: inout some CryptoVerifier & ~Copyable) -> Bool {
    let body = change.body
    guard body.epoch == epoch, verify(change, .viewChange, by: body.replica, &crypto) else {
      return false
    }
    if let proof = body.checkpoint, !isValid(proof, &crypto) { return false }
    let low = max(body.stableSlot, origin)
    let high = low.saturatingSum(with: window)
    return body.prepared.isStrictlyAscending { $0.body.slot }
      && body.prepared.allSatisfy {
        $0.body.slot > low && $0.body.slot <= high && $0.body.view < body.newView
          && isValid($0, &crypto)
      }
  }
}
