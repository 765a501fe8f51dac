import NocturneKit

/// Chained HotStuff.
///
/// - Source: Yin et al., *HotStuff: BFT Consensus in the Lens of Blockchain* (arXiv 1803.05069).
enum HotStuff: ClientSystem {
  @Canonical @Labelled("PROPOSE", "VOTE", "NEWVIEW", "FETCH", "BLOCK", "REQUEST", "REPLY", "WANT")
  enum Message: Labelled {
    case propose(Signed<Block>)
    case vote(Signed<Ballot>)
    /// The sender leaves this view, and sends its highest certificate.
    case newView(leaving: UInt32, Certificate)
    /// `view` is the current view of the replica that asks. The BLOCK in answer repeats it.
    case fetch(view: UInt32, Digest)
    case block(view: UInt32, Block)
    /// From a client, or from a leader in answer to a WANT. Only the latter needs the signature.
    case request(Command, payload: [UInt8], Signature?)
    /// `slot` is the view of the block that has ordered the request.
    case reply(request: UInt64, slot: UInt64, payload: [UInt8])
    /// The requests of the leader's proposal that the sender lacks.
    case want(view: UInt32, [Command])

    var view: UInt32 {
      switch self {
      case .propose(let proposal): proposal.body.view
      case .vote(let vote): vote.body.view
      case .newView(let view, _), .fetch(let view, _), .block(let view, _), .want(let view, _): view
      case .request, .reply: 0
      }
    }
  }

  @Canonical @Labelled
  enum ReplicaTimer: Labelled {
    case timeout
    /// The leader stops waiting, and proposes with what it has.
    case propose
    /// The replica stops waiting for the clients, and asks the leader for the missing requests.
    case want
  }

  @Flattened
  enum Timer: Labelled {
    case replica(ReplicaTimer)
    case client(ClientTimer)
  }

  @Canonical @Labelled
  enum Record: Labelled {
    /// The safety record. A replica sends its vote only after this record is durable.
    case safety(voted: Block, locked: Ballot, highest: Certificate)
  }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case proposed(view: UInt32, block: Digest)
    case voted(view: UInt32, block: Digest)
    /// A vote has left the replica.
    case sentVote(replica: NodeID, view: UInt32, block: Digest)
    case certified(view: UInt32, block: Digest)
    case locked(view: UInt32, block: Digest)
    case timedOut(view: UInt32)
    case committed(height: UInt64, block: Digest)
    case submitted(request: UInt64)
    case executed(request: UInt64, slot: UInt64, position: UInt64)
    case accepted(request: UInt64, slot: UInt64)
    /// The client has stopped for good with this request open.
    case abandoned(request: UInt64)
  }

  static let phases = ["queue", "commit", "reply"]

  static func wrap(_ timer: ClientTimer) -> Timer { .client(timer) }
  static func clientTimer(in timer: Timer) -> ClientTimer? {
    if case .client(let timer) = timer { timer } else { nil }
  }
}

/// The body of a vote.
@Canonical
struct Ballot: Signable {
  static var tag: Tag { Tag("vote") }
  static var genesis: Ballot { Ballot(view: 0, block: .zero) }

  var view: UInt32
  var block: Digest
}

typealias Certificate = QuorumCertificate<Ballot>

/// A block. Its parent is the block that `justify` certifies.
///
/// The paper fills skipped views with empty blocks. Here they are gaps in the view numbers.
@Canonical
struct Block: Signable {
  static var tag: Tag { Tag("block") }

  var view: UInt32 = 0
  var justify = Certificate(.genesis)
  /// The leader's free choice, like a timestamp. It lets blocks differ without clients.
  var value: UInt16 = 0
  var batch: [Command] = []

  var parent: Ballot { justify.body }

  /// The block's hash. It does not depend on which quorum has signed `justify`.
  func digest(_ context: inout Context<HotStuff>) -> Digest {
    var unsigned = self
    unsigned.justify = Certificate(parent)
    return context.hash(unsigned, Self.tag)
  }
}
