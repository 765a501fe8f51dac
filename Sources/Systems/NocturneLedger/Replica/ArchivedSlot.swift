import Cryptography
import Determinism
import Machine

/// A judged slot, as a replica keeps it for peers and clients that ask later.
@Canonical
struct ArchivedSlot: Canonical {
  var record: SlotRecord
  var header: ExecutionHeader
  /// The digest of the header.
  var execution: Digest
  /// The outcomes; events are dropped once the slot is final and shown, for their lanes keep the
  /// last ones.
  var bodies: [Outcome?]
  /// Whether it came from a peer, after the others had decided it.
  var isAdopted: Bool
  /// Whether the record is durable.
  var isDurable = false
  /// The write of the record, in this life of the replica.
  @Omissible(.recovery) var ticket: Ticket?
  /// The replica's own ANCHOR, once signed.
  @Omissible(.evidence) var anchor: Signature?
  /// What makes the slot final by itself; an earlier slot is final by the next one's proof.
  var proof: FinalityProof?

  /// Forgets the events among the outcomes.
  mutating func dropEvents() {
    var keepsReceipts = false
    for index in bodies.indices {
      if case .receipt = bodies[index] { keepsReceipts = true } else { bodies[index] = nil }
    }
    if !keepsReceipts { bodies = [] }
  }
}
