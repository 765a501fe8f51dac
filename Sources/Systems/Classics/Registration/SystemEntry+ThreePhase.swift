public import NocturneKit

extension SystemEntry {
  /// The system `three-phase`: PBFT's normal case, used for benchmarks.
  public static let threePhase = SystemEntry(
    threePhaseSchema,
    Blueprint<ThreePhaseReplica>(
      properties: ThreePhase.properties, formulas: ThreePhase.formulas,
      behaviours: BehaviourDefinition.common
    ) { scenario, cryptographer in
      var configuration = ThreePhase.Configuration(replicas: scenario.cluster.replicas)
      configuration.quorum = scenario.cluster.quorum
      let parameters = scenario.parameters
      configuration.payload = parameters.size("payload") ?? configuration.payload
      configuration.payloads = parameters.count("payloads") ?? configuration.payloads
      configuration.isSigned = parameters.boolean("signed") ?? configuration.isSigned
      configuration.slots = parameters.count("slots").map(UInt64.init) ?? configuration.slots
      configuration.timeout = parameters.duration("timeout") ?? configuration.timeout
      return ThreePhase.makeCluster(configuration, cryptographer)
    }.withProjection(ThreePhaseProjection.self))

  private static var threePhaseSchema: SystemSchema {
    var schema = SystemSchema(
      name: "three-phase",
      about: "PBFT's three phases under one leader, without view changes: a benchmark")
    schema.groups = [.init("replica", "replicas", count: .replicas)]
    schema.implements = [.quorum]
    schema.operations = [
      .init("sign.3p", about: "signing a message"),
      .init("verify.3p", about: "verifying a message's signature"),
    ]
    schema.parameters = [
      .init(
        "slots", .count(1...1_000_000_000), "100", about: "how many slots the leader proposes"),
      .init("payload", .size, "500 B", about: "the payload size of every message"),
      .init(
        "payloads", .count(1...65_535), "1",
        about: "how many different contents the leader chooses from"),
      .init("signed", .boolean, "true", about: "whether messages are signed and verified"),
      .init(
        "timeout", .duration, "2 s", about: "when the leader abandons a slot"),
    ]
    return schema
  }
}
