import NocturneKit

/// The results of executing a batch, in the order of its commands.
package struct SlotOutcomes: Sendable {
  /// The outcome of each command; nil if it was skipped.
  package var bodies: [Outcome?] = []
  package var digests: [OutcomeDigest] = []
  /// One for each command that has reached the application.
  var effects: [FoldedEvent] = []
}

extension LedgerState {
  /// Executes the next slot's commands in order. The result is deterministic.
  ///
  /// - Precondition: The batch is for the next slot, and `hashes` are its commands' hashes.
  package mutating func apply(
    _ batch: Batch<Ledger>, hashes: [Digest], setup: LedgerSetup,
    crypto: inout some CryptoVerifier & ~Copyable
  ) -> SlotOutcomes {
    precondition(batch.slot == slot + 1, "slot \(batch.slot) after slot \(slot)")
    slot = batch.slot
    var time = max(batch.time, lastTime.saturatingSum(with: 1))
    if setup.mutant(.rawBatchTime) { time = batch.time }
    lastTime = time.saturatingSum(with: UInt64(batch.commands.count))
    let isResumeSlot = batch.epoch > epoch
    epoch = max(epoch, batch.epoch)
    let superseded = isResumeSlot ? supersede(batch, hashes: hashes, time: time, setup: setup) : []
    var outcomes = SlotOutcomes()
    outcomes.bodies.reserveCapacity(hashes.count)
    outcomes.digests.reserveCapacity(hashes.count)
    var fresh: [ExecutedCommand] = []
    for (index, signed) in batch.commands.enumerated() {
      let logPosition = LogPosition(
        hash: hashes[index], slot: slot, index: UInt32(index),
        time: time.saturatingSum(with: UInt64(index)))
      let result =
        isResumeSlot
        ? superseded[index].map { (outcome: $0, digest: $0.digest(&crypto)) }
        : executeCommand(
          signed.command, at: logPosition, setup: setup, effects: &outcomes.effects, crypto: &crypto
        )
      outcomes.bodies.append(result?.outcome)
      outcomes.digests.append(result?.digest ?? OutcomeDigest.none)
      if result == nil { continue }
      fresh.append(
        ExecutedCommand(
          hash: logPosition.hash, lane: LaneKey(signed.command), sequence: signed.command.sequence,
          slot: slot, index: logPosition.index))
    }
    recordExecutedCommands(fresh, crypto: &crypto)
    if slot % UInt64(setup.genesis.parameters.checkpointInterval) == 0 {
      pruneExecutedCommands(setup: setup, crypto: &crypto)
    }
    return outcomes
  }

  /// Merges a batch's commands, sorted by hash, into the list of executed commands.
  private mutating func recordExecutedCommands(
    _ fresh: [ExecutedCommand], crypto: inout some CryptoVerifier & ~Copyable
  ) {
    if fresh.isEmpty { return }
    executedDigest = crypto.hash(
      ExecutedCommandsHashInput(previous: executedDigest, commands: fresh), .executedCommands)
    var merged: [ExecutedCommand] = []
    merged.reserveCapacity(executedCommands.count + fresh.count)
    var next = 0
    for command in executedCommands {
      while next < fresh.count, fresh[next].hash < command.hash {
        merged.append(fresh[next])
        next += 1
      }
      // Only a mutant without duplicate detection executes a command twice.
      if next < fresh.count, fresh[next].hash == command.hash { continue }
      merged.append(command)
    }
    merged += fresh[next...]
    executedCommands = merged
  }

  /// At a checkpoint, forgets the executed commands. From then on, their sequence numbers alone
  /// identify them as duplicates.
  private mutating func pruneExecutedCommands(
    setup: LedgerSetup, crypto: inout some CryptoVerifier & ~Copyable
  ) {
    for position in 0..<lanes.count {
      if setup.mutant(.frozenFloors) { break }
      let lane = lanes.values[position]
      if lane.floor != lane.lastSequence {
        lanes.update(at: position) { $0.floor = $0.lastSequence }
      }
    }
    for position in 0..<keys.count where keys.values[position].receipts > 0 {
      keys.update(at: position) { $0.receipts = 0 }
    }
    executedCommands.removeAll { command in
      command.sequence <= lanes[command.lane]?.lastSequence ?? 0
    }
    executedDigest = checkpointExecutedDigest(&crypto)
  }

  /// The digest of the list of executed commands. It is `executedDigest` only at a checkpoint slot.
  func checkpointExecutedDigest(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest {
    crypto.hash(
      ExecutedCommandsHashInput(previous: .zero, commands: executedCommands), .executedCommands)
  }
}

/// A command's position in the log.
struct LogPosition {
  /// The hash of the command.
  let hash: Digest
  let slot: UInt64
  /// The index in the batch.
  let index: UInt32
  /// The timestamp of the command's outcome, in microseconds.
  let time: UInt64
}

/// One link of the hash chain over the executed commands.
@Canonical
private struct ExecutedCommandsHashInput: Canonical {
  let previous: Digest
  let commands: [ExecutedCommand]
}
