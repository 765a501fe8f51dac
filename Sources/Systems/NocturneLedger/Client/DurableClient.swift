import NocturneKit

/// A client with a write-ahead log, so that it can recover from a crash.
///
/// When a step changes the client's durable state, this wrapper writes a snapshot. It holds back
/// the step's output until the write completes.
///
/// - Source: The output commit rule of Strom and Yemini, *Optimistic Recovery in Distributed
///   Systems* (TOCS 1985), §3.
@Canonical
package struct DurableClient: Canonical {
  /// The messages and facts that are held back until one log write completes.
  @Canonical
  struct OutputAwaitingWrite: Canonical {
    var ticket: WriteTicket
    var outputs: [Output] = []

  }

  /// An externally visible effect of the client.
  @Canonical
  enum Output: Canonical {
    case message(LedgerMessage, to: NodeSet)
    /// A submission or a delivery, which a crash must not undo.
    case fact(LedgerFact)

    /// Returns nil for an effect that need not wait for the log.
    init?(_ effect: Effect<Ledger>) {
      switch effect {
      case .send(let message, let receiver): self = .message(message, to: [receiver])
      case .broadcast(let message, let receivers): self = .message(message, to: receivers)
      case .observe(let fact, _):
        switch fact {
        case .submitted, .admitted, .delivered: self = .fact(fact)
        case .joined, .offered, .rejected, .ordered, .executed, .bound, .refused, .durable,
          .anchored, .finalised, .discarded, .shown, .shownFinal, .cluster, .kept, .snapshot,
          .summarised, .view, .height, .resolved, .declined, .voted, .operators, .reads,
          .prepared, .abandoned, .application, .panicked, .folded:
          return nil
        }
      case .setTimer, .cancelTimer, .write, .deleteRecords, .byzantine, .measure: return nil
      }
    }

    var fact: LedgerFact? { if case .fact(let fact) = self { fact } else { nil } }
  }

  private(set) var client: Client
  /// The last snapshot written, without its pending facts.
  private var lastSnapshot: ClientSnapshot
  /// The writes in progress, oldest first.
  private var outbox: [OutputAwaitingWrite] = []
  /// The ticket of the last durable snapshot.
  private var durable: WriteTicket?

  init(_ client: Client) {
    self.client = client
    lastSnapshot = ClientSnapshot(of: client)
  }

  mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    switch input {
    case .start(let durable):
      var last: ClientSnapshot?
      for case .local(.client(let snapshot)) in durable { last = snapshot }
      if client.setup.mutant(.forgetsRequests) { last = nil }
      if let last {
        for fact in last.pendingFacts { context.observe(fact.afterRestart, .latch) }
        lastSnapshot = last
        lastSnapshot.pendingFacts = []
      }
      stepAndPersist(&context) { client, context in
        if let last {
          client.resume(last, &context)
        } else {
          client.step(.start(durable: []), &context)
        }
      }
    case .received, .timerFired: stepAndPersist(&context) { $0.step(input, &$1) }
    case .stored(let ticket): sendBufferedOutput(upTo: ticket, &context)
    case .storeFailed(let ticket): retryWrite(ticket, &context)
    }
  }

  /// Runs one step of the client, logs its new state, and holds back its output.
  private mutating func stepAndPersist(
    _ context: inout Context<Ledger>, _ act: (inout Client, inout Context<Ledger>) -> Void
  ) {
    let mark = context.count
    act(&client, &context)
    let effects = context.removeEffects(since: mark)
    let snapshot = ClientSnapshot(of: client)
    if snapshot != lastSnapshot {
      lastSnapshot = snapshot
      outbox.append(
        OutputAwaitingWrite(
          ticket: writeSnapshot(including: effects.compactMap(Output.init), &context)))
    }
    for effect in effects {
      if !outbox.isEmpty, let output = Output(effect) {
        outbox[outbox.count - 1].outputs.append(output)
      } else {
        context.perform(effect)
      }
    }
  }

  /// Writes the snapshot, with all facts that are held back or are among `outputs`.
  private func writeSnapshot(including outputs: [Output], _ context: inout Context<Ledger>)
    -> WriteTicket
  {
    var snapshot = lastSnapshot
    snapshot.pendingFacts = (outbox.flatMap(\.outputs) + outputs).compactMap(\.fact)
    return context.write(.local(.client(snapshot)), to: .wal)
  }

  /// Releases the output that waited for the writes up to `ticket`, and deletes older snapshots.
  private mutating func sendBufferedOutput(
    upTo ticket: WriteTicket, _ context: inout Context<Ledger>
  ) {
    while let first = outbox.first, first.ticket <= ticket {
      outbox.removeFirst()
      for output in first.outputs {
        switch output {
        case .message(let message, let receivers): context.broadcast(message, to: receivers)
        case .fact(let fact): context.observe(fact, .latch)
        }
      }
    }
    if let durable { context.deleteRecords(upTo: durable, in: .wal) }
    durable = ticket
  }

  /// Handles a failed write: its output waits for the next write.
  private mutating func retryWrite(_ ticket: WriteTicket, _ context: inout Context<Ledger>) {
    guard let index = outbox.firstIndex(where: { $0.ticket == ticket }) else { return }
    var failed = outbox.remove(at: index)
    if index < outbox.count {
      // The next snapshot supersedes the failed one.
      outbox[index].outputs = failed.outputs + outbox[index].outputs
      return
    }
    failed.ticket = writeSnapshot(including: failed.outputs, &context)
    outbox.append(failed)
  }
}
