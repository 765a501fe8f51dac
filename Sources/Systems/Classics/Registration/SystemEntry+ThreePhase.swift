import NocturneKit

extension SystemEntry {
  /// The system `three-phase`: PBFT's normal case, used for benchmarks.
  package static let threePhase = SystemEntry(
    threePhaseSchema,
    Blueprint<ThreePhaseReplica>(
      properties: ThreePhase.properties, formulas: ThreePhase.formulas,
      behaviours: BehaviourDefinition.common
    ) { scenario, cryptographer in
      var configuration = ThreePhase.Configuration(replicas: scenario.cluster.replicas)
      configuration.quorum = scenario.cluster.quorum
      configuration = threePhaseParameters.read(scenario.parameters, into: configuration)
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
    schema.parameters = threePhaseParameters.map(\.declaration)
    return schema
  }

  private static let threePhaseParameters: [ParameterField<ThreePhase.Configuration>] = [
    .init(
      "slots", \.slots, .count(1...1_000_000_000), "100",
      about: "how many slots the leader proposes"),
    .init("payload", \.payload, .size, "500 B", about: "the payload size of every message"),
    .init(
      "payloads", \.payloads, .count(1...65_535), "1",
      about: "how many different contents the leader chooses from"),
    .init(
      "signed", \.isSigned, .boolean, "true", about: "whether messages are signed and verified"),
    .init(
      "timeout", \.timeout, .duration, "2 s", about: "when the leader abandons a slot"),
  ]
}
