import NocturneKit

/// The messages about modes, halts and epochs, and those to observers.
@Canonical
@Labelled(
  "MODEVOTE", "COMPARE", "HALTPROOF", "REPORT", "DRAFT", "ENDORSE", "RESUME", "ASKEPOCH",
  "NEWEPOCH", "STATUS")
package enum OperatorMessage: Labelled {
  /// A replica's health, with its stable checkpoint. Sent to all peers on every tick.
  indirect case modeVote(Signed<ModeVote>, stable: CheckpointProof?)
  /// The certificates of recent slots, for a peer whose ANCHOR differs.
  indirect case compare([SlotCertificate], viewChanges: [ViewChange])
  indirect case haltProof(ForkProof)
  /// A halted replica's log, for the first governor.
  indirect case report(HaltReport)
  /// The first governor asks the others to sign.
  indirect case draft(Resumption)
  indirect case endorse(ResumeBody, ReplicaSignature)
  indirect case resume(Resumption)
  /// The sender is in this epoch, and has seen a later one.
  case askEpoch(UInt32)
  /// The part of a RESUME that a client needs.
  indirect case newEpoch(ResumeCertificate)
  /// A replica's state, for observers. The checksum detects corruption on the link.
  indirect case status(ObservedStatus, checksum: UInt64)
}

extension Context<Ledger> {
  mutating func send(operators message: OperatorMessage, to receiver: NodeID) {
    send(.operators(message), to: receiver)
  }

  mutating func broadcast(operators message: OperatorMessage, to receivers: NodeSet) {
    if !receivers.isEmpty { broadcast(.operators(message), to: receivers) }
  }
}
