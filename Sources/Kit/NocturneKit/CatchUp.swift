import NocturneDeterminism

/// Decides whom a node that is behind asks for its next page, and when it gives up.
///
/// One request is in flight at a time, so the node's link carries each page once. The peers take
/// turns, so a Byzantine one costs only its own turn. The wait doubles whenever a page comes too
/// late, which shows that the link is slow and not lossy.
@Canonical
public struct CatchUp<Offer: Canonical>: Canonical {
  /// The bounds of the wait for a page, in calls of ``tick()``. The first call may come at once.
  private static var waits: ClosedRange<UInt32> { 2...16 }

  /// The peer that has been asked, and has not answered yet.
  public private(set) var peer: NodeID?
  /// The latest announcement of each peer that has not had its turn since.
  private var offers = OrderedMap<NodeID, Offer>()
  private var previous: NodeID?
  /// The peers whose pages did not come in time.
  private var overdue = NodeSet()
  private var waited: UInt32 = 0
  private var maxWait = Self.waits.lowerBound

  public init() {}

  /// Records what a peer says it has, such as its height.
  public mutating func record(_ offer: Offer, from sender: NodeID) { offers[sender] = offer }

  /// Returns the peer that the node must now ask; nil if it waits for one, or needs nothing.
  public mutating func takeTurn(where isNeeded: (Offer) -> Bool) -> (peer: NodeID, offer: Offer)? {
    for offer in offers where !isNeeded(offer.value) { offers[offer.key] = nil }
    guard peer == nil else { return nil }
    let later = previous.flatMap { previous in offers.elements.first { $0.key > previous } }
    guard let next = later ?? offers.first else {
      previous = nil
      return nil
    }
    peer = next.key
    previous = next.key
    waited = 0
    offers[next.key] = nil
    return (next.key, next.value)
  }

  /// Records that a page has arrived, whether or not it was of use.
  public mutating func didReceivePage(from sender: NodeID) {
    if overdue.contains(sender) {
      overdue.remove(sender)
      maxWait = min(2 * maxWait, Self.waits.upperBound)
    } else if sender == peer, 4 * waited < maxWait {
      maxWait = max(maxWait / 2, Self.waits.lowerBound)
    }
    if sender == peer {
      peer = nil
      waited = 0
    }
  }

  /// Counts one period of the node's timer. After too many, the next peer can have its turn.
  public mutating func tick() {
    guard let asked = peer else { return }
    waited += 1
    guard waited >= maxWait else { return }
    overdue.insert(asked)
    peer = nil
    waited = 0
  }
}
