import NocturneKit

/// The state that a client needs after a crash: its sequence numbers, pending requests and
/// reads, subscription cursors, and what it knows of the ledger.
@Canonical
package struct ClientSnapshot: Canonical {
  /// A request without a final outcome.
  @Canonical
  struct Request: Canonical {
    let number: UInt64
    let signed: SignedCommand

  }

  /// The last sequence number and the pending requests of one lane.
  @Canonical
  struct Lane: Canonical {
    let sequence: UInt64
    let open: [Request]

  }

  let offered: UInt64
  let sent: UInt64
  let lanes: [Lane]
  /// The last delivered event of each session.
  var cursors: OrderedMap<Name, DeliveryCursor>
  let placements: OrderedMap<Item, KnownPlacement>
  let sessionToken: UInt64
  /// The pending reads, without their retries and answers.
  var reads: OrderedMap<UInt64, PendingRead>
  let resumption: ResumeBody?
  /// The facts to emit once this snapshot is durable. A restarted client emits them again, in case
  /// it crashed first.
  var pendingFacts: [LedgerFact] = []

  init(of client: Client) {
    offered = client.load.offered
    sent = client.load.sent
    resumption = client.resumption
    lanes = client.lanes.map { lane in
      let open = lane.open.map { Request(number: $0.number, signed: $0.signed) }
      return Lane(sequence: lane.sequence, open: open)
    }
    cursors = OrderedMap()
    placements = client.placements
    for cursor in client.cursors where cursor.value.sequence > 0 {
      cursors[cursor.key] = DeliveryCursor(sequence: cursor.value.sequence, head: cursor.value.head)
    }
    sessionToken = client.sessionToken
    reads = client.reads
    for read in client.reads {
      reads[read.key]?.attempt = 0
      reads[read.key]?.answers = OrderedMap()
    }
  }
}
