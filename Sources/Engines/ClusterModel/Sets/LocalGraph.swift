import NocturneDeterminism
import NocturneFaults

/// The local states of a set search, and the moves between them. The graph grows on demand.
///
/// The inbox of such a state has only the node's timers, and its messages to itself.
final class LocalGraph: StepTableUser {
  struct Vertex {
    let local: UInt32
    /// The list of the channels of the messages that the node has used up.
    let consumed: UInt32
    /// The set of the node's facts so far, if the search has ``LatchedFacts``.
    var facts: UInt32 = 0
    /// The length of the path on which the vertex was found, and the last move of that path.
    var depth: UInt32 = 0
    var parent: UInt32 = 0
    var offer: UInt32 = 0
  }

  struct Edge: Equatable {
    let offer: UInt32
    let output: UInt32
    let target: UInt32
  }

  /// A longer path to a local state suggests that there is no end of them.
  private static let maxDepth = 400

  let traffic: Traffic
  /// Nil if each fact that a property reads is an output.
  let facts: LatchedFacts?
  var steps: StepTable { traffic.steps }
  private(set) var vertices: [Vertex] = []
  /// The edges of each vertex, for the offers that were tried so far.
  private(set) var edges: [[Edge]] = []
  private(set) var tried: [IDBits] = []
  private let table: MoveTable
  private let channelLists = IDSets()
  private var ids = LookupTable<UInt64, UInt32>()
  /// Numbers the pairs of a vertex's `consumed` and `facts`.
  private var pairIDs = LookupTable<UInt64, UInt32>()
  private var edgeCount = 0

  init(_ table: MoveTable, _ traffic: Traffic) {
    self.table = table
    self.traffic = traffic
    let monitors = table.typed.monitors
    facts = monitors.orderedProperties.isEmpty ? LatchedFacts(monitors) : nil
  }

  var memoryBytes: Int {
    vertices.count * (140 + traffic.offers.count / 8) + edgeCount * 18 + ids.bytes
      + channelLists.memoryBytes + pairIDs.bytes + (facts?.memoryBytes ?? 0)
  }

  func intern(_ vertex: Vertex) -> UInt32 {
    let rest = pairIDs.getOrInsert(pair(vertex.consumed, vertex.facts), UInt32(pairIDs.count))
    let id = ids.getOrInsert(pair(vertex.local, rest), UInt32(vertices.count))
    guard id == vertices.count else { return id }
    vertices.append(vertex)
    edges.append([])
    tried.append(IDBits())
    if vertex.depth > Self.maxDepth { meter.obstacle = .endlessStates }
    if vertex.offer != 0, traffic.offers[Int(vertex.offer)].position == nil {
      checkRepeats(leadingTo: vertex)
    }
    return id
  }

  /// Notices a node that changes each time that one message arrives again, as a counter does.
  private func checkRepeats(leadingTo vertex: Vertex) {
    let input = traffic.offers[Int(vertex.offer)].input
    let path = sequence(first: vertex) { $0.depth == 0 ? nil : self.vertices[Int($0.parent)] }
    let repeats = path.count { $0.offer == vertex.offer } - rules.bounds.restarts
    if rules.bounds.network == .set || rules.isAdversary(inputs[input].sender) {
      // A small graph may still close, and costs little.
      if repeats > 6, vertices.count > 4_000 { meter.obstacle = .endlessStates }
    } else if repeats > 3 {
      meter.obstacle = .countsDuplicates(traffic.name(of: input))
    }
  }

  /// Adds the edges for those of the offers that the vertex has not tried.
  func expand(_ id: UInt32, by offers: [UInt32]) {
    for offer in offers where !tried[Int(id)].contains(offer) {
      tried[Int(id)].insert(offer)
      for move in moves(from: id, on: offer) {
        let edge = edge(of: move, from: id, on: offer)
        if edge.target == id, edge.output == 0 { continue }
        edges[Int(id)].append(edge)
        edgeCount += 1
      }
    }
  }

  func move(of wanted: Edge, from id: UInt32) -> Move? {
    moves(from: id, on: wanted.offer).first { edge(of: $0, from: id, on: wanted.offer) == wanted }
  }

  private func edge(of move: Move, from id: UInt32, on offer: UInt32) -> Edge {
    let source = vertices[Int(id)]
    var consumed = source.consumed
    if traffic.offers[Int(offer)].position != nil, move.kind != .duplicate {
      let channels = channelLists[consumed] + [traffic.channel(of: move.input)]
      consumed = channelLists.intern(channels.sorted())
    }
    var target = Vertex(
      local: move.local, consumed: consumed, depth: source.depth + 1, parent: id, offer: offer)
    var visible = move
    if let facts {
      target.facts = facts.adding(move.factBatch, to: source.facts)
      visible.factBatch = 0
    }
    return Edge(offer: offer, output: traffic.output(of: visible), target: intern(target))
  }

  private func moves(from id: UInt32, on offerID: UInt32) -> [Move] {
    let vertex = vertices[Int(id)]
    let offer = traffic.offers[Int(offerID)]
    if offerID == 0 {
      let own = table.ownMoves(of: vertex.local, at: GridTime())
      return Array(table.all[own.active])
    }
    if let position = offer.position,
      channelLists[vertex.consumed].count(where: { $0 == traffic.channel(of: offer.input) })
        != position
    {
      return []
    }
    var list = table.makeMoveList(of: vertex.local)
    let input = offer.input
    let sender = inputs[offer.input].sender
    if rules.isAdversary(sender) {
      guard list.isUp else { return [] }
      table.appendMoves(Event(kind: .deliver, sender: sender, input: input), &list)
      return list.moves.allSatisfy(\.isIdle) || !table.mayReceive(input, at: list.snapshot)
        ? [] : list.moves
    }
    if let limit = rules.limit(onMessage: inputs[input]) {
      meter.reach(limit)
    } else if list.isUp {
      table.appendMoves(Event(kind: .deliver, sender: sender, input: input), &list)
      if offer.position != nil, rules.bounds.duplicates > 0 {
        table.appendMoves(
          Event(kind: .duplicate, cost: .duplicate, sender: sender, input: input), &list)
      }
    }
    // Without order, a lost message is the same as one that is never delivered.
    if traffic.isOrdered, list.isUp ? rules.bounds.drops > 0 : rules.bounds.restarts > 0 {
      let kind: ActionTable.Kind = list.isUp ? .drop : .lose
      list.moves.append(
        Move(
          action: rules.actionTable.actionIndex(kind, at: list.nodeIndex, from: Int(sender)),
          cost: list.isUp ? .drop : .free, local: vertex.local, input: input,
          node: UInt16(list.nodeIndex), kind: kind))
    }
    return list.moves
  }
}
