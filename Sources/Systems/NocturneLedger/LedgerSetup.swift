import NocturneKit

/// The constants of a cluster: the genesis, the settings and derived values. All nodes share it.
package final class LedgerSetup: Canonical {
  package let genesis: Genesis
  package let plantedBug: PlantedBug?
  package let timing: LedgerTiming
  /// The number of checkpoint intervals that log compaction keeps; 0 turns compaction off.
  package let retention: UInt32
  /// Ascending by session, then by client.
  package let subscriptions: [LedgerSubscription]
  package let operators: OperatorSettings
  package let reading: ReadSettings
  /// It is not encoded: code cannot be, and it is the same in all states of a search.
  let application: ApplicationSetup

  let hasObjects: Bool
  let hasModes: Bool
  /// Whether coherence checks, modes, halting or observers are on.
  let hasOptionalDuties: Bool
  let consensus: PBFTConfiguration
  /// The root of an empty Merkle tree.
  let emptyTree: Digest
  /// The number of slots by which a replica may lag, Λ: the minimum over all domains.
  let maxLag: UInt32
  private let clientsByKey: OrderedMap<PublicKey, NodeID>

  init(
    genesis: Genesis, plantedBug: PlantedBug? = nil, quorum: Int? = nil,
    timing: LedgerTiming = LedgerTiming(), retention: UInt32 = 0,
    subscriptions: [LedgerSubscription] = [], operators: OperatorSettings = OperatorSettings(),
    reading: ReadSettings = ReadSettings(), application: ApplicationSetup = ApplicationSetup()
  ) {
    self.genesis = genesis
    self.plantedBug = plantedBug
    self.timing = timing
    self.retention = retention
    self.subscriptions = subscriptions.sorted()
    self.operators = operators
    self.reading = reading
    self.application = application
    hasObjects = genesis.domains.contains { !$0.objects.isEmpty }
    hasModes = operators.modes != nil
    hasOptionalDuties =
      operators.checksCoherence || operators.reportsModes || operators.observers > 0
    var consensus = PBFTConfiguration(
      keys: genesis.replicaKeys, faults: Int(genesis.faults), quorum: quorum,
      plantedBug: plantedBug?.inConsensus)
    consensus.chain = genesis.chain
    consensus.window = UInt64(genesis.parameters.window)
    consensus.checkpointInterval = UInt64(genesis.parameters.checkpointInterval)
    consensus.clockTolerance = Ticks(genesis.parameters.clockTolerance)
    consensus.retention = UInt64(retention)
    consensus.timeouts = timing.consensus
    self.consensus = consensus
    emptyTree = DomainSeparator(chain: consensus.chain).hash(encoded: [], Tag("empty"))
    maxLag = genesis.domains.map(\.lag).min() ?? .max
    clientsByKey = genesis.clientKeys.enumerated().reduce(into: OrderedMap()) {
      $0[$1.element] = NodeID(Int(genesis.replicas) + $1.offset)
    }
  }

  /// The safe quorum ⌈(n + f + 1) / 2⌉, whatever quorum the scenario or a mutant sets.
  package static func quorum(replicas: UInt16, faults: UInt16) -> Int {
    (Int(replicas) + Int(faults)) / 2 + 1
  }

  /// The chain identifier: the hash of the genesis.
  package var chain: Digest { consensus.chain }
  package var quorum: Int { consensus.quorum }
  var replicas: Int { Int(genesis.replicas) }
  var faults: Int { Int(genesis.faults) }
  var allReplicas: NodeSet { consensus.replicas }

  /// Whether this bug is planted in the run.
  func mutant(_ bug: LedgerMutant) -> Bool { plantedBug == .ledger(bug) }
  func mutant(_ bug: PBFTMutant) -> Bool { consensus.mutant(bug) }

  func node(ofClient index: Int) -> NodeID { NodeID(replicas + index) }
  /// The client that has this key in the genesis.
  func node(withKey key: PublicKey) -> NodeID? { clientsByKey[key] }

  package static func == (left: LedgerSetup, right: LedgerSetup) -> Bool {
    left === right || left.canonicalBytes == right.canonicalBytes
  }

  package static var untrustedType: Any.Type? { nil }

  package func encode(into writer: inout CanonicalWriter) {
    writer.encode(genesis)
    writer.encode(plantedBug)
    writer.encode(quorum)
    writer.encode(timing)
    writer.put(retention)
    writer.encode(subscriptions)
    writer.encode(operators)
    writer.encode(reading)
  }

  package convenience init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    self.init(
      genesis: try reader.decode(), plantedBug: try reader.decode(PlantedBug?.self),
      quorum: try reader.decode(Int.self), timing: try reader.decode(),
      retention: try reader.take(), subscriptions: try Self.decodeSubscriptions(&reader),
      operators: try reader.decode(), reading: try reader.decode())
  }

  private static func decodeSubscriptions(_ reader: inout CanonicalReader) throws(CanonicalError)
    -> [LedgerSubscription]
  {
    let start = reader.offset
    let list = try reader.decode([LedgerSubscription].self)
    if list.isStrictlyAscending(by: \.self) { return list }
    throw .notCanonical("subscriptions out of order", at: start)
  }
}

/// A client's subscription to the events of a session.
@Canonical
package struct LedgerSubscription: Hashable, Comparable, Canonical {
  package var session: Name
  package var client: UInt16

  package static func < (left: Self, right: Self) -> Bool {
    (left.session, left.client) < (right.session, right.client)
  }
}

/// The timeouts and delays of replicas and clients.
@Canonical
package struct LedgerTiming: Hashable, Canonical {
  package var consensus = PBFTTimeouts()
  /// The time until a client's first retry, T_retry. It doubles up to `consensus.resendLimit`.
  package var clientRetry = Ticks.milliseconds(400)
  /// The delay before a replica sends an outcome to its client and subscribers.
  package var fanOut = Ticks.zero
  /// The interval that one summary of rejected requests covers, T_rs.
  package var summary = Ticks.seconds(10)

  var clientBackoff: RetryPolicy { RetryPolicy(initial: clientRetry, limit: consensus.resendLimit) }
}

extension Array {
  func element(at index: Int) -> Element? { indices.contains(index) ? self[index] : nil }
}
