import NocturneDeterminism

extension ProductSearch {
  /// The parent pointers of a breadth-first search, reusable across searches.
  private struct ParentPointers {
    /// For each product state, the number of the last search that visited it.
    var seenBy: [Int32]
    /// The parent of each product state; -1 for a root.
    var source: [Int32]
    /// For each product state, the index of the parent's edge that reached it.
    var ordinal: [Int32]
    var search: Int32 = 0

    init(count: Int) {
      seenBy = Array(repeating: 0, count: count)
      source = seenBy
      ordinal = seenBy
    }

    mutating func grow(to count: Int) {
      while seenBy.count < count {
        seenBy.append(0)
        source.append(0)
        ordinal.append(0)
      }
    }

    /// Starts a new search from the given roots.
    mutating func beginSearch(at starts: [Int32]) {
      search += 1
      for start in starts {
        seenBy[Int(start)] = search
        source[Int(start)] = -1
      }
    }

    /// Records the parent edge of a state. Returns false if this search already visited the state.
    mutating func setParentIfUnvisited(_ productState: Int32, from before: Int32, by number: Int32)
      -> Bool
    {
      if seenBy[Int(productState)] == search { return false }
      seenBy[Int(productState)] = search
      source[Int(productState)] = before
      ordinal[Int(productState)] = number
      return true
    }
  }

  /// A product edge on the counterexample path.
  private struct PathEdge {
    var step: LassoPath.Step
    var marks: UInt64
    var fair: UInt64
    /// The fair actions enabled in the source state.
    var enabled: UInt64
    var target: Int32
  }

  /// Builds a counterexample: a shortest path through visited states to the accepting SCC, then a
  /// fair accepting cycle inside it.
  mutating func buildCounterexample<Graph: FairGraph>(
    through component: PartialSCC, on graph: inout Graph
  ) throws(GraphError) -> LassoPath {
    var parents = ParentPointers(count: productStates.count)
    let floor = Int32(component.first)
    let positions = positions
    let starts = graph.initialStates.compactMap {
      stateIDs[hashKey(ProductState(state: $0, automaton: initial))]
    }
    let isInside = { [fairPart] (state: Int32) in
      fairPart?.contains(state) ?? (positions[Int(state)] > floor)
    }
    var stem: [PathEdge] = []
    if !starts.contains(where: isInside) {
      stem = try shortestPath(from: starts, above: .min, &parents, on: &graph) { _, target, _ in
        isInside(target)
      }
    }
    let start = starts.first(where: isInside) ?? stem[stem.count - 1].target
    let cycle =
      if let fairPart { fairPart.cycle(from: start) } else {
        try buildFairCycle(from: start, floor, &parents, on: &graph)
      }
    return LassoPath(stem: stem.map(\.step), cycle: cycle)
  }

  /// Builds a cycle through `cycleStart` that is accepting and satisfies all fairness constraints.
  private mutating func buildFairCycle<Graph: FairGraph>(
    from cycleStart: Int32, _ floor: Int32, _ parents: inout ParentPointers, on graph: inout Graph
  ) throws(GraphError) -> [LassoPath.Step] {
    var cycle: [LassoPath.Step] = []
    var productState: Int32 = cycleStart
    var marks: UInt64 = 0
    var fair: UInt64 = 0
    var enabled: UInt64 = 0
    // The pending inputs that every step so far has left waiting.
    var starved: [UInt64]?
    while true {
      let missing = (marks: allMarks & ~marks, fair: (weak | strong & enabled) & ~fair)
      let isDue = missing != (0, 0) || starved?.isEmpty == false
      if !isDue, productState == cycleStart, !cycle.isEmpty { return cycle }
      let pathEdges = try shortestPath(from: [productState], above: floor, &parents, on: &graph) {
        edge, target, waiting in
        guard isDue else { return target == cycleStart }
        return edge.marks & missing.marks != 0 || edge.fair & missing.fair != 0
          || starved?.allSatisfy(waiting.contains) == false
      }
      for pathEdge in pathEdges {
        cycle.append(pathEdge.step)
        let waiting = graph.inputsLeftWaiting(by: pathEdge.step.step, from: pathEdge.step.source)
        starved = starved?.filter(waiting.contains) ?? waiting
        marks |= pathEdge.marks
        fair |= pathEdge.fair
        enabled |= pathEdge.enabled
        productState = pathEdge.target
      }
    }
  }

  /// Finds a shortest nonempty path whose last edge satisfies `isWanted`. Within an SCC, that also
  /// gets the inputs that the edge leaves waiting.
  ///
  /// - Parameter floor: The path enters only states whose entry in `positions` is greater.
  /// - Precondition: Such a path exists.
  private mutating func shortestPath<Graph: FairGraph>(
    from starts: [Int32], above floor: Int32, _ parents: inout ParentPointers,
    on graph: inout Graph, to isWanted: (Edge, Int32, [UInt64]) -> Bool
  ) throws(GraphError) -> [PathEdge] {
    parents.beginSearch(at: starts)
    var queue = starts
    var head = 0
    while head < queue.count {
      let source = queue[head]
      head += 1
      let first = edges.count
      defer { edges.removeLast(edges.count - first) }
      _ = try appendOutgoingEdges(productStates[Int(source)], on: &graph)
      for index in first..<edges.count {
        let edge = edges[index]
        guard let target = stateIDs[hashKey(edge.target)], positions[Int(target)] > floor else {
          continue
        }
        let ordinal = Int32(index - first)
        let state = productStates[Int(source)].state
        let waiting =
          floor < 0 ? [] : graph.inputsLeftWaiting(by: steps[Int(edge.step)], from: state)
        if isWanted(edge, target, waiting) {
          return try reconstructPath(source, ordinal, parents, on: &graph)
        }
        if parents.setParentIfUnvisited(target, from: source, by: ordinal) { queue.append(target) }
      }
    }
    preconditionFailure("no path to a state that the search visited")
  }

  /// Follows parent pointers to rebuild the path that ends with edge `ordinal` of `source`.
  private mutating func reconstructPath<Graph: FairGraph>(
    _ source: Int32, _ ordinal: Int32, _ parents: ParentPointers, on graph: inout Graph
  ) throws(GraphError) -> [PathEdge] {
    var pathEdges: [PathEdge] = []
    var source = source
    var ordinal = ordinal
    while source >= 0 {
      let first = edges.count
      let productState = productStates[Int(source)]
      let enabled = try appendOutgoingEdges(productState, on: &graph)
      let edge = edges[first + Int(ordinal)]
      edges.removeLast(edges.count - first)
      guard let target = stateIDs[hashKey(edge.target)] else {
        preconditionFailure("unknown state")
      }
      let step = LassoPath.Step(
        from: productState.state, steps[Int(edge.step)],
        isStutter: hasStutter && Int(edge.step) == steps.count - 1)
      pathEdges.append(
        PathEdge(step: step, marks: edge.marks, fair: edge.fair, enabled: enabled, target: target))
      ordinal = parents.ordinal[Int(source)]
      source = parents.source[Int(source)]
    }
    return pathEdges.reversed()
  }

  // MARK: Counterexamples that end in stuttering

  /// Finds the shortest fair accepting run that ends by stuttering forever.
  ///
  /// - Returns: Nil if none exists within `maxSteps` steps, or if the state limit is reached.
  mutating func findStutteringCounterexample<Graph: FairGraph>(
    within maxSteps: Int, on graph: inout Graph
  ) throws(GraphError) -> LassoPath? {
    var queue: [Int32] = []
    for state in graph.initialStates {
      guard let start = findOrAddState(ProductState(state: state, automaton: initial)) else {
        return nil
      }
      if !queue.contains(start) { queue.append(start) }
    }
    var parents = ParentPointers(count: productStates.count)
    parents.beginSearch(at: queue)
    var head = 0
    var depth = 0
    var end = queue.count
    while head < queue.count {
      if head == end {
        depth += 1
        end = queue.count
      }
      if depth > maxSteps { return nil }
      let source = queue[head]
      let first = edges.count
      head += 1
      defer { edges.removeLast(edges.count - first) }
      let productState = productStates[Int(source)]
      let enabled = try appendOutgoingEdges(productState, on: &graph)
      if hasStutter, enabled == 0, let stay = steps.last,
        acceptsInfiniteStuttering(stay.letter, from: productState.automaton)
      {
        let before = parents.source[Int(source)]
        let pathEdges =
          before < 0
          ? [] : try reconstructPath(before, parents.ordinal[Int(source)], parents, on: &graph)
        return LassoPath(
          stem: pathEdges.map(\.step),
          cycle: [LassoPath.Step(from: productState.state, stay, isStutter: true)])
      }
      for index in first..<edges.count {
        guard let target = findOrAddState(edges[index].target) else { return nil }
        parents.grow(to: productStates.count)
        if parents.setParentIfUnvisited(target, from: source, by: Int32(index - first)) {
          queue.append(target)
        }
      }
    }
    return nil
  }

  /// Whether the automaton, started in `state`, accepts `letter` repeated forever.
  private func acceptsInfiniteStuttering(_ letter: UInt64, from state: Int32) -> Bool {
    reachableStates(by: letter, from: state).contains { cycleStart in
      let round = reachableStates(by: letter, from: cycleStart).filter {
        reachableStates(by: letter, from: $0).contains(cycleStart)
      }
      let within = round.flatMap { enabledAutomatonEdges(by: letter, from: $0) }.filter {
        round.contains($0.target)
      }
      return !within.isEmpty && within.reduce(0) { $0 | $1.marks } == allMarks
    }
  }

  /// The automaton states reachable by reading `letter` zero or more times.
  private func reachableStates(by letter: UInt64, from state: Int32) -> [Int32] {
    var reached = [state]
    var next = 0
    while next < reached.count {
      for edge in enabledAutomatonEdges(by: letter, from: reached[next])
      where !reached.contains(edge.target) {
        reached.append(edge.target)
      }
      next += 1
    }
    return reached
  }

  private func enabledAutomatonEdges(by letter: UInt64, from state: Int32) -> [CompiledEdgeTable
    .Edge]
  {
    labels.outgoingEdgeIndices(of: state).map { labels[$0] }.filter {
      labels.isEdgeEnabled($0, letter)
    }
  }
}
