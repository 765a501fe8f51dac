import NocturneKit

/// An executed slot, kept for peers and clients that ask later.
@Canonical
public struct LogEntry<S: PBFTSystem>: Canonical {
  public let record: SlotRecord<S>
  public let header: ExecutionHeader
  /// The digest of the header.
  public let execution: Digest
  /// Whether the slot was fetched from a peer to catch up.
  let isFetched: Bool
  var isDurable = false
  /// The ID of the record's storage write; nil if it was written before the last restart.
  var ticket: WriteTicket?
  var ownAnchorSignature: Signature?
  /// A quorum's signatures for this very slot. They also make all earlier slots final.
  package internal(set) var proof: FinalityProof?
}

/// A link in the hash chain of executed slots. Its hash is the slot's *execution digest*.
@Canonical
public struct ExecutionHeader: Hashable, Canonical {
  public var epoch: UInt32
  public var slot: UInt64
  /// The execution digest of the previous slot.
  public var previous: Digest
  public var batch: Digest
  /// The Merkle root of the slot's outcomes.
  public var outcomes: Digest
  /// The digest of the replicated state after the slot.
  public var state: Digest

  package init(
    epoch: UInt32, slot: UInt64, previous: Digest, batch: Digest, outcomes: Digest, state: Digest
  ) {
    self.epoch = epoch
    self.slot = slot
    self.previous = previous
    self.batch = batch
    self.outcomes = outcomes
    self.state = state
  }

  public func digest(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest {
    crypto.hash(self, .execution)
  }
}

/// The durable form of an executed slot.
@Canonical
public struct SlotRecord<S: PBFTSystem>: Canonical {
  public var batch: Batch<S>
  public var certificate: CommitCertificate
  /// One hash for each command of the batch.
  public var outcomes: [S.OutcomeHash]

  package func outcomeMerkleTree(chain: Digest, _ cache: HashCache?) -> MerkleTree {
    MerkleTree(of: outcomes.map { $0.leaf(cache) }, in: DomainSeparator(chain: chain), cache)
  }

  func validate() throws(InvalidValue) {
    guard outcomes.count == batch.commands.count else {
      throw InvalidValue("\(outcomes.count) outcomes of \(batch.commands.count) commands")
    }
  }
}

extension SlotRecord {
  /// The record of a slot that was decided outside PBFT. The host must certify it.
  public init(uncertified batch: Batch<S>, outcomes: [S.OutcomeHash]) {
    self.init(
      batch: batch, certificate: CommitCertificate(view: 0, endorsements: []), outcomes: outcomes)
  }
}
