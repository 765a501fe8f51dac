import NocturneDeterminism

/// The shape of an undirected, connected graph. It does not fix the number of nodes.
package struct Topology: Equatable, Sendable {
  enum Kind: String, CaseIterable, Sendable {
    case full, line, ring, tree, regular
    case smallWorld = "small-world"
  }

  var kind: Kind
  /// The number of a node's neighbours; in a tree, of its children.
  var degree: Int { chosenDegree ?? (isRandom ? 4 : 2) }
  var chosenDegree: Int?
  /// The probability that a small world moves an edge of its ring.
  var rewiring = Probability(percent: 10)
  /// The seed of a random graph. All runs of a scenario share the graph.
  var seed: UInt64 = 1

  private var isRandom: Bool { kind == .regular || kind == .smallWorld }

  static let type = FieldType.mapping("a topology", full) {
    Field("kind", \.kind, .enumKeyword("topology"), .required).about("The shape of the graph.")
    Field("degree", \.chosenDegree, .integerInRange(1...maxDegree), ifNil: "2; 4 in a random graph")
      .about(
        "The number of a node's neighbours: on average in a small world; in a tree, its",
        "children.")
    Field("rewire", \.rewiring, .probability)
      .about("In a small world: the probability that an edge of the ring moves to a random node.")
    Field("seed", \.seed, .uint64InRange(0...(1 << 53 - 1)))
      .about("The seed of a random graph. It is the same graph in every run.")
  } check: { graph, section in
    if section.context.hasErrors { return }
    let reason = "in a topology of the kind '\(graph.kind.rawValue)'"
    if graph.kind != .smallWorld { section.rejectAndHide([\.rewiring], reason) }
    if !graph.isRandom { section.rejectAndHide([\.seed], reason) }
    if graph.kind == .full || graph.kind == .line {
      section.rejectAndHide([\.chosenDegree], reason)
    }
  }.orShort(FieldType<Kind>.enumKeyword("topology")) { Self(kind: $0) }

  package static let full = Topology(kind: .full)
  static let maxDegree = 256

  /// Returns why no such graph of `size` nodes exists; nil if one does.
  func obstacle(size: Int) -> (message: String, hint: String)? {
    switch kind {
    case .line, .tree: return nil
    case .full:
      if size <= ClusterSize.maxReplicas { return nil }
      return (
        "a full graph of \(size) nodes has too many links",
        "take at most \(ClusterSize.maxReplicas) nodes, or 'topology: {kind: regular, degree: 8}'"
      )
    case .ring, .regular, .smallWorld: break
    }
    let minimum = kind == .smallWorld ? 4 : 2
    if degree < minimum || kind != .regular && !degree.isMultiple(of: 2) {
      return (
        "a graph of the kind '\(kind.rawValue)' cannot have the degree \(degree)",
        "take \(kind == .regular ? "a" : "an even") degree of at least \(minimum)"
      )
    }
    if degree >= size {
      return (
        "with \(size) \(size == 1 ? "node" : "nodes"), a node cannot have \(degree) neighbours",
        "take at least \(degree + 1) nodes, a smaller degree, or 'topology: full'"
      )
    }
    if (size * degree).isMultiple(of: 2) { return nil }
    return (
      "no graph has \(size) nodes of degree \(degree)",
      "each edge has two ends, so the number of nodes or the degree must be even"
    )
  }

  /// Returns the neighbours of each of `size` nodes, in ascending order.
  ///
  /// - Precondition: ``obstacle(size:)`` is nil.
  func adjacencyLists(size: Int) -> [[Int]] {
    var graph = Graph(size: size)
    var stream = RandomStream(seed: seed, name: "topology", index: 0)
    switch kind {
    case .full: return (0..<size).map { node in (0..<size).filter { $0 != node } }
    case .line, .tree:
      let children = kind == .line ? 1 : degree
      for node in (0..<size).dropFirst() { graph.connect(node, (node - 1) / children) }
    case .ring: graph.addRing(degree: degree)
    case .regular:
      var chords = graph.addRing(degree: degree)
      graph.swapEnds(of: &chords, &stream)
      graph.shuffleNodes(&stream)
    case .smallWorld:
      let chords = graph.addRing(degree: degree)
      graph.rewire(chords, chance: rewiring, &stream)
    }
    return graph.neighbours.map { $0.sorted() }
  }
}

/// An undirected graph without loops or parallel edges.
///
/// Random graphs start from a ring and move only its chords. The cycle keeps them connected.
private struct Graph {
  typealias Edge = (from: Int, to: Int)

  private(set) var neighbours: [[Int]]
  private var size: Int { neighbours.count }

  init(size: Int) { neighbours = Array(repeating: [], count: size) }

  mutating func connect(_ one: Int, _ other: Int) {
    neighbours[one].append(other)
    neighbours[other].append(one)
  }

  private mutating func disconnect(_ edge: Edge) {
    neighbours[edge.from].removeAll { $0 == edge.to }
    neighbours[edge.to].removeAll { $0 == edge.from }
  }

  private func canConnect(_ one: Int, _ other: Int) -> Bool {
    one != other && !neighbours[one].contains(other)
  }

  /// Connects each node to the nearest ones on a circle. An odd degree adds the opposite node.
  ///
  /// - Returns: The chords: the edges that do not join two successive nodes.
  @discardableResult
  mutating func addRing(degree: Int) -> [Edge] {
    var edges: [Edge] = (1...degree / 2).flatMap { distance in
      (0..<size).map { ($0, ($0 + distance) % size) }
    }
    if !degree.isMultiple(of: 2) { edges += (0..<size / 2).map { ($0, $0 + size / 2) } }
    for edge in edges { connect(edge.from, edge.to) }
    return Array(edges.dropFirst(size))
  }

  /// Exchanges the ends of random pairs of edges. Every node keeps its degree.
  mutating func swapEnds(of edges: inout [Edge], _ stream: inout RandomStream) {
    // In a sparse graph, four rounds leave almost no edge in its place.
    for index in repeatElement(edges.indices, count: 4).joined() {
      let partner = Int(stream.randomBelow(UInt64(edges.count)))
      var first = edges[index]
      var second = edges[partner]
      if stream.randomBelow(2) == 0 { second = (second.to, second.from) }
      guard index != partner, canConnect(first.from, second.to), canConnect(second.from, first.to)
      else { continue }
      for edge in [first, second] { disconnect(edge) }
      swap(&first.to, &second.to)
      for edge in [first, second] { connect(edge.from, edge.to) }
      edges[index] = first
      edges[partner] = second
    }
  }

  mutating func shuffleNodes(_ stream: inout RandomStream) {
    var names = Array(0..<size)
    stream.shuffle(&names)
    for (name, others) in zip(names, neighbours) { neighbours[name] = others.map { names[$0] } }
  }

  /// Moves the far end of some edges to a random node (Watts and Strogatz, Nature 393, 1998).
  mutating func rewire(_ edges: [Edge], chance: Probability, _ stream: inout RandomStream) {
    for edge in edges where stream.randomBool(chance) && neighbours[edge.from].count < size - 1 {
      var target = edge.from
      while !canConnect(edge.from, target) { target = Int(stream.randomBelow(UInt64(size))) }
      disconnect(edge)
      connect(edge.from, target)
    }
  }
}
