import NocturneKit
import NocturnePBFT

extension BehaviourDefinition<MarketNode> {
  static var market: [Self] {
    let consensus = pbft { .consensus($0) }.map {
      var definition = $0
      definition.behaviour.groups = ["router"]
      return definition
    }
    return all + consensus + [
      define("forgeNotices", "router", "signs wrong leases, receipts and challenges") { _ in
        .forgeNotices
      },
      define("interceptHandshake", "relay", "runs one KEM with each side: a man in the middle") {
        _ in .interceptHandshake
      },
      define("impersonateWorkers", "relay", "answers leases with credentials that it has seen") {
        _ in .impersonateWorkers(OrderedMap())
      },
      define("equivocateInput", "client", "sends another input for every lease but the first") {
        _ in .equivocateInput
      },
      define("overspend", "client", "bids negative amounts, and more than it has") { _ in .overspend
      },
      define(
        "floodTunnels", "client", "finds each tunnel's address, and floods it",
        [.init("discovery", .duration, "1 s", about: "the time to find a new address, D")]
      ) { .floodTunnels(discovery: $0.duration("discovery") ?? .zero) },
    ] + ofWorkers
  }

  private static var ofWorkers: [Self] {
    [
      define(
        "forgeResults", "worker", "signs wrong results",
        [
          .init("tasks", .count(1...1_000_000_000), "1000M", about: "how many results it forges"),
          .init("audits", .boolean, "true", about: "whether it also forges re-executions"),
          .init("together", .boolean, "false", about: "whether all forge the same result"),
        ]
      ) {
        .forgeResults(
          remaining: $0.count("tasks") ?? 0, inAudits: $0.boolean("audits") == true,
          together: $0.boolean("together") == true)
      },
      define("hoardLeases", "worker", "sends heartbeats, but no results") { _ in .hoardLeases },
      define("guessProofs", "worker", "has no GPU, and sends wrong proofs") { _ in .guessProofs },
      define("forgeLeases", "worker", "offers its own key in a correct worker's name") { _ in
        .forgeLeases
      },
      define("claimAllEpochs", "worker", "sends each result again, for every epoch") { _ in
        .claimAllEpochs
      },
      define(
        "proxyProofs", "worker", "has no GPU, and passes challenges on to a rented one",
        [.init("by", .duration, "1 s", about: "the time that the detour adds")]
      ) { .delayProofs(by: $0.duration("by") ?? .zero, perColluder: .zero) },
      define(
        "shareGPU", "worker", "shares one GPU with its colluders, which answers them in turn",
        [.init("each", .duration, "1 s", about: "the time for one proof")]
      ) { .delayProofs(by: .zero, perColluder: $0.duration("each") ?? .zero) },
    ]
  }

  private static func define(
    _ name: String, _ group: String, _ about: String, _ options: [SystemSchema.Parameter] = [],
    attack: @escaping @Sendable (Parameters) -> MarketAttack
  ) -> Self {
    Self(.init(name, about: about, options: options, groups: [group])) { .forge(attack($0)) }
  }
}
