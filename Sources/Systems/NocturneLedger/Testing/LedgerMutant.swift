import NocturneKit

/// A bug that can be planted in the ledger's own code. `PBFTMutant` has the bugs of Xavier.
///
/// Each use reads `if setup.mutant(.name) { … }`. Deleting those statements leaves the protocol.
package enum LedgerMutant: UInt8, CaseIterable, Canonical {
  // MARK: Nightcrawler

  /// Gives every event of a session the sequence number 1.
  case frozenSequence
  /// Uses the primary's time for a slot, even if it is before the previous slot's time.
  case rawBatchTime
  /// Executes the commands of a lane in any order.
  case skipLaneCheck
  /// Executes a command again that already has an outcome.
  case skipExecutedCheck
  /// Forgets executed commands at checkpoints, but does not block their sequence numbers.
  case frozenFloors
  /// Applies a command when it proposes it, and again when it is decided. Additions count twice.
  case appliesWhenProposing

  // MARK: Magneto

  /// Does not verify the signatures of commands.
  case skipSignatureCheck
  /// Writes a separate summary for each rejected request.
  case summaryPerRequest
  /// Counts only the first rejected request of each interval.
  case summaryOfFirst
  /// Quarantines a peer that only lags.
  case quarantinesLaggards

  // MARK: Modes

  case votesWhenDegraded
  case showsUnfinalWhenVerifying
  /// Changes the mode again before the hold time is over.
  case noHold
  /// Sends no votes for recovery while in SYNC_WS.
  case votersOnlyDegraded
  /// Counts a single peer's differing ANCHOR against its own health.
  case peerBlame

  // MARK: Phoenix

  /// Halts on any HALTPROOF, as the paper's HALT does.
  case haltsUnverified
  /// Halts on the proof that ended the first epoch, in every epoch.
  case haltsOnOldProof
  /// Halts without sending the proof.
  case haltsSilently
  /// Accuses all signers of one certificate, not only the common signers of both.
  case accusesAllSigners
  /// Resumes from the genesis, as the paper does.
  case resumesFromGenesis
  case resumesOnOneSignature
  case cutsWithoutReceipts
  /// Waits for the reports of the named replicas too.
  case waitsForAllReports

  // MARK: Shadowcat

  /// Handles an observer's messages like any others.
  case servesObservers
  /// Shows observers a slot before it is durable.
  case showsObserversUnstored

  // MARK: Clients

  /// Delivers the events of a session in their order of arrival.
  case skipDeliveryOrder
  case neverRetry
  case unboundedBackoff
  /// Gives a command up after a NACK.
  case obeyRefusals
  /// Accepts an outcome after one reply instead of f + 1.
  case believeOneWord
  /// Counts a replica's repeated reply as another replica's.
  case countWordsTwice
  /// Does not verify the signature of a reply.
  case skipWordSignature
  /// Does not verify the signatures of a finality proof.
  case skipProofSignatures
  /// Does not verify an outcome's Merkle path.
  case skipOutcomePath
  /// Does not verify the hash chain of a finality proof.
  case skipHeaderChain
  /// Ignores its log after a crash, and reuses sequence numbers.
  case forgetsRequests

  // MARK: Teleports

  /// Moves an object before it checks the owner and the version.
  case movesBeforeCheck
  /// Takes an object from its node before those checks, and does not put it back.
  case takesBeforeCheck
  /// Checks an object's owner, but not its version.
  case skipObjectVersion

  // MARK: Subscribers

  /// Delivers the events of a history without looking for a gap.
  case trustsHistory
  /// Delivers the events of a history even if they came live before.
  case keepsOverlap
  /// Sends one SUBSCRIBE, and then relies on live events.
  case subscribesOnce

  // MARK: Reads

  /// Stores a view's cursor one transaction later than its rows.
  case cursorAfterView
  /// Skips events of an unknown kind without counting them.
  case dropsUnknownEvents
  /// Stops projecting after a failed write.
  case stopsOnStoreError
  /// Keeps a cached row when the view changes.
  case staleCache
  /// Queries without `minSlot`.
  case forgetsSessionToken
  /// Accepts one answer to a `quorum` query instead of f + 1.
  case believeOneAnswer
  case skipAnswerSignature
  /// Does not verify the Merkle paths of an answer's proof.
  case skipStatePath
  /// Does not verify that the state of an answer's proof is final.
  case skipStateFinality

  fileprivate var brokenProperty: String {
    switch self {
    case .frozenSequence: "S1"
    case .rawBatchTime: "L2"
    case .skipLaneCheck: "L2c"
    case .skipExecutedCheck: "Integrity"
    case .frozenFloors: "OutcomeUnique"
    case .skipSignatureCheck: "Validity"
    case .summaryPerRequest, .summaryOfFirst: "SummaryRate"
    case .appliesWhenProposing: "I2"
    case .quarantinesLaggards: "NoFalseQuarantine"
    case .votesWhenDegraded, .showsUnfinalWhenVerifying: "ModeAuthority"
    case .noHold: "NoFlap"
    case .votersOnlyDegraded, .peerBlame: "ModeReturn"
    case .haltsUnverified, .haltsOnOldProof: "NoFalseHalt"
    case .haltsSilently: "HaltSpreads"
    case .accusesAllSigners: "Accountable"
    case .resumesFromGenesis: "I4"
    case .resumesOnOneSignature: "EpochUnique"
    case .cutsWithoutReceipts: "CutReceipts"
    case .waitsForAllReports: "HaltEnds"
    case .servesObservers: "I5"
    case .showsObserversUnstored: "ObservedDurable"
    case .skipDeliveryOrder, .trustsHistory, .keepsOverlap: "S3"
    case .subscribesOnce: "Delivery"
    case .movesBeforeCheck: "I1"
    case .takesBeforeCheck: "Conservation"
    case .skipObjectVersion: "NoDoubleTeleport"
    case .cursorAfterView, .dropsUnknownEvents: "NoSilentDrop"
    case .stopsOnStoreError: "ReadsComplete"
    case .staleCache, .forgetsSessionToken: "RYFW"
    case .believeOneAnswer, .skipAnswerSignature, .skipStatePath, .skipStateFinality: "TrueAnswer"
    case .neverRetry, .forgetsRequests: "L1"
    case .unboundedBackoff: "L1t"
    case .obeyRefusals: "ReceiptComplete"
    case .believeOneWord, .countWordsTwice, .skipWordSignature: "S2"
    case .skipProofSignatures, .skipOutcomePath, .skipHeaderChain: "S2f"
    }
  }
}

extension PBFTMutant {
  fileprivate var brokenProperty: String {
    switch self {
    case .quorumOffByOne, .skipWAL, .acceptsTwoDigests, .skipVoteSignature, .commitWithoutPrepared,
      .countEveryCommit, .countRepeatedCommits, .votesInOldView, .hidesPrepared,
      .viewChangeUnsigned, .preparedUnproved, .newViewBelowQuorum, .noPreparedCarry,
      .newViewUnchecked, .slotsUncertified:
      "Agreement"
    case .acceptsAnyPrimary, .forgetEarlyPrepares, .forgetEarlyCommits, .neverViewChange, .noJoin,
      .noViewTimer, .noTimeoutDoubling, .lateChangeStopsView, .neverResendsNewView:
      "L1"
    case .skipBatchDigest, .staleCheckpointAccepted, .transferUnchecked: "S1"
    case .showBeforeDurable: "S2"
    case .finalAtOneAnchor: "S2f"
    case .ownClock: "S4"
    case .carriesLowestView: "S5"
    case .prefersOwnBatch: "I3"
    case .changeBeforeLog, .forgetsViewOnRestart: "ViewMonotone"
    case .majorityQuorum: "QuorumIntersection"
    case .ownClockOnTransfer: "MonotoneFinality"
    case .forgetsLedger: "Durability"
    case .neverFetches: "LagBound"
    case .passiveAfterFetch: "Participation"
    }
  }
}

/// Any mutant that a scenario of the ledger can select.
@Canonical
package enum PlantedBug: CaseIterable, Canonical {
  case ledger(LedgerMutant)
  case consensus(PBFTMutant)

  package static let allCases =
    LedgerMutant.allCases.map(ledger) + PBFTMutant.allCases.map(consensus)

  package init?(named name: String) {
    guard let bug = Self.allCases.first(where: { $0.name == name }) else { return nil }
    self = bug
  }

  /// The name in scenario files.
  package var name: String {
    switch self {
    case .ledger(let mutant): "\(mutant)"
    case .consensus(let mutant): mutant.name
    }
  }

  /// The name of the property that the bug violates.
  package var breaks: String {
    switch self {
    case .ledger(let mutant): mutant.brokenProperty
    case .consensus(let mutant): mutant.brokenProperty
    }
  }

  var inConsensus: PBFTMutant? { if case .consensus(let mutant) = self { mutant } else { nil } }
}
