import Cryptography
import Determinism
public import Machine

/// The messages HAVE and WANT. HAVE names a large body, and a receiver that lacks it returns the offer as WANT.
///
/// A timeout cannot tell a lost body from one in a queue. Sending it again would make that queue longer.
@Canonical
public struct Offer: Canonical {
  /// The name of a body.
  @Canonical
  enum Subject: Canonical {
    case request(LaneKey, Digest)
    case proposal(Proposal.Body)
    case batch(BatchName)
    case slots(SlotRange)
  }

  let subject: Subject
  /// The number of WANTs that the sender had served when it made the offer.
  let serial: UInt64
}

/// The latest WANTs that a node has served. Several offers of one body may be under way, and one copy answers them all.
@Canonical
struct ServedOffers: Canonical {
  @Canonical
  struct Copy: Canonical {
    let subject: Offer.Subject
    let receiver: NodeID
  }

  private var count: UInt64 = 0
  private var latest: [Copy] = []

  private static var limit: Int { 4_096 }

  init() {}

  func offer(_ subject: Offer.Subject) -> LedgerMessage {
    .have(Offer(subject: subject, serial: count))
  }

  /// The message that repeats or relays a request: REQUEST for a small one, HAVE for a large one.
  func repeating(_ signed: SignedCommand, _ hash: Digest) -> LedgerMessage {
    signed.isLarge ? offer(.request(LaneKey(signed.command), hash)) : .request(signed)
  }

  /// Records a WANT. Returns false if the body was sent to the same node after the offer.
  mutating func admit(_ offer: Offer, from receiver: NodeID) -> Bool {
    let copy = Copy(subject: offer.subject, receiver: receiver)
    if latest.suffix(Int(clamping: count - min(count, offer.serial))).contains(copy) {
      return false
    }
    if latest.count >= Self.limit { latest.removeFirst(Self.limit / 2) }
    latest.append(copy)
    count &+= 1
    return true
  }
}

extension SignedCommand {
  /// Whether an offer is worth its round trip. PBFT uses the same threshold to send requests by digest.
  var isLarge: Bool { command.payload.count > 255 }

  /// The size of the payload if it is large, otherwise 0.
  var largeBytes: Int { isLarge ? command.payload.count : 0 }
}

extension Batch {
  /// Whether an offer is worth its round trip.
  var isLarge: Bool { commands.count > 16 || commands.contains { $0.isLarge } }
}
