import Determinism
import Machine

/// How a replica that has fallen behind, or has just started, gets back to voting.
extension Replica {
  // MARK: Messages above the window

  /// Buffers a peer's proposal or vote for a slot above the window.
  ///
  /// Windows move at different moments, and nobody resends while the cluster makes progress. Each link has its own
  /// buffer, so that a Byzantine peer displaces only its own messages. They are verified when they are replayed.
  mutating func bufferIfAhead(_ message: LedgerMessage, from sender: NodeID) {
    switch message {
    case .prePrepare, .prepare, .commit, .anchor, .checkpoint: break
    case .request, .fetch, .slots, .refusal, .outcome, .deliver, .viewChange, .newView, .state,
      .fetchBatch, .batch, .have, .want:
      return
    }
    let (link, slot) = (Int(sender.index), message.slot)
    guard slot > highMark, link < setup.replicas,
      !ahead[link].contains(where: { $0.slot == slot && $0 == message })
    else { return }
    // The latest two windows, at four messages a slot.
    if ahead[link].count >= 8 * slots.count { ahead[link].removeFirst() }
    ahead[link].append(message)
  }

  /// Takes the buffered messages that the window has reached.
  mutating func replayBuffered(_ context: inout Context<Ledger>) {
    let (high, first) = (highMark, Int(primary))
    // The primary's first: otherwise the others' votes could finish a slot before the replica votes.
    for offset in ahead.indices {
      let link = (first + offset) % ahead.count
      let due = ahead[link].filter { $0.slot <= high }
      if due.isEmpty { continue }
      ahead[link].removeAll { $0.slot <= high }
      for message in due where message.slot > stable {
        if case .prePrepare = message, message.slot <= state.slot { continue }
        receive(message, from: NodeID(link), &context)
      }
    }
    if highMark > high { replayBuffered(&context) }
  }

  /// Fetches early if f + 1 peers have executed a slot, and waiting for the primary will not bring it.
  ///
  /// A gap of a slot or two may be votes that are late, and gets an eighth of T_resend. A larger one is fetched at once.
  mutating func askIfOvertaken(by target: UInt64, _ context: inout Context<Ledger>) {
    guard target > highMark || !views.isActive || known(target)?.proposal != nil else { return }
    if state.slot >= overdue {
      overdue = target
      context.setTimer(.resend, after: Ticks(setup.timing.resend.microseconds / 8))
    }
    guard target - state.slot >= 3 else { return }
    let isAnswered = state.slot >= askedFor
    if isAnswered || target >= askedFor.saturated(adding: UInt64(SlotTransfer.limit)) {
      ask(&context)
    }
  }

  // MARK: After a start

  /// Asks the peers that have been silent since the start how far they are, by a FETCH for slot 0.
  ///
  /// Empty stores may mean a new cluster or a new disk. In a quiet cluster nothing else would tell which.
  func probe(_ context: inout Context<Ledger>) {
    guard !unheard.isEmpty else { return }
    context.broadcast(.fetch(SlotRange(first: 0, last: 0, view: view)), to: NodeSet(unheard))
  }

  /// Answers with the last ANCHOR or, without one, with its checkpoint and an empty SLOTS.
  mutating func answerProbe(of sender: NodeID, _ context: inout Context<Ledger>) {
    guard Int(sender.index) < setup.replicas else { return }
    guard let last = archived(lastExecuted) else {
      helpStabilise(sender, &context)
      return context.send(.slots(.empty), to: sender)
    }
    context.send(.anchor(ownAnchor(at: last, &context)), to: sender)
  }

  /// A peer has reported how far it is. A stalled replica fetches at once what it lacks.
  mutating func heard(from peer: NodeID, _ context: inout Context<Ledger>) {
    guard let position = unheard.firstIndex(of: peer) else { return }
    unheard.remove(at: position)
    guard resendAttempt > 0, target > state.slot else { return }
    fetchNext(from: peer, &context)
    restartResend(&context)
  }
}
