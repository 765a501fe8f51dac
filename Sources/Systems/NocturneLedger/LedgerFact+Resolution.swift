public import Cryptography
public import Determinism
import Machine

extension LedgerFact {
  /// What a replica took of the certificates for one slot of a new view.
  @Canonical
  public struct Resolution: Hashable, Canonical {
    /// The replica.
    public var replica: UInt16
    /// The new view.
    public var view: UInt32
    /// The slot.
    public var slot: UInt64
    /// What is certified for the slot.
    public var candidates: [Candidate]
    /// The batch that was taken.
    public var batch: Digest

    /// Describes what was taken.
    public init(
      replica: UInt16, view: UInt32, slot: UInt64, candidates: [Candidate], batch: Digest
    ) {
      self.replica = replica
      self.view = view
      self.slot = slot
      self.candidates = candidates
      self.batch = batch
    }
  }

  /// A batch that a quorum has prepared in some view.
  @Canonical
  public struct Candidate: Hashable, Canonical {
    /// The view.
    public var view: UInt32
    /// The batch.
    public var batch: Digest

    /// Describes a candidate.
    public init(view: UInt32, batch: Digest) {
      self.view = view
      self.batch = batch
    }
  }

  /// The number that a client gave a command.
  @Canonical
  public struct Claim: Hashable, Canonical {
    /// The client's key.
    public var client: PublicKey
    /// The lane.
    public var lane: UInt16
    /// The number in the lane.
    public var number: UInt64
    /// The command.
    public var command: Digest

    /// Describes a claim.
    public init(client: PublicKey, lane: UInt16, number: UInt64, command: Digest) {
      self.client = client
      self.lane = lane
      self.number = number
      self.command = command
    }
  }
}
