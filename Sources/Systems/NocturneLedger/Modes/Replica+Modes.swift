import NocturneKit

// A replica degrades when it fails often, and returns in two stages (`Protocol.md`, P14).
extension Replica {
  var mode: ReplicaMode { xavier.application.phoenix.mode }

  mutating func enter(_ next: ReplicaMode, onTick: Bool = false, _ context: inout Context<Ledger>) {
    xavier.application.phoenix.mode = next
    modes?.didChangeMode()
    context.observe(.entered(replica: xavier.id, mode: next, onTick: onTick))
    context.measure(.mode(next.description))
    if setup.mutant(.votesWhenDegraded) { return }
    xavier.setPaused(!next.isServing, &context)
  }

  /// Records the failures that a step of Xavier has revealed. `view` is the view before that step.
  mutating func recordHealth(after input: Input<Ledger>, view: UInt32, at now: Ticks) {
    guard let settings = modes?.settings else { return }
    switch input {
    case .storeFailed: modes?.health.record(.storeUnavailable)
    case .timerFired(.request), .timerFired(.viewChange):
      if xavier.view > view { modes?.health.recordTimeout(tolerated: xavier.configuration.faults) }
    default: break
    }
    let slow = modes?.stopwatch.update(xavier.log, now: now, settings) ?? 0
    for _ in 0..<slow { modes?.health.record(.storeSlow) }
  }

  mutating func tick(_ context: inout Context<Ledger>) {
    guard let settings = modes?.settings else { return }
    context.observe(.tick(replica: xavier.id, hold: settings.hold))
    // A degraded replica verifies too. Otherwise a damaged log would keep it degraded for ever.
    if mode != .normal, modes?.isLogVerified == false { verifyLog(&context) }
    modes?.beginTick(quorum: xavier.configuration.quorum)
    vote(&context)
    if let next = modes?.nextMode(after: mode, xavier), next != mode {
      enter(next, onTick: true, &context)
    }
    modes?.endTick()
    context.setTimer(.tick, after: settings.tick)
  }

  private mutating func vote(_ context: inout Context<Ledger>) {
    guard let controller = modes else { return }
    var kind = controller.opinion(in: mode, isStoreReachable: !xavier.hasFailedWrites)
    if setup.mutant(.votersOnlyDegraded), mode == .normal { kind = .alive }
    // The clock makes the tick number increase across a restart too.
    let tick = max(
      controller.lastTick(of: xavier.id) + 1,
      context.now.microseconds / controller.settings.tick.microseconds)
    let vote = ModeVote(epoch: epoch, kind: kind, tick: tick, replica: xavier.id)
    modes?.record(vote)
    context.broadcast(
      operators: .modeVote(context.signed(vote, .modeVote), stable: xavier.stableCheckpoint),
      to: xavier.peers)
  }

  mutating func receive(
    _ vote: Signed<ModeVote>, stable: CheckpointProof?, from sender: NodeID,
    _ context: inout Context<Ledger>
  ) {
    let body = vote.body
    guard modes?.isNew(body, isFromAuthor: sender.index == body.replica) == true,
      body.epoch == epoch,
      body.replica != xavier.id,
      xavier.configuration.verify(vote, .modeVote, by: body.replica, &context)
    else { return }
    modes?.record(body)
    if mode != .normal, let stable { xavier.learn(stable, from: sender, &context) }
  }

  /// Executes the log again from the stable checkpoint. Discards a damaged log and fetches it from
  /// the peers.
  private mutating func verifyLog(_ context: inout Context<Ledger>) {
    if xavier.isBehindCheckpoint { return }
    if isLogIntact(&context) {
      modes?.isLogVerified = true
      return
    }
    modes?.health.record(.chainBreak)
    context.measure(.count("discarded logs"))
    var pipeline = Replica(setup: setup, index: xavier.id, &context).xavier.application
    pipeline.magneto = xavier.application.magneto
    pipeline.phoenix.mode = mode
    xavier.discardLog(restartingWith: pipeline, from: epochs.last?.consensusRecords ?? [], &context)
  }

  private func isLogIntact(_ context: inout Context<Ledger>) -> Bool {
    guard var replay = Replay(from: xavier.stableSnapshot ?? epochs.last?.base, epochs, &context)
    else { return false }
    while replay.slot < xavier.log.lastExecuted {
      guard let entry = xavier.log[replay.slot + 1], replay.verify(entry.record, &context),
        replay.execution == entry.execution
      else { return false }
    }
    return true
  }
}
