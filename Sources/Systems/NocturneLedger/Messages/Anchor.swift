public import Cryptography
public import Determinism
import Machine

/// The message ANCHOR: a replica's word that a slot is durable with it, signed with the tag `a`.
public typealias Anchor = Signed<AnchorBody>

/// What a replica signs once a slot is durable with it.
@Canonical
public struct AnchorBody: Hashable, Canonical {
  /// The epoch.
  public var epoch: UInt32
  /// The slot.
  public var slot: UInt64
  /// The execution digest of the slot.
  public var execution: Digest
  /// The position of the replica.
  public var replica: UInt16

  /// Describes an anchor.
  public init(epoch: UInt32, slot: UInt64, execution: Digest, replica: UInt16) {
    self.epoch = epoch
    self.slot = slot
    self.execution = execution
    self.replica = replica
  }
}
