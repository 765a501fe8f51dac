import NocturneKit

/// The types of Tendermint. Heights and rounds count from 1, so round 0 is the paper's −1.
enum Consensus: ClientSystem {
  @Canonical
  enum Message: Labelled {
    case proposal(Signed<Proposal>)
    case vote(Signed<Vote>)
    /// A value with a quorum of prevotes. The paper leaves this and the next two to gossip.
    case polka(CertifiedBlock)
    case wish(Signed<Wish>)
    /// The answer to a WISH or a FETCH from a replica that is behind: its next decisions.
    case decisions([CertifiedBlock], round: UInt32, hasMore: Bool)
    case request(Signed<Request>)
    case reply(ClientReply<UInt64>, Signature)
    /// Asks one replica for a page of decisions, from this height on.
    case fetch(height: UInt64, round: UInt32)

    static let labels = [
      "PROPOSAL", "PREVOTE", "PRECOMMIT", "POLKA", "WISH", "DECISIONS", "REQUEST", "REPLY", "FETCH",
    ]

    private var header: (label: UInt8, height: UInt64, round: UInt32) {
      switch self {
      case .proposal(let signed): (0, signed.body.height, signed.body.round)
      case .vote(let signed):
        (signed.body.kind == .prevote ? 1 : 2, signed.body.height, signed.body.round)
      case .polka(let polka): (3, polka.vote.height, polka.vote.round)
      case .wish(let signed): (4, signed.body.height, signed.body.round)
      case .decisions(let decisions, let round, _): (5, decisions.first?.vote.height ?? 0, round)
      case .request: (6, 0, 0)
      case .reply: (7, 0, 0)
      case .fetch(let height, let round): (8, height, round)
      }
    }

    var label: UInt8 { header.label }
    var slot: UInt64 { header.height }
    var view: UInt32 { header.round }
  }

  @Flattened
  enum Timer: Labelled {
    case client(ClientTimer)
    case replica(Timeout)
  }

  /// The write-ahead log. A replica sends a proposal or a vote only when it is durable.
  @Canonical @Labelled
  enum Record: Labelled {
    case proposed(Signed<Proposal>)
    /// A precommit for a value carries the polka on which the replica has locked.
    case voted(Signed<Vote>, lock: CertifiedBlock?)
    case decided(CertifiedBlock)
  }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case started(height: UInt64, round: UInt32)
    case proposed(replica: NodeID, height: UInt64, round: UInt32)
    /// A prevote or a precommit has left the replica. The value of nil is zero.
    case voted(replica: NodeID, height: UInt64, round: UInt32, isPrecommit: Bool, value: Digest)
    case locked(replica: NodeID, height: UInt64, round: UInt32, value: Digest)
    case decided(height: UInt64, value: Digest)
    case submitted(request: UInt64)
    case executed(request: UInt64, position: UInt64)
    case accepted(request: UInt64, position: UInt64)
    /// The client has stopped for good with this request open.
    case abandoned(request: UInt64)

    static var revocable: [String] { ["started"] }
  }

  static var phases: [String] { ["queue", "prevote", "precommit", "delivery"] }
  static var decisionStage: String? { "consensus" }

  static func wrap(_ timer: ClientTimer) -> Timer { .client(timer) }

  static func clientTimer(in timer: Timer) -> ClientTimer? {
    if case .client(let timer) = timer { timer } else { nil }
  }
}

/// A value to agree on. `nonce` stands for whatever else a proposer may put in, such as the time.
@Canonical
struct Block: Hashable, Canonical {
  var author: NodeID
  var nonce: UInt32
  var requests: [Signed<Request>]

  /// The paper's id(v).
  func id(_ context: inout Context<Consensus>) -> Digest { context.hash(self, Tag("block")) }
}

@Canonical
struct Proposal: Signable {
  static var tag: Tag { Tag("proposal") }

  var height: UInt64
  var round: UInt32
  var block: Block
  var validRound: UInt32
  /// The prevotes of `validRound`, which line 28 waits for. A receiver may have missed them.
  var prevotes: QuorumCertificate<Vote>?
}

@Canonical
struct Vote: Signable {
  @Canonical
  enum Kind: Hashable, Canonical {
    case prevote, precommit
  }

  static var tag: Tag { Tag("vote") }

  var kind: Kind
  var height: UInt64
  var round: UInt32
  /// The ID of a block, or nil.
  var value: Digest?
}

/// A request to leave all rounds before `round`.
@Canonical
struct Wish: Signable {
  static var tag: Tag { Tag("wish") }

  var height: UInt64
  var round: UInt32
}

/// A block with a quorum of prevotes (a polka) or of precommits (a decision).
@Canonical
struct CertifiedBlock: Canonical {
  var block: Block
  var certificate: QuorumCertificate<Vote>

  var vote: Vote { certificate.body }
}

/// The paper's three timeouts, and two after which a replica sends a WISH.
@Canonical
struct Timeout: Labelled {
  @Canonical
  enum Kind: CaseIterable, Canonical {
    case propose, prevote, precommit
    /// The replica is stuck in a round.
    case wish
    /// The replica is stuck in a height, although its rounds may change. Its `view` is 0.
    case height
  }

  static let labels = Kind.allCases.map { "\($0)" }

  var kind: Kind
  var slot: UInt64
  var view: UInt32

  var label: UInt8 { UInt8(Kind.allCases.firstIndex(of: kind) ?? 0) }
}
