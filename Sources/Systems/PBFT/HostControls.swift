import NocturneKit

// Controls for a host that monitors the replica's health, and may take it out of service.
extension PBFTReplica {
  package var stableCheckpoint: CheckpointProof? { checkpoints.stable }

  /// The state at the stable checkpoint; nil if this replica has not reached it.
  package var stableSnapshot: Snapshot<S>? {
    guard let proof = checkpoints.stable, let saved = snapshots[proof.slot] else { return nil }
    return Snapshot(state: saved.state, header: saved.header, proof: proof)
  }

  /// Whether a quorum has certified a checkpoint that this replica has not executed.
  package var isBehindCheckpoint: Bool {
    max(window.lowMark, checkpoints.ahead?.slot ?? 0) > log.lastExecuted
  }

  /// Whether a failed write still waits to be repeated.
  package var hasFailedWrites: Bool { writes.all.contains { $0.hasFailed } }

  /// The highest slot that a peer has reported as stored.
  public func height(of peer: NodeID) -> UInt64 { peerProgress.heights[Int(peer.index)] }

  /// Pauses or resumes proposals, PREPAREs and timeouts.
  ///
  /// A paused replica still keeps proposals, decides and executes slots, and joins view changes.
  package mutating func setPaused(_ paused: Bool, _ context: inout Context<S>) {
    guard paused != isPaused else { return }
    isPaused = paused
    updateRequestTimer(&context)
    if paused { return stopViewChangeTimer(&context) }
    for slot in window.lowMark + 1...window.highMark {
      // If the write completed during the pause, no PREPARE was sent. A new write triggers it.
      if let state = window[slot], state.stage == .accepted, let proposal = state.proposal {
        writeRecord(.accepted(proposal), &context)
      }
      if window[slot] != nil { logCertificateIfPrepared(slot, &context) }
    }
    advanceViewChange(&context)
    resume(&context)
  }

  /// Handles a stable checkpoint that the host has received in one of its own messages.
  package mutating func learn(
    _ checkpoint: CheckpointProof, from peer: NodeID, _ context: inout Context<S>
  ) {
    step(.received(S.wrap(message: .slots(SlotTransfer(stable: checkpoint))), from: peer), &context)
  }

  /// Discards a damaged log, and fetches it again. The view and the votes stay.
  ///
  /// - Parameters:
  ///   - application: The application in its initial state.
  ///   - trusted: The slots and the snapshot to start from; none to start from the genesis.
  ///   - context: Sends the first FETCH.
  package mutating func discardLog(
    restartingWith application: Application, from trusted: [PBFTRecord<S>],
    _ context: inout Context<S>
  ) {
    self.application = application
    log = ExecutionLog(configuration, replica: id)
    snapshots = SnapshotCache()
    writes.removeAll(in: .ledger)
    if context.nextTicketNumber > 0 {
      context.deleteRecords(upTo: WriteTicket(context.nextTicketNumber - 1), in: .ledger)
    }
    restoreLog(from: trusted, stableSlot: window.lowMark, &context)
    emit(.height(slot: log.lastDurable), &context)
    fetchMissingSlots(&context)
    restartResendTimer(&context)
  }
}
