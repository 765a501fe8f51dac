import NocturneDeterminism

/// An on-the-fly emptiness check: searches the product of a graph and a Büchi automaton for a fair
/// accepting run. It uses explicit stacks instead of recursion.
///
/// Each partial strongly connected component (SCC) collects the acceptance marks and fairness bits
/// of its edges. An edge has a fairness bit if it takes the action. For weak fairness, it also has
/// the bit if the action is disabled in its source state. An SCC is accepting once it has all
/// marks, all weak bits, and the strong bits of all actions enabled in it.
///
/// A complete SCC that lacks only strong bits is searched again, without the states that enable
/// those actions. No fair run in the SCC visits such states infinitely often.
///
/// Pending inputs are too many for bits. They are checked once an accepting SCC is complete: it is
/// fair unless all its edges leave the same input waiting.
///
/// - Source: Couvreur, *On-the-fly verification of linear temporal logic* (FM 1999); Couvreur,
///   Duret-Lutz and Poitrenaud, *On-the-fly emptiness checks for generalized Büchi automata* (SPIN
///   2005); for strong fairness Emerson and Lei, *Modalities for model checking* (SCP 8, 1987), and
///   Duret-Lutz, Poitrenaud and Couvreur, *On-the-fly emptiness check of transition-based Streett
///   automata* (ATVA 2009).
struct ProductSearch: Sendable {
  /// A pair of a graph state and an automaton state.
  struct ProductState: Sendable {
    var state: Int
    var automaton: Int32
  }

  /// An edge of the product.
  struct Edge: Sendable {
    var target: ProductState
    /// The index among the outgoing steps of the graph state.
    var step: Int32
    /// The acceptance marks of the automaton edge.
    var marks: UInt64
    /// The fairness constraints that this edge satisfies, as a bit set.
    var fair: UInt64
  }

  /// A strongly connected component, or the part of it found so far.
  struct PartialSCC: Sendable {
    /// The index of the SCC's root in ``live``.
    var first: Int
    var marks: UInt64 = 0
    var fair: UInt64 = 0
    /// The fair actions enabled in some state of the SCC.
    var enabled: UInt64
    var isCyclic = false
    /// The acceptance sets and fairness constraints satisfied by the edge that entered the SCC.
    var entry: (marks: UInt64, fair: UInt64)
  }

  /// A frame of the depth-first search stack.
  struct StackFrame: Sendable {
    var productState: Int32
    /// The offset of the state's first edge in ``edges``.
    var first: Int
    var next: Int
  }

  enum SearchResult: Sendable {
    case empty
    case found(PartialSCC)
    case limit
  }

  let stuttering: StutteringPolicy
  let maxStates: Int
  let shouldStop: @Sendable () -> Bool
  let labels: CompiledEdgeTable
  let stateCount: UInt64
  let initial: Int32
  let allMarks: UInt64
  /// The bit sets of the weak and of the strong fairness constraints.
  let (weak, strong): (UInt64, UInt64)

  var counts = SearchStatistics()
  /// Whether an SCC was no counterexample only because random choices are fair.
  var reliesOnChance = false
  /// If the SCC that was found has random choices, the part of it in which a fair run can stay.
  var fairPart: RandomComponent?
  var stateIDs = LookupTable<UInt64, Int32>()
  var productStates: [ProductState] = []
  /// For each product state: 0 if unvisited, -1 if its SCC is complete, or else its index in
  /// ``live`` plus 1.
  var positions: [Int32] = []
  /// The states of incomplete SCCs, in the order visited (Tarjan's stack).
  var live: [Int32] = []
  /// The stack of incomplete SCCs along the search path.
  var components: [PartialSCC] = []
  private var frames: [StackFrame] = []
  /// The outgoing edges of all states on the search stack.
  var edges: [Edge] = []
  /// The graph steps of the last expanded state. If `hasStutter`, the last step stutters.
  var steps: [GraphStep] = []
  var hasStutter = false
  /// The states to search again for strong fairness. Each entry of `decompositions` holds an offset
  /// into this array and the stack depth at which that search runs.
  private var starts: [Int32] = []
  private var decompositions: [(first: Int, depth: Int)] = []

  init(
    _ automaton: Automaton, propositions: [String], fairness: [Fairness],
    stuttering: StutteringPolicy, maxStates: Int, shouldStop: @escaping @Sendable () -> Bool
  ) {
    labels = CompiledEdgeTable(automaton, propositions: propositions)
    stateCount = UInt64(automaton.stateCount)
    initial = Int32(automaton.initial)
    allMarks = automaton.allMarks
    func fairnessMask(_ strength: Fairness.Strength) -> UInt64 {
      fairness.indices.reduce(0) {
        $0 | (fairness[$1].strength == strength ? 1 << UInt64($1) : 0)
      }
    }
    weak = fairnessMask(.weak)
    strong = fairnessMask(.strong)
    self.stuttering = stuttering
    self.shouldStop = shouldStop
    self.maxStates = min(maxStates, Int(Int32.max) - 1)
  }

  // MARK: The product

  /// A unique key for a product state. Assumes that graph states are not negative.
  func hashKey(_ productState: ProductState) -> UInt64 {
    UInt64(productState.state) * stateCount + UInt64(productState.automaton)
  }

  /// Finds or assigns the ID of a product state; nil at the limit of states or time.
  mutating func findOrAddState(_ productState: ProductState) -> Int32? {
    let key = hashKey(productState)
    if let known = stateIDs[key] { return known }
    if productStates.count >= maxStates || productStates.count & 0xFFF == 0xFFF && shouldStop() {
      return nil
    }
    let number = Int32(productStates.count)
    stateIDs.insert(key, number)
    productStates.append(productState)
    positions.append(0)
    return number
  }

  /// Appends the state's outgoing edges to `edges`, and returns the fair actions enabled in it.
  mutating func appendOutgoingEdges<Graph: FairGraph>(
    _ productState: ProductState, on graph: inout Graph
  ) throws(GraphError) -> UInt64 {
    steps.removeAll(keepingCapacity: true)
    graph.appendSteps(of: productState.state, to: &steps)
    hasStutter = false
    if stuttering == .everywhere || stuttering == .inDeadlocks && steps.isEmpty,
      let letter = graph.propositionsWhileStuttering(in: productState.state)
    {
      steps.append(GraphStep(to: productState.state, letter: letter))
      hasStutter = true
    }
    if steps.isEmpty { throw .deadlock(state: productState.state) }
    let enabled = graph.enabledActions(in: productState.state)
    let disabled = weak & ~enabled
    let outgoing = labels.outgoingEdgeIndices(of: productState.automaton)
    for number in steps.indices {
      let step = steps[number]
      precondition(
        step.taken & ~enabled == 0, "a step of state \(productState.state) takes a disabled action")
      for index in outgoing {
        let edge = labels[index]
        guard labels.isEdgeEnabled(edge, step.letter) else { continue }
        edges.append(
          Edge(
            target: ProductState(state: step.target, automaton: edge.target), step: Int32(number),
            marks: edge.marks, fair: step.taken | disabled))
      }
    }
    return enabled
  }

  // MARK: The search

  /// Searches from all initial states, and stops at the first fair accepting SCC.
  mutating func findFairAcceptingSCC<Graph: FairGraph>(on graph: inout Graph) throws(GraphError)
    -> SearchResult
  {
    for state in graph.initialStates {
      guard let number = findOrAddState(ProductState(state: state, automaton: initial)) else {
        return .limit
      }
      if positions[Int(number)] != 0 { continue }
      try pushState(number, entry: (0, 0), on: &graph)
      let end = try searchDepthFirst(on: &graph)
      guard case .empty = end else { return end }
    }
    return .empty
  }

  /// Runs the depth-first search until the stack is empty or the result is known.
  private mutating func searchDepthFirst<Graph: FairGraph>(on graph: inout Graph) throws(GraphError)
    -> SearchResult
  {
    while true {
      if let (first, depth) = decompositions.last, depth == frames.count {
        if starts.count == first {
          decompositions.removeLast()
          continue
        }
        let start = starts.removeLast()
        if positions[Int(start)] == 0 { try pushState(start, entry: (0, 0), on: &graph) }
        continue
      }
      guard let frame = frames.last else { return .empty }
      if frame.next == edges.count {
        if graph.hasPendingInputs, let found = try fairComponent(endingAt: frame, on: &graph) {
          guard let random = try randomComponent(found, on: &graph) else { return .found(found) }
          fairPart = random.fairPart(shouldStop: shouldStop)
          if fairPart != nil { return .found(found) }
          if shouldStop() { return .limit }
          reliesOnChance = true
        }
        popState(frame, on: &graph)
        continue
      }
      let edge = edges[frame.next]
      frames[frames.count - 1].next += 1
      if decompositions.isEmpty { counts.transitions += 1 } else { counts.repeated += 1 }
      guard let target = findOrAddState(edge.target) else { return .limit }
      let position = Int(positions[Int(target)])
      if position == 0 {
        try pushState(target, entry: (edge.marks, edge.fair), on: &graph)
      } else if position > 0, let found = mergeSCCsOnCycle(edge, at: position - 1),
        !graph.hasPendingInputs
      {
        return .found(found)
      }
    }
  }

  /// Pushes a state onto the search stack, as a new single-state SCC.
  private mutating func pushState<Graph: FairGraph>(
    _ number: Int32, entry: (UInt64, UInt64), on graph: inout Graph
  ) throws(GraphError) {
    if decompositions.isEmpty { counts.states += 1 }
    let first = edges.count
    let enabled = try appendOutgoingEdges(productStates[Int(number)], on: &graph)
    frames.append(StackFrame(productState: number, first: first, next: first))
    components.append(PartialSCC(first: live.count, enabled: enabled, entry: entry))
    live.append(number)
    positions[Int(number)] = Int32(live.count)
  }

  /// Merges the SCCs on the cycle that `edge` closes.
  ///
  /// - Returns: The merged SCC if it contains a fair accepting cycle.
  private mutating func mergeSCCsOnCycle(_ edge: Edge, at position: Int) -> PartialSCC? {
    var marks = edge.marks
    var fair = edge.fair
    var enabled = UInt64(0)
    while let last = components.last, last.first > position {
      marks |= last.marks | last.entry.marks
      fair |= last.fair | last.entry.fair
      enabled |= last.enabled
      components.removeLast()
    }
    let last = components.count - 1
    components[last].marks |= marks
    components[last].fair |= fair
    components[last].enabled |= enabled
    components[last].isCyclic = true
    let component = components[last]
    return isAcceptingAndWeaklyFair(component) && unmetStrongFairness(component) == 0
      ? component : nil
  }

  /// Whether the SCC has all acceptance marks and satisfies weak fairness.
  private func isAcceptingAndWeaklyFair(_ component: PartialSCC) -> Bool {
    component.marks == allMarks && component.fair & weak == weak
  }

  /// The strongly fair actions that are enabled in the SCC but never taken.
  private func unmetStrongFairness(_ component: PartialSCC) -> UInt64 {
    strong & component.enabled & ~component.fair
  }

  /// Returns the SCC that a frame completes, if it is accepting and starves no pending input.
  private mutating func fairComponent<Graph: FairGraph>(
    endingAt frame: StackFrame, on graph: inout Graph
  ) throws(GraphError) -> PartialSCC? {
    guard let component = components.last, component.isCyclic,
      component.first == Int(positions[Int(frame.productState)]) - 1,
      isAcceptingAndWeaklyFair(component), unmetStrongFairness(component) == 0
    else { return nil }
    var starved: [UInt64]?
    try visitEdges(in: component, on: &graph) { edge in
      starved = starved?.filter(edge.waiting.contains) ?? edge.waiting
      return starved != []
    }
    return starved == [] ? component : nil
  }

  /// Returns the edges of a complete SCC; nil if none is the outcome of a random choice.
  private mutating func randomComponent<Graph: FairGraph>(
    _ component: PartialSCC, on graph: inout Graph
  ) throws(GraphError) -> RandomComponent? {
    guard graph.hasRandomChoices else { return nil }
    var inner: [RandomComponent.Edge] = []
    try visitEdges(in: component, on: &graph) {
      inner.append($0)
      return true
    }
    return inner.contains { $0.choice != nil } ? RandomComponent(inner, allMarks: allMarks) : nil
  }

  /// Calls `visit` for each inner edge of a complete SCC, until it returns false.
  private mutating func visitEdges<Graph: FairGraph>(
    in component: PartialSCC, on graph: inout Graph, _ visit: (RandomComponent.Edge) -> Bool
  ) throws(GraphError) {
    for member in live[component.first...] {
      let source = productStates[Int(member)]
      let first = edges.count
      defer { edges.removeLast(edges.count - first) }
      _ = try appendOutgoingEdges(source, on: &graph)
      for edge in edges[first...] {
        guard let target = stateIDs[hashKey(edge.target)], positions[Int(target)] > component.first
        else { continue }
        let step = steps[Int(edge.step)]
        let isStutter = hasStutter && edge.step == steps.count - 1
        let inner = RandomComponent.Edge(
          source: member, target: target,
          step: .init(from: source.state, step, isStutter: isStutter),
          marks: edge.marks, waiting: graph.inputsLeftWaiting(by: step, from: source.state),
          choice: isStutter ? nil : graph.randomChoice(of: step, from: source.state))
        if !visit(inner) { return }
      }
    }
  }

  /// Pops a state from the search stack. If it is the root of an SCC, completes that SCC.
  private mutating func popState<Graph: FairGraph>(_ frame: StackFrame, on graph: inout Graph) {
    frames.removeLast()
    edges.removeLast(edges.count - frame.first)
    guard let component = components.last,
      component.first == Int(positions[Int(frame.productState)]) - 1
    else { return }
    components.removeLast()
    let unmet = unmetStrongFairness(component)
    let needsDecomposition = component.isCyclic && isAcceptingAndWeaklyFair(component) && unmet != 0
    if decompositions.isEmpty { counts.components += 1 }
    if needsDecomposition { counts.decompositions += 1 }
    let start = starts.count
    while live.count > component.first, let member = live.popLast() {
      positions[Int(member)] = -1
      guard needsDecomposition else { continue }
      if graph.enabledActions(in: productStates[Int(member)].state) & unmet == 0 {
        positions[Int(member)] = 0
        starts.append(member)
      }
    }
    if starts.count > start { decompositions.append((start, frames.count)) }
  }
}
