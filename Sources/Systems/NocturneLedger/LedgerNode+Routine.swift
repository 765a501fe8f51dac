import Clients
import Determinism
public import Machine

extension LedgerNode {
  /// Whether it may as well take an input at once.
  ///
  /// To accept a proposal, the only one for its slot if nobody lies, and to say so leaves the others free to do without
  /// that, and once it leaves the view nothing is left of it but the batch, which matters to the next primary alone: where it
  /// has none it may propose the same commands again. To be prepared, or to decide, makes a difference to what comes
  /// after the view, unless there is none after it; and even there COMMITs of earlier views may decide sooner or later than
  /// those of the last. What is left to do for a slot that it has judged makes none, and neither does how it enters the last
  /// view, but for what its primary begins with.
  ///
  /// - Parameters:
  ///   - input: What waits for the node.
  ///   - outlook: What is known of the rest of the run.
  ///   - hasOneRequest: Whether there is one request at a time, of which all replicas are told at once.
  public func routine(
    _ input: Input<Ledger>, _ outlook: SearchAssumptions, hasOneRequest: Bool
  ) -> Commutativity {
    switch (self, input) {
    case (.replica(let replica), .stored(let ticket)):
      let write = replica.writes.first { $0.ticket == ticket }
      return write.map { replica.routine($0.purpose, outlook) } ?? .no
    case (.replica(let replica), .received(let message, _)):
      return replica.isRoutine(message, outlook, hasOneRequest) ? .unlessObserved : .no
    case (.client(let client), .received(.outcome, _)):
      if client.turnsToAnswerers { return .no }
      // There is no other outcome that it could take instead, unless the ledger may fork.
      let isOnly = outlook.liars <= client.setup.faults && client.setup.rules.mutant == nil
      return isOnly ? .unlessHarderLater : .unlessObserved
    default: return .no
    }
  }
}

extension Replica {
  /// Whether it makes no difference when a record of some purpose is durable. Only of a slot something is told before.
  ///
  /// Before a slot is durable nothing leaves for it. So whoever is to tell late that it is may as well judge it late, unless
  /// that happens at once; and a crash in between is one before it was judged.
  fileprivate func routine(_ purpose: PendingWrite.Purpose, _ outlook: SearchAssumptions)
    -> Commutativity
  {
    let isRoutine =
      switch purpose {
      case .slot: true
      case .vote, .commit: views.isActive && !mayProposeAgain
      case .newView: outlook.isInLastView
      case .viewChange: outlook.isInLastView && !isPrimary
      case .stable, .snapshot, .relog, .summary:
        outlook.isInLastView && views.isActive && !outlook.mayCrash
      }
    if !isRoutine { return .no }
    let isJudgedLate = !outlook.isInLastView && setup.rules.awaitsDurability
    return purpose == .slot && isJudgedLate ? .yes : .unlessObserved
  }

  fileprivate func isRoutine(
    _ message: LedgerMessage, _ outlook: SearchAssumptions, _ hasOneRequest: Bool
  ) -> Bool {
    if mayProposeAgain { return false }
    let (isInLastView, hasLiars) = (outlook.isInLastView, outlook.liars > 0)
    return switch message {
    case .anchor: true
    case .fetchBatch(let name): batch(of: name) != nil
    case .prePrepare:
      views.isActive && !hasLiars && !mayBegin(outlook)
    case .prepare: views.isActive && isInLastView
    case .commit(let ballot):
      views.isActive && isInLastView && !hasLiars && ballot.body.view == view
    case .batch: views.isActive && isInLastView && !hasLiars
    case .newView: isInLastView && !hasLiars && !views.isActive && setup.rules.stopsVoting
    case .request(let signed):
      // The last view's backups only tell its primary.
      hasOneRequest && (setup.rules.judgesOnce || !mayBegin(outlook)) || hasAnswer(to: signed)
        || isInLastView && !isPrimary && views.isActive
    case .checkpoint, .fetch, .slots, .viewChange, .state, .refusal, .outcome, .deliver, .have,
      .want:
      false
    }
  }

  /// Whether a view may yet begin with what it has heard.
  private func mayBegin(_ outlook: SearchAssumptions) -> Bool {
    let next = view + (views.isActive ? 1 : 0)
    return (next..<view + 1 + min(outlook.viewsLeft, UInt32(setup.replicas)))
      .contains { primary(of: $0) == index }
  }

  /// Whether it leads, and a slot that it has not judged holds what no client has asked of it yet: should one ask before
  /// that is judged, it proposes the same again. That comes to nothing, as long as commands are judged once.
  private var mayProposeAgain: Bool {
    !setup.rules.judgesOnce && isPrimary && views.isActive
      && slots.contains { slot in
        guard slot.slot > state.slot, slot.proposal != nil || slot.renewed != nil else {
          return false
        }
        return slot.proposal?.batch.commands.contains { command in
          !requests.all.contains { $0.signed == command }
        } ?? true
      }
  }
}

extension LedgerMessage {
  /// Whether it means the same whoever sends it: slots prove themselves.
  public var isSenderIndependent: Bool {
    if case .slots(let transfer) = self { transfer.headers.isEmpty } else { false }
  }
}

extension Cluster<LedgerNode> {
  /// Whether there is one request at a time, of which its client tells all replicas at once: then it makes no difference
  /// when each of them hears of it, as nothing else could be proposed instead.
  public var hasOneRequest: Bool {
    let clients = members.filter { $0.node.view == nil }
    guard clients.count == 1, case .client(let client) = clients[0].node,
      case .closed(outstanding: 1, _, _) = client.workload.arrivals
    else { return false }
    return client.workload.asksEveryone
  }
}
