import NocturneKit

extension LaneKey {
  init(_ command: Command) {
    self.init(client: command.client, lane: command.lane)
  }
}

/// The last executed command in one of a client's command streams, as in PBFT's reply cache.
@Canonical
struct LaneExecutionState: Canonical {
  var lastSequence: UInt64
  /// Commands up to this sequence number are skipped without an outcome. Raised at checkpoints.
  var floor: UInt64 = 0
  var lastCommand: Digest
  var lastOutcome: Outcome
}

/// The validity period and receipt count of a client's or governor's key.
@Canonical
struct KeyStatus: Canonical {
  /// The slot in which the key was registered; 0 for genesis keys.
  var addedSlot: UInt64 = 0
  var revokedSlot: UInt64?
  /// The number of receipts for wrong sequence numbers since the last checkpoint.
  var receipts: UInt16 = 0
}

/// An executed command and its position in the log, for duplicate detection.
@Canonical
struct ExecutedCommand: Hashable, Canonical {
  let hash: Digest
  let lane: LaneKey
  let sequence: UInt64
  let slot: UInt64
  let index: UInt32
}
