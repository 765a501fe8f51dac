import NocturneDiagnostics
import NocturneKit

/// The types that the two baselines of §13 share. Nothing is signed, and clients trust one reply.
enum Baseline: ClientSystem {
  @Canonical @Labelled("REQUEST", "REPLY", "UPDATE")
  enum Message: Labelled {
    /// Writes the value `request`.
    case request(UInt64)
    /// The position of a write in the order of all writes.
    case reply(request: UInt64, sequence: UInt64)
    case update(sequence: UInt64, value: UInt64)

    var conflictKey: UInt64 {
      switch self {
      case .request(let key), .reply(let key, _), .update(let key, _): key
      }
    }
  }

  @Canonical @Labelled
  enum Timer: Labelled {
    case due, gossip
    case retry(lane: UInt16)
    case think(request: UInt64)
  }

  @Canonical @Labelled
  enum Record: Labelled {
    case write(sequence: UInt64, value: UInt64)
  }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case submitted(command: UInt64)
    case final(command: UInt64)
    /// A node has bound this value to this sequence number.
    case bound(sequence: UInt64, event: UInt64)
    case abandoned(command: UInt64)
  }

  static func wrap(_ timer: ClientTimer) -> Timer {
    switch timer {
    case .due: .due
    case .retry(let lane): .retry(lane: lane)
    case .think(let request): .think(request: request)
    }
  }

  static func clientTimer(in timer: Timer) -> ClientTimer? {
    switch timer {
    case .due: .due
    case .retry(let lane): .retry(lane: lane)
    case .think(let request): .think(request: request)
    case .gossip: nil
    }
  }

  private static let formulas = """
    /// No two nodes give one sequence number to different writes. Nothing would reveal that they do.
    property S1 = forall q: G (count h: bound(sequence: q, event: h) <= 1)

    /// Every write is eventually acknowledged.
    property L1 = forall m: G (submitted(command: m) -> F (final(command: m) | abandoned(command: m)))
    """

  /// Registers a baseline. It tolerates no Byzantine replica, so a scenario with one is `unsafe`.
  static func entry<Replica: Forging>(
    about: String, check: @escaping @Sendable (Scenario) -> [SystemSchema.ValidationError],
    replica: @escaping @Sendable (ClusterKeys) -> Replica
  ) -> SystemEntry where Replica.S == Baseline {
    var schema = SystemSchema(name: "nocturne", about: about)
    schema.groups = [.init("replica", "replicas", count: .replicas)]
    schema.faultModel = .crash
    schema.stores = [.init("ledger", delay: "100 ms")]
    schema.check = check
    schema.addClients(BaselineWorkload.self)
    let blueprint = Blueprint<ReplicaOrClient<Replica, BaselineWorkload>>(
      properties: PropertyFile<DirectProjection<Fact>>(SourceText(name: "baseline", text: formulas))
        .all, requestTimer: .due, behaviours: [.equivocate] + BehaviourDefinition.common
    ) { scenario, cryptographer in
      Cluster(scenario, cryptographer, replicaStores: ["ledger"]) { keys in
        keys.replicas.map { _ in .replica(replica(keys)) }
      } client: { configuration, _ in
        var configuration = configuration
        configuration.matchingReplies = 1
        return .client(Client(configuration, workload: BaselineWorkload()))
      }
    }
    return SystemEntry(schema, blueprint.withProjection(DirectProjection<Fact>.self))
  }
}

/// The reply that a client gets when its write is durable.
@Canonical
struct Acknowledgement: Canonical {
  let client: NodeID
  let request: UInt64
  let stamp: UInt64
}

@Canonical
struct BaselineWorkload: Workload {
  typealias S = Baseline

  func makeMessage(for request: ClientRequest, _ context: inout Context<S>) -> S.Message {
    context.observe(.submitted(command: request.id))
    return .request(request.id)
  }

  func readReply(
    _ message: S.Message, from sender: NodeID, _ context: inout Context<S>
  ) -> ClientReply<UInt64>? {
    guard case .reply(let request, let sequence) = message else { return nil }
    return ClientReply(request: request, replica: sender, result: sequence)
  }

  func didAccept(_ sequence: UInt64, for request: UInt64, _ context: inout Context<S>) {
    context.observe(.final(command: request))
    context.observe(.bound(sequence: sequence, event: request))
  }

  func abandonedFact(of request: UInt64) -> S.Fact? { .abandoned(command: request) }
}
