public import NocturneKit

/// The state that a client needs after a crash: its sequence numbers, pending requests and
/// subscription cursors.
@Canonical
public struct ClientSnapshot: Canonical {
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
  /// The sequence number of the last delivered event, by session.
  let cursors: OrderedMap<Name, UInt64>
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
    var cursors = OrderedMap<Name, UInt64>()
    for cursor in client.cursors { cursors[cursor.key] = cursor.value.sequence }
    self.cursors = cursors
  }
}
