import NocturneKit

/// The part of a replica that keeps a view of the final slots, and a cache (`Protocol.md`, P12).
///
/// One transaction is open at a time. Queries see only the view that is durable.
@Canonical
struct Projector: Canonical {
  /// A later view that is being written.
  @Canonical
  struct Transaction: Canonical {
    let view: ReadView
    /// Nil while a failed write waits to be repeated.
    var ticket: WriteTicket?
    var failures: UInt8 = 0
  }

  private let setup: LedgerSetup
  private(set) var view: ReadView
  private var transaction: Transaction?
  /// The write of ``view``; nil before the first write since the start.
  private var durable: WriteTicket?
  /// The rows that queries have asked for. Each has the version that its row has in the view.
  private var cache = OrderedMap<Item, ViewRow>()

  init(setup: LedgerSetup, genesis: LedgerState) {
    self.setup = setup
    view = ReadView(genesis: genesis)
  }

  /// Resumes at the stored cursor. Ignores a stored view that does not match the log.
  mutating func restore(
    from records: [LedgerRecord], _ log: ExecutionLog<Ledger>, _ context: inout Context<Ledger>
  ) {
    var last: ReadView?
    for case .reads(.view(let stored)) in records { last = stored }
    guard let last, log[last.cursor]?.execution == last.execution else { return }
    view = last
    context.observe(view.fact(at: log.replica))
  }

  /// Begins a transaction with all final slots after the cursor.
  mutating func project(_ log: ExecutionLog<Ledger>, _ context: inout Context<Ledger>) {
    guard view.cursor < log.lastFinal, transaction == nil else { return }
    var next = view
    while next.cursor < log.lastFinal, let entry = log[next.cursor + 1] {
      next.fold(entry, setup, &context)
    }
    guard next.cursor > view.cursor else { return }
    transaction = Transaction(view: next)
    writeTransaction(&context)
  }

  mutating func writeTransaction(_ context: inout Context<Ledger>) {
    guard var record = transaction?.view, transaction?.ticket == nil else { return }
    if setup.mutant(.cursorAfterView) {
      record.cursor = view.cursor
      record.execution = view.execution
    }
    transaction?.ticket = context.write(.reads(.view(record)), to: .views)
  }

  /// Commits the open transaction if `ticket` is its write. Returns false for any other ticket.
  mutating func commit(
    _ ticket: WriteTicket, replica: UInt16, _ context: inout Context<Ledger>
  ) -> Bool {
    guard let next = transaction?.view, transaction?.ticket == ticket else { return false }
    if next.unknown > view.unknown {
      context.measure(.count("unknown events", by: UInt32(clamping: next.unknown - view.unknown)))
    }
    if let durable { context.deleteRecords(upTo: durable, in: .views) }
    view = next
    transaction = nil
    durable = ticket
    context.observe(view.fact(at: replica))
    if setup.mutant(.staleCache) { return true }
    cache.removeAll { next.rows[$0.key]?.version != $0.value.version }
    return true
  }

  mutating func scheduleRetry(of ticket: WriteTicket, _ context: inout Context<Ledger>) {
    guard let failures = transaction?.failures, transaction?.ticket == ticket else { return }
    if setup.mutant(.stopsOnStoreError) { return }
    transaction?.ticket = nil
    transaction?.failures = min(failures + 1, RetryPolicy.maxDoublings)
    let backoff = setup.timing.consensus.resendBackoff
    context.setTimer(.project, after: backoff.delay(afterRetries: failures))
  }

  /// An item's row, from the cache or else from the view.
  mutating func lookUp(_ item: Item, _ context: inout Context<Ledger>) -> ViewRow? {
    context.work(.cacheLookup)
    context.measure(.count(cache[item] == nil ? "cache misses" : "cache hits"))
    if let row = cache[item] { return row }
    context.work(.viewLookup)
    cache[item] = view.rows[item]
    return cache[item]
  }
}

/// The records in the store `views`.
@Canonical
@Labelled("READVIEW")
package enum ReadRecord: Labelled {
  case view(ReadView)
}
