public import Cryptography
public import Determinism
public import Machine

/// A HAVE or a WANT. HAVE names a large body; a receiver that lacks it returns the offer as WANT.
///
/// A timeout cannot distinguish a lost body from a queued one. Resending the body itself would
/// make the queue longer.
@Canonical
public struct Offer: Canonical {
  /// Identifies the offered body.
  @Canonical
  public enum Subject: Canonical {
    /// A client's request. The host handles these offers; the replica ignores them.
    case request(LaneKey, Digest)
    case proposal(ProposalBody)
    case batch(BatchID)
    case slots(SlotRange)
  }

  public let subject: Subject
  /// The number of WANTs that the sender had served when it made the offer.
  let serial: UInt64
}

/// The latest WANTs that a node has served. One copy of a body answers all earlier offers of it.
@Canonical
public struct ServedOffers: Canonical {
  @Canonical
  struct SentBody: Canonical {
    let subject: Offer.Subject
    let receiver: NodeID
  }

  private static var capacity: Int { 4_096 }

  private var count: UInt64 = 0
  private var latest: [SentBody] = []

  public init() {}

  public func offer(_ subject: Offer.Subject) -> Offer { Offer(subject: subject, serial: count) }

  /// Records a WANT. Returns false if the body was sent to the same node after the offer.
  public mutating func admit(_ offer: Offer, from receiver: NodeID) -> Bool {
    let body = SentBody(subject: offer.subject, receiver: receiver)
    if latest.suffix(Int(clamping: count - min(count, offer.serial))).contains(body) {
      return false
    }
    if latest.count >= Self.capacity { latest.removeFirst(Self.capacity / 2) }
    latest.append(body)
    count &+= 1
    return true
  }
}
