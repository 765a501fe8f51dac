import Clients
import ClusterModel
import Cryptography
import Determinism
import Machine
public import Registration
import Scenarios

extension SystemEntry {
  /// The repaired Nocturne event ledger.
  public static let nocturne = SystemEntry(
    nocturneSchema,
    Blueprint<LedgerNode>(
      properties: Ledger.properties, due: .due,
      behaviours: BehaviourDefinition.all + BehaviourDefinition.ledger,
      views: { cluster in
        let replicas = cluster.members.count { $0.node.view != nil }
        return ViewStructure(
          view: \.view, primary: { NodeID(Int($0) % replicas) },
          resendTimers: [LedgerTimer.resend.label, LedgerTimer.summary.label])
      },
      hints: { cluster in
        let isAlone = cluster.hasOneRequest
        return ReductionHints(
          timeliness: { $0.timeliness(of: $1, from: $2, isInLastView: $3) },
          routine: { $0.routine($1, $2, hasOneRequest: isAlone) },
          isSenderIndependent: \.isSenderIndependent,
          simplified: { $0.simplified($1) })
      }
    ) { scenario, cryptographer in
      do throws(LedgerConfigurationError) {
        return try LedgerConfiguration.cluster(
          LedgerConfiguration(scenario), cryptographer: cryptographer)
      } catch {
        preconditionFailure("validation has let through what makes no cluster: \(error)")
      }
    }.telling(LedgerProjection.self))

  private static var nocturneSchema: SystemSchema {
    var schema = SystemSchema(
      name: "nocturne",
      about: "The signed event ledger, repaired: PBFT with checkpoints and view changes")
    schema.groups = [
      .init("replica", "replicas", count: .replicas), .init("client", "clients", count: .clients),
    ]
    schema.stores = [.init("wal", delay: "2 ms"), .init("ledger", delay: "100 ms")]
    schema.implements = [.quorum, .lanes, .payload, .closedLoad, .think]
    schema.operations = nocturneOperations
    schema.parameters = nocturneParameters
    schema.mutants = LedgerMutant.allCases.map { .init($0.name, breaks: $0.breaks) }
    schema.behaviours = unavailableBehaviours
    schema.timed = [("SummaryRate", "summary")]
    schema.check = validateScenario
    schema.progressBound = { LedgerConfiguration($0).progressBound($0) }
    return schema
  }

  private static let nocturneOperations: [SystemSchema.Operation] =
    [
      ("cmd", "a client's command"), ("pp", "a PREPREPARE"), ("p", "a PREPARE"),
      ("c", "a COMMIT"), ("a", "an ANCHOR, which vouches for an outcome"),
      ("ck", "a CHECKPOINT"), ("vc", "a VIEWCHANGE"), ("nv", "a NEWVIEW"), ("nack", "a NACK"),
      ("rs", "a REJECTSUMMARY"),
    ].flatMap { tag, what in
      [
        SystemSchema.Operation("sign.\(tag)", about: "signing \(what)"),
        SystemSchema.Operation("verify.\(tag)", about: "verifying the signature of \(what)"),
      ]
    } + [SystemSchema.Operation("hash", about: "any hash")]

  private static let nocturneParameters: [SystemSchema.Parameter] = [
    .init("window", .count(1...65_536), "64", about: "slots above the last stable checkpoint, W"),
    .init("batch", .count(1...4_096), "64", about: "commands in a batch at most"),
    .init(
      "checkpoint", .count(1...65_536), "16", about: "slots between checkpoints, K; divides W"),
    .init("fanOut", .duration, "0 ms", about: "how long a replica takes to fan an outcome out"),
    .init(
      "clientLog", .boolean, "false",
      about: "whether clients log their requests; always on if a client is to crash"),
    .init(
      "askAll", .boolean, "false",
      about: "whether clients send to all replicas at once, not to one that forwards to the primary"
    ),
    .init(
      "retry", .duration, "400 ms",
      about: "how long until a client retries with all replicas; doubles each time"),
    .init(
      "resend", .duration, "500 ms",
      about: "how long until a replica resends a message that had no effect"),
    .init("resendLimit", .duration, "8 s", about: "the longest such wait"),
    .init(
      "requestTimeout", .duration, "500 ms",
      about: "how long a backup waits for a command's outcome, T_req(0); doubles with view changes"),
    .init(
      "viewTimeout", .duration, "1 s",
      about: "how long a replica waits for a view to begin, T_vc(0); doubles with view changes"),
    .init(
      "timeoutLimit", .duration, "64 s",
      about: "the longest of those two waits; 64 s is raised to 8 times `delta` if that is longer"),
    .init(
      "retention", .count(0...65_536), "0",
      about: "checkpoints' worth of slots that a replica keeps at least; 0 for all"),
    .init(
      "summary", .duration, "10 s",
      about: "the interval that one summary of refused requests covers, T_rs"),
    .init(
      "clockTolerance", .duration, "2 s", about: "how far a proposal's time may be off, Δ_ts"),
    .init(
      "lag", .count(1...65_536), "16",
      about: "the lag between replicas, in slots, that may only be temporary, Λ"),
    .init("keys", .count(1...1_000_000), "16", about: "keys that the commands write to"),
    .init("sessions", .count(1...64), "1", about: "sessions that the commands take turns in"),
    .init(
      "subscribers", .count(0...256), "0",
      about: "how many clients, from the first, subscribe to all sessions"),
    .init(
      "perLane", .count(1...64), "1",
      about: "commands that a client has in flight in one lane; above 1 it breaks its own rule"),
  ]

  /// Checks the ledger's own constraints on a scenario.
  @Sendable
  private static func validateScenario(_ scenario: Scenario) -> [SystemSchema.Complaint] {
    var configuration = LedgerConfiguration(scenario)
    for group in scenario.clientGroups {
      configuration.workload.configure(for: group)
      configuration.parameters.lanes = configuration.workload.lanes
      do throws(LedgerConfigurationError) {
        try configuration.validate()
      } catch {
        return Arrivals.validate(scenario) + [fieldError(of: error, in: group)]
      }
    }
    return Arrivals.validate(scenario)
  }

  /// Attaches a configuration error to the scenario field that caused it.
  private static func fieldError(
    of error: LedgerConfigurationError, in group: ClientGroup
  ) -> SystemSchema.Complaint {
    switch error {
    case .tooFewReplicas: .init("n", "\(error)")
    case .quorumsDisjoint, .quorumUnreachable: .init("quorum", "\(error)")
    case .intervalDoesNotDivideWindow: .init("parameters.checkpoint", "\(error)")
    case .unknownMutant: .init("mutant", "\(error)")
    case .unknownName: .init("system", "\(error)")
    case .outOfRange(let name, let value, let allowed):
      outOfRange(path(of: name, in: group), value, allowed)
    }
  }

  private static func outOfRange(
    _ path: String, _ value: Int, _ allowed: ClosedRange<Int>
  ) -> SystemSchema.Complaint {
    let isDuration = allowed.upperBound == .max  // Only durations have no upper bound.
    return .init(
      path, "'\(path)' is \(isDuration ? "\(value) us" : "\(value)")",
      hint: isDuration
        ? "it must be above 0, as in '400 ms'"
        : "allowed: \(allowed.lowerBound) to \(allowed.upperBound)")
  }

  /// The scenario field that sets a configuration value.
  private static func path(of name: String, in group: ClientGroup) -> String {
    switch name {
    case "replicas": "n"
    case "faults": "f"
    case "quorum": "quorum"
    case "clients": group.name == nil ? "clients.count" : "clients.groups"
    case "lanes", "workload.lanes": group.path + ".lanes"
    case "window": "parameters.window"
    case "batchLimit": "parameters.batch"
    case "checkpointInterval": "parameters.checkpoint"
    case "clientRetry": "parameters.retry"
    case "resend": "parameters.resend"
    case "summary": "parameters.summary"
    case "requestTimeout": "parameters.requestTimeout"
    case "viewTimeout": "parameters.viewTimeout"
    case "workload.keys": "parameters.keys"
    case "workload.perLane": "parameters.perLane"
    case "workload.valueBytes": group.path + ".payload"
    case "workload.sessions": "parameters.sessions"
    default: "clients"
    }
  }
}

extension LedgerConfiguration {
  init(_ scenario: Scenario) {
    self.init()
    replicas = scenario.cluster.replicas
    faults = scenario.cluster.faults
    quorum = scenario.cluster.quorum
    isUnsafe = scenario.cluster.isUnsafe
    clients = scenario.clientNodes.count
    mutant = scenario.mutant
    let given = scenario.parameters
    parameters.window = UInt32(given.count("window") ?? 64)
    parameters.batchLimit = UInt32(given.count("batch") ?? 64)
    parameters.checkpointInterval = UInt32(given.count("checkpoint") ?? 16)
    parameters.clockTolerance =
      given.duration("clockTolerance")?.microseconds ?? parameters.clockTolerance
    timing.fanOut = given.duration("fanOut") ?? timing.fanOut
    timing.clientRetry = given.duration("retry") ?? timing.clientRetry
    timing.resend = given.duration("resend") ?? timing.resend
    timing.resendLimit = given.duration("resendLimit") ?? timing.resendLimit
    timing.summary = given.duration("summary") ?? timing.summary
    timing.requestTimeout = given.duration("requestTimeout") ?? timing.requestTimeout
    timing.viewTimeout = given.duration("viewTimeout") ?? timing.viewTimeout
    // A timeout must cover several hops, so the default grows with Δ. Any other limit is kept.
    let limit = given.duration("timeoutLimit") ?? timing.timeoutLimit
    timing.timeoutLimit = limit == timing.timeoutLimit ? max(limit, scenario.delta * 8) : limit
    retention = UInt32(given.count("retention") ?? 0)
    // Clients keep a log only if the scenario requests it or crashes a client.
    let crashing = scenario.crashingNodes
    hasDurableClients =
      (given.boolean("clientLog") ?? false)
      || scenario.clientNodes.contains(where: crashing.contains)
    workload.keys = UInt32(given.count("keys") ?? 16)
    workload.perLane = UInt16(given.count("perLane") ?? 1)
    workload.asksEveryone = given.boolean("askAll") ?? false
    let names = (0..<(given.count("sessions") ?? 1)).map { number in
      Name(known: number == 0 ? "main" : "session-\(number)")
    }
    domains = [
      GenesisDomain(name: Name(known: "main"), lag: UInt32(given.count("lag") ?? 16))
    ]
    sessions = names.map { GenesisSession(name: $0, domain: Name(known: "main")) }
    workload.sessions = names
    subscriptions = (0..<min(given.count("subscribers") ?? 0, clients)).flatMap { client in
      names.map { LedgerSubscription(session: $0, client: UInt16(client)) }
    }
    for group in scenario.clientGroups {
      workload.configure(for: group)
      parameters.lanes = max(parameters.lanes, workload.lanes)
      clientWorkloads += Array(repeating: workload, count: group.count)
    }
  }
}

extension LedgerWorkload {
  fileprivate mutating func configure(for group: ClientGroup) {
    arrivals = Arrivals(group.load)
    lanes = UInt16(clamping: group.lanes)
    operation = group.payloadBytes > 0 ? .put : .add
    valueBytes = UInt32(group.payloadBytes)
  }
}
