/// The strongly connected components (SCCs) of an automaton.
struct Components: Sendable {
  /// The SCC of each state, in reverse topological order; -1 for an unreachable state.
  var number: [Int]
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
  func components() -> Components {
    var result = Components(
      number: Array(repeating: -1, count: stateCount), isCyclic: [], marks: [])
    var index = [Int](repeating: -1, count: stateCount)
    var low = index
    var (stack, path): ([Int], [(state: Int, edge: Int)]) = ([], [])
    var counter = 0
    func enter(_ state: Int) {
      index[state] = counter
      low[state] = counter
      counter += 1
      stack.append(state)
      path.append((state, 0))
    }
    enter(initial)
    while let (state, edge) = path.last {
      if edge < edges[state].count {
        path[path.count - 1].edge += 1
        let target = edges[state][edge].target
        if index[target] < 0 {
          enter(target)
        } else if result.number[target] < 0 {
          low[state] = min(low[state], index[target])
        }
        continue
      }
      path.removeLast()
      if let (parent, _) = path.last { low[parent] = min(low[parent], low[state]) }
      guard low[state] == index[state] else { continue }
      let number = result.count
      while let member = stack.popLast() {
        result.number[member] = number
        if member == state { break }
      }
      result.isCyclic.append(false)
      result.marks.append(0)
    }
    for state in edges.indices {
      for edge in edges[state]
      where result.number[state] >= 0 && result.number[state] == result.number[edge.target] {
        result.isCyclic[result.number[state]] = true
        result.marks[result.number[state]] |= edge.marks
      }
    }
    return result
  }

  /// Whether the SCC has a cycle that visits every acceptance mark.
  func isAccepting(_ component: Int, of components: Components) -> Bool {
    components.isCyclic[component] && components.marks[component] == allMarks
  }

  /// Whether the automaton accepts no word.
  public var isEmpty: Bool { isEmpty(components()) }

  private func isEmpty(_ components: Components) -> Bool {
    !(0..<components.count).contains { isAccepting($0, of: components) }
  }

  /// Removes states that are on no accepting run, and marks outside accepting SCCs.
  mutating func prune() {
    var components = components()
    if isEmpty(components) { return makeEmpty() }
    let useful = usefulStates(components)
    if useful.count < stateCount {
      keep(useful)
      components = self.components()
    }
    for state in edges.indices {
      for place in edges[state].indices {
        let component = components.number[state]
        let isWithin = component == components.number[edges[state][place].target]
        if !isWithin || !isAccepting(component, of: components) { edges[state][place].marks = 0 }
      }
    }
    mergeEdges()
    // Merging parallel edges does not change the SCCs.
    dropMarks(components)
  }

  mutating func makeEmpty() { (edges, initial, markCount) = ([[]], 0, 0) }

  /// The initial state, and every state on an accepting run.
  func usefulStates() -> [Int] { usefulStates(components()) }

  private func usefulStates(_ components: Components) -> [Int] {
    var isUseful = (0..<components.count).map { isAccepting($0, of: components) }
    // Visit successors first: SCCs are numbered in reverse topological order.
    let order = edges.indices.filter { components.number[$0] >= 0 }
      .sorted { (components.number[$0], $0) < (components.number[$1], $1) }
    for state in order where !isUseful[components.number[state]] {
      isUseful[components.number[state]] = edges[state].contains {
        isUseful[components.number[$0.target]]
      }
    }
    return edges.indices.filter { state in
      state == initial || components.number[state] >= 0 && isUseful[components.number[state]]
    }
  }

  /// Removes all states except `states`, which must include the initial state.
  mutating func keep(_ states: [Int]) {
    var place = [Int](repeating: -1, count: stateCount)
    for (new, state) in states.enumerated() { place[state] = new }
    edges = states.map { state in
      edges[state].compactMap { edge in
        place[edge.target] < 0 ? nil : .init(edge.label, edge.marks, to: place[edge.target])
      }
    }
    initial = place[initial]
  }

  /// Removes acceptance marks that other marks of the same SCC imply, and renumbers the rest.
  private mutating func dropMarks(_ components: Components) {
    var needed = [[Int]](repeating: [], count: components.count)
    for number in 0..<components.count where isAccepting(number, of: components) {
      needed[number] = neededMarks(number, components)
    }
    // Keep at least one mark if a rejecting cycle exists: without marks, every cycle accepts.
    let mayStay = (0..<components.count).contains {
      components.isCyclic[$0] && !isAccepting($0, of: components)
    }
    let most = max(needed.map(\.count).max() ?? 0, mayStay ? 1 : 0)
    for state in edges.indices {
      let component = components.number[state]
      guard component >= 0 else { continue }
      for place in edges[state].indices {
        let edge = edges[state][place]
        var marks: UInt64 = 0
        if components.number[edge.target] == component, isAccepting(component, of: components) {
          for new in 0..<most
          where new >= needed[component].count
            || edge.marks >> UInt64(needed[component][new]) & 1 == 1
          {
            marks |= 1 << UInt64(new)
          }
        }
        edges[state][place].marks = marks
      }
    }
    markCount = most
    mergeEdges()
  }

  /// The marks of an accepting SCC, without the redundant marks.
  private func neededMarks(_ component: Int, _ components: Components) -> [Int] {
    // Bit j of `without[i]` is set if some edge has mark i but not mark j.
    var without = [UInt64](repeating: 0, count: markCount)
    for state in edges.indices where components.number[state] == component {
      for edge in edges[state] where components.number[edge.target] == component {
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
    // A mark on every edge constrains nothing.
    if needed.count == 1, isEverywhere(needed[0], component, components) { needed = [] }
    return needed
  }

  private func isEverywhere(_ mark: Int, _ component: Int, _ components: Components) -> Bool {
    for state in edges.indices where components.number[state] == component {
      for edge in edges[state]
      where components.number[edge.target] == component && edge.marks >> UInt64(mark) & 1 == 0 {
        return false
      }
    }
    return true
  }
}
