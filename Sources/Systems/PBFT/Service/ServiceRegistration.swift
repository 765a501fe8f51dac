import NocturneKit
import NocturneDiagnostics

extension SystemEntry {
  /// Registers a state machine that `n` PBFT replicas run for generic clients.
  public init<M: StateMachine>(pbft name: String, about: String, initialState: M) {
    var schema = SystemSchema(name: name, about: about)
    schema.groups = [.init("replica", "replicas", count: .replicas)]
    schema.parameters = [
      .init("batch", .count(1...4_096), "64", about: "the maximum number of requests in a batch")
    ]
    schema.mutants = ServiceProperties.mutants.map { .init($0.name, breaks: $1) }
    schema.tuning.ranges = [("batch", 1...4)]
    schema.tuning.resendTimeouts = ["retry", "retryLimit"]
    schema.faultModel.clients = .init(byzantine: .all, dead: .all, recovers: false)
    schema.tuning.propertiesOfCorrectClients = ["AtMostOnce", "Linearizable"]
    schema.addPBFT()
    schema.addClients(ServiceWorkload<M>.self)
    schema.addSignatureCosts([("cmd", "a REQUEST"), ("reply", "a REPLY")])

    let forgeReply = BehaviourDefinition<ServiceNode<M>>(
      .init("forgeReply", about: "sends clients wrong results", groups: ["replica"])
    ) { _ in .forge(.forgeReply) }
    let stores = schema.stores.map(\.name)
    let blueprint = Blueprint<ServiceNode<M>>(
      properties: ServiceProperties.properties + [ServiceModel.property(initialState)],
      requestTimer: .client(.due),
      behaviours: BehaviourDefinition.all + BehaviourDefinition.pbft { .consensus($0) } + [
        forgeReply
      ],
      views: { .pbft($0) },
      cluster: { ServiceNode.makeCluster($0, $1, stores: stores, initialState: initialState) })
    self.init(schema, blueprint.withProjection(DirectProjection<ServiceFact>.self))
  }
}

extension ServiceNode {
  static func makeCluster(
    _ scenario: Scenario, _ cryptographer: CryptoProvider, stores: [String], initialState: M
  ) -> Cluster<Self> {
    Cluster(scenario, cryptographer, replicaStores: stores) { keys in
      let configuration = PBFTConfiguration(scenario, keys: keys.replicas)
      let application = ServiceApplication(
        keys: keys, batchLimit: scenario.parameters.count("batch") ?? 1,
        state: ServiceState(machine: initialState))
      return keys.replicas.indices.map {
        .replica(PBFTReplica(configuration, id: UInt16($0), application: application))
      }
    } client: { configuration, keys in
      let workload = ServiceWorkload<M>(
        key: keys.clients[Int(configuration.index)], replicaKeys: keys.replicas)
      return .client(Client(configuration, workload: workload))
    }
  }
}

/// The properties and mutants that every replicated service has.
enum ServiceProperties {
  static let properties = PropertyFile<DirectProjection<ServiceFact>>(
    SourceText(name: "service", text: formulas)
  ).all

  /// Each mutant, with the property that it violates.
  static let mutants: [(PBFTMutant, String)] = [
    (.quorumOffByOne, "Agreement"), (.neverViewChange, "Progress"),
  ]

  private static let formulas = """
    /// No two replicas decide different batches for one slot.
    property Agreement = forall k: G (count b: decided(slot: k, batch: b) <= 1)

    /// A lemma: a replica votes for at most one batch in each view and slot, even after a restart.
    property OneVote =
      forall r, v, k: G (count b: voted(replica: r, view: v, slot: k, batch: b) <= 1)

    /// A lemma: at most one batch is prepared in each view and slot.
    property OneCertificate = forall v, k: G (count b: prepared(view: v, slot: k, batch: b) <= 1)

    /// Replicas that have executed a slot have the same state.
    property SameState = forall k: G (count d: state(slot: k, digest: d) <= 1)

    /// No request is executed in two slots. `check` needs two requests to reach a second slot.
    property AtMostOnce = forall q: G (count k: executed(request: q, slot: k) <= 1)

    /// A client accepts only a result that a correct replica has computed.
    property CorrectResult =
      forall q, v: G (accepted(request: q, result: v) -> executed(request: q, result: v))

    /// Every request eventually completes.
    property Progress =
      forall q: G (submitted(request: q) -> F (accepted(request: q) | abandoned(request: q)))
    """
}
