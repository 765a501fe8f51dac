import NocturneDeterminism

// The shortest way to name a set of nodes, in a file and in an answer.
extension ScenarioNames {
  /// The word for all nodes that are on no other side of a partition.
  static let others = "others"

  private var allNodes: NodeSet { NodeSet(groups.filter { $0.plural != "twins" }.flatMap(\.nodes)) }

  /// Finds a region by a name in any case, and with any punctuation.
  func region(named name: String) -> Named<NodeSet>? {
    regions.first { LatencyTable.key($0.name) == LatencyTable.key(name) }
  }

  /// The names of a set of nodes. They use regions if that makes the list shorter.
  func shortNames(of nodes: NodeSet) -> [String] {
    let plain: [String] = groups.compactNodeNames(of: nodes)
    if plain.count < 2 { return plain }
    var names: [String] = []
    var rest: NodeSet = nodes
    for region in regions {
      if region.value.subtracting(nodes).isEmpty {
        names.append(spelling(of: region.name))
        rest = rest.subtracting(region.value)
        continue
      }
      for group in groups {
        let own: NodeSet = region.value.intersection(group.nodes)
        guard own.count > 1, own.subtracting(nodes).isEmpty else { continue }
        names.append("\(group.plural) in \(region.name)")
        rest = rest.subtracting(own)
      }
    }
    if names.isEmpty { return plain }
    names += groups.compactNodeNames(of: rest)
    return names.count < plain.count ? names : plain
  }

  /// The index of the side that is shorter as ``others``, if any.
  func sideOfOthers(in sides: [NodeSet]) -> Int? {
    guard sides.count > 1, !groups.contains(where: { $0.plural == Self.others }) else { return nil }
    let all: NodeSet = allNodes
    guard all.subtracting(sides.reduce([]) { $0.union($1) }).isEmpty else { return nil }
    let lengths: [Int] = sides.map {
      $0.subtracting(all).isEmpty ? shortNames(of: $0).count : 0
    }
    return lengths.max().flatMap { $0 > 1 ? lengths.lastIndex(of: $0) : nil }
  }

  /// One text for each set, for an answer. It names the region if the set has only one.
  func describe(_ sets: [NodeSet], areSides: Bool) -> [String] {
    var names: Self = self
    names.groups = groups.withTwins
    let others: Int? = areSides ? names.sideOfOthers(in: sets) : nil
    return sets.enumerated().map { index, nodes in
      if index == others { return "the others" }
      let text: String = names.shortNames(of: nodes).joined(separator: ", ")
      guard regions.count > 1, !nodes.isEmpty,
        let region = regions.first(where: { nodes.subtracting($0.value).isEmpty })
      else { return text }
      if region.value == nodes { return spelling(of: region.name) }
      return text.contains(" in \(region.name)") ? text : "\(text) in \(region.name)"
    }
  }

  private func spelling(of region: String) -> String {
    let words: [String] = ["all", Self.others] + groups.flatMap { [$0.singular, $0.plural] }
    return words.contains(region) || region.first?.isLetter != true ? "region \(region)" : region
  }
}
