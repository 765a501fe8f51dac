public import Determinism
public import Faults

/// An entry of `rounds:`: a leader, a partition or both, for some rounds.
public struct RoundRule: Equatable, Sendable {
  package enum Direction: String, CaseIterable, Sendable {
    case symmetric
    case oneWay = "one-way"
  }

  package var rounds: ClosedRange<UInt64>
  public var leader: NodeID?
  /// Empty if the rule only chooses a leader. `twin K` has the ID of node K plus the node count.
  package var sides: [NodeSet] = []
  package var direction = Direction.symmetric
  package var slots: ClosedRange<UInt64>?
  package var messages: [UInt8] = []

  package init(_ rounds: ClosedRange<UInt64>, leader: NodeID? = nil) {
    (self.rounds, self.leader) = (rounds, leader)
  }

  var views: ClosedRange<UInt32> { UInt32(rounds.lowerBound)...UInt32(rounds.upperBound) }

  /// Gives each second copy the ID that it has in the engine, and a side if it is not named.
  func partition(twins: [NodeID], nodeCount: Int) -> RoundPartition {
    var partition = RoundPartition(
      rounds: views, sides: sides.map { NodeSet($0.filter { $0.index < nodeCount }) })
    for (position, node) in twins.prefix(NodeSet.capacity - nodeCount).enumerated() {
      let named = sides.firstIndex { $0.contains { Int($0.index) == nodeCount + Int(node.index) } }
      guard let side = named ?? sides.firstIndex(where: { $0.contains(node) }) else { continue }
      partition.sides[side].insert(NodeID(nodeCount + position))
    }
    (partition.isOneWay, partition.messages) = (direction == .oneWay, messages)
    partition.slots = slots ?? partition.slots
    return partition
  }

  /// Accepts the list of rules. Refuses two leaders for one round.
  static let list = FieldType<[Self]>.list(of: type).checked { rules, node, context in
    let terms = rules.filter { $0.leader != nil }.map(\.rounds).sorted {
      $0.lowerBound < $1.lowerBound
    }
    if let (_, second) = zip(terms, terms.dropFirst()).first(where: { $0.overlaps($1) }) {
      context.report(
        .conflictingFields, node.location, "round \(second.lowerBound) has two leaders",
        hint: "keep 'leader' in one of its rules")
    }
  }

  private static let type = FieldType.mapping("a rule for rounds", Self(0...0)) {
    Field("round", \.rounds, .numbers(in: 0...UInt64(UInt32.max)), .required)
      .about("The rounds. The round of a message is its view.")
    Field("leader", \.leader, .node, ifNil: "the protocol's")
      .about("The leader of these rounds. Both copies of a Twins node lead.")
    Field("sides", \.sides, .list(of: side, maxCount: 256))
      .about(
        "The groups of nodes that get no message of these rounds from each other. `twin 0`",
        "is the second copy of `replica 0`; if it is not named, it is on the side of the first.")
    Field("kind", \.direction, .enumKeyword("partition"))
      .about("`symmetric`, or `one-way`: nothing passes from an earlier side to a later one.")
    Field("slot", \.slots, .numbers(in: 0...UInt64.max), ifNil: "all")
      .about("Limits the partition to the messages of these slots or heights.")
    Field("messages", \.messages, .list(of: .message, allowsSingle: true))
      .about("Limits the partition to these types of message.")
  } check: {
    $0.check($1)
  }

  private func check(_ section: Section<Self>) {
    let context = section.context
    if !section.has(\.sides) {
      section.rejectAndHide([\.direction, \.slots, \.messages], "without 'sides'")
      if !section.has(\.leader) {
        section.report(
          .missingField, "this rule has neither 'leader' nor 'sides'",
          hint: "write '{round: 1, sides: [replicas 0..1, replicas 2..3]}'")
      }
    } else if let items = section.locations(ofItems: \.sides, count: sides.count) {
      context.withTwinNames { context.checkSides(sides, at: section.location(of: \.sides), items) }
    }
    section.reject([\.leader], unless: .leaders)
    if let leader, let replicas = context.groups.first(where: { $0.role == .replicas }),
      !replicas.nodes.contains(leader)
    {
      section.report(
        .unknownNode, at: \.leader, "\(context.groups.name(of: leader)) cannot lead",
        hint: "choose one of the \(replicas.plural)")
    }
  }

  /// Accepts nodes, and `twin K` for the second copy of node K of the first group.
  private static let side = FieldType<NodeSet>(
    shape: FieldType<NodeSet>.nodes.shape,
    read: { node, context in
      let nodes = context.withTwinNames { FieldType<NodeSet>.nodes.read(node, context) }
      return nodes.flatMap { context.checkTwins(in: $0, at: node.location) ? $0 : nil }
    },
    write: { nodes, context in
      context.withTwinNames { FieldType<NodeSet>.nodes.write(nodes, context) }
    },
    validate: { _ = $1.checkTwins(in: $0, at: ParseContext.noLocation) })

  /// Accepts one node, or `twin K`. A second copy gets the ID that it has in the engine.
  static let nodeOrTwin = FieldType<NodeID>(
    shape: FieldType<NodeID>.node.shape,
    read: { node, context in
      let (twins, count) = (context.names.twins, context.nodeCount)
      guard node.text?.hasPrefix("twin ") == true, !twins.isEmpty else {
        return FieldType<NodeID>.node.read(node, context)
      }
      let original = side.read(node, context).flatMap { context.originals(ofTwinsIn: $0).first }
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
    let (groups, first) = (groups, nodeCount)
    defer { names.groups = groups }
    let count = min(groups.first?.count ?? 0, NodeSet.capacity - first)
    if count > 0 {
      names.groups.append(
        NodeGroup(
          singular: "twin", plural: "twins", role: .fixed(count), first: NodeID(first), count: count
        ))
    }
    return body()
  }
}

extension Scenario {
  /// The leaders that `rounds:` chooses. A system that uses them declares `implements: [.leaders]`.
  public var leaders: LeaderSchedule {
    var schedule = LeaderSchedule()
    for rule in rounds {
      if let leader = rule.leader { schedule.add(leader, for: rule.views) }
    }
    return schedule
  }
}

extension [ByzantineGroup] {
  /// The nodes that run as two copies, in the order of the file.
  var twins: [Twin] {
    flatMap { group in
      group.behaviours.filter { $0.kind == "twins" }.flatMap { behaviour in
        let hasSide = behaviour.options.written.contains("side")
        return group.nodes.map { Twin($0, side: hasSide ? behaviour.options.nodes("side") : nil) }
      }
    }
  }
}
