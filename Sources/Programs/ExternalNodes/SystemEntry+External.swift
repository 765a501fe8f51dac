import NocturneKit
import NocturneOutcomes
import NocturneSimulation

/// The parts of the child's system that all runs share.
struct ExternalSystem: Sendable {
  let schema: SystemSchema
  let disks: NodeDisks
  /// The roles that have a command of their own, and whether that is a binary.
  private let ownCommands: [Named<Bool>]
  /// The properties of the hello.
  private let properties: [Property<External.Fact>]
  private let panicFormula = PanicMonitor.formula
  private let spec: SpecBinding?

  /// - Precondition: The hello is the current one.
  init(_ hello: Hello, command: NodeCommand? = nil) throws(WireError) {
    disks = command?.disks ?? NodeDisks()
    ownCommands = command?.roles.map { Named($0.name, $0.command.binary != nil) } ?? []
    properties = try hello.declared.compileProperties()
    spec = hello.declared.spec.map(SpecBinding.init)
    let demanding = properties.filter(\.usesLivenessPhase).map(\.name) + [RequestWaits.property]
    var schema = SystemSchema(hello, usingLivenessPhase: demanding)
    try hello.declared.addAssumptions(to: &schema)
    try hello.declared.addTuning(to: &schema)
    try hello.declared.spec?.checkConstants(schema.parameters)
    if hello.isProgram { schema.addRoles(hello, command, disks) }
    self.schema = schema
  }

  /// The nodes that run on the kernel for Linux programs.
  func kernelNodes(_ roles: [NodeRole], replicas: Int) -> NodeSet {
    let indices: [Int] = (0..<max(replicas, roles.count)).filter { index in
      let role: String? = roles.dropFirst(index).first?.name
      return ownCommands.first { $0.name == role }?.value ?? Hello.current.needsKernel
    }
    return NodeSet(indices.map(NodeID.init))
  }

  var fieldConstraints: [FieldConstraint] {
    properties.flatMap { $0.formula?.fieldConstraints ?? [] }
  }

  /// Makes the entry for one run or search. Without a session, its nodes cannot take a step.
  func entry(_ session: Session?) -> SystemEntry {
    let hello = Hello.current
    let others = (hello.clients.map { [.linearizable($0, session)] } ?? []) + properties
    let blueprint = Blueprint<ExternalNode>(
      properties: [Property(Panic.property, PanicMonitor.summary) { PanicMonitor() }] + others,
      formulas: [panicFormula] + others,
      requestTimer: hello.clients.map { _ in .client(.due) },
      behaviours: [.equivocate] + BehaviourDefinition.common
    ) { scenario, _ in
      Cluster(
        scenario,
        session ?? Session(Conversation(playing: []), scenario, isSearch: false, declared: self),
        isByzantine: schema.faultModel.isByzantine)
    }
    var entry = SystemEntry(schema, blueprint.withProjection(ExternalProjection.self))
    if hello.hasFiles { entry = entry.withExport(.files) }
    if hello.isProgram { entry.withdraw(hello.unusableBehaviours, because: SystemSchema.opacity) }
    return spec.map(entry.withSpec) ?? entry
  }

  /// Makes one run. Its module is checked if the request names that.
  func run(_ scenario: Scenario, _ request: RunRequest, in session: Session) throws(RunError)
    -> RunOutcome
  {
    let entry = entry(session)
    var outcome = try (request.specs.isEmpty ? entry : entry.checkingSpecs()).run(scenario, request)
    session.complete(&outcome.record, of: scenario)
    outcome.loadedFiles = session.binaryWatch.loadedFiles
    if request.listsWaitingTasks { outcome.waitingTasks = session.waitingTasks() }
    let loop: String? =
      session.pausedTasks.hiddenLoop ?? session.binaryWatch.lastingSpin(in: scenario)
    if let loop, session.firstPanic == nil { outcome.record.leavePanicUndecided(loop) }
    for fact in session.pendingFacts {
      doubt(fact.name, of: scenario.name(of: fact.node), in: &outcome.record, scenario)
    }
    return outcome
  }

  /// Takes the pass from each property that names a fact whose value has no end.
  private func doubt(
    _ fact: String, of node: String, in record: inout RunRecord, _ scenario: Scenario
  ) {
    let all = properties + scenario.formulas.map { $0.makeProperty(ExternalProjection.self) }
    let names = all.filter { $0.formula?.names(fact) == true }.map(\.name)
    for (index, property) in record.properties.enumerated()
    where names.contains(property.name) && VerdictExpectation.implicit.isMet(by: property.result) {
      record.properties[index].result = MonitorResult(
        doubt: "a line of \(node) ends inside a value of '\(fact)'; let it log the whole value on "
          + "one line")
    }
  }
}

extension SystemSchema {
  fileprivate init(_ hello: Hello, usingLivenessPhase demanding: [String]) {
    self.init(name: hello.name, about: hello.about)
    groups = [.init("replica", "replicas", count: .replicas)]
    faultModel = hello.faultModel
    parameters = hello.parameters
    stores = hello.stores.map { .init($0) }
    implements = [.quorum, .stake]
    usesCryptography = false
    requiredProperties = [Panic.property]
    hasConnections = hello.hasConnections
    defaults = [Named("crypto", "ideal")]
    add(hello.declared)
    if hello.hasFiles { addFiles() }
    check = { scenario in
      var errors: [ValidationError] = []
      if scenario.crypto != .ideal {
        errors.append(
          .init("crypto", "nodes in a child process sign for themselves", hint: "remove 'crypto'"))
      }
      // The history would lack their operations, and seem not to be linearizable.
      if scenario.byzantineNodes.contains(where: scenario.clientNodes.contains) {
        errors.append(.init("byzantine", "the clients of a child process cannot be Byzantine"))
      }
      if scenario.faultModel.clients.byzantine != 0 || scenario.faultModel.clients.recovers == true
      {
        errors.append(.init("assumes.clients", "the clients of a child process can only die"))
      }
      for step in scenario.schedule?.steps ?? [] where step.fails && hello.hasFiles {
        guard case .stored(_, let store, _) = step.action,
          scenario.stores[Int(store.index)].name == SystemSchema.fileStore
        else { continue }
        errors.append(
          .init(
            "schedule", "a file call fails at once, and not when it is stored",
            hint: "give the store 'files' the fault 'unavailable'"))
      }
      if scenario.liveness != nil, scenario.asksForCoverage,
        !scenario.formulas.contains(where: \.usesLivenessPhase),
        !scenario.properties.contains(where: demanding.contains),
        !scenario.properties.contains(where: hello.declared.propertiesWithDeadline.contains)
      {
        errors.append(
          .init(
            "liveness", "no formula demands progress in the liveness phase",
            hint:
              "add one under 'formulas:', such as 'forall r: G (invoked(request: r) -> F answered(request: r))'"
          ))
      }
      return errors
    }
    if hello.declared.settings.contains(.oneVoteEach) { refuseStake() }
    guard let clients = hello.clients else { return }
    addClients(ExternalWorkload.self)
    if clients.asksAll { sendRequestsToAllReplicas() }
    if clients.model == .kv {
      parameters.append(
        .init("keys", .count(1...1_024), "3", about: "how many keys the clients use"))
    }
  }

  private mutating func refuseStake() {
    let refusal: ValidationError = ValidationError(
      "stake", "each replica of '\(name)' has one vote, whatever its weight",
      hint: "remove it; if the nodes do weigh votes, take 'oneVoteEach' out of 'implements'")
    check = { [check] in check($0) + ($0.cluster.stake.isEmpty ? [] : [refusal]) }
  }

  fileprivate mutating func addRoles(_ hello: Hello, _ command: NodeCommand?, _ disks: NodeDisks) {
    implements.append(.roles)
    hasOnlyPackets = hello.messages == Packet.labels
    computesInNoTime = operations.isEmpty || command?.binaryRoles.isEmpty == false
    if hello.needsKernel {
      unseenFailures = [
        "the error of a task that nobody awaits; a deadlock that delays no property"
      ]
    }
    if !hello.needsKernel || command?.binaryRoles.isEmpty == false {
      unseenFailures.append("a panic that a server recovers, unless a formula forbids its log line")
    }
    // As a default, it gets into every saved file.
    if let stamp = disks.stamp { defaults.append(Named("disks", stamp.yaml)) }
    check = { [check] scenario in
      do throws(NodeRole.Mistake) {
        try NodeRole.validate(scenario, hello, command, disks)
        return check(scenario)
      } catch {
        return [error.error]
      }
    }
  }

  private mutating func add(_ declared: Declarations) {
    mutants = declared.mutants
    operations = declared.costs.map(\.operation)
    counters = declared.counters
    gauges = declared.gauges
    stages = declared.stages
    if declared.settings.contains(.leaders) { implements.append(.leaders) }
    if declared.settings.contains(.topology) { implements.append(.topology) }
    if declared.settings.contains(.spares) { implements.append(.spares) }
    if declared.settings.contains(.tasks) { implements.append(.tasks) }
    guard let deadline = declared.deadline else { return }
    implements.append(.deadline)
    progressBound = { _ in deadline }
  }
}

extension Hello {
  /// A program signs no forgeries, and only its declared messages can be changed or sent again.
  fileprivate var unusableBehaviours: [String] {
    ["equivocate", "inject"] + (messages == Packet.labels ? ["mutate", "tamper", "replay"] : [])
  }
}

extension Property {
  fileprivate var usesLivenessPhase: Bool {
    formula.map { $0.isLiveness || $0.names("healed") } ?? false
  }
}

extension PropertyFormula {
  fileprivate var usesLivenessPhase: Bool {
    makeProperty(ExternalProjection.self).usesLivenessPhase
  }
}

extension Cluster<ExternalNode> {
  fileprivate init(_ scenario: Scenario, _ session: Session, isByzantine: Bool) {
    let hello = session.hello
    self.init(
      (0..<scenario.cluster.replicas).map {
        Member(
          group: "replica", index: $0, node: .replica(ExternalReplica(session, node: NodeID($0))),
          stores: hello.storeLabels)
      })
    let programs = session.roles.indices.dropFirst(members.count).map {
      ExternalReplica(session, node: NodeID($0))
    }
    guard hello.clients != nil else {
      members += programs.enumerated().map {
        Member(group: "client", index: $0, node: .replica($1))
      }
      return
    }
    for (index, var configuration) in ClientConfiguration.all(in: scenario).enumerated() {
      let program = programs.dropFirst(index).first
      if let program { configuration.replicas = [program.node] }
      if !isByzantine || program != nil { configuration.trustEachReplica() }
      // Each client starts with another replica. Otherwise no client would see a stale read.
      let first = index % configuration.replicas.count
      configuration.replicas = Array(
        configuration.replicas[first...] + configuration.replicas[..<first])
      let client = Client(configuration, workload: ExternalWorkload(session, scenario))
      let node: ExternalNode =
        if let program {
          .clientProgram(ClientProgram(program: program, load: .init(client)))
        } else {
          hello.clients?.sendsOnce == true ? .attemptingClient(.init(client)) : .client(client)
        }
      members.append(Member(group: "client", index: index, node: node))
    }
  }
}
