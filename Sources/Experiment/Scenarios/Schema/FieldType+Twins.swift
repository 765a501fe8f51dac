import NocturneDeterminism
import NocturneFaults

extension FieldType where Value == NodeSet {
  /// Accepts nodes, and `twin K` for the second copy of node K of the first group.
  static let side = FieldType(
    shape: FieldType<NodeSet>.nodes.shape,
    read: { node, context in
      let nodes = context.withTwinNames { FieldType<NodeSet>.nodes.read(node, context) }
      return nodes.flatMap { context.checkTwins(in: $0, at: node.location) ? $0 : nil }
    },
    write: { nodes, context in
      context.withTwinNames { FieldType<NodeSet>.nodes.write(nodes, context) }
    },
    validate: { _ = $1.checkTwins(in: $0, at: ParseContext.noLocation) })
}

extension FieldType where Value == NodeID {
  /// Accepts one node, or `twin K`. A second copy gets the ID that it has in the engine.
  static let nodeOrTwin = FieldType(
    shape: FieldType<NodeID>.node.shape,
    read: { node, context in
      let twins = context.names.twins
      let count = context.nodeCount
      guard node.text?.hasPrefix("twin ") == true, !twins.isEmpty else {
        return FieldType<NodeID>.node.read(node, context)
      }
      let named = FieldType<NodeSet>.side.read(node, context)
      let original = named.flatMap { context.originals(ofTwinsIn: $0).first }
      return original.flatMap(twins.firstIndex).map { NodeID(count + $0) }
    },
    write: { node, context in
      let twins = context.names.twins.dropFirst(max(0, Int(node.index) - context.nodeCount))
      guard node.index >= context.nodeCount, let twin = twins.first else {
        return .scalar(context.groups.name(of: node))
      }
      return .scalar("twin \(twin.index)")
    })
}

extension ParseContext {
  fileprivate var nodeCount: Int { groups.reduce(0) { $0 + $1.count } }

  /// Returns the nodes of which `nodes` names the second copies.
  fileprivate func originals(ofTwinsIn nodes: NodeSet) -> [NodeID] {
    let count = nodeCount
    return nodes.filter { $0.index >= count }.map { NodeID(Int($0.index) - count) }
  }

  /// Returns whether all second copies among `nodes` exist. Reports an error if not.
  fileprivate func checkTwins(in nodes: NodeSet, at location: SourceRange) -> Bool {
    guard let missing = originals(ofTwinsIn: nodes).first(where: { !names.twins.contains($0) })
    else { return true }
    let name = groups.name(of: missing)
    report(
      .unknownNode, location, "\(name) has no twin",
      hint: "write 'byzantine: [{nodes: \(name), behaviours: [twins]}]'")
    return false
  }

  fileprivate func withTwinNames<Value>(_ body: () -> Value) -> Value {
    let groups = groups
    defer { names.groups = groups }
    names.groups = groups.withTwins
    return body()
  }
}

extension [NodeGroup] {
  /// Adds a group for the second copies. `twin K` has the ID of node K plus the node count.
  var withTwins: Self {
    let next = reduce(0) { $0 + $1.count }
    let count = Swift.min(first?.count ?? 0, NodeSet.capacity - next)
    guard count > 0 else { return self }
    let twins = NodeGroup(
      singular: "twin", plural: "twins", role: .fixed(count), first: NodeID(next), count: count)
    return self + [twins]
  }
}

extension Scenario {
  /// The name of a node's second copy in the sides of a partition.
  package func twin(of node: NodeID) -> NodeID { NodeID(nodeCount + Int(node.index)) }

  /// Gives each second copy the ID that it has in the engine, and a side if it is not named.
  func engineSides(of fault: Fault, in plan: FaultPlan) -> [NodeSet] {
    let count = nodeCount
    let sides = fault.sides.map { side in
      let copies = plan.twins.prefix(NodeSet.capacity - count).indices.filter { position in
        side.contains { Int($0.index) == count + Int(plan.twins[position].node.index) }
      }
      return NodeSet(side.filter { $0.index < count } + copies.map { NodeID(count + $0) })
    }
    return plan.placingTwins(on: sides, nodeCount: count)
  }
}
