import NocturneKit

/// A system that hosts PBFT as a sub-protocol.
///
/// It names the types that PBFT carries, and embeds PBFT's messages, timers and records in its
/// own. Each `unwrap` inverts its `wrap`, and returns nil for the host's own values.
public protocol PBFTSystem: System {
  associatedtype Command: PBFTCommand
  /// The replicated state, as a state transfer carries it.
  associatedtype State: Canonical
  associatedtype OutcomeHash: OutcomeCommitment = Digest
  /// A reply that a snapshot preserves when log compaction deletes its slot.
  associatedtype CachedReply: Canonical = NoTimerOrRecord

  static func wrap(message: PBFTMessage<Self>) -> Message
  static func unwrap(message: Message) -> PBFTMessage<Self>?
  static func wrap(timer: PBFTTimer) -> Timer
  static func unwrap(timer: Timer) -> PBFTTimer?
  static func wrap(record: PBFTRecord<Self>) -> Record
  static func unwrap(record: Record) -> PBFTRecord<Self>?

  /// Whether a state has the slot and epoch of a header. Implement it if the state stores them.
  static func isConsistent(_ state: State, with header: ExecutionHeader) -> Bool

  /// Whether the lowest digest wins if two batches were prepared for a slot in the same view.
  ///
  /// Such a tie needs more than f Byzantine replicas. By default the VIEWCHANGE of the lowest
  /// replica wins. A batch's digest covers signatures, so its order depends on the crypto mode.
  static var breaksTiesByDigest: Bool { get }
}

extension PBFTSystem {
  public static func isConsistent(_ state: State, with header: ExecutionHeader) -> Bool { true }
  public static var breaksTiesByDigest: Bool { false }
}

extension PBFTSystem where Record == PBFTRecord<Self> {
  public static func wrap(record: PBFTRecord<Self>) -> Record { record }
  public static func unwrap(record: Record) -> PBFTRecord<Self>? { record }
}

/// A value that PBFT orders.
public protocol PBFTCommand: Canonical {
  /// The hash that identifies the command. By default it covers the whole encoding.
  ///
  /// A signed command should leave out its signature. The hashes decide the order in a batch,
  /// which would otherwise depend on the crypto mode.
  func digest(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest
  /// The size in bytes, for congestion control. The default, 0, treats every command as small.
  var payloadSize: Int { get }
}

extension PBFTCommand {
  public func digest(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest {
    crypto.hash(self, .command)
  }
  public var payloadSize: Int { 0 }

  /// Whether a retransmission first sends only the hash. The threshold is Castro and Liskov's.
  public var isLarge: Bool { payloadSize > 255 }
  var largePayloadSize: Int { isLarge ? payloadSize : 0 }
}

/// The hash of a command's outcome, as a slot's record stores it.
public protocol OutcomeCommitment: Canonical {
  /// The value for a command without an outcome, such as a duplicate.
  static var noOutcome: Self { get }
  /// The leaf in the slot's Merkle tree.
  func leaf(_ cache: HashCache?) -> Digest
}

extension Digest: OutcomeCommitment {
  public static var noOutcome: Digest { .zero }
  public func leaf(_ cache: HashCache?) -> Digest { self }
}

extension Context where S: PBFTSystem {
  mutating func send(pbft message: PBFTMessage<S>, to receiver: NodeID) {
    send(S.wrap(message: message), to: receiver)
  }

  mutating func broadcast(pbft message: PBFTMessage<S>, to receivers: NodeSet) {
    if !receivers.isEmpty { broadcast(S.wrap(message: message), to: receivers) }
  }

  mutating func setTimer(pbft timer: PBFTTimer, after delay: Ticks) {
    setTimer(S.wrap(timer: timer), after: delay)
  }

  mutating func cancelTimer(pbft timer: PBFTTimer) { cancelTimer(S.wrap(timer: timer)) }
}
