import NocturneKit

/// The state of a replica in DEGRADED_HARD.
@Canonical
struct Halt: Canonical {
  let proof: ForkProof
  /// The write of the proof, or of the resumption, that is in flight.
  var ticket: WriteTicket?
  /// Whether the proof is durable. The replica reports its log only then, because a restart can no
  /// longer undo the halt and extend the log.
  var isDurable = false
  /// The accepted resumption. It takes effect once it is durable.
  var resumeRecord: LocalRecord?
  var repeats: UInt8 = 0
}

// Phoenix halts a replica on the proof of a fork, and resurrects it on the governors' order
// (`Protocol.md`, "Halt and resurrection").
extension Replica {
  // MARK: Halting

  /// Halts, if the proof is valid in this epoch.
  mutating func halt(on proof: ForkProof, isStored: Bool = false, _ context: inout Context<Ledger>)
  {
    guard halt == nil, setup.operators.halts else { return }
    // The sender may have left out the VIEWCHANGEs that would show who is faulty.
    let proof = proof.adding(xavier.lastViewChanges)
    var culprits = xavier.configuration.culprits(of: proof, &context)
    if setup.mutant(.haltsUnverified) { culprits = culprits ?? [] }
    if setup.mutant(.haltsOnOldProof) { culprits = setup.consensus.culprits(of: proof, &context) }
    if setup.mutant(.accusesAllSigners) {
      culprits = culprits.map { _ in
        NodeSet(proof.first.endorsements.map { NodeID(Int($0.replica)) })
      }
    }
    guard let culprits else { return }
    halt = Halt(proof: proof, isDurable: isStored)
    enter(.halted, &context)
    for timer in [LedgerTimer.resend, .request, .viewChange, .tick] { context.cancelTimer(timer) }
    for culprit in culprits { context.observe(.accused(replica: culprit.index)) }
    context.observe(
      .halted(
        replica: xavier.id, epoch: epoch, conflict: proof.slot, final: xavier.log.lastFinal,
        accused: culprits.count, faults: xavier.configuration.faults))
    announceHalt(&context)
  }

  /// Handles an input in DEGRADED_HARD.
  mutating func stepHalted(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    switch input {
    case .timerFired(.halt): announceHalt(&context)
    case .stored(let ticket) where ticket == halt?.ticket:
      if let record = halt?.resumeRecord { return beginEpoch(record, &context) }
      halt?.ticket = nil
      halt?.isDurable = true
      report(&context)
    case .storeFailed(let ticket) where ticket == halt?.ticket: halt?.ticket = nil
    case .timerFired(.summary):
      xavier.application.magneto.writeRejectionSummary(epoch: epoch, &context)
    default: break
    }
  }

  /// Sends the proof and the report, and repeats a failed write.
  private mutating func announceHalt(_ context: inout Context<Ledger>) {
    guard var state = halt else { return }
    if state.ticket == nil, state.resumeRecord != nil || !state.isDurable {
      state.ticket = context.write(.local(state.resumeRecord ?? .halt(state.proof)), to: .epochs)
    }
    let backoff = setup.timing.consensus.resendBackoff
    context.setTimer(.halt, after: backoff.delay(afterRetries: state.repeats))
    state.repeats = min(state.repeats + 1, RetryPolicy.maxDoublings)
    halt = state
    if setup.mutant(.haltsSilently) { return }
    context.broadcast(operators: .haltProof(state.proof), to: xavier.peers)
    report(&context)
  }

  private func report(_ context: inout Context<Ledger>) {
    guard let halt, halt.isDurable, halt.resumeRecord == nil else { return }
    if setup.mutant(.haltsSilently) { return }
    let report = HaltReport(
      proof: halt.proof, snapshot: xavier.stableSnapshot,
      records: (xavier.log.entriesBeforeGap + xavier.log.entries)
        .filter { $0.header.epoch == epoch }.map(\.record),
      viewChanges: xavier.lastViewChanges)
    context.send(operators: .report(report), to: setup.coordinator)
  }

  // MARK: Resuming

  mutating func receive(_ resumption: Resumption, _ context: inout Context<Ledger>) {
    let body = resumption.body
    guard setup.operators.halts, body.epoch == epoch + 1, halt?.resumeRecord == nil,
      resumption.certificate.isSigned(setup, &context),
      epochs.isValidSuccessor(resumption, &context)
    else { return }
    halt(on: resumption.proof, &context)
    // The replica gives up slots only if the proven conflict directly follows the cut. Any stored
    // slot may be final: a restart loses the proofs.
    var losesSlots = xavier.log.lastDurable > body.cut && resumption.proof.slot > body.cut + 1
    if setup.mutant(.resumesFromGenesis) { losesSlots = false }
    guard !losesSlots, !body.removed.contains(xavier.id) else { return }
    context.observe(
      .resuming(
        replica: xavier.id, cut: body.cut, execution: body.cutExecution,
        conflict: resumption.proof.slot))
    let keepsHistory =
      xavier.log.lastDurable >= body.baseSlot && xavier.log[1] != nil
      && xavier.log[body.baseSlot]?.execution == body.baseExecution
    let record = LocalRecord.resume(resumption, keepsHistory: keepsHistory)
    halt?.resumeRecord = record
    halt?.ticket = context.write(.local(record), to: .epochs)
  }

  /// Replaces this replica by one that recovers from the resumption, as if after a crash.
  private mutating func beginEpoch(_ resumption: LocalRecord, _ context: inout Context<Ledger>) {
    context.cancelTimer(.halt)
    let old = xavier.log
    let slots = old.entries.map { LedgerRecord.consensus(.slot($0.record)) }
    start(from: slots + [.local(resumption)], isResuming: true, &context)
    observeNewEpoch(after: old, &context)
  }

  /// Updates a node that is in the earlier epoch `known`. A member or governor gets the next
  /// RESUME, and a client gets the latest certificate.
  func sendEpoch(after known: UInt32, to node: NodeID, _ context: inout Context<Ledger>) {
    guard let next = epochs.resumptions.element(at: Int(known)), let last = epochs.last else {
      return
    }
    if xavier.configuration.isReplica(node) || setup.governors.contains(node) {
      context.send(operators: .resume(next), to: node)
    } else if !setup.consensus.isReplica(node) {
      context.send(operators: .newEpoch(last.certificate), to: node)
    }
  }

  // MARK: Starting

  /// Recovers from the durable records, except those that a resumption has cut.
  mutating func start(
    from durable: [LedgerRecord], isResuming: Bool = false, _ context: inout Context<Ledger>
  ) {
    let (records, proof) = applyResumptions(in: durable)
    if epochs.current != epoch { rebuild(&context) }
    let configuration = xavier.configuration
    if coherence != nil {
      context.observe(
        .member(
          replica: xavier.id, epoch: epoch, replicas: setup.replicas, faults: configuration.faults,
          removed: configuration.removed.count))
    }
    if !durable.isEmpty { coherence?.didRestart() }
    if let proof {
      xavier.application.phoenix.mode = .halted
      xavier.application.magneto.restoreSummaryInterval(from: records)
      xavier.restoreState(from: records.compactMap(Ledger.unwrap(record:)), &context)
      return halt(on: proof, isStored: true, &context)
    }
    serve(.start(durable: records), &context)
    if setup.operators.reportsModes {
      let mustVerify = modes != nil && (isResuming || xavier.isBehindCheckpoint)
      enter(mustVerify ? .verifying : .normal, &context)
    }
    if let settings = modes?.settings { context.setTimer(.tick, after: settings.tick) }
    if coherence != nil {
      for name in ["lag alarms", "quarantines"] { context.measure(.count(name, by: 0)) }
    }
  }

  /// Adds the stored resumptions to ``epochs``.
  ///
  /// - Returns: The records that still count, and the proof that has halted the last epoch.
  private mutating func applyResumptions(in durable: [LedgerRecord]) -> ([LedgerRecord], ForkProof?)
  {
    var stored = OrderedMap<UInt32, (resumption: Resumption, keepsHistory: Bool)>()
    for case .local(.resume(let resumption, let keepsHistory)) in durable {
      stored[resumption.body.epoch] = (resumption, keepsHistory)
    }
    // Records are selected by their epoch, because the order between stores is not defined.
    var records = durable
    while let (resumption, keepsHistory) = stored[epochs.current + 1] {
      records.removeAll {
        guard case .consensus(let old) = $0, old.epoch <= epochs.current else { return false }
        guard case .slot = old else { return true }
        return !keepsHistory || old.slot > resumption.body.baseSlot
      }
      records = resumption.consensusRecords.map { .consensus($0) } + records
      epochs.resumptions.append(resumption)
    }
    for case .local(.halt(let proof)) in durable where proof.first.epoch == epochs.current {
      return (records, proof)
    }
    return (records, nil)
  }

  /// Resets the replica for the current epoch. Keeps the epochs and Magneto's rejection count.
  private mutating func rebuild(_ context: inout Context<Ledger>) {
    var fresh = Replica(setup: setup, index: xavier.id, &context)
    fresh.xavier.application.magneto = xavier.application.magneto
    fresh.xavier = Xavier(
      epochs.configuration, id: xavier.id, application: fresh.xavier.application)
    fresh.epochs = epochs
    self = fresh
  }
}

extension Replica {
  /// A replica that stops for good need not leave its mode.
  var factsWhenStopped: [LedgerFact] {
    setup.operators.reportsModes ? [.operators(.stops(replica: xavier.id))] : []
  }
}
