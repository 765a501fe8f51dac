import Cryptography
import Determinism
public import Machine

extension LedgerNode {
  /// What a replica can say in the first two views of the slots that requests can have if each waits for the one before:
  /// proposals of every batch of those that it has heard, of a single one also at another time or together with what was
  /// judged before, votes for all of them, what comes of them, that it leaves the first view and is prepared for nothing, that a
  /// client's command was refused, and that its request was not taken.
  ///
  /// What takes others' signatures besides those of clients is not among it: true certificates, and a NEWVIEW, for which
  /// ``overhear(_:hearing:_:)`` is there.
  public func constructions(
    hearing heard: [LedgerMessage], _ context: inout Context<Ledger>
  ) -> [LedgerMessage] {
    guard case .replica(let replica) = self, let requests = Self.requests(heard) else { return [] }
    return replica.constructions(of: requests, &context)
  }

  /// What a replica can say of the same slots though somebody else would have to vouch for it: proposals that are not its
  /// to make, or come with another batch, or hold what no client has signed; votes, VIEWCHANGEs and words to clients in
  /// others' names; and certificates without signatures.
  public func fabrications(
    hearing heard: [LedgerMessage], _ context: inout Context<Ledger>
  ) -> [LedgerMessage] {
    guard case .replica(let replica) = self, let requests = Self.requests(heard) else { return [] }
    return replica.fabrications(of: requests, &context)
  }

  /// The requests among some messages; nil if they are too many.
  static func requests(_ heard: [LedgerMessage]) -> [SignedCommand]? {
    var requests: [SignedCommand] = []
    for case .request(let signed) in heard where !requests.contains(signed) {
      requests.append(signed)
    }
    let first = requests.count { $0.command.sequence == 1 }
    return first <= 2 && requests.count <= 16 ? requests : nil
  }

  /// The requests of a client that has one after the other, but for the first.
  public func foreseen(_ context: inout Context<Ledger>) -> [LedgerMessage] {
    if case .client(let client) = self { client.laterRequests(&context) } else { [] }
  }
}

extension Replica {
  fileprivate func constructions(
    of requests: [SignedCommand], _ context: inout Context<Ledger>
  ) -> [LedgerMessage] {
    var messages: [LedgerMessage] = []
    let batches = batches(of: requests, &context)
    for batch in batches {
      let digest = context.hash(batch, .batch)
      for view in UInt32(0)...1 {
        let body = Proposal.Body(epoch: state.epoch, view: view, slot: batch.slot, batch: digest)
        if primary(of: view) == index {
          let signature = context.sign(body, .prePrepare)
          messages.append(.prePrepare(Proposal(body: body, signature: signature, batch: batch)))
        } else {
          messages.append(.prepare(ballot(for: body, .prepare, &context)))
        }
        messages.append(.commit(ballot(for: body, .commit, &context)))
      }
    }
    let change = ViewChangeBody(
      epoch: state.epoch, newView: 1, checkpoint: nil, prepared: [], replica: index)
    let signature = context.sign(change, .viewChange)
    messages.append(.viewChange(ViewChange(body: change, signature: signature)))
    for var ledger in ledgers(of: batches, &context) { messages += ledger.vouch(&context) }
    for request in requests {
      messages.append(.outcome(receipt(refusing: request.command, &context)))
      let hash = context.hash(request.command, .command)
      messages.append(.refusal(refusal(of: hash, .busy, &context)))
    }
    return messages
  }

  /// Every batch that can be proposed of some requests, slot by slot.
  func batches(
    of requests: [SignedCommand], _ context: inout Context<Ledger>
  ) -> [Batch] {
    let last = requests.map(\.command.sequence).max() ?? 0
    var (batches, old): ([Batch], [SignedCommand]) = ([], [])
    for slot in 0..<last {
      let due = requests.filter { $0.command.sequence == slot + 1 }
      batches += everyBatch(ofSlot: slot + 1, due, replaying: old, &context)
      old = due
    }
    return batches
  }

  /// The word that a command was refused in a slot by itself, which the replica has made up.
  func receipt(refusing command: Command, _ context: inout Context<Ledger>) -> OutcomeReport {
    let (digest, slot) = (context.hash(command, .command), command.sequence)
    let receipt = Receipt(
      epoch: state.epoch, slot: slot, index: 0, command: digest, client: command.client,
      lane: command.lane, clientSequence: command.sequence, session: command.session,
      attemptedSequence: nil, reason: .forbidden, violated: 6, time: 0)
    let header = ExecutionHeader(
      epoch: state.epoch, slot: slot, previous: digest, batch: digest, outcomes: digest,
      state: digest)
    return ByzantineReplica(self, [NodeID(Int(index))]).report(.receipt(receipt), header, &context)
  }

  /// Every batch of some requests; beside a single one, that with what was judged before, or at another time.
  private func everyBatch(
    ofSlot slot: UInt64, _ requests: [SignedCommand], replaying old: [SignedCommand],
    _ context: inout Context<Ledger>
  ) -> [Batch] {
    func batch(_ commands: [SignedCommand], later: UInt64 = 0) -> Batch {
      let hashed = commands.map { (hash: context.hash($0.command, .command), signed: $0) }
        .sorted { $0.hash < $1.hash }
      return Batch(
        slot: slot, time: context.now.microseconds + later, epoch: state.epoch,
        commands: hashed.map(\.signed))
    }
    if requests.count == 1 {
      return [batch(requests), old.isEmpty ? batch(requests, later: 1) : batch(old + requests)]
    }
    return (1..<max(1, 1 << requests.count)).map { chosen in
      batch(requests.indices.filter { chosen >> $0 & 1 == 1 }.map { requests[$0] })
    }
  }
}
