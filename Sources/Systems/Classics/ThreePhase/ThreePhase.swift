import NocturneKit

/// PBFT's normal case with a fixed leader: PREPREPARE, PREPARE and COMMIT for each slot.
///
/// The leader proposes the next slot when it has decided the previous one, or after a timeout. All
/// messages have the same size, which makes the system a simple benchmark for simulators.
///
/// - Source: Castro and Liskov, *Practical Byzantine Fault Tolerance* (OSDI 1999), §4.2.
public enum ThreePhase: System {
  public typealias Message = ThreePhaseMessage
  public typealias Timer = ThreePhaseTimer
  public typealias Fact = ThreePhaseFact

  public static let stages = ["decided"]

  /// Each slot counts as one request. Its latency runs from the proposal to the leader's decision.
  public static func milestone(of fact: Fact) -> RequestMilestone? {
    switch fact {
    case .proposed(let slot): .started(request: slot)
    case .decided(let replica, let slot, _):
      replica == NodeID(0) ? .reached(request: slot, stage: 0, completes: true) : nil
    }
  }

  /// The parameters of a cluster.
  package struct Configuration: Sendable {
    package var replicas: Int
    package var quorum: Int
    /// The payload size of every message, in bytes.
    package var payload: Int
    /// Whether messages are signed, and verified on receipt.
    package var isSigned: Bool
    /// The number of distinct payloads that the leader chooses from. Equivocation needs at least 2.
    package var payloads = 1
    /// The number of slots that the leader proposes.
    package var slots: UInt64
    /// The time after which the leader abandons a slot.
    package var timeout = Ticks.seconds(2)

    /// Uses quorums of ⌈(n + f + 1)/2⌉ with f = ⌊(n − 1)/3⌋, so any two share a correct replica.
    package init(replicas: Int, payload: Int = 500, isSigned: Bool = false, slots: UInt64 = .max) {
      self.replicas = replicas
      self.quorum = (replicas + (replicas - 1) / 3) / 2 + 1
      self.payload = payload
      self.isSigned = isSigned
      self.slots = slots
    }
  }

  package static func makeCluster(
    _ configuration: Configuration, _ cryptographer: CryptoProvider
  ) -> Cluster<ThreePhaseReplica> {
    let keys = (0..<configuration.replicas).map {
      cryptographer.makeKey(role: "replica", index: UInt32($0))
    }
    let publicKeys = keys.map(cryptographer.publicKey)
    // All messages share this array's storage.
    let payload = ThreePhaseReplica.makeDummyPayload(0, count: configuration.payload)
    return Cluster(
      keys.enumerated().map { index, key in
        .init(
          group: "replica", index: index,
          node: ThreePhaseReplica(
            id: NodeID(index), configuration: configuration, keys: publicKeys, payload: payload),
          key: key)
      })
  }
}

/// A proposal or a vote.
@frozen
@Canonical
public struct ThreePhaseMessage: Labelled {
  /// The message type.
  @frozen
  public enum Phase: UInt8, Canonical, CaseIterable, Sendable {
    case prePrepare
    case prepare
    case commit
  }

  public static let labels = ["PREPREPARE", "PREPARE", "COMMIT"]

  public var phase: Phase
  public var slot: UInt64
  /// The fingerprint of the payload that is proposed or voted for.
  public var digest: UInt64
  /// The proposed payload. Votes carry padding of the same size.
  public var payload: [UInt8]
  /// The sender's signature; zero when the cluster does not sign.
  public var signature: Signature

  /// Creates an unsigned message.
  @inlinable
  public init(phase: Phase, slot: UInt64, digest: UInt64, payload: [UInt8]) {
    self.phase = phase
    self.slot = slot
    self.digest = digest
    self.payload = payload
    signature = .zero
  }

  @inlinable
  public var label: UInt8 { phase.rawValue }

  /// The signed part of a message: all fields but the signature.
  @frozen
  @Canonical
  public struct SignedBody: Canonical {
    public let phase: Phase
    public let slot: UInt64
    public let digest: UInt64
    public let payload: [UInt8]

    @inlinable
    init(_ message: ThreePhaseMessage) {
      phase = message.phase
      slot = message.slot
      digest = message.digest
      payload = message.payload
    }
  }
}

/// The leader's timeout for a slot.
@frozen
@Canonical
public struct ThreePhaseTimer: Labelled {
  public static let labels = ["slotOverdue"]

  public var slot: UInt64

  @inlinable
  public init(slot: UInt64) { self.slot = slot }

  @inlinable
  public var label: UInt8 { 0 }
}

/// The events that the properties of ``ThreePhase`` observe.
@Canonical
@Labelled
@frozen
public enum ThreePhaseFact: Labelled {
  case proposed(slot: UInt64)
  /// A replica decided a slot. `payload` is the fingerprint of the decided value.
  case decided(replica: NodeID, slot: UInt64, payload: UInt64)
}
