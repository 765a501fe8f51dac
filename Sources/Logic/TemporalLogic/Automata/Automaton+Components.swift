/// The strongly connected components (SCCs) of an automaton.
struct SCCDecomposition: Sendable {
  /// The SCC of each state, in reverse topological order; -1 for an unreachable state.
  var componentOf: [Int]
  /// For each SCC, whether it contains a cycle.
  var isCyclic: [Bool] = []
  /// For each SCC, whether it has a cycle that visits every acceptance mark.
  var isAccepting: [Bool] = []

  var count: Int { isCyclic.count }

  func isInAcceptingSCC(_ state: Int) -> Bool {
    componentOf[state] >= 0 && isAccepting[componentOf[state]]
  }

  /// Whether an edge of the state stays inside an accepting SCC.
  func isOnAcceptingCycle(_ state: Int, _ edge: Automaton.Edge) -> Bool {
    componentOf[state] == componentOf[edge.target] && isInAcceptingSCC(state)
  }
}

extension SCCDecomposition {
  /// Finds the components that `roots` reach. None is marked as cyclic or accepting yet.
  ///
  /// - Source: Tarjan, *Depth-first search and linear graph algorithms* (SIAM J. Computing 1,
  ///   1972), without recursion.
  init(successors: [[Int]], roots: Range<Int>) {
    componentOf = Array(repeating: -1, count: successors.count)
    var index = [Int](repeating: -1, count: successors.count)
    var low = index
    var stack: [Int] = []
    var path: [(state: Int, edge: Int)] = []
    var counter = 0
    func pushState(_ state: Int) {
      index[state] = counter
      low[state] = counter
      counter += 1
      stack.append(state)
      path.append((state, 0))
    }
    for root in roots where index[root] < 0 {
      pushState(root)
      while let (state, edge) = path.last {
        if edge < successors[state].count {
          path[path.count - 1].edge += 1
          let target = successors[state][edge]
          if index[target] < 0 {
            pushState(target)
          } else if componentOf[target] < 0 {
            low[state] = min(low[state], index[target])
          }
          continue
        }
        path.removeLast()
        if let (parent, _) = path.last { low[parent] = min(low[parent], low[state]) }
        guard low[state] == index[state] else { continue }
        let number = count
        while let member = stack.popLast() {
          componentOf[member] = number
          if member == state { break }
        }
        isCyclic.append(false)
      }
    }
  }
}

extension Automaton {
  /// Computes the reachable strongly connected components.
  func computeSCCs() -> SCCDecomposition {
    var result = SCCDecomposition(
      successors: edges.map { $0.map(\.target) }, roots: initial..<initial + 1)
    var marks = [UInt64](repeating: 0, count: result.count)
    for (state, component) in result.componentOf.enumerated() where component >= 0 {
      for edge in edges[state] where result.componentOf[edge.target] == component {
        result.isCyclic[component] = true
        marks[component] |= edge.marks
      }
    }
    result.isAccepting = zip(result.isCyclic, marks).map { $0 && $1 == allMarks }
    return result
  }

  /// Whether the automaton accepts no word.
  package var isEmpty: Bool { !computeSCCs().isAccepting.contains(true) }

  /// Removes states that are on no accepting run, and marks outside accepting SCCs.
  mutating func removeUselessStates() {
    var components = computeSCCs()
    if !components.isAccepting.contains(true) {
      edges = [[]]
      initial = 0
      markCount = 0
      return
    }
    let useful = statesOnAcceptingRuns(components)
    if useful.count < stateCount {
      restrictToStates(useful)
      components = computeSCCs()
    }
    replaceMarks { components.isOnAcceptingCycle($0, $1) ? $1.marks : 0 }
    mergeParallelEdges()
    // Merging parallel edges does not change the SCCs.
    removeRedundantMarks(components)
  }

  /// The initial state, and every state on an accepting run.
  private func statesOnAcceptingRuns(_ components: SCCDecomposition) -> [Int] {
    var isUseful = components.isAccepting
    // Visit successors first: SCCs are numbered in reverse topological order.
    let order = edges.indices.filter { components.componentOf[$0] >= 0 }
      .sorted { (components.componentOf[$0], $0) < (components.componentOf[$1], $1) }
    for state in order where !isUseful[components.componentOf[state]] {
      isUseful[components.componentOf[state]] = edges[state].contains {
        isUseful[components.componentOf[$0.target]]
      }
    }
    return edges.indices.filter { state in
      state == initial
        || components.componentOf[state] >= 0 && isUseful[components.componentOf[state]]
    }
  }

  /// Removes all states except `states`, which must include the initial state.
  private mutating func restrictToStates(_ states: [Int]) {
    var offset = [Int](repeating: -1, count: stateCount)
    for (new, state) in states.enumerated() { offset[state] = new }
    edges = states.map { state in
      edges[state].compactMap { edge in
        offset[edge.target] < 0 ? nil : .init(edge.label, edge.marks, to: offset[edge.target])
      }
    }
    initial = offset[initial]
  }

  /// Removes acceptance marks that other marks of the same SCC imply, and renumbers the rest.
  private mutating func removeRedundantMarks(_ components: SCCDecomposition) {
    let needed = (0..<components.count).map {
      components.isAccepting[$0] ? nonRedundantAcceptanceMarks($0, components) : []
    }
    // Without acceptance marks every cycle accepts. So keep one mark if any cycle must reject.
    let hasRejectingCycle = zip(components.isCyclic, components.isAccepting).contains { $0 && !$1 }
    let newMarkCount = max(needed.map(\.count).max() ?? 0, hasRejectingCycle ? 1 : 0)
    replaceMarks { state, edge in
      guard components.isOnAcceptingCycle(state, edge) else { return 0 }
      let kept = needed[components.componentOf[state]]
      var marks: UInt64 = 0
      for new in 0..<newMarkCount
      where new >= kept.count || edge.marks >> UInt64(kept[new]) & 1 == 1 {
        marks |= 1 << UInt64(new)
      }
      return marks
    }
    markCount = newMarkCount
    mergeParallelEdges()
  }

  private func nonRedundantAcceptanceMarks(_ component: Int, _ components: SCCDecomposition)
    -> [Int]
  {
    // Bit j of `without[i]` is set if some edge has mark i but not mark j.
    var without = [UInt64](repeating: 0, count: markCount)
    var onEveryEdge = allMarks
    for state in edges.indices where components.componentOf[state] == component {
      for edge in edges[state] where components.componentOf[edge.target] == component {
        onEveryEdge &= edge.marks
        for mark in 0..<markCount where edge.marks >> UInt64(mark) & 1 == 1 {
          without[mark] |= allMarks & ~edge.marks
        }
      }
    }
    var needed = Array(0..<markCount)
    for mark in (0..<markCount).reversed() {
      // A mark is redundant if it is on every edge that has some other needed mark.
      let isImplied = needed.contains { $0 != mark && without[$0] >> UInt64(mark) & 1 == 0 }
      if isImplied { needed.removeAll { $0 == mark } }
    }
    // An acceptance mark on every edge is redundant, because every cycle visits it.
    if needed.count == 1, onEveryEdge >> UInt64(needed[0]) & 1 == 1 { needed = [] }
    return needed
  }
}
