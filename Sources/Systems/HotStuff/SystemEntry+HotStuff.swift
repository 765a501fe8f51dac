import NocturneKit

extension SystemEntry {
  /// Chained HotStuff with generic clients.
  package static let hotStuff = SystemEntry(
    replicated: "hotstuff", about: "Chained HotStuff (Yin et al., PODC 2019)",
    parameters: Settings.parameters.map(\.declaration), stores: ["wal"],
    implements: [.quorum, .leaders],
    properties: """
      /// No two replicas commit different blocks at one height.
      property Agreement = forall h: G (count b: committed(height: h, block: b) <= 1)

      /// A lemma: a replica sends votes for at most one block in each view, even after a restart.
      property OneVote = forall r, v: G (count b: sentVote(replica: r, view: v, block: b) <= 1)

      /// A lemma: at most one block of each view is certified.
      property OneCertificate = forall v: G (count b: certified(view: v, block: b) <= 1)

      /// Only requests that a client has submitted are executed.
      property Validity = forall q: G (executed(request: q) -> submitted(request: q))

      /// No request is executed in two slots.
      property AtMostOnce = forall q: G (count k: executed(request: q, slot: k) <= 1)

      /// All replicas execute the same requests in the same order.
      property SameOrder = forall p: G (count q: executed(request: q, position: p) <= 1)

      /// Every request completes once the network is stable. It needs an unlimited 'lastView' and a 'tenure' of 4.
      property Progress =
        forall q: G (submitted(request: q) -> F (accepted(request: q) | abandoned(request: q)))
      """,
    schema: { schema in
      schema.mutants = HotStuffMutant.all
      schema.addSignatureCosts([("block", "a PROPOSE"), ("vote", "a VOTE"), ("cmd", "a REQUEST")])
      schema.operations += [
        .init("work.request", about: "receiving a request"),
        .init("work.execute", about: "executing a request and replying"),
      ]
      schema.sendRequestsToAllReplicas()
      // Progress needs both of the first two.
      schema.tuning.ranges = [
        ("lastView", Settings.maxView...Settings.maxView), ("tenure", 4...5), ("batch", 1...2),
      ]
      schema.tuning.resendTimeouts = ["retry", "retryLimit", "timeout", "timeoutLimit"]
      schema.faultModel.clients = .init(byzantine: .all, dead: .all, recovers: false)
      schema.tuning.propertiesOfCorrectClients = ["Validity", "AtMostOnce"]
      schema.tuning.clientsNeedOnlyWeakQuorum = true
      schema.isPropertyApplicable = { name, parameters, _ in
        !["Progress", "RequestsAnswered"].contains(name)
          || parameters.count("lastView") == Settings.maxView
            && parameters.count("tenure") ?? 0 >= 4
      }
      schema.check = { [check = schema.check] in check($0) + validationErrors($0) }
    },
    replica: { Replica(Settings($0, $1)) },
    workload: { scenario, _ in
      HotStuffWorkload(signs: scenario.parameters.boolean("signRequests") == true)
    })
}

private func validationErrors(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
  var errors: [SystemSchema.ValidationError] = []
  func require(_ isMet: Bool, _ path: String, _ message: String, hint: String) {
    if !isMet { errors.append(.init(path, message, hint: hint)) }
  }
  let parameters = scenario.parameters
  let timeout = parameters.duration("timeout") ?? .zero
  require(
    parameters.duration("batchWait") ?? .zero < timeout, "parameters.timeout",
    "views time out while the leader waits for a batch", hint: "raise it above 'batchWait'")
  require(
    parameters.duration("timeoutLimit") ?? .zero >= timeout, "parameters.timeoutLimit",
    "'timeoutLimit' is below 'timeout'", hint: "raise 'timeoutLimit'")
  require(
    !scenario.properties.contains("Validity")
      || !scenario.byzantineNodes.contains(where: scenario.clientNodes.contains), "byzantine",
    "'Validity' does not see the requests of a Byzantine client",
    hint: "list the other properties under 'properties'")
  return errors
}
