import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults

extension Fault {
  /// A Byzantine behaviour with its options.
  public struct Behaviour: Hashable, Sendable {
    /// The behaviour's name, such as `silent`.
    public let kind: String
    /// The option values, in the order of the system's schema.
    public var options: Parameters
  }

  /// The nodes that it runs as two copies.
  var twins: [Twin] {
    behaviours.filter { $0.kind == "twins" }.flatMap { behaviour in
      let hasSide = behaviour.options.written.contains("side")
      return nodes.map { Twin($0, side: hasSide ? behaviour.options.nodes("side") : nil) }
    }
  }

  static let byzantineType = FieldType.mapping("Byzantine nodes", Self(.byzantine([]), of: [])) {
    Field("nodes", \.nodes, .nodes, .required)
      .about("The Byzantine nodes. They collude: each holds the keys of the others.")
    Field("behaviours", \.behaviours, .list(of: Behaviour.type), .required)
      .about(
        "Names, or mappings with `kind` and the behaviour's options. They compose: each",
        "rewrites the output of the one before. With none, only the nodes' facts are ignored.")
    Field("from", \.from, .duration).about("The start time, on the node's clock.")
    Field("until", \.until, .durationOrNever).about("The end time, on the node's clock.")
  } check: { group, section in
    let items = section.locations(ofItems: \.behaviours, count: group.behaviours.count) ?? []
    for (behaviour, item) in zip(group.behaviours, items) {
      behaviour.checkRole(of: group.nodes, at: item, section.context)
    }
    section.checkInterval(\.from, \.until)
    if group.behaviours.map(\.kind) == ["twins"] {
      section.reject([\.from, \.until], "on twins, which exist for the whole run")
    }
  }
}

extension Fault.Behaviour {
  /// Creates a behaviour with the defaults of its options. Required options must still be set.
  package init(_ declared: SystemSchema.Behaviour, in scenario: Scenario) {
    let options = Parameters.type(declared).read(.mapping([]), ParseContext(scenario.names))
    self.init(kind: declared.name, options: options ?? Parameters())
  }

  /// Checks that the behaviour applies to the role of its nodes, such as replica or client.
  fileprivate func checkRole(of nodes: NodeSet, at location: SourceRange, _ context: ParseContext) {
    let known = context.system.behaviours
    guard let groups = known.first(where: { $0.name == kind })?.groups, !groups.isEmpty else {
      return
    }
    let suitable = context.groups.filter { groups.contains($0.singular) }
    let unsuitable = suitable.reduce(nodes) { $0.subtracting($1.nodes) }
    guard let first = unsuitable.first(where: { _ in true }) else { return }
    let home = context.groups.first { $0.nodes.contains(first) }
    let others = known.filter { other in
      other.isAvailable && (other.groups.isEmpty || other.groups.contains(home?.singular ?? ""))
    }
    context.report(
      .misplacedBehaviour, location, severity: unsuitable == nodes ? .error : .warning,
      "\(context.groups.name(of: first)) cannot use '\(kind)', which is for "
        + suitable.map(\.plural).joined(separator: " and "),
      hint: "\(home?.plural ?? "it") can use: " + others.map(\.name).joined(separator: ", "))
  }

  fileprivate static let type = FieldType<Self>(
    shape: .either([
      .scalar(noun: "the name of a behaviour", example: "silent", pattern: nil),
      .map(key: "'kind' and options", value: .anything("the behaviour's default")),
    ]),
    read: { node, context in
      guard case .mapping = node.content else {
        return read(
          node, options: YAMLNode(content: .mapping([]), location: node.location), context)
      }
      guard let kind = node["kind"] else {
        return context.refuse(
          .missingField, node.location, "'kind' is missing",
          hint: "write '- kind: silent', or just '- silent'")
      }
      return context.resolveReference(kind).flatMap {
        read($0, options: node.removingKeys(["kind"]), context)
      }
    },
    write: { behaviour, context in
      let options = behaviour.optionsType(context)?.write(behaviour.options, context).entries ?? []
      if options.isEmpty, !context.listsSettings { return .scalar(behaviour.kind) }
      return .mapping([("kind", .scalar(behaviour.kind))] + options.map { ($0.key, $0.value) })
    },
    validate: { _ = available(named: .scalar($0.kind), $1) },
    setPart: { behaviour, path, node, context in
      behaviour.optionsType(context)?.setPart(&behaviour.options, path, node, context) ?? false
    })

  private func optionsType(_ context: ParseContext) -> FieldType<Parameters>? {
    context.system.behaviours.first { $0.name == kind }.map(Parameters.type)
  }

  private static func read(_ name: YAMLNode, options: YAMLNode, _ context: ParseContext) -> Self? {
    if context.system.isUnknown { return Self(kind: "", options: Parameters()) }
    guard let declared = available(named: name, context) else { return nil }
    return Parameters.type(declared).read(options, context).map {
      Self(kind: declared.name, options: $0)
    }
  }

  /// Returns the system's behaviour of this name. Reports an error if it cannot be used.
  private static func available(
    named name: YAMLNode, _ context: ParseContext
  ) -> SystemSchema.Behaviour? {
    let known = context.system.behaviours
    guard
      let word = FieldType<String>.readKeyword(
        name, context, words: known.map(\.name), noun: "behaviour", code: .unknownBehaviour),
      let behaviour = known.first(where: { $0.name == word })
    else { return nil }
    guard behaviour.isAvailable else {
      let names = known.filter(\.isAvailable).map(\.name).joined(separator: ", ")
      return context.refuse(
        .notYetExecutable, name.location,
        "the behaviour '\(word)' of '\(context.system.name)' cannot be executed"
          + (behaviour.unavailableReason.map { ": \($0)" } ?? " yet"),
        hint: "available: \(names.isEmpty ? "none" : names)")
    }
    return behaviour
  }
}
