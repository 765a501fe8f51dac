import NocturneKit

/// The messages of subscribers and readers.
@Canonical
@Labelled("SUBSCRIBE", "HISTORY", "QUERY", "ANSWER")
package enum ReadMessage: Labelled {
  /// A request for a session's live events, and for the next page of its history.
  indirect case subscribe(Signed<SubscribeBody>)
  /// Consecutive final events of one session, each with its proof.
  case history([OutcomeReport])
  indirect case query(Signed<QueryBody>)
  /// The proof comes only with the answer to a `proof` query.
  indirect case answer(Signed<AnswerBody>, StateProof?)

  /// The number of events in a full HISTORY.
  static let pageSize = 32
}

/// The signed part of a SUBSCRIBE.
@Canonical
package struct SubscribeBody: Hashable, Canonical {
  var client: PublicKey
  var session: Name
  /// The sequence number of the last event that the subscriber has delivered.
  var after: UInt64
}

/// The evidence that a client demands for an answer.
package enum TrustLevel: UInt8, CaseIterable, Canonical {
  /// The signature of one replica. A Byzantine replica can make the client accept a false value.
  case local
  /// Equal answers of f + 1 replicas.
  case quorum
  /// A Merkle path to the state digest of a final slot.
  case proof
}

/// The signed part of a QUERY.
@Canonical
package struct QueryBody: Hashable, Canonical {
  var client: PublicKey
  /// The ID of the read, unique within the run. An answer to an earlier read cannot match it.
  var read: UInt64
  /// The session whose access list applies: the item's own, or any in an object's domain.
  var session: Name
  var item: Item
  /// The answer must reflect all slots up to this one.
  var minSlot: UInt64
  var level: TrustLevel
}

/// The signed part of an ANSWER.
@Canonical
package struct AnswerBody: Hashable, Canonical {
  var query: QueryBody
  var replica: UInt16
  /// The last slot that the answer reflects; nil for "not yet".
  var slot: UInt64?
  /// Nil if the item does not exist.
  var row: ViewRow?
}

/// The evidence that an item is in the state after a final slot.
@Canonical
package struct StateProof: Canonical {
  /// The path from the item's entry to ``domainRoot``.
  var entryPath: MerklePath
  var domainRoot: Digest
  /// The path from ``domainRoot`` to the header's state digest.
  var domainPath: MerklePath
  var header: ExecutionHeader
  var finality: FinalityProof
}

/// The settings of subscribers and readers that all nodes share.
@Canonical
package struct ReadSettings: Hashable, Canonical {
  /// Whether subscribers join by SUBSCRIBE. Otherwise replicas know them from the start, and a lost
  /// DELIVER is not repeated.
  package var hasHandover = false
  /// The time from a subscriber's start to its first SUBSCRIBE.
  package var joinAfter = Ticks.zero
  /// The time between a subscriber's SUBSCRIBEs, T_poll.
  package var poll = Ticks.milliseconds(500)
  /// Whether replicas keep a view and answer queries.
  package var hasViews = false
  /// The longest time that a replica holds a query before it answers "not yet", T_q.
  package var queryWait = Ticks.milliseconds(200)
}

extension Tag {
  static let subscribe = Tag("sub")
  static let query = Tag("qry")
  static let answer = Tag("ans")
  /// The costs of a lookup in the cache and in the view.
  static let cacheLookup = Tag("cache")
  static let viewLookup = Tag("view")
}
