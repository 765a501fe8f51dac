import Determinism
import Diagnostics
import Faults

/// Declares and parses the fields of `rounds:`.
enum RoundFields {
  private enum Direction: String, CaseIterable, Sendable {
    case symmetric
    case oneWay = "one-way"
  }

  private static let round = Field(
    "round", FieldType<ClosedRange<UInt64>>.numbers(in: 0...UInt64(UInt32.max)),
    absent: .required(placeholder: 0...0), "The rounds. The round of a message is its view.")
  private static let leader = Field.optional(
    "leader", FieldType<NodeID>.node, description: "the protocol's",
    "The leader of these rounds. Both copies of a Twins node lead.")
  private static let sides = Field(
    "sides", FieldType.list(of: side, maxCount: 256), "[]",
    "The groups of nodes that get no message of these rounds from each other. `twin 0` is the "
      + "second copy of `replica 0`; if it is not named, it is on the side of the first.")
  private static let kind = Field(
    "kind", FieldType<Direction>.enumKeyword("partition"), "symmetric",
    "`symmetric`, or `one-way`: nothing passes from an earlier side to a later one.")
  private static let slot = Field.optional(
    "slot", FieldType<ClosedRange<UInt64>>.numbers(in: 0...UInt64.max), description: "all",
    "Limits the partition to the messages of these slots or heights.")
  private static let messages = Field(
    "messages", FieldType.list(of: FieldType<String>.messageType, allowsSingle: true), "[]",
    "Limits the partition to these types of message.")

  private static let rule = FieldType<RoundRule>.mappingWithFields(
    "a rule for rounds", [round, leader, sides, kind, slot, messages]
  ) { reader in
    let context = reader.context
    let (rounds, groups) = (reader[round], reader[sides])
    var partition = RoundPartition(
      rounds: UInt32(rounds.lowerBound)...UInt32(rounds.upperBound),
      sides: numberingTwins(in: groups, context))
    partition.isOneWay = reader[kind] == .oneWay
    partition.slots = reader[slot] ?? partition.slots
    partition.messages = reader[messages].map(context.system.messages.indexOrZero(of:))
    withTwinNames(context) { PartitionFields.validateSides(groups, reader) }
    if !reader.hasField(sides) {
      reader.rejectAndHideFields([kind, slot, messages], "without 'sides'")
    }
    if !reader.hasField(sides), !reader.hasField(leader) {
      context.report(
        .missingField, reader.node.location, "this rule has neither 'leader' nor 'sides'",
        hint: "write '{round: 1, sides: [replicas 0..1, replicas 2..3]}'")
    }
    return RoundRule(leader: readLeader(reader), partition: partition)
  }

  /// Accepts the list of rules. Refuses two leaders for one round.
  static let rules = FieldType<[RoundRule]>(
    shape: list.shape,
    read: { node, context in
      guard let rules = list.read(node, context) else { return nil }
      let terms = rules.filter { $0.leader != nil }.map(\.partition.rounds)
        .sorted { $0.lowerBound < $1.lowerBound }
      if let (_, second) = zip(terms, terms.dropFirst()).first(where: { $0.overlaps($1) }) {
        context.report(
          .conflictingFields, node.location, "round \(second.lowerBound) has two leaders",
          hint: "keep 'leader' in one of its rules")
      }
      return rules
    },
    write: list.write)

  private static let list = FieldType<[RoundRule]>.list(of: rule)

  private static func readLeader(_ reader: MappingReader) -> NodeID? {
    let (context, node) = (reader.context, reader[leader])
    reader.rejectUnlessSupported(.leaders, fields: [leader])
    if let node, let replicas = context.groups.first(where: { $0.role == .replicas }),
      !replicas.nodes.contains(node)
    {
      context.report(
        .unknownNode, reader.location(of: leader), "\(context.groups.name(of: node)) cannot lead",
        hint: "choose one of the \(replicas.plural)")
    }
    return node
  }

  // MARK: Twins

  /// Accepts nodes, and `twin K` for the second copy of node K of the first group.
  private static let side = FieldType<NodeSet>(
    shape: FieldType<NodeSet>.nodes.shape,
    read: { node, context in
      let nodes = withTwinNames(context) { FieldType<NodeSet>.nodes.read(node, context) }
      let originals = nodes?.compactMap(context.original(ofTwin:)) ?? []
      guard let missing = originals.first(where: { !context.twins.contains($0) }) else {
        return nodes
      }
      let name = context.groups.name(of: missing)
      context.report(
        .unknownNode, node.location, "\(name) has no twin",
        hint: "write 'byzantine: [{nodes: \(name), behaviours: [twins]}]'")
      return nil
    },
    write: { _ in nil })

  /// Accepts one node, or `twin K`. A second copy gets the ID that it has in the engine.
  static let nodeOrTwin = FieldType<NodeID>(
    shape: FieldType<NodeID>.node.shape,
    read: { node, context in
      guard node.text?.hasPrefix("twin ") == true, !context.twins.isEmpty else {
        return FieldType<NodeID>.node.read(node, context)
      }
      let original = side.read(node, context)?.compactMap(context.original(ofTwin:)).first
      return original.flatMap(context.twins.firstIndex).map { NodeID(context.nodeCount + $0) }
    },
    write: { _ in nil })

  private static func withTwinNames<Value>(_ context: ParseContext, _ body: () -> Value) -> Value {
    let (groups, first) = (context.groups, context.nodeCount)
    defer { context.groups = groups }
    let count = min(groups.first?.count ?? 0, NodeSet.capacity - first)
    if count > 0 {
      context.groups.append(
        NodeGroup(
          singular: "twin", plural: "twins", role: .fixed(count), first: NodeID(first), count: count
        ))
    }
    return body()
  }

  /// Gives each second copy the ID that it has in the engine, and a side if it is not named.
  private static func numberingTwins(in sides: [NodeSet], _ context: ParseContext) -> [NodeSet] {
    var numbered = sides.map { NodeSet($0.filter { context.original(ofTwin: $0) == nil }) }
    for (position, node) in context.twins.prefix(NodeSet.capacity - context.nodeCount).enumerated()
    {
      let named = sides.firstIndex { $0.contains { context.original(ofTwin: $0) == node } }
      guard let side = named ?? sides.firstIndex(where: { $0.contains(node) }) else { continue }
      numbered[side].insert(NodeID(context.nodeCount + position))
    }
    return numbered
  }
}

extension ParseContext {
  fileprivate var nodeCount: Int { groups.reduce(0) { $0 + $1.count } }

  /// Returns the node of which `twin K` is the second copy; nil for any other node.
  fileprivate func original(ofTwin node: NodeID) -> NodeID? {
    Int(node.index) < nodeCount ? nil : NodeID(Int(node.index) - nodeCount)
  }
}
