import Determinism

extension ProductSearch {
  /// The parent pointers of a breadth-first search, reusable across searches.
  private struct Trail {
    /// For each product state, the number of the last search that visited it.
    var seenBy: [Int32]
    /// The parent of each product state; -1 for a root.
    var source: [Int32]
    /// For each product state, the index of the parent's edge that reached it.
    var ordinal: [Int32]
    var search: Int32 = 0

    init(count: Int) {
      seenBy = Array(repeating: 0, count: count)
      (source, ordinal) = (seenBy, seenBy)
    }

    mutating func grow(to count: Int) {
      while seenBy.count < count {
        seenBy.append(0)
        source.append(0)
        ordinal.append(0)
      }
    }

    /// Starts a new search from the given roots.
    mutating func begin(at starts: [Int32]) {
      search += 1
      for start in starts { (seenBy[Int(start)], source[Int(start)]) = (search, -1) }
    }

    /// Records the parent edge of a state. Returns false if this search already visited the state.
    mutating func see(_ place: Int32, from before: Int32, by number: Int32) -> Bool {
      if seenBy[Int(place)] == search { return false }
      (seenBy[Int(place)], source[Int(place)], ordinal[Int(place)]) = (search, before, number)
      return true
    }
  }

  /// A product edge on the counterexample path.
  private struct Leg {
    var step: Walk.Step
    var marks: UInt64
    var fair: UInt64
    /// The fair actions enabled in the source state.
    var enabled: UInt64
    var target: Int32
  }

  /// Builds a counterexample: a shortest path through visited states to the accepting SCC, then a
  /// fair accepting cycle inside it.
  mutating func walk<Graph: FairGraph>(
    round component: Component, on graph: inout Graph
  ) throws(GraphError) -> Walk {
    var trail = Trail(count: places.count)
    let (floor, positions) = (Int32(component.first), positions)
    let starts = graph.initialStates.compactMap {
      numbers[key(Place(state: $0, automaton: initial))]
    }
    if let anchor = starts.first(where: { positions[Int($0)] > floor }) {
      return Walk(stem: [], cycle: try cycle(from: anchor, floor, &trail, on: &graph))
    }
    let legs = try path(from: starts, above: .min, &trail, on: &graph) { _, target in
      positions[Int(target)] > floor
    }
    return Walk(
      stem: legs.map(\.step),
      cycle: try cycle(from: legs[legs.count - 1].target, floor, &trail, on: &graph))
  }

  /// Builds a cycle through `anchor` that visits every mark and satisfies all fairness constraints.
  private mutating func cycle<Graph: FairGraph>(
    from anchor: Int32, _ floor: Int32, _ trail: inout Trail, on graph: inout Graph
  ) throws(GraphError) -> [Walk.Step] {
    var (cycle, place): ([Walk.Step], Int32) = ([], anchor)
    var (marks, fair, enabled): (UInt64, UInt64, UInt64) = (0, 0, 0)
    while true {
      let missing = (marks: allMarks & ~marks, fair: (weak | strong & enabled) & ~fair)
      let isDue = missing != (0, 0)
      if !isDue, place == anchor, !cycle.isEmpty { return cycle }
      let legs = try path(from: [place], above: floor, &trail, on: &graph) { edge, target in
        isDue
          ? edge.marks & missing.marks != 0 || edge.fair & missing.fair != 0 : target == anchor
      }
      for leg in legs {
        cycle.append(leg.step)
        marks |= leg.marks
        fair |= leg.fair
        enabled |= leg.enabled
        place = leg.target
      }
    }
  }

  /// Finds a shortest nonempty path whose last edge satisfies `isWanted`.
  ///
  /// - Parameter floor: The path enters only states whose entry in `positions` is greater.
  /// - Precondition: Such a path exists.
  private mutating func path<Graph: FairGraph>(
    from starts: [Int32], above floor: Int32, _ trail: inout Trail, on graph: inout Graph,
    to isWanted: (Edge, Int32) -> Bool
  ) throws(GraphError) -> [Leg] {
    trail.begin(at: starts)
    var (queue, head) = (starts, 0)
    while head < queue.count {
      let source = queue[head]
      head += 1
      let first = edges.count
      defer { edges.removeLast(edges.count - first) }
      _ = try expand(places[Int(source)], on: &graph)
      for index in first..<edges.count {
        let edge = edges[index]
        guard let target = numbers[key(edge.target)], positions[Int(target)] > floor else {
          continue
        }
        let ordinal = Int32(index - first)
        if isWanted(edge, target) { return try legs(source, ordinal, trail, on: &graph) }
        if trail.see(target, from: source, by: ordinal) { queue.append(target) }
      }
    }
    preconditionFailure("nothing leads where the search was")
  }

  /// Follows parent pointers to rebuild the path that ends with edge `ordinal` of `source`.
  private mutating func legs<Graph: FairGraph>(
    _ source: Int32, _ ordinal: Int32, _ trail: Trail, on graph: inout Graph
  ) throws(GraphError) -> [Leg] {
    var legs: [Leg] = []
    var (source, ordinal) = (source, ordinal)
    while source >= 0 {
      let first = edges.count
      let place = places[Int(source)]
      let enabled = try expand(place, on: &graph)
      let edge = edges[first + Int(ordinal)]
      edges.removeLast(edges.count - first)
      guard let target = numbers[key(edge.target)] else { preconditionFailure("an unknown place") }
      let step = Walk.Step(
        from: place.state, steps[Int(edge.step)],
        isStutter: hasStutter && Int(edge.step) == steps.count - 1)
      legs.append(
        Leg(step: step, marks: edge.marks, fair: edge.fair, enabled: enabled, target: target))
      ordinal = trail.ordinal[Int(source)]
      source = trail.source[Int(source)]
    }
    return legs.reversed()
  }

  // MARK: Counterexamples that end in stuttering

  /// Finds the shortest fair accepting run that ends by stuttering forever.
  ///
  /// - Returns: Nil if none exists within `most` steps, or if the state limit is reached.
  mutating func ending<Graph: FairGraph>(
    within most: Int, on graph: inout Graph
  ) throws(GraphError) -> Walk? {
    var queue: [Int32] = []
    for state in graph.initialStates {
      guard let start = number(Place(state: state, automaton: initial)) else { return nil }
      if !queue.contains(start) { queue.append(start) }
    }
    var trail = Trail(count: places.count)
    trail.begin(at: queue)
    var (head, depth, end) = (0, 0, queue.count)
    while head < queue.count {
      if head == end { (depth, end) = (depth + 1, queue.count) }
      if depth > most { return nil }
      let (source, first) = (queue[head], edges.count)
      head += 1
      defer { edges.removeLast(edges.count - first) }
      let place = places[Int(source)]
      let enabled = try expand(place, on: &graph)
      if hasStutter, enabled == 0, let stay = steps.last,
        accepts(stay.letter, from: place.automaton)
      {
        let before = trail.source[Int(source)]
        let legs =
          before < 0 ? [] : try legs(before, trail.ordinal[Int(source)], trail, on: &graph)
        return Walk(
          stem: legs.map(\.step), cycle: [Walk.Step(from: place.state, stay, isStutter: true)])
      }
      for index in first..<edges.count {
        guard let target = number(edges[index].target) else { return nil }
        trail.grow(to: places.count)
        if trail.see(target, from: source, by: Int32(index - first)) { queue.append(target) }
      }
    }
    return nil
  }

  /// Whether the automaton, started in `state`, accepts `letter` repeated forever.
  private func accepts(_ letter: UInt64, from state: Int32) -> Bool {
    reached(by: letter, from: state).contains { anchor in
      let round = reached(by: letter, from: anchor).filter {
        reached(by: letter, from: $0).contains(anchor)
      }
      let within = round.flatMap { edges(by: letter, from: $0) }.filter {
        round.contains($0.target)
      }
      return !within.isEmpty && within.reduce(0) { $0 | $1.marks } == allMarks
    }
  }

  /// The automaton states reachable by reading `letter` zero or more times.
  private func reached(by letter: UInt64, from state: Int32) -> [Int32] {
    var (reached, next) = ([state], 0)
    while next < reached.count {
      for edge in edges(by: letter, from: reached[next]) where !reached.contains(edge.target) {
        reached.append(edge.target)
      }
      next += 1
    }
    return reached
  }

  private func edges(by letter: UInt64, from state: Int32) -> [LabelTable.Edge] {
    labels.edges(of: state).map { labels[$0] }.filter { labels.takes($0, letter) }
  }
}
