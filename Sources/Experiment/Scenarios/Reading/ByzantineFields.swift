import Determinism
import Diagnostics
import Faults

/// Declares and parses the fields of `byzantine:`.
enum ByzantineFields {
  private static let nodes = Field(
    "nodes", Kind<NodeSet>.nodes, absent: .required(placeholder: []),
    "The Byzantine nodes. They collude: each holds the keys of the others.")
  private static let behaviours = Field(
    "behaviours", Kind.list(of: behaviour), absent: .required(placeholder: []),
    """
    Names, or mappings with `kind` and the behaviour's options. They compose: each rewrites the \
    output of the one before.
    """)
  private static let from = Field(
    "from", Kind<Ticks>.duration, "0 ms", "The start time, on the node's clock.")
  private static let until = Field(
    "until", Kind<Ticks>.durationOrNever, "never", "The end time, on the node's clock.")

  static let kind = Kind<Liars>.object("Byzantine nodes", [nodes, behaviours, from, until]) {
    reader in
    let byzantineNodes = reader[nodes]
    let chosenBehaviours = reader[behaviours]
    checkRoles(of: chosenBehaviours, at: byzantineNodes, reader)
    let (start, end) = reader.readInterval(from, until)
    if chosenBehaviours.map(\.kind) == ["twins"] {
      reader.refuse([from, until], "on twins, which exist for the whole run")
    }
    return Liars(nodes: byzantineNodes, behaviours: chosenBehaviours, from: start, until: end)
  }

  /// Checks that each behaviour applies to the role of its nodes, such as replica or client.
  private static func checkRoles(
    of chosen: [Liars.Behaviour], at nodes: NodeSet, _ reader: ObjectReader
  ) {
    let reading = reader.reading
    guard let list = reader.node[behaviours.name].flatMap(reading.resolveReference),
      case .sequence(let items) = list.content, items.count == chosen.count
    else { return }
    for (item, behaviour) in zip(items, chosen) {
      let known = reading.system.behaviours.first { $0.name == behaviour.kind }
      guard let groups = known?.groups, !groups.isEmpty else { continue }
      let suitableGroups = reading.groups.filter { groups.contains($0.singular) }
      let suitableNodes = suitableGroups.reduce(into: NodeSet()) { $0 = $0.union($1.nodes) }
      let unsuitable = nodes.subtracting(suitableNodes)
      guard let first = unsuitable.first(where: { _ in true }) else { continue }
      let fitsNoNode = unsuitable == nodes
      let home = reading.groups.first { $0.nodes.contains(first) }
      let others = reading.system.behaviours.filter { other in
        other.isAvailable && (other.groups.isEmpty || other.groups.contains(home?.singular ?? ""))
      }
      reading.report(
        .misplacedBehaviour, item.place, severity: fitsNoNode ? .error : .warning,
        "\(reading.groups.name(of: first)) cannot use '\(behaviour.kind)', which is for "
          + suitableGroups.map(\.plural).joined(separator: " and "),
        hint: "\(home?.plural ?? "it") can use: "
          + others.map(\.name).joined(separator: ", "))
    }
  }

  private static let behaviour = Kind<Liars.Behaviour>(
    shape: .either([
      .scalar(noun: "the name of a behaviour", example: "silent", pattern: nil),
      .map(key: "'kind' and options", value: .anything("the behaviour's default")),
    ]),
    read: { node, reading in
      guard case .mapping(let entries) = node.content else {
        return parseBehaviour(
          node, options: YAMLNode(content: .mapping([]), place: node.place), reading)
      }
      guard let kind = entries.first(where: { $0.key == "kind" }) else {
        reading.report(
          .missingField, node.place, "'kind' is missing",
          hint: "write '- kind: silent', or just '- silent'")
        return nil
      }
      var options = node
      options.content = .mapping(entries.filter { $0.key != "kind" })
      guard let name = reading.resolveReference(kind.value) else { return nil }
      return parseBehaviour(name, options: options, reading)
    },
    write: { _ in nil })

  private static func parseBehaviour(
    _ name: YAMLNode, options: YAMLNode, _ reading: Reading
  ) -> Liars.Behaviour? {
    let known = reading.system.behaviours
    if reading.system.isStandIn { return Liars.Behaviour(kind: "", options: Parameters()) }
    guard
      let word = Kind<String>.readKeyword(
        name, reading, words: known.map(\.name), noun: "behaviour", code: .unknownBehaviour),
      let behaviour = known.first(where: { $0.name == word })
    else { return nil }
    guard behaviour.isAvailable else {
      let names = known.filter(\.isAvailable).map(\.name).joined(separator: ", ")
      reading.report(
        .notYetExecutable, name.place,
        "the behaviour '\(word)' of '\(reading.system.name)' cannot be executed yet"
          + (behaviour.obstacle.map { ": \($0)" } ?? ""),
        hint: "available: \(names.isEmpty ? "none" : names)")
      return nil
    }
    reading.withPathComponent("kind") { reading.recordSetting(word) }
    let values = Parameters.read(
      options, of: "the behaviour '\(word)'", table: behaviour.options, noun: "option", reading)
    return values.map { Liars.Behaviour(kind: word, options: $0) }
  }
}
