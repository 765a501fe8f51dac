import NocturneKit
import NocturnePBFT

extension Scenario {
  /// The region of each node. Nodes that `regions:` does not place share one more region.
  fileprivate var regionOfEachNode: [Int] {
    (0..<nodeCount).map { node in
      regions.firstIndex { $0.value.contains(NodeID(node)) } ?? regions.count
    }
  }

  /// Twice the median delay between two regions; 0 for the nodes without a region.
  fileprivate var roundTrips: [[Ticks]] {
    let samples = regions.map { $0.value.first { _ in true } } + [nil]
    return samples.map { from in
      samples.map { to in
        guard let from, let to else { return .zero }
        return Ticks(linkProfile(from: from, to: to).delay.quantile(at: .max / 2)) * 2
      }
    }
  }
}

extension Registry {
  init(_ scenario: Scenario, _ rules: MarketRules, keys: [PublicKey], secret: UInt64) {
    let roles = rules.roles
    let regions = scenario.regionOfEachNode
    let roundTrips = scenario.roundTrips
    var members = roundTrips.map { _ in [Int]() }
    var ranks: [Int] = []
    var workers: [WorkerProfile] = []
    for index in 0..<roles.workerCount {
      let region = regions[roles.firstWorker + index]
      let rank = members[region].count
      // The nearest relays. Workers take relays at the same distance in turn.
      let relays = (0..<roles.relayCount).map { roles.routerCount + ($0 + rank) % roles.relayCount }
        .sorted { roundTrips[region][regions[$0]] < roundTrips[region][regions[$1]] }
      workers.append(
        WorkerProfile(
          cost: scenario.parameters.spread("Cost", index, of: roles.workerCount),
          realms: (0..<scenario.parameters.number("realms")).map {
            Realm.allCases[(rank + $0) % 4]
          },
          region: region,
          relays: relays.prefix(rules.isPublished(.tunnels) ? 1 : 2).map(NodeID.init)))
      ranks.append(rank)
      members[region].append(index)
    }
    self.init(
      keys: keys, workers: workers, members: members, ranks: ranks,
      clientRegions: Array(regions[roles.firstClient...]), roundTrips: roundTrips, secret: secret)
  }
}

extension Market {
  @Sendable
  static func makeCluster(_ scenario: Scenario, _ crypto: CryptoProvider) -> Cluster<MarketNode> {
    let rules = MarketRules(scenario)
    let places = scenario.groups.flatMap { group in (0..<group.count).map { (group.singular, $0) } }
    let keys = places.map { crypto.makeKey(role: $0, index: UInt32($1)) }
    let publicKeys = keys.map(crypto.publicKey)
    let registry = Registry(
      scenario, rules, keys: publicKeys, secret: crypto.hash(publicKeys[0], .proof).factValue)
    let quorum = RouterQuorum(keys: Array(publicKeys[..<rules.roles.routerCount]), rules)
    var crashTimes = OrderedMap<NodeID, Ticks>()
    for crash in scenario.faults where crash.stopsForGood {
      guard let time = crash.times?.from else { continue }
      for node in crash.nodes { crashTimes[node] = scenario.faultPlan.clockEpoch + time }
    }
    let workers = registry.workers.map {
      MarketNode.worker(Worker(rules: rules, profile: $0, crashTimes: crashTimes, routers: quorum))
    }
    let nodes =
      makeRouters(scenario, Exchange(rules, registry)) + makeRelays(rules.roles, registry) + workers
      + makeClients(scenario, rules, quorum)
    return Cluster(
      nodes.indices.map {
        .init(
          group: places[$0].0, index: places[$0].1, node: nodes[$0], key: keys[$0],
          stores: nodes[$0].consensus == nil ? [] : scenario.stores.map(\.name))
      })
  }

  private static func makeRouters(_ scenario: Scenario, _ exchange: Exchange) -> [MarketNode] {
    let count = scenario.cluster.replicas
    let constants = MarketConstants(scenario, exchange.rules)
    if count == 1 { return [.single(SingleRouter(constants: constants, exchange: exchange))] }
    let configuration = PBFTConfiguration(scenario, keys: Array(exchange.registry.keys[..<count]))
    let router = ReplicatedRouter(
      constants: constants, checkpointInterval: configuration.checkpointInterval,
      state: ReplicatedState(exchange: exchange))
    return (0..<count).map {
      .replica([PBFTReplica(configuration, id: UInt16($0), application: router)])
    }
  }

  private static func makeRelays(_ roles: Roles, _ registry: Registry) -> [MarketNode] {
    (roles.routerCount..<roles.firstWorker).map { relay in
      var addresses = OrderedMap<NodeID, UInt64>()
      for (index, worker) in registry.workers.enumerated()
      where worker.relays.contains(NodeID(relay)) {
        addresses[roles.worker(index)] = 0
      }
      return .relay(Relay(roles: roles, addresses: addresses))
    }
  }

  private static func makeClients(
    _ scenario: Scenario, _ rules: MarketRules, _ quorum: RouterQuorum
  ) -> [MarketNode] {
    let constants = MarketConstants(scenario, rules)
    let places = scenario.clientGroups.flatMap { group in (0..<group.count).map { (group, $0) } }
    return places.enumerated().map { client, place in
      let (group, index) = place
      return .client(
        Buyer(
          constants: constants,
          limit: scenario.parameters.spread("Limit", index, of: group.count), mix: group.mix,
          laneLimit: group.lanes, routers: quorum,
          load: ClientLoad(Arrivals(group.load), client: UInt16(client))))
    }
  }
}
