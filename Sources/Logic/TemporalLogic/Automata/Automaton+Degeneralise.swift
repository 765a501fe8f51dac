import Determinism

extension Automaton {
  /// Returns an equivalent state-based Büchi automaton.
  ///
  /// Each state is copied once per level. The level counts the marks seen so far, in `order`. Marks
  /// common to all of a state's edges within its SCC count on entry. An edge into another SCC
  /// reuses an existing copy of its target if possible.
  ///
  /// - Source: Gastin and Oddoux, *Fast LTL to Büchi automata translation* (CAV 2001), §6; Babiak,
  ///   Badie, Duret-Lutz, Křetínský and Strejček (SPIN 2013), §3.
  func withSingleAcceptanceSet(order: [Int]) -> Automaton {
    let components = computeSCCs()
    let common = commonAcceptanceMarks(components)
    var result = self
    (result.edges, result.markCount) = ([], 1)
    var stateIDs = LookupTable<UInt64, Int>()
    var copies: [(state: Int, level: Int)] = []
    var entry = [Int](repeating: -1, count: stateCount)
    func countMarks(_ level: Int, _ marks: UInt64) -> Int {
      var level = level == order.count ? 0 : level
      while level < order.count, marks >> UInt64(order[level]) & 1 == 1 { level += 1 }
      return level
    }
    func findOrAddState(_ state: Int, _ level: Int) -> Int {
      if entry[state] < 0 { entry[state] = level }
      let key = UInt64(state) << 8 | UInt64(level) + 1
      if let known = stateIDs[key] { return known }
      stateIDs.insert(key, copies.count)
      copies.append((state, level))
      return copies.count - 1
    }
    func sccEntryState(_ state: Int) -> Int {
      if !isAccepting(components.componentOf[state], of: components) {
        return findOrAddState(state, 0)
      }
      return findOrAddState(state, entry[state] >= 0 ? entry[state] : countMarks(0, common[state]))
    }
    result.initial = sccEntryState(initial)
    while result.edges.count < copies.count {
      let (state, level) = copies[result.edges.count]
      let isAcceptingState =
        level == order.count && isAccepting(components.componentOf[state], of: components)
      result.edges.append([])
      for edge in edges[state] {
        var target: Int
        if components.componentOf[edge.target] == components.componentOf[state],
          isAccepting(components.componentOf[state], of: components)
        {
          target = findOrAddState(edge.target, countMarks(level, edge.marks | common[edge.target]))
        } else {
          target = sccEntryState(edge.target)
        }
        result.edges[result.edges.count - 1].append(
          .init(edge.label, isAcceptingState ? 1 : 0, to: target))
      }
    }
    result.redirectToLastStateCopies(copies.map(\.state), count: stateCount)
    result.mergeParallelEdges()
    return result
  }

  /// Redirects each edge to the copy of its target state that comes last in topological order.
  ///
  /// Degeneralisation makes several equivalent copies of each state. Redirecting lets the earlier
  /// copies be removed. It preserves the language, since a run changes SCC only finitely often.
  private mutating func redirectToLastStateCopies(_ originals: [Int], count: Int) {
    let components = computeSCCs()
    var deepest = [Int](repeating: -1, count: count)
    for (copy, state) in originals.enumerated() where components.componentOf[copy] >= 0 {
      if deepest[state] < 0 || components.componentOf[copy] < components.componentOf[deepest[state]]
      {
        deepest[state] = copy
      }
    }
    func lastCopyOfState(_ copy: Int) -> Int {
      let other = deepest[originals[copy]]
      return other >= 0 && components.componentOf[other] < components.componentOf[copy]
        ? other : copy
    }
    for state in edges.indices {
      for edge in edges[state].indices {
        edges[state][edge].target = lastCopyOfState(edges[state][edge].target)
      }
    }
    initial = lastCopyOfState(initial)
  }

  /// Returns, for each state, the acceptance marks common to its edges that stay in its SCC.
  private func commonAcceptanceMarks(_ components: SCCDecomposition) -> [UInt64] {
    edges.indices.map { state in
      edges[state].reduce(allMarks) { marks, edge in
        components.componentOf[edge.target] == components.componentOf[state]
          ? marks & edge.marks : marks
      }
    }
  }

  /// Applies simulation reduction to a state-based automaton until a fixpoint.
  mutating func shrinkStateBasedBuchi() {
    while true {
      let before = (stateCount, edgeCount)
      for direction in [SimulationDirection.forward, .backward] {
        mergeSimilarStates(direction, isStateBased: true)
        removeUselessStatesKeepingAcceptance()
      }
      if (stateCount, edgeCount) == before { return }
    }
  }

  /// Removes states that are on no accepting run, and keeps acceptance state-based.
  mutating func removeUselessStatesKeepingAcceptance() {
    if isEmpty { return resetToEmptyLanguage() }
    let isAccepting = edges.map { $0.first?.marks == 1 }
    let kept = statesOnAcceptingRuns()
    restrictToStates(kept)
    let components = computeSCCs()
    for (index, state) in kept.enumerated() {
      // A run visits a state outside all cycles at most once, so its acceptance is irrelevant.
      let number = components.componentOf[index]
      let isMarked = isAccepting[state] && number >= 0 && components.isCyclic[number]
      for edge in edges[index].indices { edges[index][edge].marks = isMarked ? 1 : 0 }
    }
    mergeParallelEdges()
  }
}
