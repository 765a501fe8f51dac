import Determinism
import Diagnostics
import Faults

/// Declares and parses the fields of `byzantine:`.
enum ByzantineFields {
  private static let nodes = Field(
    "nodes", FieldType<NodeSet>.nodes, absent: .required(placeholder: []),
    "The Byzantine nodes. They collude: each holds the keys of the others.")
  private static let behaviours = Field(
    "behaviours", FieldType.list(of: behaviour), absent: .required(placeholder: []),
    """
    Names, or mappings with `kind` and the behaviour's options. They compose: each rewrites the \
    output of the one before.
    """)
  private static let from = Field(
    "from", FieldType<Ticks>.duration, "0 ms", "The start time, on the node's clock.")
  private static let until = Field(
    "until", FieldType<Ticks>.durationOrNever, "never", "The end time, on the node's clock.")

  static let kind = FieldType<ByzantineGroup>.mappingWithFields(
    "Byzantine nodes", [nodes, behaviours, from, until]
  ) {
    reader in
    let byzantineNodes = reader[nodes]
    let chosenBehaviours = reader[behaviours]
    checkBehavioursFitRoles(of: chosenBehaviours, at: byzantineNodes, reader)
    let (start, end) = reader.readInterval(from, until)
    if chosenBehaviours.map(\.kind) == ["twins"] {
      reader.rejectIfSet([from, until], "on twins, which exist for the whole run")
    }
    return ByzantineGroup(
      nodes: byzantineNodes, behaviours: chosenBehaviours, from: start, until: end)
  }

  /// Checks that each behaviour applies to the role of its nodes, such as replica or client.
  private static func checkBehavioursFitRoles(
    of chosen: [ByzantineGroup.Behaviour], at nodes: NodeSet, _ reader: MappingReader
  ) {
    let context = reader.context
    guard let list = reader.node[behaviours.name].flatMap(context.resolveReference),
      case .sequence(let items) = list.content, items.count == chosen.count
    else { return }
    for (item, behaviour) in zip(items, chosen) {
      let known = context.system.behaviours.first { $0.name == behaviour.kind }
      guard let groups = known?.groups, !groups.isEmpty else { continue }
      let suitableGroups = context.groups.filter { groups.contains($0.singular) }
      let suitableNodes = suitableGroups.reduce(into: NodeSet()) { $0 = $0.union($1.nodes) }
      let unsuitable = nodes.subtracting(suitableNodes)
      guard let first = unsuitable.first(where: { _ in true }) else { continue }
      let fitsNoNode = unsuitable == nodes
      let home = context.groups.first { $0.nodes.contains(first) }
      let others = context.system.behaviours.filter { other in
        other.isAvailable && (other.groups.isEmpty || other.groups.contains(home?.singular ?? ""))
      }
      context.report(
        .misplacedBehaviour, item.location, severity: fitsNoNode ? .error : .warning,
        "\(context.groups.name(of: first)) cannot use '\(behaviour.kind)', which is for "
          + suitableGroups.map(\.plural).joined(separator: " and "),
        hint: "\(home?.plural ?? "it") can use: "
          + others.map(\.name).joined(separator: ", "))
    }
  }

  private static let behaviour = FieldType<ByzantineGroup.Behaviour>(
    shape: .either([
      .scalar(noun: "the name of a behaviour", example: "silent", pattern: nil),
      .map(key: "'kind' and options", value: .anything("the behaviour's default")),
    ]),
    read: { node, context in
      guard case .mapping(let entries) = node.content else {
        return parseBehaviour(
          node, options: YAMLNode(content: .mapping([]), location: node.location), context)
      }
      guard let kind = entries.first(where: { $0.key == "kind" }) else {
        context.report(
          .missingField, node.location, "'kind' is missing",
          hint: "write '- kind: silent', or just '- silent'")
        return nil
      }
      var options = node
      options.content = .mapping(entries.filter { $0.key != "kind" })
      guard let name = context.resolveReference(kind.value) else { return nil }
      return parseBehaviour(name, options: options, context)
    },
    write: { _ in nil })

  private static func parseBehaviour(
    _ name: YAMLNode, options: YAMLNode, _ context: ParseContext
  ) -> ByzantineGroup.Behaviour? {
    let known = context.system.behaviours
    if context.system.isUnknown { return ByzantineGroup.Behaviour(kind: "", options: Parameters()) }
    guard
      let word = FieldType<String>.readKeyword(
        name, context, words: known.map(\.name), noun: "behaviour", code: .unknownBehaviour),
      let behaviour = known.first(where: { $0.name == word })
    else { return nil }
    guard behaviour.isAvailable else {
      let names = known.filter(\.isAvailable).map(\.name).joined(separator: ", ")
      context.report(
        .notYetExecutable, name.location,
        "the behaviour '\(word)' of '\(context.system.name)' cannot be executed yet"
          + (behaviour.unavailableReason.map { ": \($0)" } ?? ""),
        hint: "available: \(names.isEmpty ? "none" : names)")
      return nil
    }
    context.withPathComponent("kind") { context.recordEffectiveValue(word) }
    let values = Parameters.parseMapping(
      options, of: "the behaviour '\(word)'", declared: behaviour.options, noun: "option", context)
    return values.map { ByzantineGroup.Behaviour(kind: word, options: $0) }
  }
}
