import NocturneKit
import NocturnePBFT

/// A command of one node for another, signed by its origin.
@Canonical
struct Intent: Canonical {
  /// The signed and hashed part.
  @Canonical
  struct Body: Canonical {
    var origin: NodeID
    /// The position in the origin's chain, from 1.
    var sequence: UInt32
    /// The ID of the origin's previous intent; zero for the first.
    var previous: Digest
    /// The origin's timestamp. It rises along the chain. A correct origin never uses zero.
    var time: Ticks
    var target: NodeID
    var effect: EffectKind
    /// The parameters, encrypted for the target.
    var sealed: [UInt8]

    /// The name in traces: origin and sequence number, such as `2.1`.
    var name: String { "\(origin).\(sequence)" }
    /// The number of the intent in latency statistics.
    var request: UInt64 { Self.request(origin, sequence) }

    static func request(_ origin: NodeID, _ sequence: UInt32) -> UInt64 {
      UInt64(origin.index) << 32 | UInt64(sequence)
    }
  }

  var body: Body
  var signature: Signature

  init(signing body: Body, _ context: inout Context<Flatnet>) {
    self.body = body
    signature = context.sign(body, .intent)
  }

  func id(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest { crypto.hash(body, .intent) }
}

/// The rule for when a target may execute an intent.
enum EffectKind: UInt8, CaseIterable, Canonical, FactValue {
  /// On arrival, and again after a restart.
  case pure
  /// On arrival, at most once.
  case idempotent
  /// When stable, at most once.
  case irrevocable

  var factValue: UInt64 { UInt64(rawValue) }
}

/// The end of a chain: all that its next intent depends on.
@Canonical
struct ChainTip: Canonical {
  var sequence: UInt32 = 0
  var id = Digest.zero
  var time = Ticks.zero

  func isContinued(by body: Intent.Body) -> Bool {
    body.sequence == sequence + 1 && body.previous == id && (body.time > time || sequence == 0)
  }
}

extension ChainTip {
  init(_ body: Intent.Body, id: Digest) {
    self.init(sequence: body.sequence, id: id, time: body.time)
  }
}

/// Two intents of one origin that cannot be on one chain. A correct origin never signs such a pair.
@Canonical
struct EquivocationProof: Canonical {
  /// Two intents, ascending by sequence number. An array keeps the messages small.
  var intents: [Intent]

  /// Whether the intents share a sequence number, or the second does not continue the first.
  func isContradictory(_ context: inout Context<Flatnet>) -> Bool {
    let first = intents[0].body
    let second = intents[1].body
    guard first.origin == second.origin, first.sequence > 0 else { return false }
    if first.sequence == second.sequence { return first != second }
    return first.sequence < second.sequence && first.sequence + 1 == second.sequence
      && !ChainTip(first, id: intents[0].id(&context)).isContinued(by: second)
  }
}

extension Tag {
  static let intent = Tag("int")
  static let effect = Tag("effect")
}
