public import Machine

/// What a client has to know again after a crash: which numbers it has used, what it has asked for that has
/// no final outcome yet, and how far it is in the sessions that it follows.
@Canonical
public struct ClientSnapshot: Canonical {
  /// A request without a final outcome.
  @Canonical
  struct Request: Canonical {
    let number: UInt64
    let signed: SignedCommand

    init(_ request: OpenRequest) {
      number = request.number
      signed = request.signed
    }
  }

  /// A lane: the number of its last command, and its open requests.
  @Canonical
  struct Lane: Canonical {
    let sequence: UInt64
    let open: [Request]

    init(_ lane: ClientLane) {
      sequence = lane.sequence
      open = lane.open.map(Request.init)
    }
  }

  let offered: UInt64
  let sent: UInt64
  let lanes: [Lane]
  /// The number of the last event taken, by session.
  let cursors: OrderedMap<Name, UInt64>
  /// The facts that were to be told when the snapshot would be durable, the oldest first. The client may go
  /// down between the two, so that they are told, perhaps again, when it starts.
  var untold: [LedgerFact] = []

  /// What a client knows now.
  init(of client: Client) {
    offered = client.offered
    sent = client.sent
    lanes = client.lanes.map(Lane.init)
    var cursors = OrderedMap<Name, UInt64>()
    for cursor in client.cursors { cursors[cursor.key] = cursor.value.sequence }
    self.cursors = cursors
  }
}
