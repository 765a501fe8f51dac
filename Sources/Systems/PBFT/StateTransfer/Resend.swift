import NocturneKit

/// The state of the timer that detects a stalled replica.
@Canonical
struct ResendTimer: Canonical {
  var isArmed = false
  /// The number of consecutive timeouts without progress.
  var attempt: UInt8 = 0
  var progressWhenArmed = ProgressCounters()
}

/// The counters whose change counts as progress.
@Canonical
struct ProgressCounters: Canonical {
  var view: UInt32 = 0
  var logBase: UInt64 = 0
  var executed: UInt64 = 0
  var durable: UInt64 = 0
  var final: UInt64 = 0
  var stable: UInt64 = 0
}

// Recovery from lost messages: a stalled replica resends its votes and fetches missing slots.
extension PBFTReplica {
  mutating func armResendTimer(_ context: inout Context<S>) {
    if resendTimer.isArmed { return }
    resendTimer.isArmed = true
    resendTimer.progressWhenArmed = progress
    let delay = configuration.timeouts.resendBackoff.delay(afterRetries: resendTimer.attempt)
    context.setTimer(pbft: .resend, after: delay)
  }

  mutating func restartResendTimer(_ context: inout Context<S>) {
    resendTimer = ResendTimer()
    armResendTimer(&context)
  }

  mutating func resendTimerFired(_ context: inout Context<S>) {
    resendTimer.isArmed = false
    if views.lastNewView != nil { views.resendAllowance = peers }
    guard hasUnfinishedWork else {
      resendTimer.attempt = 0
      return
    }
    if progress == resendTimer.progressWhenArmed {
      resendUnfinishedWork(&context)
      probeSilentPeers(&context)
      resendTimer.attempt = min(resendTimer.attempt + 1, RetryPolicy.maxDoublings)
    } else {
      if log.lastExecuted < peerProgress.overdueSlot { fetchMissingSlots(&context) }
      resendTimer.attempt = 0
    }
    armResendTimer(&context)
  }

  /// Repeats every write, vote and request that may have been lost.
  mutating func resendUnfinishedWork(_ context: inout Context<S>) {
    retryFailedWrites(&context)
    if !views.isActive, views.isViewChangeSent, let change = views.ownViewChange {
      broadcast(.viewChange(change), &context)
    }
    fetchMissingBatches(&context)
    if isExecutionBlocked { executeDecidedSlots(&context) }
    acceptProposals(&context)
    for slot in acceptedUnexecutedSlots {
      guard let index = window.allocateIndex(slot) else { continue }
      let stage = window.slots[index].stage
      if stage >= .voted { sendProposalOrPrepare(at: index, isRepeated: true, &context) }
      if stage == .committed { sendCommit(at: index, &context) }
    }
    let receivers = log.lastDurable > log.lastFinal ? peers : laggingPeers
    if !receivers.isEmpty, let anchor = log.signAnchor(for: log.lastDurable, &context) {
      context.broadcast(pbft: .anchor(anchor), to: receivers)
    }
    if let slot = checkpoints.lastUnstableVoteSlot(of: id),
      let vote = log.signCheckpointVote(for: slot, &context)
    {
      broadcast(.checkpoint(vote), &context)
    }
    fetchMissingSlots(&context)
    if clusterHeight <= log.lastExecuted { requestSkippedSlots(&context) }
  }

  var acceptedUnexecutedSlots: Range<UInt64> {
    log.lastExecuted + 1..<max(window.acceptedThrough, log.lastExecuted) + 1
  }

  /// Whether the next slot is decided, but the application waits for data.
  private var isExecutionBlocked: Bool { window[log.lastExecuted + 1]?.decision != nil }

  private var progress: ProgressCounters {
    ProgressCounters(
      view: view, logBase: log.base, executed: log.lastExecuted, durable: log.lastDurable,
      final: log.lastFinal, stable: window.lowMark)
  }

  /// The peers that have not reported storing the last final slot.
  private var laggingPeers: NodeSet {
    NodeSet(peers.filter { peerProgress.heights[Int($0.index)] < log.lastFinal })
  }

  private var hasUnfinishedWork: Bool {
    let isOrdering =
      max(window.acceptedThrough, log.lastExecuted) > log.lastFinal
      || window[log.lastExecuted + 1]?.proposal != nil
      || isPrimary && application.hasPendingCommands
    let isBehind =
      clusterHeight > log.lastExecuted || isInStaleView || snapshots.incoming != nil
      || firstSlotOfGap != nil
    let awaitsPeers =
      !views.isActive || !laggingPeers.isEmpty || !peerProgress.silent.isEmpty
      || checkpoints.lastUnstableVoteSlot(of: id) != nil
    return isOrdering || isExecutionBlocked || isBehind || awaitsPeers
      || hasFailedWrites
  }
}
