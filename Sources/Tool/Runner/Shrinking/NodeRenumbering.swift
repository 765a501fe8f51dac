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
    var step = step
    switch step.action {
    case .deliver(let label, let from, let to, let nth):
      guard let from = remapNode(from), let to = remapNode(to) else { return nil }
      step.action = .deliver(label: label, from: from, to: to, nth: nth)
    case .timer(let label, let node, let nth):
      guard let node = self.remapNode(node) else { return nil }
      step.action = .timer(label: label, node: node, nth: nth)
    case .stored(let node, let store, let nth):
      guard let node = self.remapNode(node) else { return nil }
      step.action = .stored(node: node, store: store, nth: nth)
    case .start(let node):
      guard let node = remapHost(node) else { return nil }
      step.action = .start(node)
    case .client(let node):
      guard let node = self.remapNode(node) else { return nil }
      step.action = .client(node: node)
    case .crash(let node):
      guard let node = remapHost(node) else { return nil }
      step.action = .crash(node)
    case .restart(let node):
      guard let node = remapHost(node) else { return nil }
      step.action = .restart(node)
    case .inject(let label, let sender, let receiver, let message):
      guard let sender = remapNode(sender), let receiver = remapNode(receiver) else { return nil }
      step.action = .inject(label: label, from: sender, to: receiver, message: message)
    case .reset(let one, let other):
      guard let one = remapNode(one), let other = remapNode(other) else { return nil }
      step.action = .reset(one, other)
    case .heal: break
    }
    if let host = step.inputKey?.host {
      step.inputKey?.host = remapHost(NodeID(Int(host)))?.index ?? host
    }
    return step
  }

  /// The node's ID in the new cluster; nil if it was removed.
  func remapNode(_ node: NodeID) -> NodeID? {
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
