import NocturneKit

/// A PREPREPARE: the primary's signed assignment of a batch to a slot.
@Canonical
public struct Proposal<S: PBFTSystem>: Canonical {
  public var body: ProposalBody
  public var signature: Signature
  public var batch: Batch<S>

  func validate() throws(InvalidValue) {
    guard batch.slot == body.slot, batch.epoch == body.epoch else {
      throw InvalidValue("a proposal for another slot than its batch")
    }
  }
}

extension Proposal {
  init(signing batch: Batch<S>, view: UInt32, _ context: inout Context<S>) {
    let body = ProposalBody(for: batch, view: view, &context)
    self.init(body: body, signature: context.sign(body, .prePrepare), batch: batch)
  }
}

/// The signed part of a PREPREPARE.
@Canonical
public struct ProposalBody: Hashable, Canonical {
  public var epoch: UInt32
  public var view: UInt32
  public var slot: UInt64
  public var batch: Digest
}

extension ProposalBody {
  init<S>(for batch: Batch<S>, view: UInt32, _ context: inout Context<S>) {
    self.init(epoch: batch.epoch, view: view, slot: batch.slot, batch: context.hash(batch, .batch))
  }

  /// The body of a replica's PREPARE or COMMIT for this proposal.
  func voteBody(of replica: UInt16) -> PhaseVoteBody {
    PhaseVoteBody(epoch: epoch, view: view, slot: slot, batch: batch, replica: replica)
  }
}
