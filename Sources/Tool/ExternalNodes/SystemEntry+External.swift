import NocturneKit

extension SystemSchema {
  init(_ hello: Hello) {
    self.init(name: hello.name, about: hello.about)
    groups = [.init("replica", "replicas", count: .replicas)]
    (faultModel, parameters, stores) = (
      hello.faultModel, hello.parameters, hello.stores.map { .init($0) }
    )
    (implements, usesCryptography, requiredProperties) = ([.quorum], false, [PanicMonitor.name])
    defaults = [Named("crypto", "ideal")]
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
      if scenario.liveness != nil, !scenario.formulas.contains(where: \.demandsProgress) {
        errors.append(
          .init(
            "liveness", "no formula demands progress in the liveness phase",
            hint:
              "add one under 'formulas:', such as 'forall r: G (invoked(request: r) -> F answered(request: r))'"
          ))
      }
      return errors
    }
    guard let clients = hello.clients else { return }
    addClients(ExternalWorkload.self)
    if clients.model == .kv {
      parameters.append(
        .init("keys", .count(1...1_024), "3", about: "how many keys the clients use"))
    }
  }
}

extension PropertyFormula {
  fileprivate var demandsProgress: Bool {
    guard case .formula(let formula) = makeProperty(ExternalProjection.self).implementation else {
      return false
    }
    return formula.isLiveness
  }
}

extension SystemEntry {
  /// Makes the entry for one run or search. Without a session, it has only a schema.
  init(_ schema: SystemSchema, session: Session?, _ panicFormula: Property<External.Fact>) {
    let hello = Hello.current
    let properties =
      [Property<External.Fact>(PanicMonitor.name, PanicMonitor.summary) { PanicMonitor() }]
      + (hello.clients.map { [.linearizable($0, session)] } ?? [])
    let blueprint = Blueprint<ExternalNode>(
      properties: properties, formulas: [panicFormula] + properties.dropFirst(),
      requestTimer: hello.clients.map { _ in .client(.due) },
      behaviours: [.equivocate] + BehaviourDefinition.common
    ) { scenario, cryptographer in
      guard let session else { preconditionFailure("the entry has no session") }
      return Cluster(scenario, session)
    }
    self.init(schema, blueprint.withProjection(ExternalProjection.self))
  }
}

extension Cluster<ExternalNode> {
  fileprivate init(_ scenario: Scenario, _ session: Session) {
    let hello = session.hello
    self.init(
      (0..<scenario.cluster.replicas).map {
        Member(
          group: "replica", index: $0, node: .replica(ExternalReplica(session)),
          stores: hello.stores)
      })
    guard hello.clients != nil else { return }
    for (index, var configuration) in ClientConfiguration.all(in: scenario).enumerated() {
      if hello.faultModel == .crash { configuration.matchingReplies = 1 }
      // Each client starts with another replica. Otherwise no client would see a stale read.
      let first = index % configuration.replicas.count
      configuration.replicas = Array(
        configuration.replicas[first...] + configuration.replicas[..<first])
      let client = Client(configuration, workload: ExternalWorkload(session, scenario))
      members.append(Member(group: "client", index: index, node: .client(client)))
    }
  }
}
