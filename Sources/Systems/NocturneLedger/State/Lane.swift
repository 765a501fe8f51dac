import Cryptography
import Determinism
import Machine

/// Identifies a lane: one of a client's independent command streams.
@Canonical
struct LaneKey: Hashable, Comparable, Canonical {
  let client: PublicKey
  let lane: UInt16

  static func < (left: Self, right: Self) -> Bool {
    left.client == right.client ? left.lane < right.lane : left.client < right.client
  }
}

extension LaneKey {
  init(_ command: Command) {
    client = command.client
    lane = command.lane
  }
}

/// The last executed command of a lane, as in PBFT's reply cache.
@Canonical
struct Lane: Canonical {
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
