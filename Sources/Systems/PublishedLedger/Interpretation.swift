import NocturneKit

/// The cluster's keys, and our reading of each point that the paper leaves open.
@Canonical
struct Interpretation: Canonical {
  /// The keys of the gateways, then those of the clients.
  let keys: [PublicKey]
  let gatewayCount: Int
  let faults: Int
  let sessions: Int
  var retry = Ticks.zero
  var failsOver = false
  var usesWallClock = false
  var haltsOnDuplicate = false
  var haltsOnGap = false
  var answersRetransmissions = false
  var finaliseAfter = Ticks.zero
  let neverFinalises: Bool
  var xavierPeriod = Ticks.zero
  var trustsUtility = false
  let prefersHighestHash: Bool
  var hasOwnCandidate = false
  var magnetoPeriod = Ticks.zero
  var epsilon: UInt64 = 0
  var resurrectAfter = Ticks.zero
  var hasBreaker = false
  var failureThreshold = 0
  var quietTime = Ticks.zero
  var recoveryTime = Ticks.zero
  var forgetAfter = Ticks.zero
  var startsAtZero = false
  var teleporters = 0
  var proofTime = Ticks.zero
  var subscribers = 0
  var joinAfter = Ticks.zero
  var hasReads = false
  var unknownTypeEvery: UInt32 = 0
  var observePeriod = Ticks.zero
  var lockTime = Ticks.zero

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
  static let parameters: [ParameterField<Self>] = [
    .init("sharedSession", .boolean, "false", about: "whether all clients write to one session"),
    .init(
      "retry", \.retry, .duration, "400 ms", about: "how often a client sends its request again"),
    .init("failover", \.failsOver, .boolean, "true", about: "whether a retry goes to all gateways"),
    .init(
      "timestamps", \.usesWallClock, .word(["logical", "wall"], trueFor: "wall"), "logical",
      about: "whether a timestamp is raised above that of the previous event"),
    .init(
      "duplicate", \.haltsOnDuplicate, .word(["receipt", "halt"], trueFor: "halt"), "receipt",
      about: "the answer to a request for a sequence number that is taken"),
    .init(
      "gap", \.haltsOnGap, .word(["wait", "halt"], trueFor: "halt"), "wait",
      about: "the answer to an event that arrives before its predecessor"),
    .init(
      "retransmission", \.answersRetransmissions, .word(["answer", "new"], trueFor: "answer"),
      "answer",
      about: "whether a repeated request is answered again, or treated as a new one"),
    .init(
      "finalise", \.finaliseAfter, .duration, "100 ms",
      about: "the age at which an event is final, P_f"),
    .init(
      "xavier", \.xavierPeriod, .duration, "1 s", about: "the period of Xavier, P_x; 0 for never"),
    .init(
      "utility", \.trustsUtility, .word(["verified", "reported"], trueFor: "reported"), "verified",
      about: "whether Xavier counts a candidate's events, or trusts its sender"),
    .init(
      "ownCandidate", \.hasOwnCandidate, .boolean, "true",
      about: "whether a gateway's own state is a candidate"),
    .init(
      "magneto", \.magnetoPeriod, .duration, "1 s", about: "the period of Magneto, P_m; 0 for never"
    ),
    .init(
      "epsilon", \.epsilon, .count(1...1_000_000), "16",
      about: "the distance that is a drift, in events"),
    .init(
      "resurrect", \.resurrectAfter, .duration, "0 s",
      about: "the time from a halt to genesis; 0 for never"),
    .init(
      "modes", \.hasBreaker, .boolean, "false",
      about: "whether gateways poll the breaker, every 100 ms"),
    .init(
      "failures", \.failureThreshold, .count(0...1_000_000), "5",
      about: "the breaker's threshold_failures"),
    .init("quiet", \.quietTime, .duration, "1 s", about: "the breaker's threshold_duration"),
    .init("recovery", \.recoveryTime, .duration, "10 s", about: "the breaker's recovery_duration"),
    .init(
      "forget", \.forgetAfter, .duration, "10 s",
      about: "the time without a failure that resets failure_count; 0 for never"),
    .init(
      "lastFailure", \.startsAtZero, .word(["start", "zero"], trueFor: "zero"), "start",
      about: "the first value of last_failure"),
    .init(
      "teleporters", \.teleporters, .count(0...256), "0",
      about: "how many clients, from the last, teleport instead of writing"),
    .init(
      "proof", \.proofTime, .duration, "64 us",
      about: "the time between a teleport's read and its write"),
    .init(
      "subscribers", \.subscribers, .count(0...256), "0",
      about: "how many clients, from the first, subscribe"),
    .init(
      "joinAfter", \.joinAfter, .duration, "0 s", about: "when a subscriber asks for the history"),
    .init(
      "reads", \.hasReads, ParameterType<Int>.count(0...1).map { $0 > 0 }, "0",
      about: "how often a client reads a final event back; 1 also runs the projector"),
    .init(
      "unknownType", \.unknownTypeEvery, .count(0...1_000_000), "0",
      about: "with the value k, every k-th event has a type that the projector lacks; 0 for never"),
    .init("observers", .count(0...64), "0", about: "how many observers there are"),
    .init(
      "observe", \.observePeriod, .duration, "100 ms", about: "the pause between two observations"),
    .init(
      "lock", \.lockTime, .duration, "0 ms",
      about: "how long an observer borrows the state; 0 for a copy"),
  ]

  init(_ scenario: Scenario, keys: [PublicKey]) {
    let isShared = scenario.parameters.boolean("sharedSession") == true
    self.init(
      keys: keys, gatewayCount: scenario.cluster.replicas, faults: scenario.cluster.faults,
      sessions: isShared ? 1 : max(1, scenario.clientNodes.count),
      neverFinalises: scenario.mutant == "neverFinalises",
      prefersHighestHash: scenario.mutant == "highestHash")
    self = Self.parameters.read(scenario.parameters, into: self)
  }
}
