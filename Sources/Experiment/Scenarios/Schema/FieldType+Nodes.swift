import NocturneDeterminism
import NocturneDiagnostics

extension FieldType where Value == NodeID {
  /// Accepts exactly one node, such as `replica 0`.
  static var node: FieldType {
    FieldType(
      shape: .scalar(noun: "a node", example: "replica 0", pattern: nil),
      read: { node, context in
        guard let text = node.text else {
          return context.refuse(.wrongShape, node.location, "expected a node, found \(node.noun)")
        }
        guard let nodes = context.nodes(named: text, at: node.location) else { return nil }
        guard let first = nodes.first(where: { _ in true }), nodes.count == 1 else {
          if context.system.isUnknown { return NodeID(0) }
          let example = context.groups.first { $0.count > 0 }?.singular ?? "replica"
          return context.refuse(
            .unknownNode, node.location, "'\(text.prefix(60))' is not one node",
            hint: "write a node such as '\(example) 0'")
        }
        return first
      },
      write: { .scalar($1.groups.name(of: $0)) })
  }
}

extension FieldType where Value == NodeSet {
  /// Accepts `all`, a group, a node, a range such as `replicas 0..2`, a region, or a list of these.
  static var nodes: FieldType {
    FieldType(
      shape: .either([
        .scalar(noun: "nodes", example: "replicas", pattern: nil),
        .list(.scalar(noun: "nodes", example: "replica 0", pattern: nil)),
      ]),
      read: readNodes,
      write: { nodes, context in
        let names = context.names.shortNames(of: nodes).map(YAMLNode.scalar)
        return names.count == 1 ? names[0] : context.asOneSetting(.sequence(names))
      })
  }

  private static func readNodes(_ node: YAMLNode, _ context: ParseContext) -> NodeSet? {
    switch node.content {
    case .scalar(let text, _): return context.nodes(named: text, at: node.location)
    case .mapping:
      return context.refuse(.wrongShape, node.location, "expected nodes, found a mapping")
    case .sequence(let items):
      guard items.count <= NodeSet.capacity else {
        return context.refuse(
          .tooLarge, node.location, "\(items.count) items are more than there are nodes",
          hint: "at most \(NodeSet.capacity); a range such as 'replicas 0..2' is one")
      }
      var all = NodeSet()
      for item in items {
        guard let item = context.resolveReference(item) else { return nil }
        guard let text = item.text else {
          return context.refuse(.wrongShape, item.location, "expected a node, found \(item.noun)")
        }
        guard let some = context.nodes(named: text, at: item.location) else { return nil }
        all = all.union(some)
      }
      return all
    }
  }
}

extension ParseContext {
  /// Parses `all`, `replicas`, `replica 0`, `replicas 0..2`, a bare index into the first group, a
  /// region, or `replicas in REGION`. Returns nil after reporting an error.
  fileprivate func nodes(named text: String, at location: SourceRange) -> NodeSet? {
    guard !system.isUnknown else { return NodeSet() }
    if text == "all" { return groups.reduce(NodeSet()) { $0.union($1.nodes) } }
    let words = text.split(separator: " ").map(String.init)
    if words.count == 1, let index = Self.parseIndex(text), let group = groups.first {
      return nodeRange(of: group, from: index, to: index, text: text, at: location)
    }
    let name = words.first ?? ""
    guard words.count <= 2, let group = group(named: name) else {
      return nodes(inRegion: words, text, at: location)
    }
    guard words.count == 2 else {
      if group.plural == name || group.count == 1 { return group.nodes }
      return reportUnknownNode(text, at: location)
    }
    let ends = words[1].split(separator: "..", omittingEmptySubsequences: false).map(String.init)
    guard (1...2).contains(ends.count), let first = Self.parseIndex(ends[0]),
      let last = Self.parseIndex(ends[ends.count - 1]), first <= last
    else { return reportUnknownNode(text, at: location) }
    return nodeRange(of: group, from: first, to: last, text: text, at: location)
  }

  private func group(named name: String) -> NodeGroup? {
    groups.first { $0.singular == name || $0.plural == name }
  }

  private func nodes(inRegion words: [String], _ text: String, at location: SourceRange) -> NodeSet?
  {
    if let region = names.region(named: text) { return region.value }
    let group = words.count > 2 && words[1] == "in" ? group(named: words[0]) : nil
    guard group != nil || words.count > 1 && words[0] == "region" else {
      return reportUnknownNode(text, at: location)
    }
    let name = words.dropFirst(group == nil ? 1 : 2).joined(separator: " ")
    guard let region = names.region(named: name) else {
      let known = names.regions.map(\.name)
      return refuse(
        .unknownNode, location, "no node is in the region '\(name.prefix(60))'",
        hint: known.isEmpty
          ? "place the nodes under 'regions:'"
          : DidYouMean.hint(for: name, among: known, kind: "regions"))
    }
    guard let group else { return region.value }
    let nodes = region.value.intersection(group.nodes)
    guard nodes.isEmpty else { return nodes }
    return refuse(
      .unknownNode, location, "there are no \(group.plural) in \(region.name)",
      hint: "the \(group.plural) take their regions from 'regions.\(group.plural)', in turn")
  }

  private func nodeRange(
    of group: NodeGroup, from first: Int, to last: Int, text: String, at location: SourceRange
  ) -> NodeSet? {
    guard last < group.count else {
      let names =
        switch group.count {
        case 0: "there are no \(group.plural)"
        case 1: "there is one: \(group.singular) 0"
        default: "there are \(group.count): \(group.singular) 0 to \(group.count - 1)"
        }
      return refuse(
        .unknownNode, location, "there is no \(group.singular) \(last) in '\(text.prefix(60))'",
        hint: names)
    }
    return NodeSet((first...last).map(group.node))
  }

  private func reportUnknownNode(_ text: String, at location: SourceRange) -> NodeSet? {
    let known =
      [path.last == "sides" ? ScenarioNames.others : "all"] + groups.map(\.plural)
      + groups.map { "\($0.singular) 0" } + names.regions.map(\.name)
    reportUnknownName(text, location, noun: "node", known: known, code: .unknownNode)
    return nil
  }

  /// Parses a node index of at most six digits.
  private static func parseIndex(_ text: String) -> Int? {
    Decimal.wholeNumber(text[...]).flatMap { $0 < 1_000_000 ? Int($0) : nil }
  }
}
