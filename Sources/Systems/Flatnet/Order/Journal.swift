import NocturneKit
import NocturnePBFT

/// One write to a node's log. It omits other nodes' tentative intents, which can be pulled.
@Canonical
struct JournalRecord: Canonical {
  /// The node's own intents. After a restart it must not sign their numbers again.
  var issued: [Intent] = []
  var cuts: [Cut] = []
  /// The intents whose effects fire once this record is durable.
  var fired: [Intent] = []

  var isEmpty: Bool { issued.isEmpty && cuts.isEmpty && fired.isEmpty }
}

/// Group commit: one write is in flight at a time, so the log has no gaps when a write fails.
@Canonical
struct Journal: Canonical {
  static var store: StoreID { StoreID(UInt8(PBFTConfiguration.stores.count)) }

  var waiting = JournalRecord()
  /// Whether writing pauses until the next summary.
  var hasFailed = false
  private var writing = JournalRecord()
  private var ticket: WriteTicket?

  var unstoredCutCount: Int { waiting.cuts.count + writing.cuts.count }

  mutating func flush(_ context: inout Context<Flatnet>) {
    guard ticket == nil, !hasFailed, !waiting.isEmpty else { return }
    swap(&writing, &waiting)
    ticket = context.write(.peer(.journal(writing)), to: Self.store)
  }

  /// Returns the record of a write that has ended; nil if the write is not the journal's.
  mutating func finish(_ ended: WriteTicket) -> JournalRecord? {
    guard ended == ticket else { return nil }
    defer {
      writing = JournalRecord()
      ticket = nil
    }
    return writing
  }

  mutating func markFailed(_ failed: WriteTicket) {
    guard let record = finish(failed) else { return }
    waiting = JournalRecord(
      issued: record.issued + waiting.issued, cuts: record.cuts + waiting.cuts,
      fired: record.fired + waiting.fired)
    hasFailed = true
  }
}

extension Peer {
  mutating func journalWriteCompleted(_ ticket: WriteTicket, _ context: inout Context<S>) {
    guard let record = journal.finish(ticket) else { return }
    for intent in record.issued {
      context.measure(.count("intents"))
      publish(intent, &context)
    }
    for intent in record.fired { fire(intent, &context) }
  }

  /// Rebuilds the stable state from the log, and sends the node's own tentative intents again.
  mutating func recover(from durable: [S.Record], _ context: inout Context<S>) {
    var records: [JournalRecord] = []
    for case .peer(.journal(let record)) in durable { records.append(record) }
    for intent in records.flatMap(\.fired) { fired[intent.id(&context)] = true }
    if mutant(.forgetsFired) { fired = OrderedMap() }
    for cut in records.flatMap(\.cuts) where cut.batch.slot == cuts.count + 1 {
      apply(cut, &context)
    }
    for intent in records.flatMap(\.issued) where ownTip.isContinued(by: intent.body) {
      ownTip = ChainTip(intent.body, id: intent.id(&context))
      publish(intent, &context)
    }
  }
}
