import NocturneKit
import NocturneOutcomes
import NocturnePBFT

/// The system MTOR FLATNET.
///
/// - Source: N2NHU Labs, *MTOR FLATNET: Algebraic Foundations of Distributed Intent Networks*
///   (2025), §3 and appendix A.
enum Flatnet: PBFTSystem {
  typealias Message = FlatnetMessage
  typealias Timer = FlatnetTimer
  typealias Record = FlatnetRecord
  typealias Fact = FlatnetFact
  typealias Command = CutItem
  /// The number of decided cuts. PBFT only orders; every node applies the cuts itself.
  typealias State = UInt64
  typealias OutcomeHash = NoOutcome

  /// `delivery`: the target has stored the intent. `stable`: the intent is stable at the target.
  static let stages = ["delivery", "stable"]

  static func wrap(message: PBFTMessage<Self>) -> Message { .consensus(message) }
  static func wrap(timer: PBFTTimer) -> Timer { .consensus(timer) }
  static func wrap(record: PBFTRecord<Self>) -> Record { .consensus(record) }

  static func unwrap(message: Message) -> PBFTMessage<Self>? {
    if case .consensus(let message) = message { message } else { nil }
  }

  static func unwrap(timer: Timer) -> PBFTTimer? {
    if case .consensus(let timer) = timer { timer } else { nil }
  }

  static func unwrap(record: Record) -> PBFTRecord<Self>? {
    if case .consensus(let record) = record { record } else { nil }
  }
}

/// A batch that the committee has decided, with the quorum of COMMITs that proves it.
typealias Cut = SlotRecord<Flatnet>

/// An entry of a cut.
@Canonical
enum CutItem: PBFTCommand {
  case intent(Intent)
  case proof(EquivocationProof)

  /// Signatures are left out, so a batch has the same order with ideal and with real ones.
  func digest(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest {
    switch self {
    case .intent(let intent): intent.id(&crypto)
    case .proof(let proof): crypto.hash(proof.intents.map(\.body), .command)
    }
  }

  var payloadSize: Int {
    if case .intent(let intent) = self { intent.body.sealed.count } else { 0 }
  }
}

/// A placeholder: PBFT needs an outcome for each command, and the items of a cut have none.
enum NoOutcome: UInt8, OutcomeCommitment {
  case noOutcome

  func leaf(_ cache: HashCache?) -> Digest { .zero }
}

/// The messages between neighbours.
@Canonical
@Labelled("PUSH", "SUMMARY", "PULL", "PROOF", "NOTICE", "PULLCUTS", "CUTS", "ADDRESS", "ADDRESSACK")
enum GossipMessage: Labelled {
  /// An intent. `hops` counts the links that it has crossed, for the reports only.
  indirect case push(Intent, hops: UInt16)
  case summary(Summary)
  /// Asks for an origin's intents. A node that has convicted the origin sends the proof instead.
  case pull(origin: NodeID, first: UInt32, last: UInt32)
  case proof(EquivocationProof)
  /// The sender has a new cut.
  case notice(cut: UInt64)
  case pullCuts(first: UInt64)
  case cuts([Cut])
  /// The sender's tunnel has this address. It is sent through the tunnel provider's directory.
  case address(Ticks)
  /// Acknowledges an ADDRESS. It is the first message that passes the new tunnel.
  case addressAck(Ticks)
}

/// The cuts, intents and proofs that a node has. Its size depends only on the tentative items.
@Canonical
struct Summary: Canonical {
  /// The last intent of a chain. Its ID commits to all earlier ones.
  @Canonical
  struct Head: Canonical {
    var origin: NodeID
    var sequence: UInt32
    var id: Digest
  }

  /// The number of cuts. It identifies all stable intents.
  var cuts: UInt64
  /// The chains that have tentative intents.
  var heads: [Head] = []
  /// The origins whose proof is in no cut yet.
  var convicted: [NodeID] = []
}

/// The large cases are indirect, because the simulator moves each message several times.
@Flattened
enum FlatnetMessage: Labelled {
  case gossip(GossipMessage)
  indirect case consensus(PBFTMessage<Flatnet>)
}

extension FlatnetMessage: TraceDescribable {
  var traceDescription: String? {
    guard case .gossip(let message) = self else { return nil }
    return switch message {
    case .push(let intent, _): "\(intent.body.name) at \(intent.body.time)"
    case .summary(let summary):
      (["\(summary.cuts) cuts"] + summary.heads.map { "\($0.origin).\($0.sequence)" })
        .joined(separator: ", ")
    case .pull(let origin, let first, let last): "\(origin).\(first) to \(origin).\(last)"
    case .proof(let proof): proof.intents.map(\.body.name).joined(separator: " against ")
    case .notice(let number), .pullCuts(let number): "cut \(number)"
    case .cuts(let cuts): cuts.map { "cut \($0.batch.slot)" }.joined(separator: ", ")
    case .address(let address), .addressAck(let address): "of \(address)"
    }
  }
}

@Canonical @Labelled
enum PeerTimer: Labelled {
  case issue, summary, cut, audit, tunnel
}

@Flattened
enum FlatnetTimer: Labelled {
  case peer(PeerTimer)
  case consensus(PBFTTimer)
}

@Canonical @Labelled("JOURNAL")
enum PeerRecord: Labelled {
  case journal(JournalRecord)
}

@Flattened
enum FlatnetRecord: Labelled {
  case peer(PeerRecord)
  indirect case consensus(PBFTRecord<Flatnet>)
}

extension Context where S == Flatnet {
  mutating func send(gossip message: GossipMessage, to receiver: NodeID) {
    send(.gossip(message), to: receiver)
  }
}
