import Cryptography
import Determinism
public import Machine

// What a Byzantine node makes of what others have signed.
extension LedgerNode {
  /// Whether it is a replica.
  public var reusesObservedSignatures: Bool { if case .replica = self { true } else { false } }

  /// Whether it is a vote that can make a certificate together with the Byzantine node's own; PREPAREs for view 0, where the second view
  /// begins with them, and VIEWCHANGEs for that if the Byzantine node leads it.
  public func makesUse(of message: LedgerMessage) -> Bool {
    guard case .replica(let replica) = self else { return false }
    return switch message {
    case .viewChange(let change):
      change.body.newView == 1 && replica.primary(of: 1) == replica.index
    case .prePrepare(let proposal): proposal.body.view == 0
    case .prepare(let ballot): ballot.body.view == 0
    case .commit, .anchor, .checkpoint: true
    case .request, .refusal, .outcome, .deliver, .fetch, .slots, .newView, .state, .have, .want,
      .fetchBatch,
      .batch:
      false
    }
  }

  /// Whether it holds certificates, and none without signatures. NEWVIEWs differ in how many VIEWCHANGEs they have, and in whether
  /// they leave out what these show.
  public static func proof(of message: LedgerMessage) -> UInt8? {
    func isSigned(_ endorsements: [Endorsement]) -> Bool {
      endorsements.count > 1 && endorsements.allSatisfy { $0.signature != .zero }
    }
    func proof(_ certificates: [[Endorsement]]) -> UInt8? {
      !certificates.isEmpty && certificates.allSatisfy(isSigned) ? 0 : nil
    }
    switch message {
    case .viewChange(let change): return proof(change.body.prepared.map(\.endorsements))
    case .slots(let transfer):
      return proof(
        transfer.records.map(\.certificate.endorsements)
          + (transfer.stable.map { [$0.endorsements] } ?? []))
    case .state(let snapshot): return proof([snapshot.proof.endorsements])
    case .outcome(let report), .deliver(let report):
      if case .proof(let final) = report.backing { return proof([final.endorsements]) }
      return nil
    case .newView(let begin):
      let changes = begin.body.viewChanges
      guard changes.count < 128, changes.allSatisfy({ $0.signature != .zero }) else { return nil }
      let isBare =
        begin.body.proposals.isEmpty && changes.contains { !$0.body.prepared.isEmpty }
      return UInt8(changes.count) << 1 | (isBare ? 1 : 0)
    default: return nil
    }
  }

  /// Keeps a vote until there are enough for a certificate, and tells everybody what that proves, and what it does not.
  public mutating func overhear(
    _ message: LedgerMessage, hearing heard: [LedgerMessage], _ context: inout Context<Ledger>
  ) {
    guard case .replica(let replica) = self else { return }
    var schemer = SchemingReplica(replica, Self.requests(heard) ?? [])
    schemer.hear(message, &context)
    self = .replica(schemer.replica)
  }
}

/// A Byzantine node that listens. The replica inside takes no part in anything: its slots are where the votes stand that do not prove
/// anything yet, and then that they do.
struct SchemingReplica {
  private(set) var replica: Replica
  /// Everything that clients may ask for.
  private let requests: [SignedCommand]

  init(_ replica: Replica, _ requests: [SignedCommand]) {
    (self.replica, self.requests) = (replica, requests)
  }

  private var liar: ByzantineReplica { ByzantineReplica(replica, [NodeID(Int(replica.index))]) }

  mutating func hear(_ message: LedgerMessage, _ context: inout Context<Ledger>) {
    switch message {
    case .viewChange(let change): hear(change, &context)
    case .prePrepare(let proposal):
      guard let place = place(of: proposal.body.slot), replica.slots[place].prepared == nil else {
        return
      }
      replica.slots[place].renewed = Signed(body: proposal.body, signature: proposal.signature)
      certify(place, &context)
    case .prepare(let ballot):
      guard let place = place(of: ballot.body.slot), replica.slots[place].prepared == nil else {
        return
      }
      replica.slots[place].prepares.add(Vote(ballot))
      certify(place, &context)
    case .commit(let ballot): hear(ballot, &context)
    case .anchor(let anchor): hear(anchor, &context)
    case .checkpoint(let vote): hear(vote, &context)
    default: break
    }
  }

  private mutating func place(of slot: UInt64) -> Int? { replica.place(of: slot) }

  // MARK: Views

  /// Looks whether PREPAREs prove a slot to be prepared, and leaves the first view with that.
  private mutating func certify(_ place: Int, _ context: inout Context<Ledger>) {
    guard let certificate = certificate(at: place, &context) else { return }
    replica.slots[place].prepared = certificate
    (replica.slots[place].prepares, replica.slots[place].renewed) = (VoteList(), nil)
    for change in changes(with: certificate, &context) {
      context.broadcast(.viewChange(change), to: replica.peers)
    }
    if replica.primary(of: 1) == replica.index {
      let own = leaving(showing: replica.slots.compactMap(\.prepared), &context)
      begin(with: own, and: replica.views.changes, &context)
    }
  }

  /// The certificate of view 0 that the PREPAREs at a place make together with the Byzantine node's own, or with its proposal.
  private func certificate(
    at place: Int, _ context: inout Context<Ledger>
  ) -> PreparedCertificate? {
    let slot = replica.slots[place]
    let isOwn = replica.primary(of: 0) == replica.index
    for vote in slot.prepares.votes {
      let body = Proposal.Body(
        epoch: replica.state.epoch, view: 0, slot: slot.slot, batch: vote.digest)
      var endorsements = slot.prepares.endorsements(of: vote.digest)
      var signature = slot.renewed?.signature
      if isOwn {
        signature = context.sign(body, .prePrepare)
      } else {
        if slot.renewed?.body != body { continue }
        let own = replica.ballot(for: body, .prepare, &context)
        endorsements = endorsements.with(own.signature, of: replica.index)
      }
      if let signature, endorsements.count >= replica.votesNeeded - 1 {
        return PreparedCertificate(body: body, signature: signature, endorsements: endorsements)
      }
    }
    return nil
  }

  /// Every VIEWCHANGE that shows a certificate, with others or without.
  private func changes(
    with certificate: PreparedCertificate, _ context: inout Context<Ledger>
  ) -> [ViewChange] {
    let others = replica.slots.compactMap(\.prepared).filter { $0 != certificate }
    return (0..<(1 << min(others.count, 4))).map { chosen in
      let shown = others.indices.filter { chosen >> $0 & 1 == 1 }.map { others[$0] }
      return leaving(showing: shown + [certificate], &context)
    }
  }

  private func leaving(
    showing certificates: [PreparedCertificate], _ context: inout Context<Ledger>
  ) -> ViewChange {
    let body = ViewChangeBody(
      epoch: replica.state.epoch, newView: 1, checkpoint: nil,
      prepared: certificates.sorted { $0.body.slot < $1.body.slot }, replica: replica.index)
    return ViewChange(body: body, signature: context.sign(body, .viewChange))
  }

  private mutating func hear(_ change: ViewChange, _ context: inout Context<Ledger>) {
    let heard = replica.views.changes
    replica.views.keep(change)
    let all = replica.slots.compactMap(\.prepared)
    begin(with: change, and: heard + [leaving(showing: [], &context)], &context)
    if all.isEmpty { return }
    let own = leaving(showing: all, &context)
    begin(with: own, and: heard + [change], alsoWith: change, &context)
  }

  /// Begins the second view with every quorum that has come together by a VIEWCHANGE, and with one vote less; as it has to, and as
  /// if nobody were prepared for anything.
  ///
  /// - Parameter second: Another one that has to be among them.
  private func begin(
    with change: ViewChange, and heard: [ViewChange], alsoWith second: ViewChange? = nil,
    _ context: inout Context<Ledger>
  ) {
    for chosen in 0..<(1 << min(heard.count, 8)) {
      var changes = heard.indices.filter { chosen >> $0 & 1 == 1 }.map { heard[$0] }
      if let second, !changes.contains(second) { continue }
      changes.append(change)
      guard changes.count == replica.setup.quorum || changes.count == replica.setup.quorum - 1
      else { continue }
      changes.sort { $0.body.replica < $1.body.replica }
      var begin = NewViewBody(
        epoch: replica.state.epoch, newView: 1, viewChanges: changes, proposals: [])
      let bare = NewView(body: begin, signature: context.sign(begin, .newView))
      context.broadcast(.newView(bare), to: replica.peers)
      begin.proposals = liar.proposals(after: changes, in: begin, &context)
      if begin.proposals.isEmpty { continue }
      let due = NewView(body: begin, signature: context.sign(begin, .newView))
      context.broadcast(.newView(due), to: replica.peers)
    }
  }

  // MARK: Slots

  /// A quorum's COMMITs prove a slot to whoever has not seen its proposal.
  private mutating func hear(_ ballot: Ballot, _ context: inout Context<Ledger>) {
    let body = ballot.body
    guard let place = place(of: body.slot), replica.slots[place].decision == nil else { return }
    replica.slots[place].commits.add(Vote(ballot))
    let votes = replica.slots[place].commits.endorsements(of: body.batch, in: body.view)
    guard votes.count >= replica.votesNeeded - 1,
      let batch = replica.batches(of: requests, &context)
        .first(where: { context.hash($0, .batch) == body.batch })
    else { return }
    let proposal = Proposal.Body(
      epoch: body.epoch, view: body.view, slot: body.slot, batch: body.batch)
    let own = replica.ballot(for: proposal, .commit, &context)
    let certificate = CommitCertificate(
      view: body.view, endorsements: votes.with(own.signature, of: replica.index))
    replica.slots[place].commits = VoteList()
    replica.slots[place].decision = Decision(
      known: KnownBatch(digest: body.batch, batch: batch), hashes: [], certificate: certificate)
    let record = SlotRecord(
      batch: batch, certificate: certificate, outcomes: batch.commands.map { _ in .none })
    context.broadcast(
      .slots(SlotTransfer(records: [record], anchors: [])), to: replica.peers)
  }

  /// A quorum's ANCHORs prove to clients what has come of their commands; or what has not, if they do not look.
  private mutating func hear(_ anchor: Anchor, _ context: inout Context<Ledger>) {
    let body = anchor.body
    guard let place = place(of: body.slot), replica.slots[place].stage == .open else { return }
    replica.slots[place].anchors.add(
      Vote(replica: body.replica, digest: body.execution, signature: anchor.signature))
    let votes = replica.slots[place].anchors.endorsements(of: body.execution)
    guard votes.count >= replica.anchorsNeeded - 1,
      var ledger = ledger(of: body.execution, &context)
    else { return }
    replica.slots[place].anchors = VoteList()
    replica.slots[place].stage = .committed
    let own = ledger.ownAnchor(at: ledger.archive.count - 1, &context)
    let proof = FinalityProof(
      chain: [], kind: .anchors, endorsements: votes.with(own.signature, of: replica.index))
    for var report in ledger.lastReports(&context) {
      report.backing = .proof(proof)
      tell([report] + liar.twisted(report, &context), &context)
    }
  }

  /// Tells some reports of one command to its client, and to those who subscribe to its session.
  private func tell(_ reports: [OutcomeReport], _ context: inout Context<Ledger>) {
    let client =
      switch reports[0].outcome {
      case .event(let event): event.client
      case .receipt(let receipt): receipt.client
      }
    for report in reports {
      if let address = replica.address(of: client) { context.send(.outcome(report), to: address) }
      guard case .event(let event) = reports[0].outcome else { continue }
      for subscription in replica.setup.subscriptions where subscription.session == event.session {
        context.send(
          .deliver(report), to: replica.setup.node(ofClient: Int(subscription.client)))
      }
    }
  }

  /// A quorum's CHECKPOINTs prove a state to whoever lacks it; or another one.
  private mutating func hear(_ vote: CheckpointVote, _ context: inout Context<Ledger>) {
    let body = vote.body
    guard body.slot > replica.stableProof?.slot ?? 0 else { return }
    replica.add(vote)
    let votes =
      replica.checkpoints.first { $0.slot == body.slot }?.votes
      .filter { $0.body.execution == body.execution && $0.body.state == body.state } ?? []
    guard votes.count >= replica.setup.quorum - 1,
      let ledger = ledger(of: body.execution, &context),
      let own = ledger.checkpointVote(body.slot, &context)
    else { return }
    let endorsements = votes.map {
      Endorsement(replica: $0.body.replica, signature: $0.signature)
    }
    let proof = CheckpointProof(
      epoch: body.epoch, slot: body.slot, execution: body.execution, state: body.state,
      endorsements: endorsements.with(own.signature, of: replica.index))
    replica.checkpoints.removeAll { $0.slot <= body.slot }
    replica.stableProof = proof
    context.broadcast(
      .slots(SlotTransfer(records: [], anchors: [], stable: proof)), to: replica.peers)
    let state = Snapshot(
      state: ledger.state, header: ledger.archive[ledger.archive.count - 1].header, proof: proof)
    context.broadcast(.state(state), to: replica.peers)
    context.broadcast(.state(liar.altered(state)), to: replica.peers)
  }

  /// The ledger that comes to an execution digest.
  private func ledger(of execution: Digest, _ context: inout Context<Ledger>) -> Replica? {
    replica.ledgers(of: replica.batches(of: requests, &context), &context)
      .first { $0.execution == execution }
  }
}

extension [Endorsement] {
  /// The same with another replica's signature, in order.
  fileprivate func with(_ signature: Signature, of replica: UInt16) -> Self {
    var all = self
    all.insert(
      Endorsement(replica: replica, signature: signature), at: prefixCount { $0.replica < replica })
    return all
  }
}
