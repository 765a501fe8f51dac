import Determinism

/// Declares and parses the fields of `liveness:`.
enum LivenessFields {
  private static let core = Field(
    "core", FieldType<NodeSet>.nodes.optional,
    absent: .derived(nil, description: "the first `quorum` correct replicas"),
    "The replicas that stabilise. Byzantine ones are left out, and correct ones are added up to a quorum."
  )
  static let after = Field.optional(
    "after", FieldType<Ticks>.duration, description: "the step `heal` of `schedule:`",
    "When the core stabilises.")
  static let within = Field(
    "within", FieldType<Ticks>.positiveDuration.optional,
    absent: .derived(nil, description: "computed by the system"),
    "The deadline for completing every request, measured from stabilisation.")

  static let kind = FieldType<LivenessSettings>.mappingWithFields(
    "a liveness phase", [core, after, within]
  ) {
    reader in
    let bound = reader[within]
    reader.rejectUnlessSupported(.deadline, fields: [within])
    return LivenessSettings(
      core: reader[core] ?? NodeSet(), after: reader[after], within: bound ?? Ticks(1),
      isDeadlineComputed: bound == nil && reader.context.system.implements.contains(.deadline))
  }

  /// Removes Byzantine nodes from `core`, then adds correct replicas until it is a quorum.
  static func fillToQuorum(_ core: NodeSet, replicas: NodeSet, byzantine: NodeSet, quorum: Int)
    -> NodeSet
  {
    let correct = replicas.subtracting(byzantine)
    var core = core.intersection(correct)
    for replica in correct where core.count < quorum { core.insert(replica) }
    return core
  }
}
