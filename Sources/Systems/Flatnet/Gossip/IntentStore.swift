import NocturneKit

/// A stored intent.
@Canonical
struct StoredIntent: Canonical {
  let intent: Intent
  let id: Digest
  /// The time by which the node sorts it. It is the signed time, except under ``Flaw/zeroTime``.
  let time: Ticks

  var tip: ChainTip { ChainTip(intent.body, id: id) }
}

/// A node's knowledge of one origin.
@Canonical
struct Chain: Canonical {
  /// The index in ``IntentStore/intents`` of each sequence number.
  var indices = OrderedMap<UInt32, Int>()
  /// Intents with a sequence number that another intent holds.
  var rivals: [Int] = []
  /// Authentic intents that wait for their predecessor or for their time.
  var early = OrderedMap<UInt32, Intent>()
  /// The last stable intent. It is the same at all nodes that have the same cuts.
  var stable = ChainTip()
  /// The proof against the origin. With a proof, the node takes its intents only from cuts.
  var proof: EquivocationProof?
  /// Whether a cut has the proof. That cut and all later ones exclude the origin.
  var isQuarantined = false

  var height: UInt32 { indices.last?.key ?? 0 }
}

/// An intent or a proof that the node has, and that is in no cut yet.
@Canonical
struct TentativeItem: Canonical {
  /// The position in the order of arrival, from 1.
  let arrival: UInt64
  let origin: NodeID
  /// The index in ``IntentStore/intents``; nil for the proof against the origin.
  let index: Int?
}

/// The intents that a node has. Only origins that have issued something take space.
@Canonical
struct IntentStore: Canonical {
  /// In the order of arrival.
  private(set) var intents: [StoredIntent] = []
  private var chains = OrderedMap<NodeID, Chain>()
  /// In the order of arrival, so an intent comes after its predecessor.
  private(set) var tentative: [TentativeItem] = []
  private(set) var arrivals: UInt64 = 0
  /// The origins with intents that wait for their time.
  var postponed = NodeSet()
  /// The highest timestamp so far, for ``Flaw/replayGuard``.
  private(set) var newestTime = Ticks.zero

  /// The chain of an origin. Reading it copies nothing.
  subscript(origin: NodeID) -> Chain {
    _read {
      let all = chains.elements
      let position = chains.lowerBoundIndex(of: origin)
      if position < all.count, all[position].key == origin {
        yield all[position].value
      } else {
        yield Chain()
      }
    }
    _modify { yield &chains[origin, default: Chain()] }
  }

  /// The index in ``intents`` of an origin's intent with this sequence number.
  func index(_ origin: NodeID, _ sequence: UInt32) -> Int? { self[origin].indices[sequence] }

  /// The index of a stored intent with this body. It needs neither a hash nor a signature.
  func index(of body: Intent.Body) -> Int? {
    if let index = index(body.origin, body.sequence), intents[index].intent.body == body {
      return index
    }
    return self[body.origin].rivals.first { intents[$0].intent.body == body }
  }

  /// Whether the store has the intent. Most copies are of the latest few, which are in the cache.
  func contains(_ body: Intent.Body) -> Bool {
    intents.indices.suffix(3).reversed().contains { intents[$0].intent.body == body }
      || index(of: body) != nil
  }

  /// Appends an intent, and returns its index.
  mutating func append(_ stored: StoredIntent) -> Int {
    let origin = stored.intent.body.origin
    let sequence = stored.intent.body.sequence
    let new = intents.count
    intents.append(stored)
    newestTime = max(newestTime, stored.time)
    if index(origin, sequence) == nil {
      self[origin].indices[sequence] = new
    } else {
      self[origin].rivals.append(new)
    }
    return new
  }

  mutating func addTentative(of origin: NodeID, index: Int?) {
    arrivals += 1
    tentative.append(TentativeItem(arrival: arrivals, origin: origin, index: index))
  }

  /// Gives a stable intent its place in the chain. It displaces a tentative rival.
  mutating func markStable(_ stable: Int) {
    let body = intents[stable].intent.body
    if let rival = index(body.origin, body.sequence), rival != stable {
      self[body.origin].rivals.append(rival)
      self[body.origin].indices[body.sequence] = stable
    }
    self[body.origin].stable = intents[stable].tip
    self[body.origin].early[body.sequence] = nil
  }

  /// Removes the items that no future cut needs.
  mutating func removeSettledItems() {
    tentative = tentative.filter { item in
      let chain = self[item.origin]
      guard let index = item.index else { return !chain.isQuarantined }
      return chain.proof == nil && intents[index].intent.body.sequence > chain.stable.sequence
    }
  }

  func cutItem(for item: TentativeItem) -> CutItem? {
    item.index.map { .intent(intents[$0].intent) } ?? self[item.origin].proof.map(CutItem.proof)
  }
}
