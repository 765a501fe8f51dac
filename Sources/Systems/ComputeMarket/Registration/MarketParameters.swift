import NocturneKit

extension MarketRules {
  /// A token is a millionth of a dollar. The default cost and limit are the paper's two prices.
  static let parameters: [ParameterField<Self>] = [
    .init("workers", .count(1...8_192), "8", about: "how many workers there are"),
    .init("relays", .count(0...64), "2", about: "how many relays; with 0, there are no tunnels"),
    .init("realms", .count(1...4), "4", about: "how many of the four realms one worker serves"),
    .init(
      "capacity", \.capacity, .count(1...64), "1", about: "how many tasks one worker runs at a time"
    ),
    .init("service", \.service, .duration, "50 ms", about: "the GPU time of a task"),
    .init(
      "slo", \.slo, .duration, "1 s",
      about: "the longest round trip between client and worker regions"),

    .init(
      "market", \.isCallMarket, .word(["posted", "call"], trueFor: "call"), "posted",
      about: "how the price is found"),
    .init(
      "period", \.period, .duration, "1 s", about: "the time between auctions or price changes, Θ"),
    .init(
      "gain", \.gainPercent, .count(0...1_000), "50", about: "the posted price's gain κ, in percent"
    ),
    .init("price", \.initialPrice, .count(10_000...most), "110k", about: "the first posted price"),
    .init("floor", \.floor, .count(10_000...most), "110k", about: "the lowest posted price"),
    .init("ceiling", \.ceiling, .count(10_000...most), "490k", about: "the highest posted price"),
    .init("lowestCost", .count(0...most), "110k", about: "workers' costs are spread from here"),
    .init("highestCost", .count(0...most), "110k", about: "workers' costs are spread up to here"),
    .init("lowestLimit", .count(1...most), "490k", about: "a group's limits are spread from here"),
    .init(
      "highestLimit", .count(1...most), "490k", about: "a group's limits are spread up to here"),
    .init(
      "funds", \.funds, .count(1...100_000 * most), "1000000M", about: "a client's first balance"),
    .init("stake", \.stake, .count(1...100_000 * most), "10M", about: "a worker's first stake"),
    .init(
      "penalty", \.penalty, .count(1...100_000 * most), "10M",
      about: "the stake that one slashing burns"),

    .init("heartbeat", \.heartbeat, .duration, "250 ms", about: "the time between heartbeats, h"),
    .init("misses", .count(2...1_000), "3", about: "a worker is suspect after k·h of silence; k"),
    .init(
      "reroute", \.reroute, .duration, "120 ms",
      about: "the wait before a task is routed again, t_r"),
    .init(
      "maxWait", \.maxWait, .duration, "10 s",
      about: "how long a task waits for a worker before a busy market refuses it"),
    .init(
      "lease", \.leaseTime, .duration, "5 s", about: "the longest time of a lease, and of an audit"),
    .init(
      "attempts", \.attempts, .count(1...64), "4",
      about: "the leases before a task is cancelled, E_max"),
    .init("retry", \.retry, .duration, "1 s", about: "how often a client sends an open task again"),
    .init("deadline", .duration, "30 s", about: "R5's bound on a task, once the network is stable"),
    .init("flight", .duration, "0 ms", about: "R4's allowance for message delays; 0 leaves R4 out"),

    .init("attestEvery", \.attestEvery, .duration, "5 s", about: "the time between two challenges"),
    .init(
      "proofDeadline", \.proofDeadline, .duration, "500 ms",
      about: "the time to answer a challenge, τ"),
    .init(
      "audit", \.auditPartsPerBillion, ParameterType.probability.map(\.partsPerBillion), "0 %",
      about: "the share of results that are re-executed, ρ"),
    .init("tunnelStart", \.tunnelStart, .duration, "3 s", about: "the time to start a tunnel, o"),
    .init(
      "rotation", \.rotation, .duration, "0 s", about: "the life of a tunnel, P; 0 for no rotation"),
  ]

  private static let most = 1_000_000_000

  init(_ scenario: Scenario) {
    let given = scenario.parameters
    let flaws = Flaw.allCases.filter { scenario.variant.variant(of: $0.labelText) == .published }
    self.init(
      roles: Roles(
        routerCount: scenario.cluster.replicas, relayCount: given.number("relays"),
        workerCount: given.number("workers"), clientCount: scenario.clientNodes.count,
        lanesPerClient: scenario.clientGroups.map(\.lanes).max() ?? 1),
      faults: scenario.cluster.faults, publishedFlaws: flaws.reduce(0) { $0 | 1 << $1.label },
      plantedBug: MarketMutant(scenario),
      suspectAfter: given.time("heartbeat") * UInt64(given.number("misses")))
    self = Self.parameters.read(given, into: self)
  }
}

extension MarketConstants {
  init(_ scenario: Scenario, _ rules: MarketRules) {
    self.init(
      rules: rules,
      stableFrom: scenario.liveness != nil ? .never : scenario.gst == .never ? .zero : scenario.gst,
      hasTimeBounds: scenario.schedule == nil || scenario.liveness != nil,
      completion: scenario.liveness?.within ?? scenario.parameters.time("deadline"),
      failover: rules.suspectAfter + scenario.parameters.time("flight") + rules.reroute,
      highestCost: scenario.parameters.tokens("highestCost"))
  }
}

extension Parameters {
  func number(_ name: String) -> Int { count(name) ?? 0 }
  func tokens(_ name: String) -> Tokens { Tokens(number(name)) }
  func time(_ name: String) -> Ticks { duration(name) ?? .zero }

  /// The middle of the `index`-th of `count` equal parts of the range of costs or limits.
  func spread(_ name: String, _ index: Int, of count: Int) -> Tokens {
    let low = tokens("lowest" + name)
    let high = tokens("highest" + name)
    return low + (high - low) * Tokens(2 * index + 1) / Tokens(2 * count)
  }
}
