import NocturneDiagnostics
import NocturneKit

extension SystemEntry {
  /// The Nocturne ledger as its paper describes it, with all its flaws.
  package static let publishedLedger = SystemEntry(
    Published.schema,
    Blueprint<PublishedNode>(
      properties: Published.propertyFile.all, requestTimer: .due,
      behaviours: BehaviourDefinition.published, cluster: Published.makeCluster
    ).withProjection(DirectProjection<Published.Fact>.self))
}

extension Published {
  static let propertyFile = PropertyFile<DirectProjection<Fact>>(
    SourceText(name: "Published.properties", bytes: PackageResources.Published_properties))

  /// A part that one parameter turns on, with the parameters and properties that need it.
  private static let parts: [(name: String, parameters: [String], properties: [String])] = [
    ("xavier", ["utility", "ownCandidate"], ["S5", "NoPanic"]),
    ("magneto", ["epsilon"], ["NoFalseQuarantine"]),
    ("resurrect", [], ["I4"]),
    (
      "modes", ["failures", "quiet", "recovery", "forget", "lastFailure"], ["NoFlap", "ModeReturn"]
    ),
    ("teleporters", ["proof"], ["I1", "NoDoubleTeleport", "TeleportLogged"]),
    ("subscribers", ["joinAfter"], ["S3"]),
    ("reads", ["unknownType"], ["NoSilentDrop", "ViewCatchesUp", "RYFW"]),
    ("observers", ["observe", "lock"], ["I5"]),
  ]

  private static func isOn(_ part: String, _ parameters: Parameters) -> Bool {
    ![.boolean(false), .count(0), .duration(.zero)].contains(parameters[part])
  }

  fileprivate static var schema: SystemSchema {
    var schema = SystemSchema(
      name: "nocturne", about: "The paper's text: gateways with their own stores, and no quorum")
    schema.variants = ["published"]
    schema.groups = [
      .init("replica", "replicas", count: .replicas), .init("client", "clients", count: .clients),
      .init("observer", "observers", count: .parameter("observers")),
    ]
    schema.implements = [.closedLoad, .think]
    schema.faultModel.clients = .init(byzantine: .all, dead: .all, recovers: false)
    schema.stores = [.init("ledger", delay: "100 ms"), .init("views", delay: "2 ms")]
    schema.operations = [.init("sign.a", about: "a gateway's signature of an event")]
    schema.modes = Mode.labels
    schema.parameters = Interpretation.parameters.map(\.declaration)
    schema.mutants = [.init("neverFinalises", breaks: "L1"), .init("highestHash", breaks: "S5")]
    schema.isPropertyApplicable = { name, parameters, _ in
      parts.allSatisfy { !$0.properties.contains(name) || isOn($0.name, parameters) }
    }
    schema.check = validate
    return schema
  }

  @Sendable
  private static func validate(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    var errors = Arrivals.thinkTimeErrors(scenario) + ClientConfiguration.restartErrors(scenario)
    let given = scenario.parameters
    func refuse(_ name: String, _ problem: String, hint: String) {
      errors.append(.init("parameters.\(name)", "'\(name)' \(problem)", hint: hint))
    }
    for name in ["retry", "observe"] where given.duration(name) == .zero {
      refuse(name, "is 0", hint: "write, for example, '400 ms'")
    }
    for name in ["teleporters", "subscribers"]
    where given.count(name) ?? 0 > scenario.clientNodes.count {
      refuse(name, "is above the number of clients", hint: "raise 'clients.count'")
    }
    for part in parts where !isOn(part.name, given) {
      for name in part.parameters where given.written.contains(name) {
        refuse(name, "has no effect without '\(part.name)'", hint: "set that too, or remove it")
      }
    }
    return errors
  }

  @Sendable
  static func makeCluster(_ scenario: Scenario, _ crypto: CryptoProvider) -> Cluster<PublishedNode>
  {
    let loads = scenario.clientGroups.flatMap { repeatElement($0.load, count: $0.count) }
    let replicas = scenario.cluster.replicas
    let keys =
      (0..<replicas).map { crypto.makeKey(role: "replica", index: UInt32($0)) }
      + loads.indices.map { crypto.makeKey(role: "client", index: UInt32($0)) }
    let interpretation = Interpretation(scenario, keys: keys.map(crypto.publicKey))
    var cluster = Cluster<PublishedNode>(
      (0..<replicas).map {
        .init(
          group: "replica", index: $0, node: .gateway(Gateway(interpretation)), key: keys[$0],
          stores: ["ledger", "views"])
      })
    for (index, settings) in loads.enumerated() {
      let load = ClientLoad(Arrivals(settings), client: UInt16(index))
      let client = PublishedClient(interpretation: interpretation, load: load)
      cluster.members.append(
        .init(group: "client", index: index, node: .client(client), key: keys[replicas + index]))
    }
    for index in 0..<(scenario.parameters.count("observers") ?? 0) {
      let observer = Observer(
        gateway: NodeID(index % replicas), period: interpretation.observePeriod,
        lockTime: interpretation.lockTime
      )
      cluster.members.append(.init(group: "observer", index: index, node: .observer(observer)))
    }
    return cluster
  }
}
