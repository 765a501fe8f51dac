import NocturneKit

/// The cluster's keys, and our reading of each point that the paper leaves open.
@Canonical
struct Interpretation: Canonical {
  /// The keys of the gateways, then those of the clients.
  let keys: [PublicKey]
  let gatewayCount: Int
  let faults: Int
  let sessions: Int
  let retry: Ticks
  let failsOver: Bool
  let usesWallClock: Bool
  let haltsOnDuplicate: Bool
  let haltsOnGap: Bool
  let answersRetransmissions: Bool
  let finaliseAfter: Ticks
  let neverFinalises: Bool
  let xavierPeriod: Ticks
  let trustsUtility: Bool
  let prefersHighestHash: Bool
  let hasOwnCandidate: Bool
  let magnetoPeriod: Ticks
  let epsilon: UInt64
  let resurrectAfter: Ticks
  let hasBreaker: Bool
  let failureThreshold: Int
  let quietTime: Ticks
  let recoveryTime: Ticks
  let forgetAfter: Ticks
  let startsAtZero: Bool
  let teleporters: Int
  let proofTime: Ticks
  let subscribers: Int
  let joinAfter: Ticks
  let hasReads: Bool
  let unknownTypeEvery: UInt32
  let observePeriod: Ticks
  let lockTime: Ticks

  var gateways: NodeSet { NodeSet(0..<gatewayCount) }
  var clients: NodeSet { NodeSet(gatewayCount..<keys.count) }

  /// Whether `signer` is a gateway, and has signed `body`.
  func isSigned(
    _ body: some Canonical, _ tag: Tag, _ signature: Signature, byGateway signer: NodeID,
    _ context: inout Context<Published>
  ) -> Bool {
    signer.index < gatewayCount
      && context.verify(signature, of: body, tag, by: keys[Int(signer.index)])
  }

  /// Whether a known client has signed the event, for a session that it may write to.
  func isAuthentic(_ event: SignedEvent, _ context: inout Context<Published>) -> Bool {
    let author = Int(event.body.client.index)
    return (gatewayCount..<keys.count).contains(author)
      && event.body.session == (author - gatewayCount) % sessions
      && context.verify(event.signature, of: event.body, .event, by: keys[author])
  }
}

extension Interpretation {
  /// Each default is the reading that is most favourable to the paper.
  static let parameters: [SystemSchema.Parameter] = [
    .init("sharedSession", .boolean, "false", about: "whether all clients write to one session"),
    .init("retry", .duration, "400 ms", about: "how often a client sends its request again"),
    .init("failover", .boolean, "true", about: "whether a retry goes to all gateways"),
    .init(
      "timestamps", .word(["logical", "wall"]), "logical",
      about: "whether a timestamp is raised above that of the previous event"),
    .init(
      "duplicate", .word(["receipt", "halt"]), "receipt",
      about: "the answer to a request for a sequence number that is taken"),
    .init(
      "gap", .word(["wait", "halt"]), "wait",
      about: "the answer to an event that arrives before its predecessor"),
    .init(
      "retransmission", .word(["answer", "new"]), "answer",
      about: "whether a repeated request is answered again, or treated as a new one"),
    .init("finalise", .duration, "100 ms", about: "the age at which an event is final, P_f"),
    .init("xavier", .duration, "1 s", about: "the period of Xavier, P_x; 0 for never"),
    .init(
      "utility", .word(["verified", "reported"]), "verified",
      about: "whether Xavier counts a candidate's events, or trusts its sender"),
    .init("ownCandidate", .boolean, "true", about: "whether a gateway's own state is a candidate"),
    .init("magneto", .duration, "1 s", about: "the period of Magneto, P_m; 0 for never"),
    .init("epsilon", .count(1...1_000_000), "16", about: "the distance that is a drift, in events"),
    .init("resurrect", .duration, "0 s", about: "the time from a halt to genesis; 0 for never"),
    .init("modes", .boolean, "false", about: "whether gateways poll the breaker, every 100 ms"),
    .init("failures", .count(0...1_000_000), "5", about: "the breaker's threshold_failures"),
    .init("quiet", .duration, "1 s", about: "the breaker's threshold_duration"),
    .init("recovery", .duration, "10 s", about: "the breaker's recovery_duration"),
    .init(
      "forget", .duration, "10 s",
      about: "the time without a failure that resets failure_count; 0 for never"),
    .init(
      "lastFailure", .word(["start", "zero"]), "start", about: "the first value of last_failure"),
    .init(
      "teleporters", .count(0...256), "0",
      about: "how many clients, from the last, teleport instead of writing"),
    .init("proof", .duration, "64 us", about: "the time between a teleport's read and its write"),
    .init(
      "subscribers", .count(0...256), "0", about: "how many clients, from the first, subscribe"),
    .init("joinAfter", .duration, "0 s", about: "when a subscriber asks for the history"),
    .init(
      "reads", .count(0...1), "0",
      about: "how often a client reads a final event back; 1 also runs the projector"),
    .init(
      "unknownType", .count(0...1_000_000), "0",
      about: "with the value k, every k-th event has a type that the projector lacks; 0 for never"),
    .init("observers", .count(0...64), "0", about: "how many observers there are"),
    .init("observe", .duration, "100 ms", about: "the pause between two observations"),
    .init("lock", .duration, "0 ms", about: "how long an observer borrows the state; 0 for a copy"),
  ]

  init(_ scenario: Scenario, keys: [PublicKey]) {
    let given = scenario.parameters
    func time(_ name: String) -> Ticks { given.duration(name) ?? .zero }
    func count(_ name: String) -> Int { given.count(name) ?? 0 }
    func isOn(_ name: String) -> Bool { given.boolean(name) == true }
    self.init(
      keys: keys, gatewayCount: scenario.cluster.replicas, faults: scenario.cluster.faults,
      sessions: isOn("sharedSession") ? 1 : max(1, scenario.clientNodes.count),
      retry: time("retry"), failsOver: isOn("failover"),
      usesWallClock: given.word("timestamps") == "wall",
      haltsOnDuplicate: given.word("duplicate") == "halt", haltsOnGap: given.word("gap") == "halt",
      answersRetransmissions: given.word("retransmission") == "answer",
      finaliseAfter: time("finalise"), neverFinalises: scenario.mutant == "neverFinalises",
      xavierPeriod: time("xavier"), trustsUtility: given.word("utility") == "reported",
      prefersHighestHash: scenario.mutant == "highestHash", hasOwnCandidate: isOn("ownCandidate"),
      magnetoPeriod: time("magneto"),
      epsilon: UInt64(count("epsilon")), resurrectAfter: time("resurrect"),
      hasBreaker: isOn("modes"), failureThreshold: count("failures"), quietTime: time("quiet"),
      recoveryTime: time("recovery"), forgetAfter: time("forget"),
      startsAtZero: given.word("lastFailure") == "zero", teleporters: count("teleporters"),
      proofTime: time("proof"), subscribers: count("subscribers"), joinAfter: time("joinAfter"),
      hasReads: count("reads") > 0, unknownTypeEvery: UInt32(count("unknownType")),
      observePeriod: time("observe"), lockTime: time("lock"))
  }
}
