import Clients
import Cryptography
public import Determinism
public import Machine

extension LedgerNode {
  /// The view that a replica is in; clients have none.
  public var view: UInt32? {
    if case .replica(let replica) = self { replica.view } else { nil }
  }

  /// The node without what its bytes leave out.
  public func simplified(_ omissions: Omissions) -> Self {
    if case .replica(let replica) = self { .replica(replica.simplified(omissions)) } else { self }
  }

  /// Whether a message comes in time for the node to do something about it, as long as its clock stands still.
  ///
  /// It is what the protocol means, whatever mutant there is: an exploration compares it with the node's real steps.
  public func timeliness(
    of message: LedgerMessage, from sender: NodeID, isInLastView: Bool
  ) -> Timeliness {
    switch self {
    case .replica(let replica):
      replica.timeliness(of: message, from: sender, isInLastView)
    case .client(let client): client.timeliness(of: message)
    case .durableClient: .due
    }
  }
}

extension Replica {
  func timeliness(
    of message: LedgerMessage, from sender: NodeID, _ isInLastView: Bool
  ) -> Timeliness {
    switch message {
    case .prepare(let ballot):
      let body = ballot.body
      let slot = known(body.slot)
      let view = slot?.proposal?.body.view ?? view
      if body.view < view { return .late }
      guard body.view == view, let slot else { return .early }
      switch slot.stage {
      case .open, .accepted: return .early
      case .voted:
        if slot.prepares.contains(body.replica, view: body.view) { return spare(body.batch, slot) }
        let count = slot.prepares.count(for: body.batch, in: body.view)
        return vote(message, for: body.batch, missing: votesNeeded - 1 - count)
      case .prepared, .committed: return spare(body.batch, slot)
      }
    case .commit(let ballot):
      if ballot.body.slot <= state.slot { return .late }
      guard let slot = known(ballot.body.slot) else { return .early }
      if slot.decision != nil { return .late }
      let body = ballot.body
      if slot.batch(of: body.batch) == nil { return .early }
      if slot.commits.contains(body.replica, view: body.view) { return spare(body.batch, slot) }
      let count = slot.commits.count(for: body.batch, in: body.view)
      return vote(message, for: body.batch, missing: votesNeeded - count)
    case .anchor(let anchor):
      let body = anchor.body
      if body.slot <= lastFinal { return .late }
      guard body.slot <= lastExecuted, let slot = known(body.slot) else { return .early }
      if slot.anchors.contains(body.replica) { return .late }
      let count = slot.anchors.count(for: body.execution)
      return vote(message, for: body.execution, missing: anchorsNeeded - count)
    case .viewChange(let change): return timeliness(of: change.body, isInLastView)
    case .newView(let begin):
      let newView = begin.body.newView
      return newView < view || newView == view && views.isActive ? .late : .due
    case .refusal, .outcome, .deliver: return .late
    case .slots(let transfer):
      if provesKnown(transfer) { return .early }
      let isNews =
        !transfer.headers.isEmpty || transfer.records.contains { $0.batch.slot > state.slot }
        || transfer.anchors.contains { $0.body.slot > lastFinal }
        || transfer.stable.map { $0.slot > stable } ?? false
      return isNews ? .due : .late
    case .batch(let batch):
      let isKnown = known(batch.slot).flatMap(\.proposal)?.batch == batch
      return isKnown ? .late : .due
    case .request(let signed): return timeliness(of: signed, from: sender)
    case .prePrepare(let proposal): return timeliness(of: proposal.body)
    case .fetchBatch(let name): return batch(of: name) != nil ? .due : .wasted
    case .fetch(let range): return range.first <= lastExecuted ? .due : .wasted
    case .checkpoint(let vote): return timeliness(of: vote.body)
    case .state, .have, .want: return .due
    }
  }

  /// Whether it proves slots by COMMITs alone, which only Byzantine nodes do, to a replica that holds the batches: it decides by these
  /// COMMITs as well, which are on their way to it too.
  private func provesKnown(_ transfer: SlotTransfer) -> Bool {
    transfer.anchors.isEmpty && transfer.stable == nil && transfer.headers.isEmpty
      && transfer.records.allSatisfy { record in
        guard record.batch.slot > state.slot, let slot = known(record.batch.slot) else {
          return false
        }
        return slot.proposal?.batch == record.batch
          || slot.batches.contains { $0.batch == record.batch }
      }
  }

  /// A vote for a checkpoint counts once the replica has come as far.
  private func timeliness(of vote: CheckpointVote.Body) -> Timeliness {
    if vote.slot <= stable { return .late }
    if vote.slot > lastExecuted { return .early }
    let votes = checkpoints.first { $0.slot == vote.slot }?.votes ?? []
    if votes.contains(where: { $0.body.replica == vote.replica }) { return .late }
    let count = votes.count { $0.body.execution == vote.execution && $0.body.state == vote.state }
    let matter = vote.execution.raw.word0 ^ vote.state.raw.word1.scattered
    return .vote(matter: matter, missing: setup.quorum - count)
  }

  /// A peer passes a request on in case the replica has not heard of it: all that could come of it is an outcome told twice.
  /// Of one that nobody has signed there is a summary in the end, if clocks run.
  private func timeliness(of request: SignedCommand, from sender: NodeID) -> Timeliness {
    if request.signature == .zero { return .late }
    let last = state.lanes[LaneKey(request.command)]?.lastSequence ?? 0
    let isKnown =
      request.command.sequence <= last || requests.all.contains { $0.signed == request }
    return Int(sender.index) < setup.replicas && isKnown ? .late : .due
  }

  /// A primary says again what it has proposed once it has restarted. What comes before its view begins is kept for then,
  /// and may as well come then.
  private func timeliness(of proposal: Proposal.Body) -> Timeliness {
    if proposal.view < view || proposal.slot <= lastExecuted { return .late }
    if proposal.view > view || !views.isActive { return .early }
    guard let known = known(proposal.slot), known.proposal != nil else { return .due }
    return accepts(proposal.batch, besides: known) ? .due : .late
  }

  /// Who only counts the others that leave the view asks for so many of them; the new primary begins with what they say.
  private func timeliness(of change: ViewChangeBody, _ isInLastView: Bool) -> Timeliness {
    let newView = change.newView
    if newView < view || newView == view && (views.isActive || views.entering != nil) {
      return .late
    }
    if let last = views.change(of: change.replica), last.body.newView >= newView { return .late }
    let begins = primary(of: newView) == index
    var kind = UInt64(newView).scattered
    if begins {
      for certificate in change.prepared {
        let body = certificate.body
        kind = (kind ^ body.batch.raw.word0 ^ body.slot << 32 ^ UInt64(body.view)).scattered
      }
      kind ^= change.stableSlot
    }
    if newView > view {
      let leaving = views.changes.count { $0.body.newView > view }
      return .vote(matter: 0, kind: kind, missing: setup.faults + 1 - leaving)
    }
    if begins {
      return .vote(matter: 1, kind: kind, missing: changesNeeded - views.current.count)
    }
    // It keeps time from a quorum on, and looks at no more of them.
    if isInLastView || views.isTimerSet { return .late }
    let count = views.changes.count { $0.body.newView >= view }
    return .vote(matter: 1, missing: setup.quorum - count)
  }

  /// Whether a command has an outcome that may be shown.
  func hasAnswer(to signed: SignedCommand) -> Bool {
    guard let last = state.lanes[LaneKey(signed.command)] else { return false }
    return last.lastSequence == signed.command.sequence && last.lastOutcome.slot <= lastExecuted
  }

  /// What a vote is that changes nothing now: it may count once the replica has accepted its digest, too.
  private func spare(_ digest: Digest, _ slot: SlotState) -> Timeliness {
    accepts(digest, besides: slot) ? .wasted : .late
  }

  private func vote(
    _ message: LedgerMessage, for digest: Digest, missing: Int
  ) -> Timeliness {
    let kind = UInt64(message.label) << 56 ^ UInt64(message.view) << 32 ^ message.slot
    return .vote(matter: digest.raw.word0 ^ kind.scattered, missing: missing)
  }
}

extension Client {
  /// Whether it makes a difference who answers first: one that has asked again will turn to that replica.
  var turnsToAnswerers: Bool {
    load.hasMoreRequests && !workload.asksEveryone
      && lanes.contains { $0.open.contains { $0.attempt > 0 } }
  }

  func timeliness(of message: LedgerMessage) -> Timeliness {
    switch message {
    case .outcome(let report):
      let request = lanes.lazy.flatMap(\.open).first { $0.hash == report.outcome.command }
      guard let request else { return .late }
      guard report.level == .committed else {
        // Any will do, unless the client would take a false one, too.
        let kind = Domain(chain: setup.chain).hash(report.outcome, .event).raw.word0
        return turnsToAnswerers ? .due : .vote(matter: 0, kind: kind, missing: 1)
      }
      if request.isShown { return .late }
      if request.has(report) { return .late }
      let execution = Domain(chain: setup.chain).hash(report.header, .execution)
      let equal = request.tally.replies.count { $0.value.execution == execution }
      let matter = report.outcome.command.raw.word0 ^ execution.raw.word0
      return .vote(matter: matter, missing: setup.faults + 1 - equal)
    case .deliver: return setup.subscriptions.isEmpty ? .late : .due
    case .refusal: return .late
    case .want: return .due
    case .request, .prePrepare, .prepare, .commit, .anchor, .checkpoint, .fetch, .slots,
      .viewChange,
      .newView, .state, .fetchBatch, .batch, .have:
      return .late
    }
  }
}

extension OpenRequest {
  /// Whether who vouches for an outcome has done so before.
  fileprivate func has(_ report: OutcomeReport) -> Bool {
    guard case .anchor(let endorsement) = report.backing else { return false }
    return tally.replies[endorsement.replica] != nil
  }
}
