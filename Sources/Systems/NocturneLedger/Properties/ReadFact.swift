import NocturneKit

/// The facts about teleports, subscribers and reads. `summaries` describes each.
@Canonical @Labelled @Facts
package enum ReadFact: Facts {
  case owners(object: Item, count: Int)
  case moved(object: Item, before: UInt64, after: UInt64, events: Int, node: Name, target: Name)
  case teleported(object: Item, version: UInt64, epoch: UInt32, slot: UInt64, index: UInt32)
  case subscribed(client: UInt16, session: Name)
  case finalEvent(client: UInt16, session: Name, sequence: UInt64)
  case held(slot: UInt64, item: Item, value: UInt64)
  case contents(slot: UInt64, items: UInt64, events: UInt64)
  case projected(replica: UInt16, slot: UInt64, items: UInt64, events: UInt64)
  case asked(read: UInt64)
  case answered(read: UInt64)
  case read(
    replica: UInt16, trust: TrustLevel, item: Item, value: UInt64, slot: UInt64, token: UInt64)
  case givenUp(read: UInt64)
  case stopped(client: UInt16)

  package static let pulsed = ["owners", "moved", "projected", "read"]
}

extension ReadFact: FeatureFact {
  static let firstProposition = OperatorFact.firstProposition + OperatorFact.labels.count

  static let summaries = [
    "A slot has touched an object, and now this many virtual nodes of its domain hold it.",
    "A slot has touched an object. The fields compare its state with its teleport events.",
    "A slot has an event for a teleport that names this version of an object.",
    "A client wants all events of a session. It may send its first SUBSCRIBE later.",
    "A replica holds the proof that an event for a subscriber is final; only with `handover`.",
    "After a slot, an item of the replicated state has the value with this fingerprint.",
    "After a slot, the state has this fingerprint of all items, and this number of events.",
    "A view is durable, with its cursor at `slot`. `events` counts applied and unknown events.",
    "A client began a read.",
    "A client ended a read.",
    "A client accepts an answer: `trust` is 0 local, 1 quorum, 2 proof; `token` is its session token.",
    "A client has stopped for good with this read open.", "A client has stopped for good.",
  ]
}

extension Context<Ledger> {
  mutating func observe(_ fact: ReadFact) { observe(.reads(fact)) }
}

extension Name: FactValue {
  package static var factKind: ValueKind { .name }
  package var factValue: UInt64 { text.factValue }
  package var factDatum: FactDatum { .text(text) }
}

extension Item: FactValue {
  package static var factKind: ValueKind { .digest }
  package var factValue: UInt64 { fingerprint }
}

extension TrustLevel: FactValue {
  package var factValue: UInt64 { UInt64(rawValue) }
}

extension Canonical {
  /// A hash for facts. It costs no virtual time.
  var fingerprint: UInt64 { Fingerprint.hash64(canonicalBytes) }
}

extension ReadView {
  func fact(at replica: UInt16) -> ReadFact {
    var items = OrderedMap<Item, DomainValue>()
    for row in rows { items[row.key] = row.value.value }
    return .projected(
      replica: replica, slot: cursor, items: items.fingerprint, events: applied + unknown)
  }
}

// These facts are derived from the state, independently of the code under test.
extension LedgerState {
  /// Emits the content of the state, against which views and answers are checked.
  func emitContents(_ context: inout Context<Ledger>) {
    let items = items
    for item in items {
      context.observe(.held(slot: slot, item: item.key, value: item.value.fingerprint))
    }
    var events: UInt64 = 0
    for case .session(let session) in domains.flatMap(\.entries.values) {
      events += session.head.sequence
    }
    context.observe(.contents(slot: slot, items: items.fingerprint, events: events))
  }

  /// Emits the last slot's teleport events, and each object that has changed or has an event.
  func emitTeleports(
    since before: LedgerState, _ batch: Batch<Ledger>, _ outcomes: SlotOutcomes,
    _ context: inout Context<Ledger>
  ) {
    var orders: [MoveObjectPayload] = []
    for case (let signed, .event(let event)?) in zip(batch.commands, outcomes.bodies) {
      guard let order = signed.command.teleport else { continue }
      orders.append(order)
      context.observe(
        .teleported(
          object: order.item, version: order.expectedVersion, epoch: epoch, slot: slot,
          index: event.index))
    }
    for (old, new) in zip(before.domains, domains) {
      for case (let key, .placement(let was)) in zip(old.entries.keys, old.entries.values) {
        let object = Item(kind: .object, scope: old.name, name: key.scope)
        let now = new.placement(key.scope)
        let moves = orders.filter { $0.item == object }
        if now == was, moves.isEmpty { continue }
        context.observe(.owners(object: object, count: new.header.nodes.count { $0 == now?.node }))
        guard let now else { continue }
        context.observe(
          .moved(
            object: object, before: was.version, after: now.version, events: moves.count,
            node: now.node, target: moves.last?.to ?? was.node))
      }
    }
  }
}
