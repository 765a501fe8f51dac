import NocturneKit

/// Maps the node IDs in a schedule to a cluster of another size.
struct NodeRenumbering {
  let old: [NodeGroup]
  let new: [NodeGroup]

  /// Renumbers the nodes of each step, and drops the steps of removed nodes.
  func remap(_ steps: [Schedule.Step]) -> [Schedule.Step] {
    old == new ? steps : steps.compactMap(remap)
  }

  private func remap(_ step: Schedule.Step) -> Schedule.Step? {
    guard let action = remap(step.action) else { return nil }
    var step = step
    step.action = action
    if let host = step.inputKey?.host {
      step.inputKey?.host = remapHost(NodeID(Int(host)))?.index ?? host
    }
    return step
  }

  private func remap(_ action: Schedule.Action) -> Schedule.Action? {
    switch action {
    case .deliver(let label, let from, let to, let nth):
      remapPair(from, to).map { .deliver(label: label, from: $0, to: $1, nth: nth) }
    case .timer(let label, let node, let nth):
      remapNode(node).map { .timer(label: label, node: $0, nth: nth) }
    case .stored(let node, let store, let nth):
      remapNode(node).map { .stored(node: $0, store: store, nth: nth) }
    case .start(let node): remapHost(node).map { .start($0) }
    case .client(let node): remapNode(node).map { .client(node: $0) }
    case .crash(let node): remapHost(node).map { .crash($0) }
    case .restart(let node): remapHost(node).map { .restart($0) }
    case .inject(let label, let from, let to, let message):
      remapPair(from, to).map { .inject(label: label, from: $0, to: $1, message: message) }
    case .reset(let one, let other): remapPair(one, other).map { .reset($0, $1) }
    case .heal: .heal
    }
  }

  /// The IDs of both nodes in the new cluster; nil if either was removed.
  func remapPair(_ one: NodeID, _ other: NodeID) -> (NodeID, NodeID)? {
    guard let one = remapNode(one), let other = remapNode(other) else { return nil }
    return (one, other)
  }

  /// The node's ID in the new cluster; nil if it was removed.
  private func remapNode(_ node: NodeID) -> NodeID? {
    for (group, other) in zip(old, new) where group.nodes.contains(node) {
      let index = Int(node.index) - Int(group.first.index)
      return index < other.count ? other.node(index) : nil
    }
    return nil
  }

  /// Also maps the second copies of Twins nodes, which are numbered after all nodes.
  private func remapHost(_ host: NodeID) -> NodeID? {
    let copy = Int(host.index) - Self.totalNodeCount(old)
    return copy < 0 ? remapNode(host) : NodeID(Self.totalNodeCount(new) + copy)
  }

  private static func totalNodeCount(_ groups: [NodeGroup]) -> Int {
    groups.reduce(0) { $0 + $1.count }
  }
}
