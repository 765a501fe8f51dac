import NocturneKit

/// A FETCH: asks for a non-empty range of slots. 0...0 asks which slot the peer stored last.
@Canonical
public struct SlotRange: Hashable, Canonical {
  public var first: UInt64
  public var last: UInt64
  /// The sender's view. A peer in a later view also sends its NEWVIEW.
  public var view: UInt32 = 0
  /// Set when fetching slots that a snapshot skipped. They are verified by headers, not executed.
  public var wantsHeaders = false

  /// The maximum number of slots in one answer.
  static var maxCount: UInt64 { 16 }

  func validate() throws(InvalidValue) {
    guard first <= last else { throw InvalidValue("an empty range") }
  }
}

/// A SLOTS message: decided slots and certificates for a replica that lags.
@Canonical
public struct SlotTransfer<S: PBFTSystem>: Canonical {
  /// The records of consecutive slots.
  public var records: [SlotRecord<S>] = []
  /// Signed statements that a slot is stored: a quorum's, or else the sender's latest.
  public var anchors: [Anchor] = []
  public var stable: CheckpointProof?
  /// The execution headers of the records, if the request asked for them.
  public var headers: [ExecutionHeader] = []

  func validate() throws(InvalidValue) {
    guard records.count <= SlotRange.maxCount,
      zip(records, records.dropFirst()).allSatisfy({ $0.batch.slot &+ 1 == $1.batch.slot })
    else { throw InvalidValue("records out of order") }
  }
}

/// The replicated state at a checkpoint, for a state transfer or for log compaction.
@Canonical
public struct Snapshot<S: PBFTSystem>: Canonical {
  public var state: S.State
  public var header: ExecutionHeader
  /// The checkpoint's certificate. A snapshot for compaction stays local and has no signatures.
  public var proof: CheckpointProof
  /// Replies for clients that retry after compaction. The proof does not cover them.
  public var replies: [S.CachedReply] = []

  /// Whether the state, the header and the proof are of one slot and epoch.
  package var isConsistent: Bool {
    header.slot == proof.slot && header.epoch == proof.epoch && S.isConsistent(state, with: header)
  }

  /// Whether the proof is about this header.
  package func hasCertifiedHeader(_ context: inout Context<S>) -> Bool {
    header.digest(&context) == proof.execution && header.state == proof.state
  }

  func validate() throws(InvalidValue) {
    guard isConsistent else { throw InvalidValue("a snapshot of two slots") }
  }
}
