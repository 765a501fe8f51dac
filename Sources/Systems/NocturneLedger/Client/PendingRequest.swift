import NocturneKit

/// A request that a client has sent, and that has no final outcome yet.
@Canonical
struct PendingRequest: Canonical {
  /// The part of a replica's reply that f + 1 replicas must agree on.
  @Canonical
  struct Reply: Hashable, Canonical {
    let slot: UInt64
    let execution: Digest
    let outcome: OutcomeDigest
  }

  /// The request's ID, unique within the run.
  let number: UInt64
  let hash: Digest
  let signed: SignedCommand
  /// The number of retries so far.
  var attempt: UInt8 = 0
  /// Whether the client has accepted an outcome as committed.
  var isCommitted = false
  var tally = ReplyTally<Reply>()
  var congestion: CongestionControl.Entry?
}

/// One of a client's independent command streams.
@Canonical
struct ClientLane: Canonical {
  /// The sequence number of the last command sent.
  var sequence: UInt64 = 0
  /// The requests in flight.
  var open: [PendingRequest] = []
}
