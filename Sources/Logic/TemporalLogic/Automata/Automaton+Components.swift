/// The strongly connected components (SCCs) of an automaton.
struct SCCDecomposition: Sendable {
  /// The SCC of each state, in reverse topological order; -1 for an unreachable state.
  var componentOf: [Int]
  /// For each SCC, whether it contains a cycle.
  var isCyclic: [Bool]
  /// For each SCC, the union of the acceptance marks on its internal edges.
  var marks: [UInt64]

  var count: Int { marks.count }
}

extension Automaton {
  /// Computes the reachable strongly connected components.
  ///
  /// - Source: Tarjan, *Depth-first search and linear graph algorithms* (SIAM J. Computing 1,
  ///   1972), without recursion.
  func computeSCCs() -> SCCDecomposition {
    var result = SCCDecomposition(
      componentOf: Array(repeating: -1, count: stateCount), isCyclic: [], marks: [])
    var index = [Int](repeating: -1, count: stateCount)
    var low = index
    var (stack, path): ([Int], [(state: Int, edge: Int)]) = ([], [])
    var counter = 0
    func pushState(_ state: Int) {
      index[state] = counter
      low[state] = counter
      counter += 1
      stack.append(state)
      path.append((state, 0))
    }
    pushState(initial)
    while let (state, edge) = path.last {
      if edge < edges[state].count {
        path[path.count - 1].edge += 1
        let target = edges[state][edge].target
        if index[target] < 0 {
          pushState(target)
        } else if result.componentOf[target] < 0 {
          low[state] = min(low[state], index[target])
        }
        continue
      }
      path.removeLast()
      if let (parent, _) = path.last { low[parent] = min(low[parent], low[state]) }
      guard low[state] == index[state] else { continue }
      let number = result.count
      while let member = stack.popLast() {
        result.componentOf[member] = number
        if member == state { break }
      }
      result.isCyclic.append(false)
      result.marks.append(0)
    }
    for state in edges.indices {
      for edge in edges[state]
      where result.componentOf[state] >= 0
        && result.componentOf[state] == result.componentOf[edge.target]
      {
        result.isCyclic[result.componentOf[state]] = true
        result.marks[result.componentOf[state]] |= edge.marks
      }
    }
    return result
  }

  /// Whether the SCC has a cycle that visits every acceptance mark.
  func isAccepting(_ component: Int, of components: SCCDecomposition) -> Bool {
    components.isCyclic[component] && components.marks[component] == allMarks
  }

  /// Whether the automaton accepts no word.
  public var isEmpty: Bool { isEmpty(computeSCCs()) }

  private func isEmpty(_ components: SCCDecomposition) -> Bool {
    !(0..<components.count).contains { isAccepting($0, of: components) }
  }

  /// Removes states that are on no accepting run, and marks outside accepting SCCs.
  mutating func removeUselessStates() {
    var components = computeSCCs()
    if isEmpty(components) {
      (edges, initial, markCount) = ([[]], 0, 0)
      return
    }
    let useful = statesOnAcceptingRuns(components)
    if useful.count < stateCount {
      restrictToStates(useful)
      components = computeSCCs()
    }
    for state in edges.indices {
      for offset in edges[state].indices {
        let component = components.componentOf[state]
        let staysInSCC = component == components.componentOf[edges[state][offset].target]
        if !staysInSCC || !isAccepting(component, of: components) {
          edges[state][offset].marks = 0
        }
      }
    }
    mergeParallelEdges()
    // Merging parallel edges does not change the SCCs.
    removeRedundantMarks(components)
  }

  /// The initial state, and every state on an accepting run.
  private func statesOnAcceptingRuns(_ components: SCCDecomposition) -> [Int] {
    var isUseful = (0..<components.count).map { isAccepting($0, of: components) }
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
    var needed = [[Int]](repeating: [], count: components.count)
    for number in 0..<components.count where isAccepting(number, of: components) {
      needed[number] = nonRedundantAcceptanceMarks(number, components)
    }
    // Without acceptance marks every cycle accepts. So keep one mark if any cycle must reject.
    let hasRejectingCycle = (0..<components.count).contains {
      components.isCyclic[$0] && !isAccepting($0, of: components)
    }
    let newMarkCount = max(needed.map(\.count).max() ?? 0, hasRejectingCycle ? 1 : 0)
    for state in edges.indices {
      let component = components.componentOf[state]
      guard component >= 0 else { continue }
      for offset in edges[state].indices {
        let edge = edges[state][offset]
        var marks: UInt64 = 0
        if components.componentOf[edge.target] == component, isAccepting(component, of: components)
        {
          for new in 0..<newMarkCount
          where new >= needed[component].count
            || edge.marks >> UInt64(needed[component][new]) & 1 == 1
          {
            marks |= 1 << UInt64(new)
          }
        }
        edges[state][offset].marks = marks
      }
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
