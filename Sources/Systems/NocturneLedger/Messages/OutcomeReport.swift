import NocturneKit

/// An outcome with the evidence that a client needs to verify it.
@Canonical
package struct OutcomeReport: Canonical {
  /// Whether one replica or a quorum vouches for the outcome.
  package enum FinalityLevel: UInt8, CaseIterable, Canonical {
    /// The outcome is durable at the sender.
    case committed
    /// The outcome is durable at a quorum, and cannot be lost.
    case final
  }

  /// The signatures that authenticate the header.
  @Canonical
  package enum Evidence: Hashable, Canonical {
    /// The sender's signed statement that it has stored the slot.
    case anchor(ReplicaSignature)
    case proof(FinalityProof)
  }

  package var outcome: Outcome
  /// The Merkle path from the outcome to the root in the header.
  package var path: MerklePath
  package var header: ExecutionHeader
  package var backing: Evidence

  package var level: FinalityLevel { if case .anchor = backing { .committed } else { .final } }

  func validate() throws(InvalidValue) {
    guard outcome.slot == header.slot, outcome.index == path.index else {
      throw InvalidValue("an outcome that does not match its header or path")
    }
  }
}
