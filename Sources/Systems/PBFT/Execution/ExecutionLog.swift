import NocturneKit

/// A replica's executed slots. Each slot is first executed, then durable, then final.
@Canonical
public struct ExecutionLog<S: PBFTSystem>: Canonical {
  /// The replica that owns the log.
  public let replica: UInt16
  /// The slots from `base + 1` to `lastExecuted`.
  public private(set) var entries: [LogEntry<S>] = []
  /// The last slot that a snapshot replaces; 0 if the log is complete.
  private(set) var base: UInt64 = 0
  private(set) var baseExecution: Digest
  /// The entries from before a state transfer. They rejoin the log once the skipped slots arrive.
  public private(set) var entriesBeforeGap: [LogEntry<S>] = []
  /// All slots up to this one are durable at this replica.
  public private(set) var lastDurable: UInt64 = 0
  /// All slots up to this one are durable at a quorum.
  public private(set) var lastFinal: UInt64 = 0

  init(_ configuration: PBFTConfiguration, replica: UInt16) {
    self.replica = replica
    baseExecution = configuration.genesisExecution
  }

  package var lastExecuted: UInt64 { base + UInt64(entries.count) }
  var lastExecution: Digest {
    entries.isEmpty ? baseExecution : entries[entries.count - 1].execution
  }

  /// The entry of a slot; nil if it is not executed, or if a snapshot replaces it.
  public subscript(slot: UInt64) -> LogEntry<S>? { index(of: slot).map { entries[$0] } }

  /// The entry of a slot, even if it is before the gap that a state transfer left.
  public func entryIncludingBeforeGap(_ slot: UInt64) -> LogEntry<S>? {
    slot > 0 && slot <= entriesBeforeGap.count ? entriesBeforeGap[Int(slot) - 1] : self[slot]
  }

  /// The entries known to be final, including those from before a state transfer.
  package var finalEntries: [LogEntry<S>] {
    let proven = entriesBeforeGap.lastIndex { $0.proof != nil } ?? -1
    return entriesBeforeGap.prefix(proven + 1) + entries.filter { $0.header.slot <= lastFinal }
  }

  func index(of slot: UInt64) -> Int? {
    slot > base && slot <= lastExecuted ? Int(slot - base) - 1 : nil
  }

  // MARK: Proofs

  /// Returns this replica's signed statement that it has stored a slot. Send it only when true.
  package mutating func signAnchor(for slot: UInt64, _ context: inout Context<S>) -> Anchor? {
    guard let index = index(of: slot) else { return nil }
    let body = AnchorBody(
      epoch: entries[index].header.epoch, slot: slot, execution: entries[index].execution,
      replica: replica)
    if let signature = entries[index].ownAnchorSignature {
      return Anchor(body: body, signature: signature)
    }
    let anchor = context.signed(body, .anchor)
    entries[index].ownAnchorSignature = anchor.signature
    return anchor
  }

  func signCheckpointVote(for slot: UInt64, _ context: inout Context<S>) -> CheckpointVote? {
    guard let entry = self[slot] else { return nil }
    return context.signed(
      CheckpointProof(entry.header, execution: entry.execution).voteBody(of: replica), .checkpoint)
  }

  /// The shortest proof that a slot is final; nil if the log has none.
  package func finalityProof(for slot: UInt64) -> FinalityProof? {
    guard slot <= lastFinal, let first = index(of: slot),
      let signed = (first...(index(of: lastFinal) ?? first)).first(where: {
        entries[$0].proof != nil
      })
    else { return nil }
    var proof = entries[signed].proof
    if signed > first { proof?.chain = entries[first + 1...signed].map { $0.header } }
    return proof
  }

  // MARK: Progress

  mutating func append(_ entry: LogEntry<S>) { entries.append(entry) }

  mutating func setWriteTicket(_ ticket: WriteTicket, for slot: UInt64) {
    if let index = index(of: slot) { entries[index].ticket = ticket }
  }

  mutating func setFinalityProof(_ proof: FinalityProof, for slot: UInt64) {
    if let index = index(of: slot) { entries[index].proof = proof }
  }

  mutating func markDurable(_ slot: UInt64) {
    if let index = index(of: slot) {
      entries[index].isDurable = true
    } else if slot <= entriesBeforeGap.count {
      entriesBeforeGap[Int(slot) - 1].isDurable = true
    }
  }

  /// Advances `lastDurable` by one slot if possible. Writes can complete in any order.
  mutating func advanceLastDurableSlot() -> Bool {
    guard let index = index(of: lastDurable + 1), entries[index].isDurable else { return false }
    lastDurable += 1
    return true
  }

  mutating func markFinal(through slot: UInt64) { lastFinal = max(lastFinal, slot) }

  // MARK: Snapshots

  /// Restarts the log at a checkpoint. With `keepsHistory`, the old entries are kept separately.
  mutating func skip(to checkpoint: CheckpointProof, keepsHistory: Bool) {
    if keepsHistory, base == 0 { entriesBeforeGap = entries }
    entries = []
    base = checkpoint.slot
    baseExecution = checkpoint.execution
  }

  mutating func markSnapshotDurable(at slot: UInt64) {
    lastDurable = slot
    markFinal(through: slot)
  }

  /// Inserts verified entries that a state transfer skipped. The last must be for slot `base`.
  mutating func prepend(_ backfilled: [LogEntry<S>]) {
    entries = backfilled + entries
    base -= UInt64(backfilled.count)
    if base == entriesBeforeGap.count {
      entries = entriesBeforeGap + entries
      entriesBeforeGap = []
      base = 0
    }
    baseExecution = entries[0].header.previous
  }

  mutating func compact(through slot: UInt64) {
    guard let index = index(of: slot) else { return }
    base = slot
    baseExecution = entries[index].execution
    entries.removeSubrange(...index)
  }
}
