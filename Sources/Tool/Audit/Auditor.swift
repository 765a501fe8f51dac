import NocturneKit

/// Checks the records of a ledger in order. It collects the signatures for its caller to verify.
struct Auditor {
  let genesis: GenesisFile
  let hasher: ChainHasher
  var state: AuditedState
  var counts = AuditReport.Counts()
  /// The events and receipts so far; nil if nobody has asked for them.
  var listed: [ListedOutcome]?
  /// The slot that a failure would name.
  private(set) var slot: UInt64 = 0
  /// The execution digest and the state digest of the last slot.
  var latest: (execution: Digest, state: Digest)
  /// The execution digests of slot 0 and of the checkpoint slots. A RESUME names one of them.
  var bases: [Digest]
  /// The RESUME that started the current epoch; nil in epoch 0.
  private(set) var order: ResumeOrder?
  private var reader: RecordReader
  private var signatures = SignatureBatch()
  /// The last slots that have a quorum's ANCHORs, and a quorum's CHECKPOINTs.
  private var proven: (anchors: UInt64, checkpoint: UInt64) = (0, 0)
  private var lastSummary: Rejections?

  init(genesis bytes: [UInt8], trusted: [UInt8]?, _ reader: RecordReader) throws(AuditStop) {
    guard trusted ?? bytes == bytes else {
      throw .failed(.a2, "The ledger's genesis differs from the trusted one.")
    }
    do { genesis = try GenesisFile(canonicalBytes: bytes) } catch {
      throw .failed(.a1, "The genesis is malformed: \(error).")
    }
    if let defect = genesis.defect { throw .failed(.a2, "The genesis \(defect).") }
    let chain = Hashing.sha256(bytes)
    hasher = ChainHasher(chain: chain)
    state = AuditedState(genesis, hasher)
    latest = (hasher.hash(Tag("exec0")) { $0.encode(chain) }, .zero)
    bases = [latest.execution]
    self.reader = reader
  }

  var epoch: UInt32 { order?.epoch ?? 0 }
  /// Whether the next slot is the resume slot of the current epoch.
  var isResuming: Bool { order?.cut == counts.slots }

  mutating func takeSignatures() -> SignatureBatch {
    defer { signatures = SignatureBatch() }
    return signatures
  }

  /// Checks records until the signatures fill a batch, or the ledger ends.
  ///
  /// - Returns: The last state digest at the end of the ledger; nil before.
  mutating func checkRecords() throws(AuditStop) -> Digest? {
    while !signatures.isFull {
      slot = counts.slots + 1
      guard let record = try reader.next() else {
        throw .failed(.a10, "The ledger is truncated: it does not end with a seal.")
      }
      let isStart = if case .start = record { true } else { false }
      guard isStart == (reader.recordCount == 1) else {
        throw .failed(.a1, "Segment \(reader.segment) does not begin with its only start record.")
      }
      if case .slot = record {
      } else if !isStart, !state.application.results.isEmpty {
        throw .failed(.a15, "The application's results have no slot.")
      }
      switch record {
      case .results(let results): state.application.results = results[...]
      case .start(let version, let chain, let segment): try checkStart(version, chain, segment)
      case .slot(let stored): try check(stored)
      case .anchors(let slot, let votes): try checkProof(.a10, of: slot, votes)
      case .checkpoint(let slot, let votes): try checkProof(.a11, of: slot, votes)
      case .resume(let order, let governors): try check(order, governors)
      case .rejections(let summary, let signature): try check(summary, signature)
      case .seal(let seal, let signature):
        try check(seal, signature)
        return latest.state
      }
    }
    return nil
  }

  // MARK: Signatures

  /// Queues a signature for verification. The signed bytes are the hasher's current input.
  mutating func require(
    _ signature: Signature, by key: PublicKey, _ origin: SignatureBatch.Origin
  ) {
    signatures.append(signature, of: &hasher.input, by: key, origin, countsBefore: counts)
    counts.signatures += 1
  }

  private mutating func require(
    _ signature: Signature, byMember replica: UInt16, _ check: AuditCheck, _ subject: StaticString
  ) throws(AuditStop) {
    guard replica < genesis.replicas, order?.removed.contains(replica) != true else {
      throw .failed(check, "The \(subject) is from replica \(replica), which is not a member.")
    }
    require(
      signature, by: genesis.replicaKeys[Int(replica)],
      .init(check: check, slot: slot, signer: replica, subject: subject))
  }

  /// Requires the votes of a quorum of the epoch's members. Each signs `body` and its own index.
  mutating func requireQuorum(
    _ votes: SortedList<Endorsement>, _ check: AuditCheck, _ subject: StaticString, _ tag: Tag,
    body: (inout CanonicalWriter) -> Void
  ) throws(AuditStop) {
    let members = Int(genesis.replicas) - (order?.removed.items.count ?? 0)
    let faults = order == nil ? Int(genesis.faults) : min(Int(genesis.faults), (members - 1) / 3)
    let quorum = (members + faults) / 2 + 1
    guard votes.items.count >= quorum else {
      throw .failed(check, "A quorum is \(quorum) \(subject)s, but \(votes.items.count) are given.")
    }
    for vote in votes.items {
      hasher.prepare(tag, body)
      hasher.input.put(vote.signer)
      try require(vote.signature, byMember: vote.signer, check, subject)
    }
  }

  // MARK: Records other than slots

  private func checkStart(_ version: UInt32, _ chain: Digest, _ segment: UInt32) throws(AuditStop) {
    let name = "Segment \(reader.segment)"
    guard version == 1 else { throw .failed(.a1, "\(name) has the unknown version \(version).") }
    guard chain == hasher.domain.chain else {
      throw .failed(.a2, "\(name) belongs to another genesis.")
    }
    guard segment == reader.segment else {
      throw .failed(.a3, "\(name) has the number \(segment).")
    }
  }

  /// Checks a quorum's ANCHORs (A10) or CHECKPOINTs (A11) against the auditor's own digests.
  private mutating func checkProof(
    _ check: AuditCheck, of proved: UInt64, _ votes: SortedList<Endorsement>
  ) throws(AuditStop) {
    slot = counts.slots
    let isCheckpoint = check == .a11
    guard proved == slot, proved > (isCheckpoint ? proven.checkpoint : proven.anchors), !isResuming
    else { throw .failed(check, "The votes for slot \(proved) are repeated or out of place.") }
    guard !isCheckpoint || slot % UInt64(genesis.checkpointInterval) == 0 else {
      throw .failed(check, "No checkpoint is due at this slot.")
    }
    let epoch = epoch
    let (execution, state) = latest
    if isCheckpoint {
      proven.checkpoint = slot
      try requireQuorum(votes, check, "CHECKPOINT", Tag("ck")) {
        $0.encode(all: epoch, proved, execution, state)
      }
    } else {
      proven.anchors = slot
      try requireQuorum(votes, check, "ANCHOR", Tag("a")) {
        $0.encode(all: epoch, proved, execution)
      }
    }
  }

  private mutating func check(_ next: ResumeOrder, _ governors: SortedList<Endorsement>)
    throws(AuditStop)
  {
    func expect(_ condition: Bool, _ defect: String) throws(AuditStop) {
      if !condition { throw .failed(.a12, "The RESUME \(defect).") }
    }
    try expect(next.epoch > epoch && !isResuming, "does not start a later epoch")
    try expect(
      next.cut == counts.slots && next.cutExecution == latest.execution,
      "does not continue from the slot before it")
    let (base, offset) = next.baseSlot.quotientAndRemainder(
      dividingBy: UInt64(genesis.checkpointInterval))
    try expect(
      offset == 0 && base < bases.count && bases[Int(base)] == next.baseExecution,
      "has a base that is neither the genesis nor a checkpoint of this ledger")
    let removed = next.removed.items
    try expect(
      removed.count < genesis.replicas && removed.allSatisfy { $0 < genesis.replicas },
      "removes all replicas, or an unknown one")
    try expect(
      order?.removed.items.allSatisfy(next.removed.contains) ?? true, "readmits a removed replica")
    try expect(governors.items.count >= genesis.governorQuorum, "is signed by too few governors")
    for vote in governors.items {
      try expect(vote.signer < genesis.governorKeys.count, "is signed by an unknown governor")
      hasher.prepare(Tag("rg")) { $0.encode(next) }
      require(
        vote.signature, by: genesis.governorKeys[Int(vote.signer)],
        .init(check: .a12, slot: slot, signer: vote.signer, subject: "RESUME"))
    }
    order = next
  }

  private mutating func check(_ summary: Rejections, _ signature: Signature) throws(AuditStop) {
    slot = counts.slots
    if let last = lastSummary, last.replica != summary.replica || last.interval >= summary.interval
    {
      throw .failed(.a14, "The rejection summaries are from several replicas, or out of order.")
    }
    lastSummary = summary
    hasher.prepare(Tag("rs")) { $0.encode(summary) }
    try require(signature, byMember: summary.replica, .a14, "rejection summary")
  }

  private mutating func check(_ seal: Seal, _ signature: Signature) throws(AuditStop) {
    slot = counts.slots
    guard !isResuming else { throw .failed(.a12, "The RESUME has no resume slot.") }
    guard seal.slot == slot else {
      throw .failed(.a10, "The seal says that the ledger ends with slot \(seal.slot).")
    }
    guard slot > 0, max(proven.anchors, proven.checkpoint) == slot else {
      throw .failed(.a10, "The last slot has no finality proof.")
    }
    guard seal.records == reader.earlierRecords else {
      throw .failed(.a10, "The records differ from those that the seal covers.")
    }
    hasher.prepare(Tag("seal")) { $0.encode(seal) }
    try require(signature, byMember: seal.replica, .a10, "seal")
    guard try reader.next() == nil else { throw .failed(.a10, "A record follows the seal.") }
  }
}
