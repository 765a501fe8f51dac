import NocturneDeterminism

extension FieldType where Value == [NodeSet] {
  /// Accepts the sides of a partition. One may have `others`: all nodes that no side names.
  ///
  /// That side depends on all the others, so a draw cannot edit one alone.
  static let sides = FieldType(
    shape: plainSides.shape, read: readSides,
    write: { sides, context in
      guard let index = context.names.sideOfOthers(in: sides) else {
        return plainSides.write(sides, context)
      }
      var nodes: [YAMLNode] = sides.map { FieldType<NodeSet>.side.write($0, context) }
      nodes[index] = .scalar(ScenarioNames.others)
      return .sequence(nodes)
    }, validate: plainSides.validate)

  private static let plainSides: FieldType = .list(of: .side, maxCount: 256)

  private static func readSides(_ node: YAMLNode, _ context: ParseContext) -> [NodeSet]? {
    guard case .sequence(var items) = node.content else { return plainSides.read(node, context) }
    // As a side, `all` can mean nothing else. A system may have a group of either name.
    let words: [String] = ["all", ScenarioNames.others].filter { word in
      !context.groups.contains { $0.plural == word }
    }
    func resolved(_ node: YAMLNode) -> YAMLNode {
      context.withoutReporting { context.resolveReference(node) } ?? node
    }
    var others: Int?
    for (index, item) in items.map(resolved).enumerated() {
      let members: [YAMLNode] = if case .sequence(let list) = item.content { list } else { [item] }
      let named: [YAMLNode] = members.filter { !words.contains(resolved($0).text ?? "") }
      if named.count == members.count { continue }
      guard others == nil else {
        return context.refuse(
          .overlappingSides, item.location, "two sides have all the other nodes",
          hint: "name the nodes of one of them")
      }
      others = index
      items[index] = YAMLNode(content: .sequence(named), location: item.location)
    }
    let rest = YAMLNode(content: .sequence(items), location: node.location)
    guard var sides = plainSides.read(rest, context) else { return nil }
    guard let others else { return sides }
    // A side with an error is missing from the list.
    guard sides.count == items.count else { return nil }
    let all = NodeSet(context.groups.flatMap(\.nodes))
    sides[others] = sides[others].union(sides.reduce(all) { $0.subtracting($1) })
    return sides
  }
}
