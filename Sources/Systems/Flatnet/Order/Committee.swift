import NocturneKit
import NocturnePBFT

/// A committee member's bookkeeping for PBFT. Positions are values of ``TentativeItem/arrival``.
@Canonical
struct Proposer: Canonical {
  /// The last item that the member has proposed in this view.
  var proposedThrough: UInt64 = 0
  /// The last item that the request timer covers.
  var timedThrough: UInt64 = 0
  /// The highest timestamp that the cut may have; nil except while the `cut` timer fires.
  var timeLimit: Ticks?
  var isCutTimerSet = false
  var decidedCuts: UInt64 = 0
}

extension PBFTReplica where Application == Peer {
  /// Runs one step of the peer and of PBFT, and passes the results of each to the other.
  mutating func stepAsMember(_ input: Input<S>, _ context: inout Context<S>) {
    let disposable = application.lastDisposableSlot
    application.step(input, &context)
    step(input, &context)
    if case .stored = input { voteForCheckpoints(after: disposable, &context) }
    if case .timerFired(.peer(.cut)) = input {
      application.proposer.isCutTimerSet = false
      application.proposer.timeLimit = context.now + application.settings.futureTolerance
      propose(&context)
      application.proposer.timeLimit = nil
    }
    let before = application.cuts.count
    while let entry = log.entryIncludingBeforeGap(UInt64(application.cuts.count) + 1) {
      application.take(entry.record, &context)
    }
    if application.cuts.count > before {
      application.flood(.notice(cut: UInt64(application.cuts.count)), &context)
      application.journal.flush(&context)
    }
    updateRequestTimer(&context)
    if status.isPrimary, !application.proposer.isCutTimerSet, !application.unproposed.isEmpty {
      application.proposer.isCutTimerSet = true
      context.setTimer(.peer(.cut), after: application.settings.cutInterval)
    }
  }
}

// The primary proposes its tentative items. A backup's request timer covers the backup's tentative
// items, so a primary that censors an intent causes a view change.
extension Peer: ReplicatedApplication {
  fileprivate var unproposed: ArraySlice<TentativeItem> {
    store.tentative[store.tentative.prefixCount { $0.arrival <= proposer.proposedThrough }...]
  }

  private func isDue(_ item: TentativeItem) -> Bool {
    guard let limit = proposer.timeLimit else { return false }
    return item.index.map { store.intents[$0].intent.body.time <= limit } ?? true
  }

  var hasPendingCommands: Bool { proposer.timeLimit != nil && unproposed.first.map(isDue) == true }

  mutating func takeCommands(byteLimit: Int, _ context: inout Context<S>) -> [(
    hash: Digest, command: CutItem
  )] {
    var taken = OrderedMap<Digest, CutItem>()
    var bytesLeft = byteLimit
    for item in unproposed.prefix(Batch<S>.commandLimit) {
      guard bytesLeft > 0, isDue(item), let command = store.cutItem(for: item) else { break }
      taken[item.index.map { store.intents[$0].id } ?? command.digest(&context)] = command
      if command.isLarge { bytesLeft -= command.payloadSize }
      proposer.proposedThrough = item.arrival
    }
    return taken.map { ($0.key, $0.value) }
  }

  var backlog: Backlog {
    guard let oldest = store.tentative.first else { return .empty }
    return oldest.arrival <= proposer.timedThrough ? .timed : .untimed
  }

  mutating func didStartRequestTimer() { proposer.timedThrough = store.arrivals }

  mutating func didEnterView(_ status: ReplicaStatus, _ context: inout Context<S>) {
    proposer.proposedThrough = 0
    if status.isPrimary { context.measure(.count("view changes")) }
  }

  /// The verdict depends on the batch alone, so a valid batch stays valid in a new view.
  func validate(_ batch: Batch<S>, isFresh: Bool, _ context: inout Context<S>) -> Validation {
    if mutant(.skipCutValidation) { return .accept }
    let isValid = batch.commands.allSatisfy { item in
      switch item {
      case .proof(let proof): return settings.isValid(proof, &context)
      case .intent(let intent):
        let isVerified = store.index(of: intent.body).map { store.intents[$0].intent == intent }
        return intent.body.time <= Ticks(batch.time) + settings.futureTolerance
          && (isVerified == true || settings.isAuthentic(intent, &context))
      }
    }
    return isValid ? .accept : .reject
  }

  mutating func execute(
    _ batch: Batch<S>, hashes: [Digest], _ status: ReplicaStatus, _ context: inout Context<S>
  ) -> (outcomes: [NoOutcome], state: Digest) {
    proposer.decidedCuts = batch.slot
    return (hashes.map { _ in .noOutcome }, context.hash(state, .execution))
  }

  var state: UInt64 { proposer.decidedCuts }

  /// A snapshot has no cuts, and every node needs them all. Only the journals then have them.
  var lastDisposableSlot: UInt64 {
    settings.committee.retention == 0 ? .max : UInt64(cuts.count - journal.unstoredCutCount)
  }

  func digest(of state: UInt64, _ context: inout Context<S>) -> Digest? {
    context.hash(state, .execution)
  }

  mutating func install(_ snapshot: Snapshot<S>, _ status: ReplicaStatus) {
    proposer.decidedCuts = snapshot.state
  }

  func observe(_ event: PBFTEvent, _ log: ExecutionLog<S>, _ context: inout Context<S>) {
    guard case .phaseEnded(let phase, let slot) = event, phase == .queue || phase == .prePrepare
    else { return }
    context.observe(.voted(node: context.me, cut: slot))
  }
}
