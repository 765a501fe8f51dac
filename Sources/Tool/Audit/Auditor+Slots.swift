import NocturneKit

extension Auditor {
  mutating func check(_ stored: StoredSlot) throws(AuditStop) {
    let batch = stored.batch
    let header = stored.header
    guard stored.outcomes.count == batch.commands.count, batch.commands.count <= 4_096 else {
      throw .failed(.a1, "The slot has too many commands, or not one outcome for each.")
    }
    if let index = batch.commands.firstIndex(where: { $0.request.payload.count > 1 << 16 }) {
      throw .failed(.a1, "The command's payload exceeds 64 KiB.", index: index)
    }
    guard batch.slot == slot else {
      throw .failed(.a3, "Expected slot \(slot), found slot \(batch.slot).")
    }
    guard hasher.hash(Tag("batch"), { $0.encode(batch) }) == header.batch else {
      throw .failed(.a4, "The batch does not have the digest that the slot's header states.")
    }
    try checkCertificate(of: stored)
    let hashes = try checkCommands(of: batch)
    let outcomes = try execute(stored, hashes: hashes)
    let root = hasher.merkleRoot(
      of: outcomes.map { hasher.hash(prefix: $0.kind.rawValue, $0.hash) })
    let digest = state.finishSlot()
    let defect: String? =
      if header.epoch != epoch || header.slot != slot {
        "epoch or slot"
      } else if header.previous != latest.execution {
        "previous execution digest"
      } else if header.outcomes != root {
        "Merkle root of the outcomes"
      } else {
        header.state == digest ? nil : "state digest"
      }
    if let defect { throw .failed(.a9, "The slot's header has a wrong \(defect).") }
    latest = (hasher.hash(Tag("exec")) { $0.encode(header) }, digest)
    if slot % UInt64(genesis.checkpointInterval) == 0 { bases.append(latest.execution) }
    counts.slots = slot
    counts.epoch = epoch
    counts.events += UInt64(outcomes.count { $0.kind == .event })
    counts.receipts += UInt64(outcomes.count { $0.kind == .receipt })
  }

  /// Checks that a quorum has committed the batch, or that a RESUME names it.
  private mutating func checkCertificate(of stored: StoredSlot) throws(AuditStop) {
    let batch = stored.batch
    let digest = stored.header.batch
    guard batch.epoch == epoch else {
      throw .failed(.a12, "The batch is of epoch \(batch.epoch), but the ledger is in \(epoch).")
    }
    if isResuming {
      guard digest == order?.batch, batch.time == 0, stored.view == 0, stored.commits.items.isEmpty
      else { throw .failed(.a12, "The slot is not the resume slot that the RESUME names.") }
      return
    }
    guard batch.commands.count <= genesis.batchLimit, !batch.commands.isEmpty || batch.time == 0
    else { throw .failed(.a4, "The batch exceeds the limit, or is a null batch with a time.") }
    try requireQuorum(stored.commits, .a5, "COMMIT", Tag("c")) {
      $0.encode(all: batch.epoch, stored.view, batch.slot, digest)
    }
  }

  /// Checks the order and the signatures of the commands, and returns their hashes.
  private mutating func checkCommands(of batch: StoredSlot.Batch) throws(AuditStop) -> [Digest] {
    var hashes: [Digest] = []
    for (index, command) in batch.commands.enumerated() {
      let hash = hasher.hash(Tag("cmd")) { $0.encode(command.request) }
      if let last = hashes.last, last >= hash {
        throw .failed(.a4, "The commands are not in the order of their hashes.", index: index)
      }
      hashes.append(hash)
      require(
        command.signature, by: command.request.client,
        .init(check: .a6, slot: slot, index: index, subject: "command"))
    }
    return hashes
  }

  /// Executes the commands, and compares each outcome with the stored one.
  private mutating func execute(_ stored: StoredSlot, hashes: [Digest]) throws(AuditStop)
    -> [OutcomeHash]
  {
    let commands = stored.batch.commands
    var order = Array(commands.indices)
    if isResuming {
      order.sort { left, right in
        let first = commands[left].request
        let second = commands[right].request
        return (first.lane, first.sequence, left) < (second.lane, second.sequence, right)
      }
    }
    state.begin(stored.batch)
    var outcomes = [OutcomeHash](repeating: .skipped, count: commands.count)
    for index in order {
      let request = commands[index].request
      let claimed = stored.outcomes[index]
      let (body, hash) = state.execute(
        request, hash: hashes[index], index: index, isSuperseded: isResuming)
      outcomes[index] = hash
      if let defect = state.application.defect { throw .failed(.a15, defect, index: index) }
      if listed != nil, let outcome = ListedOutcome(body, hash: hash.hash, of: request, genesis) {
        listed?.append(outcome)
      }
      if hash == claimed { continue }
      switch (body, claimed.kind) {
      case (.event(let event), .event):
        let place = "number \(event.sequence) of its session at \(event.time) us"
        throw .failed(.a8, "The event's hash is not that of \(place).", index: index)
      case (.receipt(let receipt), .receipt):
        let reason = "\(receipt.refusal.reason) by rule \(receipt.refusal.rule)"
        throw .failed(.a14, "The receipt's hash is not that of \(reason).", index: index)
      case (.skipped, let kind)
      where kind != .none && state.isRepeated(request, hash: hashes[index]):
        throw .failed(.a13, "The command, or its number, has an outcome already.", index: index)
      default:
        let text =
          "The stored outcome (\(claimed.kind)) differs from the executed one (\(hash.kind))."
        throw .failed(.a7, text, index: index)
      }
    }
    guard state.application.results.isEmpty else {
      throw .failed(.a15, "The application has more results than the slot has events.")
    }
    return outcomes
  }
}
