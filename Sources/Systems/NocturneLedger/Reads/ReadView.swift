import NocturneKit

/// An item's value in a view.
@Canonical
struct ViewRow: Hashable, Canonical {
  var value: DomainValue
  /// The last slot that changed the item; 0 if none has, or if a proof vouches for the value.
  var version: UInt64
}

/// The fold of the log up to a cursor. It is one record, so that the rows and the cursor become
/// durable together.
@Canonical
package struct ReadView: Canonical {
  /// The last slot that was folded.
  var cursor: UInt64 = 0
  /// The execution digest of that slot. It binds the view to one history.
  var execution = Digest.zero
  var rows = OrderedMap<Item, ViewRow>()
  /// The number of events that the view has applied.
  var applied: UInt64 = 0
  /// The number of events of a kind that the view does not know.
  var unknown: UInt64 = 0

  init(genesis: LedgerState) {
    for item in genesis.items { rows[item.key] = ViewRow(value: item.value, version: 0) }
  }

  /// Folds the events of the slot after the cursor.
  mutating func fold(
    _ entry: LogEntry<Ledger>, _ setup: LedgerSetup, _ context: inout Context<Ledger>
  ) {
    cursor = entry.header.slot
    execution = entry.execution
    for (signed, outcome) in zip(entry.record.batch.commands, entry.record.outcomes)
    where outcome.kind == .event {
      if let operations = signed.command.operations {
        for operation in operations { apply(operation, in: signed.command.session) }
        applied += 1
      } else if let order = signed.command.teleport {
        move(order, by: signed.digest(&context))
        applied += 1
      } else {
        if setup.mutant(.dropsUnknownEvents) { continue }
        unknown += 1
      }
    }
  }

  private mutating func apply(_ operation: StateOperation, in session: Name) {
    let item = operation.item(in: session)
    switch operation {
    case .put(_, let bytes): rows[item] = ViewRow(value: .value(bytes), version: cursor)
    case .delete: rows[item] = nil
    case .add(_, var sum):
      if case .counter(let before) = rows[item]?.value { sum &+= before }
      rows[item] = ViewRow(value: .counter(sum), version: cursor)
    }
  }

  private mutating func move(_ order: MoveObjectPayload, by command: Digest) {
    guard case .placement(let before) = rows[order.item]?.value else { return }
    let after = ObjectPlacement(node: order.to, version: before.version + 1, lastCommand: command)
    rows[order.item] = ViewRow(value: .placement(after), version: cursor)
  }
}
