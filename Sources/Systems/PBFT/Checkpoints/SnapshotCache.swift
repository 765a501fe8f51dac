import NocturneKit

/// The application's state after a checkpoint slot.
@Canonical
struct CheckpointState<S: PBFTSystem>: Canonical {
  let state: S.State
  let header: ExecutionHeader
}

/// The states that a replica keeps in memory for state transfer and log compaction.
@Canonical
struct SnapshotCache<S: PBFTSystem>: Canonical {
  /// Ascending by slot.
  private(set) var states: [CheckpointState<S>] = []
  /// A peer's snapshot that is installed but not yet durable.
  var incoming: Snapshot<S>?

  subscript(slot: UInt64) -> CheckpointState<S>? { states.first { $0.header.slot == slot } }

  mutating func appendCheckpointState(_ state: S.State, _ header: ExecutionHeader) {
    states.append(CheckpointState(state: state, header: header))
  }

  mutating func retainSnapshots(where isNeeded: (_ slot: UInt64) -> Bool) {
    states.removeAll { !isNeeded($0.header.slot) }
  }
}
