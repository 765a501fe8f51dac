public import NocturneKit

/// Announces a large message by its identifier (HAVE). A receiver that lacks it answers with WANT.
///
/// A timeout cannot distinguish a lost message from a queued one. Resending the whole message would
/// make the queue longer.
@Canonical
public struct Offer: Canonical {
  /// Identifies the offered request, proposal, batch or slots.
  @Canonical
  public enum Subject: Canonical {
    /// A client's request. The host handles these offers; the replica ignores them.
    case request(LaneKey, Digest)
    case proposal(ProposalBody)
    case batch(BatchID)
    case slots(SlotRange)
  }

  public let subject: Subject
  /// The number of offers that the sender had served so far. It identifies an outdated WANT.
  let serial: UInt64
}

/// The large messages that a node recently sent on request, so that it does not send them twice.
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

  /// Records a WANT. Returns false if the data was already sent to this node after the offer.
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
