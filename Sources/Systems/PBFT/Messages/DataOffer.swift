import NocturneKit

/// Announces a large message by its identifier (HAVE). A receiver that lacks it answers with WANT.
///
/// A timeout cannot distinguish a lost message from a queued one. Resending the whole message would
/// make the queue longer.
@Canonical
public struct DataOffer: Canonical {
  /// Identifies the offered request, proposal, batch or slots.
  @Canonical
  package enum ContentID: Canonical {
    /// A client's request. The host handles these offers; the replica ignores them.
    case request(LaneKey, Digest)
    case proposal(ProposalBody)
    case batch(BatchID)
    case slots(SlotRange)
  }

  package let subject: ContentID
  /// The number of offers that the sender had served so far. It identifies an outdated WANT.
  let serial: UInt64
}

/// The large messages that a node recently sent on request, so that it does not send them twice.
@Canonical
package struct ServedOffers: Canonical {
  @Canonical
  struct ServedOffer: Canonical {
    let subject: DataOffer.ContentID
    let receiver: NodeID
  }

  private static var capacity: Int { 4_096 }

  private var count: UInt64 = 0
  private var latest: [ServedOffer] = []

  package init() {}

  package func makeOffer(_ subject: DataOffer.ContentID) -> DataOffer {
    DataOffer(subject: subject, serial: count)
  }

  /// Records a WANT. Returns false if the data was already sent to this node after the offer.
  package mutating func markServedIfNew(_ offer: DataOffer, from receiver: NodeID) -> Bool {
    let body = ServedOffer(subject: offer.subject, receiver: receiver)
    if latest.suffix(Int(clamping: count - min(count, offer.serial))).contains(body) {
      return false
    }
    if latest.count >= Self.capacity { latest.removeFirst(Self.capacity / 2) }
    latest.append(body)
    count &+= 1
    return true
  }
}
