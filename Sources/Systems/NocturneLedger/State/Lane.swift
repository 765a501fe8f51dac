import Cryptography
import Determinism
import Machine

/// The name of a lane: a client's key and a number.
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

/// How far a lane has got.
@Canonical
struct Lane: Canonical {
  /// The number of the last command that advanced it.
  var lastSequence: UInt64
  /// Numbers up to this one are past answering; it rises at checkpoints.
  var floor: UInt64 = 0
  /// The hash of the command that advanced it last.
  var lastCommand: Digest
  /// What became of that command.
  var lastOutcome: Outcome
}

/// What is known of a client's or governor's key.
@Canonical
struct KeyStatus: Canonical {
  /// The slot that registered it; 0 for the genesis.
  var addedSlot: UInt64 = 0
  /// The slot that revoked it, if one did.
  var revokedSlot: UInt64?
  /// The receipts for wrong numbers since the last checkpoint.
  var receipts: UInt16 = 0
}

/// A command that has an outcome, and where the outcome stands.
@Canonical
struct JudgedCommand: Hashable, Canonical {
  let hash: Digest
  let lane: LaneKey
  let sequence: UInt64
  let slot: UInt64
  let index: UInt32
}
