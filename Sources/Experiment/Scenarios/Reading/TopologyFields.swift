import Determinism
import Diagnostics

/// Declares and parses `topology:`.
enum TopologyFields {
  private static let kindName = Field(
    "kind", FieldType<Topology.Kind>.enumKeyword("topology"), absent: .required(placeholder: .full),
    "The shape of the graph.")
  private static let degree = Field.optional(
    "degree", FieldType<Int>.integerInRange(1...Topology.maxDegree),
    description: "2; 4 in a random graph",
    "The number of a node's neighbours: on average in a small world; in a tree, its children.")
  private static let rewire = Field(
    "rewire", FieldType<Probability>.probability, "10 %",
    "In a small world: the probability that an edge of the ring moves to a random node.")
  private static let seed = Field(
    "seed", FieldType<UInt64>.uint64InRange(0...(1 << 53 - 1)), "1",
    "The seed of a random graph. It is the same graph in every run.")

  private static let mapping = FieldType<Topology>.mappingWithFields(
    "a topology", [kindName, degree, rewire, seed]
  ) { reader in
    let kind = reader[kindName]
    let isRandom = kind == .regular || kind == .smallWorld
    let topology = Topology(
      kind: kind, degree: reader[degree] ?? (isRandom ? 4 : 2), rewiring: reader[rewire],
      seed: reader[seed])
    if !reader.hasField(degree) { reader.recordComputedDefault(degree, "\(topology.degree)") }
    var unused: [any AnyField] = kind == .smallWorld ? [] : isRandom ? [rewire] : [rewire, seed]
    if kind == .full || kind == .line { unused.append(degree) }
    if !reader.context.diagnostics.hasErrors {
      reader.rejectAndHideFields(unused, "in a topology of the kind '\(kind.rawValue)'")
    }
    return topology
  }

  /// Accepts a mapping, or the kind alone.
  static let kind = FieldType<Topology>(
    shape: .either([kindName.kind.shape, mapping.shape]),
    read: { node, context in
      var node = node
      if case .scalar = node.content {
        node.content = .mapping([YAMLEntry(key: "kind", location: node.location, value: node)])
      }
      return mapping.read(node, context)
    },
    write: { _ in nil })
}

extension ScenarioValidator {
  /// Reports a topology that the system ignores, or that does not exist for its number of servers.
  func checkTopology() {
    reader.rejectUnlessSupported(.topology, fields: [TopLevelFields.topology])
    guard context.system.implements.contains(.topology), !context.diagnostics.hasErrors,
      let (message, hint) = scenario.topology.obstacle(size: scenario.serverNodes.count)
    else { return }
    let location =
      reader.hasField(TopLevelFields.topology)
      ? reader.location(of: TopLevelFields.topology) : reader.location(of: TopLevelFields.replicas)
    context.report(.outOfRange, location, message, hint: hint)
  }
}
