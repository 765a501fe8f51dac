import NocturneKit

/// A read that has no accepted answer yet.
@Canonical
struct PendingRead: Canonical {
  let session: Name
  let item: Item
  /// The client's session token when the read began.
  var token: UInt64
  /// The number of further reads of the item that follow this one.
  let remaining: UInt16
  var attempt: UInt8 = 0
  /// The latest answer of each replica to a `quorum` query.
  var answers = OrderedMap<UInt16, AnswerBody>()
}

// A client reads back what each of its commands has written. Its session token is the highest slot
// that it has seen final, and no answer may be older.
extension Client {
  /// Updates the client's knowledge after a final outcome, and starts the reads that follow it.
  mutating func learn(
    from outcome: Outcome, of request: PendingRequest, _ context: inout Context<Ledger>
  ) {
    let command = request.signed.command
    var item: Item?
    if let order = command.teleport {
      learnPlacement(from: outcome, of: order)
      item = order.item
    }
    guard workload.reads > 0 else { return }
    sessionToken = max(sessionToken, outcome.slot)
    if case .event = outcome, let operation = command.operations?.first {
      item = operation.item(in: command.session)
    }
    guard let item else { return }
    // The low byte of a read's ID counts the reads of one request.
    beginRead(request.number << 8, item, in: command.session, count: workload.reads, &context)
  }

  private mutating func beginRead(
    _ id: UInt64, _ item: Item, in session: Name, count: UInt16, _ context: inout Context<Ledger>
  ) {
    reads[id] = PendingRead(session: session, item: item, token: sessionToken, remaining: count - 1)
    context.observe(.asked(read: id))
    context.measure(.read(id, hasEnded: false))
    sendQuery(id, &context)
  }

  private func makeQuery(_ id: UInt64, _ read: PendingRead) -> QueryBody {
    var query = QueryBody(
      client: key, read: id, session: read.session, item: read.item, minSlot: read.token,
      level: workload.trust)
    if setup.mutant(.forgetsSessionToken) { query.minSlot = 0 }
    return query
  }

  /// The replica that gets `local` and `proof` queries. Clients begin with different ones.
  private var readContact: UInt16 { UInt16((Int(index) + Int(readTurn)) % setup.replicas) }

  func sendQuery(_ id: UInt64, _ context: inout Context<Ledger>) {
    guard let read = reads[id] else { return }
    let message = LedgerMessage.reads(.query(context.signed(makeQuery(id, read), .query)))
    // A retry goes to all replicas, so one correct replica is enough.
    let asksAll = workload.trust == .quorum || read.attempt > 0
    context.broadcast(message, to: asksAll ? setup.allReplicas : [NodeID(Int(readContact))])
    let backoff = setup.timing.clientBackoff
    context.setTimer(.query(read: id), after: backoff.delay(afterRetries: read.attempt))
  }

  mutating func retryRead(_ id: UInt64, _ context: inout Context<Ledger>) {
    guard let attempt = reads[id]?.attempt else { return }
    if attempt == 0 { readTurn = (readTurn + 1) % setup.genesis.replicas }
    reads[id]?.attempt = min(attempt + 1, RetryPolicy.maxDoublings)
    sendQuery(id, &context)
  }

  mutating func receive(
    answer signed: Signed<AnswerBody>, _ proof: StateProof?, _ context: inout Context<Ledger>
  ) {
    let answer = signed.body
    let query = signed.body.query
    let id = signed.body.query.read
    guard var read = reads[id], query == makeQuery(id, read), let key = key(of: answer.replica)
    else { return }
    var isSigned = context.verify(signed.signature, of: answer, .answer, by: key)
    if setup.mutant(.skipAnswerSignature) { isSigned = true }
    guard isSigned else { return }
    guard var slot = answer.slot else {
      // The answer is "not yet". Another replica may be ahead of this one.
      if read.attempt == 0, query.level != .quorum { retryRead(id, &context) }
      return
    }
    guard slot >= query.minSlot, slot >= answer.row?.version ?? 0 else { return }
    switch query.level {
    case .local: break
    case .quorum:
      read.answers[answer.replica] = answer
      reads[id] = read
      // A row is unchanged from its version to the answer's slot, so the lowest slot is safe.
      let slots = read.answers.values.filter { $0.row == answer.row }.compactMap(\.slot)
      var needed = thresholds.faults + 1
      if setup.mutant(.believeOneAnswer) { needed = 1 }
      guard slots.count >= needed else { return }
      slot = slots.reduce(slot, min)
    case .proof:
      guard let proof, proof.header.slot == slot, let value = answer.row?.value,
        verify(proof, of: read.item, value, &context)
      else { return }
    }
    accept(answer, at: slot, for: read, &context)
  }

  private func verify(
    _ proof: StateProof, of item: Item, _ value: DomainValue, _ context: inout Context<Ledger>
  ) -> Bool {
    var isIncluded = proof.includes(item, value, setup.genesis, &context)
    if setup.mutant(.skipStatePath) { isIncluded = true }
    guard isIncluded else { return false }
    if setup.mutant(.skipStateFinality) { return true }
    let execution = proof.header.digest(&context)
    return verifyFinalityProof(proof.header, execution, proof.finality, &context)
  }

  private mutating func accept(
    _ answer: AnswerBody, at slot: UInt64, for read: PendingRead, _ context: inout Context<Ledger>
  ) {
    let id = answer.query.read
    let value = answer.row?.value
    reads[id] = nil
    context.cancelTimer(.query(read: id))
    context.measure(.read(id, hasEnded: true))
    context.observe(.answered(read: id))
    context.observe(
      .read(
        replica: answer.replica, trust: workload.trust, item: read.item,
        value: value?.fingerprint ?? 0, slot: slot, token: read.token))
    if case .placement(let placement) = value {
      placements[read.item] = KnownPlacement(node: placement.node, version: placement.version)
    }
    guard read.remaining > 0 else { return }
    beginRead(id + 1, read.item, in: read.session, count: read.remaining, &context)
  }
}

extension Metric {
  fileprivate static func read(_ id: UInt64, hasEnded: Bool) -> Metric {
    .operation(Ledger.readStage, id: UInt32(truncatingIfNeeded: id), hasEnded: hasEnded)
  }
}
