public import Cryptography
public import Determinism
import Machine

/// The message FETCHBATCH: asks a peer for the batch of a digest, which a certificate names.
@Canonical
public struct BatchName: Hashable, Canonical {
  /// The slot that the batch is for.
  public var slot: UInt64
  /// Its digest.
  public var batch: Digest

  /// Names a batch.
  public init(slot: UInt64, batch: Digest) {
    self.slot = slot
    self.batch = batch
  }
}
