import NocturneKit

/// The slots between the water marks, in a ring buffer.
@Canonical
struct SlotWindow<S: PBFTSystem>: Canonical {
  /// The slot of the stable checkpoint. It can be above the last executed slot.
  private(set) var lowMark: UInt64
  var slots: [SlotState<S>]
  /// All slots up to this one are executed, or have an accepted proposal in this view.
  var acceptedThrough: UInt64 = 0

  init(size: Int, lowMark: UInt64) {
    slots = Array(repeating: SlotState(), count: size)
    self.lowMark = lowMark
  }

  var highMark: UInt64 { lowMark + UInt64(slots.count) }

  /// The state of a slot; nil if none is allocated.
  subscript(slot: UInt64) -> SlotState<S>? {
    slots[index(of: slot)].slot == slot ? slots[index(of: slot)] : nil
  }

  /// Returns a slot's index in `slots`, allocating its state if needed; nil outside the window.
  mutating func allocateIndex(_ slot: UInt64) -> Int? {
    guard slot > lowMark, slot <= highMark else { return nil }
    let index = index(of: slot)
    if slots[index].slot != slot { slots[index] = SlotState(slot: slot) }
    return index
  }

  /// Raises the low water mark, and discards the slots up to it.
  mutating func advanceLowMark(to checkpoint: UInt64) {
    for slot in lowMark..<min(checkpoint, highMark) { slots[index(of: slot + 1)] = SlotState() }
    lowMark = checkpoint
  }

  mutating func leaveView() {
    for index in slots.indices where slots[index].slot > 0 { slots[index].leaveView() }
  }

  mutating func forgetPrepares(below view: UInt32) {
    for index in slots.indices { slots[index].prepares.removeVotes(below: view) }
  }

  mutating func forgetCommits(below view: UInt32) {
    for index in slots.indices { slots[index].commits.removeVotes(below: view) }
  }

  private func index(of slot: UInt64) -> Int { Int(slot % UInt64(slots.count)) }
}

/// The proposal, votes and certificates of one slot.
@Canonical
struct SlotState<S: PBFTSystem>: Canonical {
  /// The slot's number; 0 if this entry is free.
  var slot: UInt64 = 0
  var stage = VotingStage.open
  /// The proposal of the current view. It is not yet validated while the stage is `open`.
  var proposal: Proposal<S>?
  /// The hashes of the accepted proposal's commands.
  var hashes: [Digest] = []
  /// The PREPREPARE for this slot in the current view's NEWVIEW.
  var reproposal: Signed<ProposalBody>?
  /// A proposal that arrived before its view started here.
  var earlyProposal: Proposal<S>?
  var prepares = VoteList()
  /// Empty once the slot is decided, because the decision has its certificate.
  var commits = VoteList()
  var anchors = VoteList()
  /// The certificate of the highest view in which the replica prepared this slot.
  var prepared: PreparedCertificate?
  /// The prepared batch and the last accepted batch of earlier views. Peers may fetch them.
  var oldBatches: [HashedBatch<S>] = []
  var decision: DecidedBatch<S>?
  /// The slot's first write-ahead log record since the last restart.
  var firstWrite: WriteTicket?
  /// Whether the slot was restored from the write-ahead log, at an unknown position in that log.
  var isRestored = false

  /// Whether the NEWVIEW names a batch that the replica must still fetch.
  var isMissingBatch: Bool { reproposal != nil && proposal == nil }

  func batch(withDigest digest: Digest) -> HashedBatch<S>? {
    if let proposal, proposal.body.batch == digest {
      return HashedBatch(digest: digest, batch: proposal.batch)
    }
    if let decision, decision.value.digest == digest { return decision.value }
    return oldBatches.first { $0.digest == digest }
  }

  /// Completes the NEWVIEW's PREPREPARE with its batch.
  mutating func attachReproposedBatch(_ batch: Batch<S>) {
    guard let reproposal, proposal == nil else { return }
    proposal = Proposal(body: reproposal.body, signature: reproposal.signature, batch: batch)
  }

  /// Drops the proposal. Votes stay: some are for later views, and old COMMITs can still decide.
  mutating func leaveView() {
    let lastAccepted = proposal?.body.batch ?? oldBatches.last?.digest
    var kept: [HashedBatch<S>] = []
    for case let digest? in [prepared?.body.batch, lastAccepted] where kept.last?.digest != digest {
      if let batch = batch(withDigest: digest) { kept.append(batch) }
    }
    oldBatches = kept
    stage = .open
    proposal = nil
    hashes = []
    reproposal = nil
    earlyProposal = nil
  }
}

/// The progress of a replica's own votes for a slot in the current view.
enum VotingStage: UInt8, Comparable, Canonical {
  case open
  /// The proposal is accepted, and is being logged.
  case accepted
  /// The PREPREPARE or PREPARE is sent.
  case voted
  /// The prepared certificate is complete, and is being logged.
  case prepared
  /// The COMMIT is sent.
  case committed

  static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

@Canonical
struct HashedBatch<S: PBFTSystem>: Canonical {
  let digest: Digest
  let batch: Batch<S>
}

/// A decided batch with its commit certificate.
@Canonical
struct DecidedBatch<S: PBFTSystem>: Canonical {
  let value: HashedBatch<S>
  let commandHashes: [Digest]
  let certificate: CommitCertificate
}
