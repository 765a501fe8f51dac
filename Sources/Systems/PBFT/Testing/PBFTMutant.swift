import NocturneKit

/// A bug that can be planted in PBFT, to show that a system's properties catch it.
///
/// Each use reads `if mutant(.name) { … }`. Deleting those statements leaves the protocol.
public enum PBFTMutant: UInt8, CaseIterable, Canonical {
  // MARK: Ordering

  /// Uses a simple majority as the quorum.
  case majorityQuorum
  /// Prepares and commits with one vote less than a quorum.
  case quorumOffByOne
  /// Votes without the write-ahead log, and so forgets its votes in a crash.
  case skipWAL
  /// Accepts a proposal that is signed by its sender, primary or not.
  case acceptsAnyPrimary
  /// Accepts a second proposal for the same view and slot.
  case acceptsTwoDigests
  /// Does not compare a proposed batch with the signed digest.
  case skipBatchDigest
  /// Does not verify the signatures of PREPAREs and COMMITs.
  case skipVoteSignature
  /// Sends its COMMIT without a prepared certificate.
  case commitWithoutPrepared
  /// Counts COMMITs for different digests together.
  case countEveryCommit
  /// Counts a replica's COMMIT each time it arrives.
  case countRepeatedCommits
  /// Drops a PREPARE that arrives before its proposal.
  case forgetEarlyPrepares
  /// Does not check for a quorum after sending its own COMMIT.
  case forgetEarlyCommits

  // MARK: View change

  case neverViewChange
  /// Does not join f + 1 replicas that ask for a later view.
  case noJoin
  /// Waits for a NEWVIEW without a timeout.
  case noViewTimer
  case noTimeoutDoubling
  /// Keeps voting in a view after its VIEWCHANGE.
  case votesInOldView
  /// Sends its VIEWCHANGE before it is logged.
  case changeBeforeLog
  /// Omits the prepared certificates from its VIEWCHANGE.
  case hidesPrepared
  /// Does not verify the signatures of VIEWCHANGEs.
  case viewChangeUnsigned
  /// Does not verify the prepared certificates in VIEWCHANGEs.
  case preparedUnproved
  /// Stops a running view when a late VIEWCHANGE for it arrives.
  case lateChangeStopsView
  /// Starts a view with one VIEWCHANGE less than a quorum.
  case newViewBelowQuorum
  /// Carries no prepared batch over to the new view.
  case noPreparedCarry
  /// Carries over the batch that was prepared in the lowest view.
  case carriesLowestView
  /// Carries over the batch that it has prepared itself, if that is a candidate.
  case prefersOwnBatch
  /// Does not recompute the PREPREPAREs of a NEWVIEW.
  case newViewUnchecked
  /// Does not resend the NEWVIEW to a peer in an older view.
  case neverResendsNewView
  case forgetsViewOnRestart

  // MARK: Execution

  /// Executes a slot with the local time, not the batch's time.
  case ownClock
  /// Executes a fetched slot with the local time, not the batch's time.
  case ownClockOnTransfer
  /// Reports a slot to peers and clients before the slot is durable.
  case showBeforeDurable
  case finalAtOneAnchor
  /// Deletes the stored slots at a stable checkpoint, without a snapshot.
  case forgetsLedger

  // MARK: State transfer

  case neverFetches
  /// Stops voting once it has fetched a slot.
  case passiveAfterFetch
  /// Accepts a fetched slot without a quorum of COMMITs.
  case slotsUncertified
  /// Accepts a checkpoint proof without a quorum of signatures.
  case staleCheckpointAccepted
  /// Does not compare a transferred state with the checkpoint's digest.
  case transferUnchecked

  /// The name in scenario files.
  public var name: String { "\(self)" }

  package init?(named name: String) {
    guard let mutant = Self.allCases.first(where: { $0.name == name }) else { return nil }
    self = mutant
  }
}

// The body of the mutant `acceptsTwoDigests`.
extension PBFTReplica {
  /// The mutant accepts each digest only once, which keeps the state space finite.
  mutating func acceptConflictingProposal(
    _ proposal: Proposal<S>, at index: Int, _ context: inout Context<S>
  ) {
    let digest = proposal.body.batch
    guard window.slots[index].proposal?.body.batch != digest,
      !window.slots[index].oldBatches.contains(where: { $0.digest == digest }),
      let hashes = proposal.batch.commandHashesIfSorted(&context)
    else { return }
    if let old = window.slots[index].proposal {
      window.slots[index].oldBatches.append(HashedBatch(digest: old.body.batch, batch: old.batch))
    }
    window.slots[index].prepares = VoteList()
    window.slots[index].commits = VoteList()
    acceptAndLogProposal(proposal, hashes: hashes, at: index, &context)
  }
}
