extension Automaton {
  /// Returns an accepted word, not always the shortest; nil if the language is empty.
  package func findAcceptedWord() -> Word? {
    let components = computeSCCs()
    guard let prefix = shortestPath(from: initial, to: components.isInAcceptingSCC) else {
      return nil
    }
    let cycleStart = prefix.last?.target ?? initial
    let number = components.componentOf[cycleStart]
    let staysInSCC = { (edge: Edge) in components.componentOf[edge.target] == number }
    // Build a cycle in the SCC that visits every acceptance mark.
    var cycle: [Edge] = []
    var current: Int = cycleStart
    var missing: UInt64 = allMarks
    repeat {
      let wanted = { (edge: Edge) in
        staysInSCC(edge) && (edge.marks & missing != 0 || missing == 0)
      }
      guard
        let start = shortestPath(
          from: current, to: { edges[$0].contains(where: wanted) }, through: staysInSCC)
      else { return nil }
      cycle += start
      current = cycle.last?.target ?? cycleStart
      guard let edge = edges[current].first(where: wanted) else { return nil }
      cycle.append(edge)
      current = edge.target
      missing &= ~cycle.reduce(0) { $0 | $1.marks }
    } while missing != 0
    guard let back = shortestPath(from: current, to: { $0 == cycleStart }, through: staysInSCC)
    else {
      return nil
    }
    return Word(
      prefix: prefix.map(propositionsEnablingEdge),
      cycle: (cycle + back).map(propositionsEnablingEdge))
  }

  private func propositionsEnablingEdge(_ edge: Edge) -> [String] {
    let values = diagrams.satisfyingAssignment(of: edge.label, count: atoms.count)
    return atoms.indices.filter { values[$0] }.map { atoms[$0] }
  }

  /// A shortest path to a goal state: empty if `start` is a goal, nil if no goal is reachable.
  private func shortestPath(
    from start: Int, to isGoal: (Int) -> Bool, through isAllowed: (Edge) -> Bool = { _ in true }
  ) -> [Edge]? {
    if isGoal(start) { return [] }
    var parentEdge: [(from: Int, edge: Edge)?] = Array(repeating: nil, count: stateCount)
    var queue = [start]
    var head = 0
    while head < queue.count {
      let state = queue[head]
      head += 1
      for edge in edges[state]
      where isAllowed(edge) && edge.target != start && parentEdge[edge.target] == nil {
        parentEdge[edge.target] = (state, edge)
        queue.append(edge.target)
        guard isGoal(edge.target) else { continue }
        var path: [Edge] = []
        var current = edge.target
        while let (from, edge) = parentEdge[current] {
          path.append(edge)
          current = from
        }
        return path.reversed()
      }
    }
    return nil
  }

  /// Removes the named atoms from all labels by existential quantification.
  mutating func quantifyOutPropositions(_ names: [String]) {
    if names.isEmpty { return }
    let numbers = names.compactMap { atoms.firstIndex(of: $0) }
    for state in edges.indices {
      for current in edges[state].indices {
        for number in numbers {
          edges[state][current].label = diagrams.existentiallyQuantify(
            edges[state][current].label, number)
        }
      }
    }
    // Drop only trailing atoms, so that the remaining atoms keep their indices.
    while let last = atoms.last, names.contains(last) { atoms.removeLast() }
    mergeParallelEdges()
  }
}

extension BDDStore {
  /// A satisfying assignment of the first `count` variables.
  fileprivate func satisfyingAssignment(of diagram: BDD, count: Int) -> [Bool] {
    var letter = [Bool](repeating: false, count: count)
    var node = diagram
    while node != .always, node != .never {
      let goesHigh = falseBranch(node) == .never
      letter[topVariable(node)] = goesHigh
      node = goesHigh ? trueBranch(node) : falseBranch(node)
    }
    return letter
  }

  /// Returns the BDD of `∃ variable: diagram`.
  mutating func existentiallyQuantify(_ diagram: BDD, _ variable: Int) -> BDD {
    let first = self.topVariable(diagram)
    if first > variable { return diagram }
    if first == variable { return or(falseBranch(diagram), trueBranch(diagram)) }
    let low = existentiallyQuantify(falseBranch(diagram), variable)
    let high = existentiallyQuantify(trueBranch(diagram), variable)
    return makeNode(first, low: low, high: high)
  }
}
