import NocturneDeterminism

/// The nodes of one role, such as the replicas. They have consecutive IDs.
public struct NodeGroup: Hashable, Sendable {
  /// The name of one node, such as `replica`.
  public let singular: String
  /// The name of the group, such as `replicas`.
  public let plural: String
  /// The field that sets the group's size. It also identifies the replicas and the clients.
  public let role: SystemSchema.Group.GroupSizeSource
  public let first: NodeID
  public let count: Int

  public var nodes: NodeSet { NodeSet((0..<count).map(node)) }

  /// Returns the ID of the group's node at `index`, from 0.
  public func node(_ index: Int) -> NodeID { NodeID(Int(first.index) + index) }
}

extension [NodeGroup] {
  /// The name of a node, such as `replica 0`.
  func name(of node: NodeID) -> String {
    for group in self where node >= group.first {
      let index = Int(node.index) - Int(group.first.index)
      if index < group.count { return "\(group.singular) \(index)" }
    }
    return "node \(node)"
  }

  /// Returns compact names for a set of nodes, such as `clients` and `replicas 0..2`.
  func compactNodeNames(of nodes: NodeSet) -> [String] {
    if !isEmpty, allSatisfy({ group in group.nodes.allSatisfy(nodes.contains) }) { return ["all"] }
    var names: [String] = []
    for group in self {
      let members = (0..<group.count).filter { nodes.contains(group.node($0)) }
      if members.count == group.count, group.count > 1 {
        names.append(group.plural)
        continue
      }
      var start = 0
      while start < members.count {
        var end = start
        while end + 1 < members.count, members[end + 1] == members[end] + 1 { end += 1 }
        let first = members[start]
        let last = members[end]
        names.append(
          first == last ? "\(group.singular) \(first)" : "\(group.plural) \(first)..\(last)")
        start = end + 1
      }
    }
    return names
  }
}
