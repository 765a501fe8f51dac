import NocturneKit

/// A PREPARE or a COMMIT. Only the tag of the signature differs.
public typealias PhaseVote = Signed<PhaseVoteBody>

/// The signed part of a PREPARE or COMMIT.
@Canonical
public struct PhaseVoteBody: Hashable, Canonical {
  public var epoch: UInt32
  public var view: UInt32
  public var slot: UInt64
  public var batch: Digest
  public var replica: UInt16

  var proposal: ProposalBody { ProposalBody(epoch: epoch, view: view, slot: slot, batch: batch) }
}

/// An ANCHOR: a replica's statement that it has executed a slot and stored it durably.
///
/// Anchors show which replicas lag. A quorum of matching anchors makes the slot final.
public typealias Anchor = Signed<AnchorBody>

/// The signed part of an ANCHOR.
@Canonical
public struct AnchorBody: Hashable, Canonical {
  public var epoch: UInt32
  public var slot: UInt64
  /// The digest of the slot's ``ExecutionHeader``.
  public var execution: Digest
  public var replica: UInt16

  package init(epoch: UInt32, slot: UInt64, execution: Digest, replica: UInt16) {
    self.epoch = epoch
    self.slot = slot
    self.execution = execution
    self.replica = replica
  }

  /// The same statement by another replica.
  func naming(_ replica: UInt16) -> Self {
    Self(epoch: epoch, slot: slot, execution: execution, replica: replica)
  }
}

/// A CHECKPOINT: a replica's vote for its state after a checkpoint slot.
public typealias CheckpointVote = Signed<CheckpointBody>

/// The signed part of a CHECKPOINT.
@Canonical
public struct CheckpointBody: Hashable, Canonical {
  public var epoch: UInt32
  public var slot: UInt64
  /// The digest of the slot's ``ExecutionHeader``.
  public var execution: Digest
  public var state: Digest
  public var replica: UInt16

  package init(epoch: UInt32, slot: UInt64, execution: Digest, state: Digest, replica: UInt16) {
    self.epoch = epoch
    self.slot = slot
    self.replica = replica
    self.execution = execution
    self.state = state
  }
}
