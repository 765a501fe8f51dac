import NocturneKit
import NocturnePBFT

extension SystemEntry {
  /// MTOR FLATNET, as repaired and as published. `variant:` can choose for each part separately.
  package static let flatnet = SystemEntry(
    Flatnet.schema,
    Blueprint<FlatnetNode>(
      properties: Flatnet.propertyFile.all, behaviours: BehaviourDefinition.flatnet,
      views: { .pbft($0, resendTimers: [.peer(.summary), .peer(.cut)]) },
      cluster: Flatnet.makeCluster
    ).withProjection(FlatnetProjection.self)
  ).reporting(counters: Flatnet.counters, gauges: ["tentative", "depth"])
    .withSpec(SpecBinding(shipped: "MtorOrder", mapping: OrderMapping.self))
}

extension Flatnet {
  static let propertyFile = PropertyFile<FlatnetProjection>(
    SourceText(name: "Flatnet.properties", bytes: PackageResources.Flatnet_properties))

  /// The names of the counters. `Sources/Guides/ShippedSystems.md` describes them.
  static let counters = [
    "intents", "pushes", "pulled", "stored", "cuts", "effects", "convictions", "view changes",
    "tunnels", "misaddressed", "refused as old",
  ]

  @Sendable
  static func makeCluster(_ scenario: Scenario, _ crypto: CryptoProvider) -> Cluster<FlatnetNode> {
    let keys = (0..<scenario.nodeCount).map { crypto.makeKey(role: "node", index: UInt32($0)) }
    let settings = Settings(scenario, keys: keys.map(crypto.publicKey))
    let given = scenario.parameters
    let neighbours = scenario.neighbours()
    let tunnelled = given.nodes("tunnelled") ?? NodeSet()
    let origins = scenario.origins
    // The origins' first intents are spread over one interval, unless `together` is set.
    let gap = given.boolean("together") == true ? 0 : settings.issueInterval.microseconds
    var firstIssues = [Ticks?](repeating: nil, count: keys.count)
    let epoch = scenario.faultPlan.clockEpoch
    let start = epoch + (given.duration("start") ?? .zero)
    for (turn, origin) in origins.enumerated() {
      firstIssues[Int(origin.index)] = start + Ticks(gap / UInt64(origins.count)) * UInt64(turn)
    }
    let stores = PBFTConfiguration.stores + ["log"]
    return Cluster(
      keys.indices.map { index in
        let peer = Peer(
          settings: settings, neighbours: NodeSet(neighbours[index]),
          firstIssue: firstIssues[index],
          tunnel: tunnelled.contains(NodeID(index)) ? Tunnel() : nil, knownTime: epoch)
        let isMember = index < settings.committee.replicaCount && !settings.isPublished(.finality)
        let node = FlatnetNode(peer, member: isMember ? UInt16(index) : nil)
        return .init(group: "node", index: index, node: node, key: keys[index], stores: stores)
      })
  }
}

extension Scenario {
  var committee: NodeSet {
    NodeSet(0..<sizeModel.voters(replicas: cluster.replicas, faults: cluster.faults))
  }

  /// The nodes that issue intents.
  var origins: NodeSet {
    parameters.nodes("origins").flatMap { $0.isEmpty ? nil : $0 } ?? serverNodes
  }

  func isPublished(_ flaw: Flaw) -> Bool { variant.variant(of: "\(flaw)") == .published }
}

extension Settings {
  init(_ scenario: Scenario, keys: [PublicKey]) {
    self.init(
      registry: KeyRegistry(keys),
      committee: PBFTConfiguration(scenario, keys: Array(keys.prefix(scenario.committee.count))),
      flaws: Flaw.allCases.filter(scenario.isPublished).reduce(0) { $0 | 1 << $1.rawValue },
      plantedBug: FlatnetMutant(scenario))
    self = Flatnet.parameters.read(scenario.parameters, into: self)
  }
}

extension BehaviourDefinition where N == FlatnetNode {
  /// The behaviours that misuse the node's own intents.
  static var issuing: [Self] {
    let span = SystemSchema.Parameter("by", .duration, "10 s", about: "how far")
    @Sendable func issue(_ misuse: FlatnetAttack.Misuse) -> FlatnetAttack {
      .issue(misuse, tip: ChainTip())
    }
    return [
      Self(.init("backdate", about: "dates its intents in the past", options: [span])) {
        .forge(issue(.backdate(by: $0.duration("by") ?? .zero)))
      },
      Self(.init("futureDate", about: "dates its intents in the future", options: [span])) {
        .forge(issue(.futureDate(by: $0.duration("by") ?? .zero)))
      },
      define("zeroTime", "gives its first intent the time 0", issue(.zeroTime)),
      define("equivocateIntent", "sends half of its neighbours a rival intent", issue(.equivocate)),
      define(
        "breakChain", "signs late rivals, gaps, wrong links and unreadable data", issue(.breakChain)
      ),
    ]
  }

  /// The behaviours that only a member of the committee can use.
  static var voting: [Self] {
    [
      define("badCut", "proposes forgeries and future intents, as primary", .badCut),
      define("oddCut", "proposes valid cuts with rivals, gaps and repeats", .oddCut),
    ]
      + pbft { .consensus($0) }.map { definition in
        var definition = definition
        definition.behaviour.groups = []
        return definition
      }
  }

  static var flatnet: [Self] {
    all + issuing + voting + [
      define("forgeIntent", "sends intents in other nodes' names", .forgeIntent),
      define("forgeProof", "sends false proofs against correct origins", .forgeProof),
      define("forgeCut", "sends cuts that no quorum has certified", .forgeCut),
      define("withhold", "announces intents and cuts, but never sends them", .withhold),
      define(
        "falseSummary", "claims, asks for and acknowledges what does not exist", .falseSummary),
    ]
  }

  private static func define(_ name: String, _ about: String, _ attack: FlatnetAttack) -> Self {
    Self(.init(name, about: about)) { _ in .forge(attack) }
  }
}
