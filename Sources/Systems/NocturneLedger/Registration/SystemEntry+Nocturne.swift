import NocturneKit

extension SystemEntry {
  /// The Nocturne event ledger, with the paper's flaws corrected.
  package static let nocturne = SystemEntry(
    nocturneSchema,
    ledgerBlueprint(Ledger.properties).withProjection(LedgerProjection.self)
  ).namingVariant("repaired").withExport(.ledger)
    .withSpec(.pbft(LedgerNode.self))
    .withSpec(SpecBinding(shipped: "EventLedger", mapping: EventLedgerMapping.self))
    .withSpec(SpecBinding(shipped: "Hysteresis", mapping: HysteresisMapping.self))

  static func ledgerBlueprint(
    _ properties: [Property<LedgerFact>],
    configure: @escaping @Sendable (Scenario, inout ApplicationSetup) -> Void = { _, _ in }
  ) -> Blueprint<LedgerNode> {
    Blueprint<LedgerNode>(
      properties: properties, requestTimer: .due,
      behaviours: BehaviourDefinition.all + BehaviourDefinition.ledger
        + LedgerFeature.all.flatMap(\.behaviours),
      views: { .pbft($0, resendTimers: [.summary, .poll, .query(read: 0), .project]) }
    ) { scenario, cryptographer in
      var configuration = LedgerConfiguration(scenario)
      configure(scenario, &configuration.application)
      do throws(LedgerConfigurationError) {
        return try LedgerConfiguration.cluster(configuration, cryptographer: cryptographer)
      } catch {
        preconditionFailure("validation has let through what makes no cluster: \(error)")
      }
    }
  }

  static var nocturneSchema: SystemSchema {
    var schema = SystemSchema(
      name: "nocturne",
      about: "The signed event ledger, repaired: PBFT with checkpoints and view changes")
    schema.groups = [
      .init("replica", "replicas", count: .replicas), .init("client", "clients", count: .clients),
      .init("governor", "governors", count: .parameter("governors")),
      .init("observer", "observers", count: .parameter("observers")),
    ]
    schema.implements = [.lanes, .payload, .closedLoad, .think, .deadline, .events]
    schema.renamedFacts = [
      Named("summarised", ["summary"]), Named("declined", ["claimed"]), Named("application", []),
      Named("panicked", []), Named("folded", []),
    ]
    schema.addSignatureCosts([
      ("cmd", "a client's command"), ("nack", "a NACK"), ("rs", "a REJECTSUMMARY"),
      ("mv", "a MODEVOTE"), ("rg", "a RESUME"),
      ("sub", "a SUBSCRIBE"), ("qry", "a QUERY"), ("ans", "an ANSWER"),
    ])
    schema.operations += [
      .init("work.cache", about: "a lookup in the cache"),
      .init("work.view", about: "a lookup in the view, or in the state for a proof"),
    ]
    schema.faultModel.clients = .init(byzantine: .all, dead: .all, recovers: true)
    schema.faultModel.others = [Named("observers", .init(byzantine: .all))]
    schema.trust = {
      $0.count("reads") ?? 0 > 0 && $0.word("trust") == "\(TrustLevel.local)"
        ? ["no replica forges the answer to a read"] : []
    }
    schema.tuning.lemmas = ["OneVote", "OneCertificate", "KeepsDecision"]
    schema.stages = [Ledger.readStage]
    schema.parameters = ledgerParameters.map(\.declaration)
    schema.isPropertyApplicable = { name, parameters, cluster in
      // Within the fault bound there is no fork, so nobody halts or resumes.
      if LedgerFeature.forkProperties.contains(name), !cluster.isUnsafe { return false }
      return LedgerFeature.all.first { $0.properties.contains(name) }?.isEnabled(parameters) ?? true
    }
    schema.mutants = PlantedBug.allCases.map { .init($0.name, breaks: $0.breaks) }
    schema.modes = ReplicaMode.labels
    schema.counters = [
      "lag alarms", "quarantines", "discarded logs", "resurrections", "slots cut",
      "replicas removed",
    ]
    schema.check = validateScenario
    schema.progressBound = { LedgerConfiguration($0).progressBoundAfterGST($0) }
    schema.stores = [.init("epochs", delay: "2 ms"), .init("views")]
    schema.tuning.ranges = [("batch", 1...4)]
    // `retry` is no resend timeout: a read that races with a write needs it without any fault.
    schema.addPBFT()
    return schema
  }

  fileprivate static let ledgerParameters = coreParameters + LedgerFeature.all.flatMap(\.parameters)

  private static let coreParameters: [ParameterField<LedgerConfiguration>] = [
    .init(
      "batch", \.parameters.batchLimit, .count(1...4_096), "64",
      about: "commands in a batch at most"),
    .init(
      "fanOut", \.timing.fanOut, .duration, "0 ms",
      about: "how long a replica takes to fan an outcome out"),
    .init(
      "clientLog", \.hasDurableClients, .boolean, "false",
      about: "whether clients log their requests; always on if a client is to crash"),
    .init(
      "askAll", \.workload.sendsToAllReplicas, .boolean, "false",
      about: "whether clients send to all replicas at once, not to one that forwards to the primary"
    ),
    .init(
      "retry", \.timing.clientRetry, .duration, "400 ms",
      about: "how long until a client retries with all replicas; doubles each time"),
    .init(
      "congestionControl", \.workload.controlsCongestion, .boolean, "true",
      about: CongestionControl.parameterText),
    .init(
      "summary", \.timing.summary, .duration, "10 s",
      about: "the interval that one summary of refused requests covers, T_rs"),
    .init(
      "lag", .count(1...65_536), "16",
      about: "the lag between replicas, in slots, that may only be temporary, Λ"),
    .init(
      "keys", \.workload.keys, .count(1...1_000_000), "16", about: "keys that the commands write to"
    ),
    .init("sessions", .count(1...64), "1", about: "sessions that the commands take turns in"),
    .init(
      "subscribers", .count(0...256), "0",
      about: "how many clients, from the first, subscribe to all sessions"),
    .init(
      "perLane", \.workload.perLane, .count(1...64), "1",
      about: "commands that a client has in flight in one lane; above 1 it breaks its own rule"),
  ]

  /// Checks the ledger's own constraints on a scenario.
  @Sendable
  private static func validateScenario(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    if case let errors = LedgerFeature.validateOperators(scenario)
      + LedgerFeature.validateEvents(scenario), !errors.isEmpty
    {
      return errors
    }
    var configuration = LedgerConfiguration(scenario)
    for group in scenario.clientGroups {
      configuration.workload.configure(for: group)
      configuration.parameters.lanes = configuration.workload.lanes
      do throws(LedgerConfigurationError) {
        _ = try configuration.validateAndResolveMutant()
      } catch {
        return Arrivals.thinkTimeErrors(scenario) + [scenarioFieldError(of: error, in: group)]
      }
    }
    return Arrivals.thinkTimeErrors(scenario) + configuration.validateReads(scenario.parameters)
      + LedgerFeature.validateAdversary(scenario) + LedgerFeature.validateClientRestarts(scenario)
      + LedgerFeature.validateUnusedSettings(scenario)
  }

  /// Attaches a configuration error to the scenario field that caused it.
  private static func scenarioFieldError(
    of error: LedgerConfigurationError, in group: ClientGroup
  ) -> SystemSchema.ValidationError {
    switch error {
    case .tooFewReplicas: return .init("n", "\(error)")
    case .quorumsDisjoint, .quorumUnreachable: return .init("quorum", "\(error)")
    case .intervalDoesNotDivideWindow: return .init("parameters.checkpoint", "\(error)")
    case .unknownMutant: return .init("mutant", "\(error)")
    case .unknownName: return .init("system", "\(error)")
    case .outOfRange(let name, let value, let allowed):
      let path = scenarioFieldPath(of: name, in: group)
      // Only durations have no upper bound.
      if allowed.upperBound == .max {
        return .init(path, "'\(path)' is \(value) us", hint: "it must be above 0, as in '400 ms'")
      }
      let hint = "allowed: \(allowed.lowerBound) to \(allowed.upperBound)"
      return .init(path, "'\(path)' is \(value)", hint: hint)
    }
  }

  /// The scenario field that sets a configuration value.
  private static func scenarioFieldPath(of name: String, in group: ClientGroup) -> String {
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
    case "summary": "parameters.summary"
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
    self = SystemEntry.ledgerParameters.read(scenario.parameters, into: Self())
    replicas = scenario.cluster.replicas
    faults = scenario.cluster.faults
    quorum = scenario.cluster.quorum
    isUnsafe = scenario.cluster.isUnsafe
    clients = scenario.clientNodes.count
    if scenario.mutant.flatMap(PlantedBug.init(named:)) == nil {
      application.mutant = scenario.mutant
    } else {
      mutant = scenario.mutant
    }
    application.events = scenario.events.byClient
    clientNames = scenario.events.clients
    let given = scenario.parameters
    let consensus = PBFTConfiguration(scenario, keys: [])
    parameters.window = UInt32(consensus.window)
    parameters.checkpointInterval = UInt32(consensus.checkpointInterval)
    parameters.clockTolerance = consensus.clockTolerance.microseconds
    timing.consensus = consensus.timeouts
    retention = UInt32(consensus.retention)
    // Clients keep a log only if the scenario requests it or crashes a client.
    if !scenario.crashingNodes.intersection(scenario.clientNodes).isEmpty {
      hasDurableClients = true
    }
    func numberedNames(_ prefix: String, count: Int?) -> [Name] {
      (0..<(count ?? 1)).map { Name(known: $0 == 0 ? "main" : "\(prefix)-\($0)") }
    }
    var named = OrderedMap<Name, Bool>()
    for event in scenario.events { named[Name(known: event.session)] = true }
    let names =
      scenario.events.isEmpty
      ? numberedNames("session", count: given.count("sessions")) : Array(named.keys)
    let domainNames = numberedNames("domain", count: given.count("domains"))
    domains = domainNames.map { GenesisDomain(name: $0, lag: UInt32(given.count("lag") ?? 16)) }
    sessions = names.enumerated().map {
      GenesisSession(name: $1, domain: domainNames[$0 % domainNames.count])
    }
    configureOperators(given)
    workload.sessions = names
    subscriptions = (0..<min(given.count("subscribers") ?? 0, clients)).flatMap { client in
      names.map { LedgerSubscription(session: $0, client: UInt16(client)) }
    }
    configureReads(given)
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
