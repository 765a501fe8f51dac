import Cryptography
import Determinism
import Machine

/// A request that a client has sent and that has no final outcome yet.
@Canonical
struct OpenRequest: Canonical {
  /// One replica's word for an outcome.
  @Canonical
  struct Word: Hashable, Canonical {
    let replica: UInt16
    let slot: UInt64
    let execution: Digest
    let outcome: OutcomeDigest
  }

  /// The request's number in the run.
  let number: UInt64
  let hash: Digest
  let signed: SignedCommand
  /// How often it was sent again.
  var attempt: UInt8 = 0
  /// Whether the client took an outcome for committed.
  var isShown = false
  /// The last word of every replica.
  var words: [Word] = []
}

/// A lane of a client.
@Canonical
struct ClientLane: Canonical {
  /// The number of the last command.
  var sequence: UInt64 = 0
  /// The requests in flight.
  var open: [OpenRequest] = []

  init() {}
}

/// How far a subscriber is in a session.
@Canonical
struct DeliveryCursor: Canonical {
  /// The number of the last event taken.
  var sequence: UInt64 = 0
  /// Events that came before their turn, by number.
  var early = OrderedMap<UInt64, Digest>()

  init() {}
}
