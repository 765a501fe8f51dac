import NocturneKit

/// The messages that a Byzantine replica may send under `check`, given the overheard messages.
///
/// It proposes any known commands in any slot and view within the bounds, and votes for every known
/// batch. Its certificates combine overheard votes with those of the colluders, for each minimal
/// set of signers. A batch has one of a few times, and each offer has the serial number 0. A SLOTS
/// has one part, because several parts only repeat the effect of several messages.
public struct ForgeryEnumeration<Application: AttackableApplication> {
  public typealias S = Application.S

  public let adversary: ByzantineReplica<Application>
  /// The overheard commands, and those that the host has added.
  public let commands: [S.Command]
  /// A copy of the replica after each sequence of batches.
  public private(set) var executions: [PBFTReplica<Application>] = []
  /// A copy of an execution for each proof that its last slot is final. Its log has the proof.
  public private(set) var finalExecutions: [PBFTReplica<Application>] = []
  /// The slots for which the adversary has a commit certificate, without outcomes.
  public private(set) var decidedSlots: [SlotRecord<S>] = []
  /// The result. The host adds its own messages.
  public var forgeries = Forgeries<S>()

  let views: Range<UInt32>
  let slots: Range<UInt64>
  var overheard: OverheardMessages<S>
  var prepared: [PreparedCertificate] = []
  var stable: [CheckpointProof] = []
  private var batches: [HashedBatch<S>] = []

  /// The maximum number of commands in a batch that the adversary makes.
  private static var maxBatchSize: Int { 4 }
  /// The maximum number of executions of one length, or of versions of a VIEWCHANGE or a NEWVIEW.
  static var maxCombinations: Int { 4_096 }

  var replica: PBFTReplica<Application> { adversary.replica }
  var configuration: PBFTConfiguration { replica.configuration }

  init(
    _ replica: PBFTReplica<Application>, _ knowledge: AdversaryKnowledge<S>, commands: [S.Command],
    _ context: inout Context<S>
  ) {
    adversary = ByzantineReplica(replica, colluders: knowledge.colluders)
    views = 0..<(knowledge.views ?? 2)
    slots = 1..<(knowledge.lastSlot ?? 2).saturatingSum(with: 1)
    overheard = OverheardMessages(replica.configuration)
    for message in knowledge.messages.compactMap(S.unwrap(message:)) {
      overheard.add(message, &context)
    }
    self.commands = (commands + overheard.batches.flatMap(\.commands)).distinct()
    // A replica keeps the votes of any view, and of a whole window of slots.
    forgeries.omitsLaterViews = true
    forgeries.omitsLaterSlots = true
    forgeries.omitsOtherValues = true
    makeBatches(times: knowledge.values, &context)
    addProposalsAndVotes(&context)
    execute(&context)
    addAnchors(&context)
    addCheckpoints(&context)
    addViewChanges(&context)
    addRequestsForData()
    let others = knowledge.messages.count { S.unwrap(message: $0) == nil }
    let unused = overheard.batches.distinct().count { batch in
      !batches.contains { $0.batch == batch }
    }
    forgeries.knownPartCount =
      others + unused + batches.count + batchIDs.count
      + overheard.partCount(besides: knowledge.colluders)
  }

  /// Adds proposals of an invalid command for slot 1, in the views that this replica leads.
  package mutating func addProposals(ofInvalid command: S.Command, _ context: inout Context<S>) {
    let batch = Batch<S>(slot: 1, time: 0, epoch: replica.epoch, commands: [command])
    for view in views where replica.isPrimary(of: view) {
      addInvalid(.prePrepare(Proposal(signing: batch, view: view, &context)))
    }
  }

  mutating func add(_ message: PBFTMessage<S>) {
    forgeries.messages.append(S.wrap(message: message))
  }

  mutating func addInvalid(_ message: PBFTMessage<S>) {
    forgeries.badlySigned.append(S.wrap(message: message))
  }

  private func quorums<Key>(
    in pool: SignaturePool<Key>, for key: Key, size: Int, among signers: NodeSet? = nil,
    _ context: inout Context<S>
  ) -> [[ReplicaSignature]] {
    pool.quorums(
      for: key, size: size, among: signers ?? configuration.replicas,
      colluders: adversary.colluders, &context)
  }

  // MARK: Ordering

  /// Each subset of the commands in each slot. A single command gets several times.
  private mutating func makeBatches(times: Int, _ context: inout Context<S>) {
    if commands.count > Self.maxBatchSize {
      forgeries.omission = "there are more than \(Self.maxBatchSize) commands to combine"
    }
    if overheard.batches.contains(where: { $0.epoch != replica.epoch }) {
      forgeries.omission = "the adversary forges only in the first epoch"
    }
    let hashed = commands.map { (digest: $0.digest(&context), command: $0) }
    let sorted = hashed.sorted { $0.digest < $1.digest }.map(\.command)
    let contents = (1...Self.maxBatchSize).flatMap(sorted.subsets(ofSize:))
    var all = overheard.batches.filter { slots.contains($0.slot) && $0.epoch == replica.epoch }
    for slot in slots {
      for commands in contents {
        for delay in 0..<UInt64(commands.count == 1 ? times : 1) {
          let time = context.now.microseconds + delay
          all.append(Batch(slot: slot, time: time, epoch: replica.epoch, commands: commands))
        }
      }
      // A NEWVIEW fills a gap before a later slot.
      if views.count > 1, slot != slots.last { all.append(.null(slot: slot, epoch: replica.epoch)) }
    }
    batches = all.distinct().map { HashedBatch(digest: context.hash($0, .batch), batch: $0) }
  }

  /// The known batches, and those of which only the digest is known.
  private var batchIDs: [BatchID] {
    let named = overheard.proposals.keys + overheard.prepares.keys + overheard.commits.keys
    return
      (batches.map { BatchID(slot: $0.batch.slot, batch: $0.digest) }
      + named.filter { slots.contains($0.slot) }.map { BatchID(slot: $0.slot, batch: $0.batch) })
      .distinct()
  }

  private mutating func addProposalsAndVotes(_ context: inout Context<S>) {
    for id in batchIDs {
      let batch = batches.first { $0.digest == id.batch }?.batch
      for view in views {
        let body = ProposalBody(epoch: replica.epoch, view: view, slot: id.slot, batch: id.batch)
        if !replica.isPrimary(of: view) { add(adversary.signVote(.prepare, for: body, &context)) }
        add(adversary.signVote(.commit, for: body, &context))
        if view != views.last { completePreparedCertificates(for: body, &context) }
        if let batch { addMessages(carrying: batch, body, &context) }
      }
      guard let batch else { continue }
      if views.count > 1 { add(.batch(batch)) } else { addInvalid(.batch(batch)) }
      addInvalid(.slots(SlotTransfer(records: [SlotRecord(unexecuted: batch)])))
    }
  }

  private mutating func addMessages(
    carrying batch: Batch<S>, _ body: ProposalBody, _ context: inout Context<S>
  ) {
    var proposal = Proposal(body: body, signature: .zero, batch: batch)
    for peer in replica.peers {
      for vote in adversary.impersonate(peer, in: .prePrepare(proposal)) { addInvalid(vote) }
    }
    proposal.signature = context.sign(body, .prePrepare)
    if replica.isPrimary(of: body.view) {
      add(.prePrepare(proposal))
      if batch.isLarge { add(.have(DataOffer(subject: .proposal(body), serial: 0))) }
      for other in batches where other.batch.slot == body.slot && other.digest != body.batch {
        proposal.batch = other.batch
        addInvalid(.prePrepare(proposal))
      }
    } else {
      addInvalid(.prePrepare(proposal))
    }
    for commits in quorums(
      in: overheard.commits, for: body, size: configuration.voteQuorum, &context)
    {
      let record = SlotRecord(unexecuted: batch, view: body.view, commits: commits)
      decidedSlots.append(record)
      add(.slots(SlotTransfer(records: [record])))
    }
  }

  private mutating func completePreparedCertificates(
    for body: ProposalBody, _ context: inout Context<S>
  ) {
    let primary: NodeSet = [NodeID(Int(configuration.primary(of: body.view)))]
    guard
      let proposal = quorums(in: overheard.proposals, for: body, size: 1, among: primary, &context)
        .first?.first
    else { return }
    prepared += quorums(
      in: overheard.prepares, for: body, size: configuration.voteQuorum - 1,
      among: configuration.replicas.subtracting(primary), &context
    ).map { PreparedCertificate(body: body, signature: proposal.signature, endorsements: $0) }
  }

  /// The batch of an invalid prepared certificate may be any known one.
  func unprovedCertificates(of view: UInt32) -> [PreparedCertificate] {
    batches.map {
      PreparedCertificate(
        body: ProposalBody(epoch: replica.epoch, view: view, slot: $0.batch.slot, batch: $0.digest),
        signature: .zero, endorsements: adversary.paddedWithInvalidSignatures([]))
    }
  }

  // MARK: Execution

  private mutating func execute(_ context: inout Context<S>) {
    var frontier = [replica]
    for slot in slots {
      let next = batches.filter { $0.batch.slot == slot }
      guard frontier.count * next.count <= Self.maxCombinations else {
        forgeries.omission = "there are more than \(Self.maxCombinations) executions"
        return
      }
      frontier = frontier.flatMap { replica in next.map { replica.executing($0, &context) } }
      executions += frontier
    }
  }

  private mutating func addAnchors(_ context: inout Context<S>) {
    let own = executions.map {
      AnchorBody(
        epoch: replica.epoch, slot: $0.log.lastExecuted, execution: $0.log.lastExecution, replica: 0
      )
    }
    for body in (own + overheard.anchors.keys.filter { slots.contains($0.slot) }).distinct() {
      let anchor = context.signed(body.naming(replica.id), .anchor)
      add(.anchor(anchor))
      add(.slots(SlotTransfer(anchors: [anchor])))
      for votes in quorums(
        in: overheard.anchors, for: body, size: configuration.anchorQuorum, &context)
      {
        let anchors = votes.map { Anchor(body: body.naming($0.replica), signature: $0.signature) }
        add(.slots(SlotTransfer(anchors: anchors)))
        finalise(body.execution, FinalityProof(kind: .anchors, endorsements: votes))
      }
    }
  }

  private mutating func finalise(_ execution: Digest, _ proof: FinalityProof) {
    guard var final = executions.first(where: { $0.log.lastExecution == execution }) else { return }
    final.log.setFinalityProof(proof, for: final.log.lastExecuted)
    final.log.markFinal(through: final.log.lastExecuted)
    finalExecutions.append(final)
  }

  private mutating func addCheckpoints(_ context: inout Context<S>) {
    addInvalid(.state(uncertifiedFirstCheckpoint(&context)))
    guard slots.contains(configuration.checkpointInterval) else { return }
    var snapshots: [Snapshot<S>] = []
    for executed in executions {
      guard let entry = executed.log[executed.log.lastExecuted] else { continue }
      // A replica that has installed a snapshot fetches the earlier slots with their headers.
      for var record in decidedSlots where record.batch == entry.record.batch {
        record.outcomes = entry.record.outcomes
        add(.slots(SlotTransfer(records: [record], headers: [entry.header])))
      }
      guard configuration.isCheckpointSlot(entry.header.slot) else { continue }
      let proof = CheckpointProof(entry.header, execution: entry.execution)
      snapshots.append(
        Snapshot(state: executed.application.state, header: entry.header, proof: proof))
    }
    let named = overheard.checkpoints.keys.filter { slots.contains($0.slot) }
    for key in (snapshots.map(\.proof) + named).distinct() {
      add(.checkpoint(context.signed(key.voteBody(of: replica.id), .checkpoint)))
      for votes in quorums(
        in: overheard.checkpoints, for: key, size: configuration.quorum, &context)
      {
        let proof = key.endorsed(by: votes)
        stable.append(proof)
        add(.slots(SlotTransfer(stable: proof)))
        finalise(key.execution, FinalityProof(kind: .checkpoints, endorsements: votes))
        guard var snapshot = snapshots.first(where: { $0.proof == key }) else { continue }
        snapshot.proof = proof
        add(.state(snapshot))
        addInvalid(.state(adversary.falsify(snapshot)))
      }
    }
  }

  /// A snapshot of the first checkpoint as if no command had been executed.
  private func uncertifiedFirstCheckpoint(_ context: inout Context<S>) -> Snapshot<S> {
    var scratch = replica
    for slot in 1...configuration.checkpointInterval {
      let null = Batch<S>.null(slot: slot, epoch: replica.epoch)
      scratch = scratch.executing(HashedBatch(digest: .zero, batch: null), &context)
    }
    let header = ExecutionHeader(
      epoch: replica.epoch, slot: scratch.log.lastExecuted, previous: .zero, batch: .zero,
      outcomes: .zero, state: .zero)
    let proof = CheckpointProof(header, execution: .zero)
    return adversary.signAsColluders(
      Snapshot(state: scratch.application.state, header: header, proof: proof), &context)
  }

  // MARK: State transfer

  private mutating func addRequestsForData() {
    var ranges = slots.flatMap { last in (1...last).map { SlotRange(first: $0, last: last) } }
    if slots.contains(configuration.checkpointInterval) {
      ranges += ranges.map { SlotRange(first: $0.first, last: $0.last, wantsHeaders: true) }
    }
    let large = batches.filter(\.batch.isLarge).map {
      BatchID(slot: $0.batch.slot, batch: $0.digest)
    }
    var offered = large.isEmpty ? [] : ranges.map(DataOffer.ContentID.slots)
    if views.count > 1 {
      offered += large.map { .batch($0) }
      for id in batchIDs { add(.fetchBatch(id)) }
    }
    for subject in offered { add(.have(DataOffer(subject: subject, serial: 0))) }
    // With later serial numbers a peer would serve the same data for ever, and count each time.
    for offer in overheard.offers { add(.want(DataOffer(subject: offer.subject, serial: 0))) }
    add(.slots(SlotTransfer()))
    for var range in ranges + [SlotRange(first: 0, last: 0)] {
      for view in views {
        range.view = view
        add(.fetch(range))
      }
    }
  }
}

extension PBFTReplica {
  /// A copy that has executed an undecided batch.
  fileprivate func executing(_ value: HashedBatch<S>, _ context: inout Context<S>) -> Self {
    var copy = self
    var record = SlotRecord(unexecuted: value.batch)
    let hashes = value.batch.commands.map { $0.digest(&context) }
    let result = copy.application.execute(value.batch, hashes: hashes, status, &context)
    record.outcomes = result.outcomes
    copy.appendToLog(record, digest: value.digest, state: result.state, &context)
    return copy
  }
}
