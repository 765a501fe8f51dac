import NocturneKit

/// The state that decides when views change and when a leader proposes. Safety does not need it.
@Canonical
struct Pacemaker: Canonical {
  /// The current view, from 1.
  var view: UInt32 = 0
  /// The view of the last committed block. Timeouts grow with the distance from it.
  var lastProgress: UInt32 = 0
  var lastProposed: UInt32 = 0
  /// The last view in which this replica, as leader, began to wait for a full batch.
  var lastReady: UInt32 = 0
  /// The highest view that each replica has asked for by a NEWVIEW.
  var wishes = OrderedMap<NodeID, UInt32>()
  /// Whether the replica is ahead, and stays in its view until a quorum has joined it.
  var awaitsQuorum = false

  func replicas(wishingFor view: UInt32) -> Int { wishes.count { $0.value >= view } }
}

// The paper's Algorithm 5 leaves view synchronisation open. Here a replica broadcasts its NEWVIEW.
// A replica that is behind joins a later view when f + 1 replicas ask for it. One that is
// ahead has longer timeouts, so the others catch up. Once its timeout stops growing, it waits for
// a quorum, and only then do its timers count. Otherwise it could stay ahead for ever.
extension Replica {
  /// Moves to a later view. A vote, a certificate and a timeout each end a view.
  mutating func enter(_ view: UInt32, _ context: inout Context<HotStuff>) {
    guard view > pacemaker.view else { return }
    pacemaker.view = view
    fetching.removeAll()
    guard view <= settings.lastView else { return context.cancelTimer(.replica(.timeout)) }
    startTimers(&context)
  }

  /// Without faults, the view is four ahead of the last commit. Each term beyond that doubles the
  /// timeout.
  private var timeout: Ticks {
    let term = settings.term(of: pacemaker.view)
    let expected = settings.term(of: pacemaker.lastProgress + 4)
    return settings.timeout.delay(afterRetries: UInt8(clamping: term - min(term, expected)))
  }

  /// The first view of the current term.
  private var termStart: UInt32 { settings.startOfTerm(after: pacemaker.view) - settings.tenure }

  /// Whether the replica knows that a quorum has reached its term.
  private var hasQuorumInTerm: Bool {
    highest.body.view + 1 >= termStart
      || pacemaker.replicas(wishingFor: termStart) >= validators.quorum
  }

  /// With a last view, all replicas meet there, so none has to wait.
  private var mustWait: Bool {
    timeout >= settings.timeout.limit && settings.lastView == Settings.maxView && !hasQuorumInTerm
      && !mutant(.runsAhead)
  }

  private mutating func startTimers(_ context: inout Context<HotStuff>) {
    pacemaker.awaitsQuorum = mustWait
    context.setTimer(.replica(.timeout), after: timeout)
    // Votes and NEWVIEWs can be lost, so the leader waits only for three quarters of the view.
    if mayPropose(context.me) {
      context.setTimer(.replica(.propose), after: Ticks(timeout.microseconds / 4 * 3))
    }
  }

  mutating func timeOut(_ context: inout Context<HotStuff>) {
    if mutant(.neverTimesOut) { return }
    context.observe(.timedOut(view: pacemaker.view))
    guard mustWait else { return leave(pacemaker.view, &context) }
    context.broadcast(.newView(leaving: termStart - 1, highest), to: validators.all)
    context.setTimer(.replica(.timeout), after: settings.timeout.initial)
  }

  mutating func countNewView(
    leaving view: UInt32, from sender: NodeID, _ context: inout Context<HotStuff>
  ) {
    let wish = settings.startOfTerm(after: view)
    pacemaker.wishes[sender] = max(wish, pacemaker.wishes[sender] ?? 0)
    if wish > pacemaker.view, pacemaker.replicas(wishingFor: wish) > validators.faults {
      leave(view, &context)
    } else if pacemaker.awaitsQuorum, hasQuorumInTerm {
      startTimers(&context)
    }
  }

  /// The paper's `onNextSyncView`: gives up a view, and the rest of its leader's term.
  private mutating func leave(_ view: UInt32, _ context: inout Context<HotStuff>) {
    context.broadcast(.newView(leaving: view, highest), to: validators.all)
    enter(settings.startOfTerm(after: view), &context)
  }

  // MARK: Proposing

  private func mayPropose(_ me: NodeID) -> Bool {
    let view = pacemaker.view
    return pacemaker.lastProposed < view && view <= settings.lastView
      && settings.leader(of: view) == me
  }

  /// Proposes when the leader has the previous view's certificate or a quorum of NEWVIEWs.
  /// If the batch is not full, the leader first waits for `batchWait`.
  mutating func proposeIfReady(_ context: inout Context<HotStuff>) {
    guard mayPropose(context.me) else { return }
    let view = pacemaker.view
    guard highest.body.view + 1 == view || pacemaker.replicas(wishingFor: view) >= validators.quorum
    else { return }
    if pool.queue.count >= settings.batch { return propose(&context) }
    if pacemaker.lastReady < view {
      context.setTimer(.replica(.propose), after: settings.batchWait)
    }
    pacemaker.lastReady = view
  }

  /// The paper's `onPropose`. A block may be empty: it still helps to commit its ancestors.
  mutating func propose(_ context: inout Context<HotStuff>) {
    guard mayPropose(context.me) else { return }
    pacemaker.lastProposed = pacemaker.view
    let block = Block(
      view: pacemaker.view, justify: highest, value: UInt16(context.choose(settings.values)),
      batch: Array(pool.queue.prefix(settings.batch)))
    context.cancelTimer(.replica(.propose))
    context.observe(.proposed(view: block.view, block: block.digest(&context)))
    context.measure(.phase(0, slot: UInt64(block.view)))
    context.broadcast(.propose(context.signed(block)), to: validators.all)
  }
}
