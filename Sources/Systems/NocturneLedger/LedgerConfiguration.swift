import NocturneKit

/// An invalid setting in a ``LedgerConfiguration``.
package enum LedgerConfigurationError: Error, Equatable, Sendable, CustomStringConvertible {
  /// Fewer than 3f + 1 replicas, without `isUnsafe`.
  case tooFewReplicas(replicas: Int, faults: Int)
  /// Two quorums need not share a correct replica, without `isUnsafe`.
  case quorumsDisjoint(quorum: Int, replicas: Int, faults: Int)
  /// The quorum is larger than n − f, without `isUnsafe`.
  case quorumUnreachable(quorum: Int, replicas: Int, faults: Int)
  case intervalDoesNotDivideWindow(interval: Int, window: Int)
  case outOfRange(name: String, value: Int, allowed: ClosedRange<Int>)
  case unknownMutant(String)
  /// A domain, session or virtual node is used but not declared, or is declared twice.
  case unknownName(String)

  package var description: String {
    switch self {
    case .tooFewReplicas(let replicas, let faults):
      "\(replicas) replicas tolerate no \(faults) faults: at least \(3 * faults + 1) do"
    case .quorumsDisjoint(let quorum, let replicas, let faults):
      "two quorums of \(quorum) among \(replicas) replicas may meet in \(faults) faulty ones only"
    case .quorumUnreachable(let quorum, let replicas, let faults):
      "a quorum of \(quorum) needs some of the \(faults) faulty among \(replicas) replicas"
    case .intervalDoesNotDivideWindow(let interval, let window):
      "the checkpoint interval \(interval) does not divide the window \(window)"
    case .outOfRange(let name, let value, let allowed):
      "\(name) is \(value); allowed are \(allowed.lowerBound) to \(allowed.upperBound)"
    case .unknownMutant(let name):
      "no mutant '\(name)'; there are \(PlantedBug.allCases.map(\.name).joined(separator: ", "))"
    case .unknownName(let name): "nothing is called '\(name)'"
    }
  }
}

/// The settings of a ledger cluster. The default is four replicas and one client with one command.
package struct LedgerConfiguration: Sendable {
  package var replicas = 4
  /// The number of Byzantine replicas to tolerate, f.
  package var faults = 1
  /// The quorum size; ⌈(n + f + 1) / 2⌉ if nil.
  package var quorum: Int?
  /// Allows too few replicas or an unsafe quorum, to demonstrate a failure.
  package var isUnsafe = false
  package var clients = 1
  /// The number of keys that may register keys, revoke keys and quarantine domains.
  package var governors = 0
  /// The number of governors that must sign a quarantine order or a RESUME.
  package var governorThreshold = 0
  package var domains = [GenesisDomain(name: Name(known: "main"))]
  /// The sessions that are open from the start.
  package var sessions = [GenesisSession(name: Name(known: "main"), domain: Name(known: "main"))]
  package var parameters = GenesisParameters()
  /// The number of checkpoint intervals that log compaction keeps; 0 turns compaction off.
  package var retention: UInt32 = 0
  package var timing = LedgerTiming()
  package var workload = LedgerWorkload()
  /// Replaces ``workload`` for the first clients, by client index.
  var clientWorkloads: [LedgerWorkload] = []
  /// Whether clients log their requests, and so survive crashes.
  package var hasDurableClients = false
  var subscriptions: [LedgerSubscription] = []
  package var operators = OperatorSettings()
  package var reading = ReadSettings()
  var application = ApplicationSetup()
  /// The names of the clients that submit events of their own.
  var clientNames: [String] = []
  /// The name of a ``PlantedBug``.
  package var mutant: String?

  package init() {}

  /// The names of a replica's stores.
  package static let stores = PBFTConfiguration.stores + ["epochs", "views"]

  /// The names of a durable client's stores.
  package static let clientStores = ["wal"]

  /// Builds the nodes, replicas first. Creates their keys, and binds the cryptographer to the
  /// chain.
  package static func cluster(
    _ configuration: LedgerConfiguration, cryptographer: CryptoProvider
  ) throws(LedgerConfigurationError) -> Cluster<LedgerNode> {
    let plantedBug = try configuration.validateAndResolveMutant()
    func makeKeys(_ role: String, count: Int) -> [SigningKey] {
      (0..<count).map { cryptographer.makeKey(role: role, index: UInt32($0)) }
    }
    let replicaKeys = makeKeys("replica", count: configuration.replicas)
    let clientKeys = makeKeys("client", count: configuration.clients)
    let governorKeys = makeKeys("governor", count: configuration.governors)
    let genesis = Genesis(
      replicas: UInt16(configuration.replicas), faults: UInt16(configuration.faults),
      replicaKeys: replicaKeys.map(cryptographer.publicKey),
      clientKeys: clientKeys.map(cryptographer.publicKey),
      governorKeys: governorKeys.map(cryptographer.publicKey),
      governorThreshold: UInt16(configuration.governorThreshold),
      sessions: configuration.sessions.sorted { $0.name < $1.name },
      domains: configuration.domains.sorted { $0.name < $1.name },
      parameters: configuration.parameters,
      application: configuration.clientNames.isEmpty
        ? nil
        : .init(name: configuration.application.code?.name, clients: configuration.clientNames))
    let setup = LedgerSetup(
      genesis: genesis, plantedBug: plantedBug, quorum: configuration.quorum,
      timing: configuration.timing,
      retention: configuration.retention, subscriptions: configuration.subscriptions,
      operators: configuration.operators, reading: configuration.reading,
      application: configuration.application)
    cryptographer.setChainID(to: setup.chain)
    var crypto = cryptographer
    let state = LedgerState(setup: setup, crypto: &crypto)
    let replicas = replicaKeys.enumerated().map { (index, key) -> Cluster<LedgerNode>.Member in
      .init(
        group: "replica", index: index,
        node: .replica(CopyOnWrite(Replica(setup: setup, index: UInt16(index), state: state))),
        key: key,
        stores: stores)
    }
    let clients = clientKeys.enumerated().map { (index, key) -> Cluster<LedgerNode>.Member in
      let workload = configuration.clientWorkloads.element(at: index) ?? configuration.workload
      let client = Client(setup: setup, index: UInt16(index), workload: workload)
      guard configuration.hasDurableClients else {
        return .init(group: "client", index: index, node: .client(CopyOnWrite(client)), key: key)
      }
      return .init(
        group: "client", index: index, node: .durableClient(CopyOnWrite(DurableClient(client))),
        key: key,
        stores: clientStores)
    }
    return Cluster(replicas + clients + governorsAndObservers(setup, governorKeys))
  }

  private static func governorsAndObservers(_ setup: LedgerSetup, _ keys: [SigningKey])
    -> [Cluster<LedgerNode>.Member]
  {
    (0..<setup.governors.count).map { index in
      .init(
        group: "governor", index: index,
        node: .governor(CopyOnWrite(Governor(setup: setup, index: UInt16(index)))),
        key: keys[index], stores: clientStores)
    }
      + (0..<setup.operators.observers).map {
        .init(group: "observer", index: $0, node: .observer(Shadowcat()))
      }
  }
}
