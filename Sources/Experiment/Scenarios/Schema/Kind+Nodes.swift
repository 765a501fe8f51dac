import Determinism

extension Kind where Value == NodeID {
  /// Accepts exactly one node, such as `replica 0`.
  static var node: Kind {
    Kind(
      shape: .scalar(noun: "a node", example: "replica 0", pattern: nil),
      read: { node, reading in
        guard let text = node.text else {
          reading.report(.wrongShape, node.place, "expected a node, found \(node.noun)")
          return nil
        }
        guard let nodes = NodeNameResolver(reading).nodes(named: text, at: node.place) else {
          return nil
        }
        guard let first = nodes.first(where: { _ in true }), nodes.count == 1 else {
          if reading.system.isStandIn { return NodeID(0) }
          reading.report(
            .unknownNode, node.place, "'\(text.prefix(60))' is not one node",
            hint: "write a node such as '\(NodeNameResolver(reading).example)'")
          return nil
        }
        reading.recordSetting(reading.groups.name(of: first))
        return first
      },
      write: { _ in nil })
  }
}

extension Kind where Value == NodeSet {
  /// Accepts `all`, a group, a node, a range such as `replicas 0..2`, or a list of these.
  static var nodes: Kind {
    Kind(
      shape: .either([
        .scalar(noun: "nodes", example: "replicas", pattern: nil),
        .list(.scalar(noun: "nodes", example: "replica 0", pattern: nil)),
      ]),
      read: { node, reading in
        let nodes = readNodes(node, reading)
        if let nodes { reading.recordSetting(reading.groups.text(of: nodes)) }
        return nodes
      },
      write: { _ in nil })
  }

  private static func readNodes(_ node: YAMLNode, _ reading: Reading) -> NodeSet? {
    let names = NodeNameResolver(reading)
    switch node.content {
    case .scalar(let text, _): return names.nodes(named: text, at: node.place)
    case .mapping:
      reading.report(.wrongShape, node.place, "expected nodes, found a mapping")
      return nil
    case .sequence(let items):
      guard items.count <= NodeSet.capacity else {
        reading.report(
          .tooLarge, node.place, "\(items.count) items are more than there are nodes",
          hint: "at most \(NodeSet.capacity); a range such as 'replicas 0..2' is one")
        return nil
      }
      var all = NodeSet()
      for item in items {
        guard let item = reading.resolveReference(item) else { return nil }
        guard let text = item.text else {
          reading.report(.wrongShape, item.place, "expected a node, found \(item.noun)")
          return nil
        }
        guard let some = names.nodes(named: text, at: item.place) else { return nil }
        all = all.union(some)
      }
      return all
    }
  }
}

/// Resolves node names to node IDs.
struct NodeNameResolver {
  private let reading: Reading

  init(_ reading: Reading) { self.reading = reading }

  /// The name of an existing node, for hints.
  var example: String {
    reading.groups.first { $0.count > 0 }.map { "\($0.singular) 0" } ?? "replica 0"
  }

  /// Parses `all`, `replicas`, `replica 0`, `replicas 0..2`, or a bare index into the first group.
  /// Returns nil after reporting an error.
  func nodes(named text: String, at place: SourceRange) -> NodeSet? {
    guard !reading.system.isStandIn else { return NodeSet() }
    if text == "all" {
      return reading.groups.reduce(NodeSet()) { $0.union($1.nodes) }
    }
    let words = text.split(separator: " ").map(String.init)
    if words.count == 1, let index = Self.parseIndex(text), let group = reading.groups.first {
      return nodeRange(of: group, from: index, to: index, text: text, at: place)
    }
    guard let name = words.first, words.count <= 2,
      let group = reading.groups.first(where: { $0.singular == name || $0.plural == name })
    else { return reportUnknownNode(text, at: place) }
    guard words.count == 2 else {
      if group.plural == name || group.count == 1 { return group.nodes }
      return reportUnknownNode(text, at: place)
    }
    let ends = words[1].split(separator: "..", omittingEmptySubsequences: false).map(String.init)
    guard (1...2).contains(ends.count), let first = Self.parseIndex(ends[0]),
      let last = Self.parseIndex(ends[ends.count - 1]), first <= last
    else { return reportUnknownNode(text, at: place) }
    return nodeRange(of: group, from: first, to: last, text: text, at: place)
  }

  private func nodeRange(
    of group: GroupSize, from first: Int, to last: Int, text: String, at place: SourceRange
  ) -> NodeSet? {
    guard last < group.count else {
      let names =
        switch group.count {
        case 0: "there are no \(group.plural)"
        case 1: "there is one: \(group.singular) 0"
        default: "there are \(group.count): \(group.singular) 0 to \(group.count - 1)"
        }
      reading.report(
        .unknownNode, place, "there is no \(group.singular) \(last) in '\(text.prefix(60))'",
        hint: names)
      return nil
    }
    return NodeSet((first...last).map { NodeID(Int(group.first.index) + $0) })
  }

  private func reportUnknownNode(_ text: String, at place: SourceRange) -> NodeSet? {
    let known = ["all"] + reading.groups.map(\.plural) + reading.groups.map { "\($0.singular) 0" }
    reading.reportUnknown(text, place, noun: "node", known: known, code: .unknownNode)
    return nil
  }

  /// Parses a node index of at most six digits.
  private static func parseIndex(_ text: String) -> Int? {
    guard text.utf8.count <= 6, text.utf8.allSatisfy({ (0x30...0x39).contains($0) }) else {
      return nil
    }
    return Int(text)
  }
}
