import NocturneDeterminism

/// The moves of one run that leads to a state of a set search. They are found from the last one.
struct SetPath {
  /// The index of the initial state.
  private(set) var start = 0
  private(set) var moves: [Move] = []
  /// The vertex that each node must reach; nil if it has no later output.
  private var goals: [UInt32?]
  private let closures: Closures
  private var graph: LocalGraph { closures.graph }

  init(to violation: SetSearch.Violation, in search: SetSearch) {
    closures = search.closures
    var state = search.states[Int(violation.state)]
    goals = state.closures.map { _ in nil }
    if let facts = violation.facts, let latched = graph.facts {
      let members = state.closures.map { search.closures[$0].members }
      goals = latched.vertices(with: facts, among: members, in: closures)
    }
    while true {
      switch state.origin {
      case .union(let one, let other):
        let fits = zip(goals, search.states[Int(one)].closures).allSatisfy { goal, closure in
          goal.map(closures.sets[closures[closure].members].contains) ?? true
        }
        state = search.states[Int(fits ? one : other)]
      case .step(let parent, let mover, let exit):
        let before = search.states[Int(parent)]
        for node in goals.indices {
          let seeds = node == mover ? exit.targets : closures[before.closures[node]].members
          addSilentMoves(of: node, from: seeds, in: closures[state.closures[node]])
        }
        addMove(of: Int(mover), giving: exit.output, from: closures[before.closures[Int(mover)]])
        state = before
      case .initial(let index):
        start = Int(index)
        for (node, seeds) in search.initialSeeds[start].enumerated() {
          addSilentMoves(of: node, from: seeds, in: closures[state.closures[node]])
        }
        moves.reverse()
        return
      }
    }
  }

  private func depth(of vertex: UInt32) -> UInt32 { graph.vertices[Int(vertex)].depth }

  private mutating func add(_ edge: LocalGraph.Edge, from source: UInt32, of node: Int) {
    if let move = graph.move(of: edge, from: source) { moves.append(move) }
    goals[node] = source
  }

  private mutating func addMove(of node: Int, giving output: UInt32, from closure: Closures.Closure)
  {
    let isOffered = IDBits(graph.traffic.offerSets[closure.offers])
    for source in closures.sets[closure.members].sorted(by: { depth(of: $0) < depth(of: $1) }) {
      for edge in graph.edges[Int(source)]
      where edge.output == output && isOffered.contains(edge.offer)
        && edge.target == goals[node] ?? edge.target
      {
        return add(edge, from: source, of: node)
      }
    }
  }

  /// Leads a node from some seed to its goal. A seed's depth estimates the moves before it.
  private mutating func addSilentMoves(
    of node: Int, from seeds: UInt32, in closure: Closures.Closure
  ) {
    guard let goal = goals[node], !closures.sets[seeds].contains(goal) else { return }
    let isOffered = IDBits(graph.traffic.offerSets[closure.offers])
    var distances = LookupTable<UInt64, UInt32>()
    var parents = LookupTable<UInt64, (source: UInt32, edge: LocalGraph.Edge)>()
    var queue = closures.sets[seeds][...]
    for seed in queue { distances.insert(UInt64(seed), depth(of: seed)) }
    while let source = queue.popFirst(), let distance = distances[UInt64(source)] {
      for edge in graph.edges[Int(source)]
      where isOffered.contains(edge.offer) && distances[UInt64(edge.target)] ?? .max > distance + 1
        && graph.traffic.isSilent(edge.output, after: closure.history)
      {
        distances.insert(UInt64(edge.target), distance + 1)
        parents.insert(UInt64(edge.target), (source, edge))
        queue.append(edge.target)
      }
    }
    while let (source, edge) = goals[node].flatMap({ parents[UInt64($0)] }) {
      add(edge, from: source, of: node)
    }
  }
}
