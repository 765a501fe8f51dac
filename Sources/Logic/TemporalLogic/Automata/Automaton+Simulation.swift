import Determinism

extension Automaton {
  /// The direction of a simulation relation.
  enum SimulationDirection: Sendable {
    /// Compares states by their outgoing edges.
    case forward
    /// Compares states by their incoming edges.
    case backward
  }

  /// Merges states that simulate each other, and removes dominated edges.
  ///
  /// State q simulates p if q can match each edge of p: with the same letter, at least the same
  /// marks, and a target that simulates p's target.
  ///
  /// - Parameter isStateBased: Whether acceptance is on states and must remain so.
  /// - Source: Etessami and Holzmann, *Optimizing Büchi automata* (CONCUR 2000); for marks on edges
  ///   Babiak, Badie, Duret-Lutz, Křetínský and Strejček, *Compositional approach to suspension and
  ///   other improvements to LTL translation* (SPIN 2013), §5.
  mutating func mergeSimilarStates(_ direction: SimulationDirection, isStateBased: Bool = false) {
    // The cost is quadratic in the number of edges.
    if edgeCount > Self.maxComparedEdges { return }
    var simulation = SimulationRelation(self, direction, isStateBased: isStateBased)
    simulation.refineToFixpoint()
    self = simulation.makeQuotientAutomaton()
  }

  /// Simulation reduction is skipped for automata with more edges.
  static var maxComparedEdges: Int { 10_000 }
}

private struct SimulationRelation {
  /// An edge of the automaton, reversed for backward simulation.
  private struct EdgeWithInputMask {
    let edge: Automaton.Edge
    /// Bit i is set if sample input i enables the edge. Checked first, because BDDs are slower.
    let sample: UInt64
  }

  private var automaton: Automaton
  private let direction: Automaton.SimulationDirection
  /// All edges, grouped by state. `starts` holds the offset of each group.
  private var steps: [EdgeWithInputMask] = []
  private var starts = [0]
  private let count: Int
  /// The number of 64-bit words in a row of `simulatedBy`.
  private let width: Int
  /// A bit matrix: row p holds the states that simulate p.
  private var simulatedBy: [UInt64]

  init(_ automaton: Automaton, _ direction: Automaton.SimulationDirection, isStateBased: Bool) {
    self.automaton = automaton
    self.direction = direction
    count = automaton.stateCount
    width = (count + 63) / 64
    simulatedBy = Array(repeating: 0, count: width * count)
    let samples = automaton.sampleInputMasksByLabel()
    for edges in direction == .forward ? automaton.edges : automaton.reversedEdges() {
      steps += edges.map { EdgeWithInputMask(edge: $0, sample: samples[$0.label.key] ?? 0) }
      starts.append(steps.count)
    }
    for lower in 0..<count {
      for upper in 0..<count where maySimulate(upper, lower, isStateBased) {
        simulatedBy[lower * width + upper / 64] |= 1 << UInt64(upper % 64)
      }
    }
  }

  /// Returns false if `upper` cannot simulate `lower`, whatever their edges are.
  private func maySimulate(_ upper: Int, _ lower: Int, _ isStateBased: Bool) -> Bool {
    if direction == .forward { return true }
    if lower == automaton.initial, upper != lower { return false }
    // A rejecting state cannot simulate an accepting state.
    return !isStateBased || isAccepting(upper) || !isAccepting(lower)
  }

  private func isAccepting(_ state: Int) -> Bool {
    automaton.edges[state].first.map { $0.marks == automaton.allMarks } ?? true
  }

  private func containsStatePair(_ upper: Int, _ lower: Int) -> Bool {
    simulatedBy[lower * width + upper / 64] >> UInt64(upper % 64) & 1 == 1
  }

  /// Removes pairs from the relation until it is a simulation (the greatest fixpoint).
  mutating func refineToFixpoint() {
    var hasChanged = true
    while hasChanged {
      hasChanged = false
      for lower in 0..<count {
        for word in 0..<width {
          var candidates = simulatedBy[lower * width + word]
          while candidates != 0 {
            let bit = candidates.trailingZeroBitCount
            candidates &= candidates - 1
            let upper = word * 64 + bit
            if upper == lower || canMatchEveryEdge(upper, lower) { continue }
            simulatedBy[lower * width + word] &= ~(1 << UInt64(bit))
            hasChanged = true
          }
        }
      }
    }
  }

  /// Whether `upper` can match every edge of `lower` under the current relation.
  private mutating func canMatchEveryEdge(_ upper: Int, _ lower: Int) -> Bool {
    let others = starts[upper]..<starts[upper + 1]
    for offset in starts[lower]..<starts[lower + 1] {
      let step = steps[offset]
      var missing = step.sample
      for other in others where missing & steps[other].sample != 0 {
        if edgeSubsumes(steps[other].edge, step.edge) { missing &= ~steps[other].sample }
      }
      if missing != 0 { return false }
    }
    for offset in starts[lower]..<starts[lower + 1] {
      let edge = steps[offset].edge
      var left = edge.label
      for other in others where edgeSubsumes(steps[other].edge, edge) {
        left = automaton.diagrams.andNot(left, steps[other].edge.label)
        if left == .never { break }
      }
      if left != .never { return false }
    }
    return true
  }

  /// Whether `edge` has all the marks of `other`, and its target simulates that of `other`.
  private func edgeSubsumes(_ edge: Automaton.Edge, _ other: Automaton.Edge) -> Bool {
    other.marks & ~edge.marks == 0 && containsStatePair(edge.target, other.target)
  }

  /// The automaton with a state for each class of states that simulate each other.
  mutating func makeQuotientAutomaton() -> Automaton {
    var classOf = [Int](repeating: -1, count: count)
    var representatives: [Int] = []
    for state in 0..<count where classOf[state] < 0 {
      for other in state..<count
      where containsStatePair(other, state) && containsStatePair(state, other) {
        classOf[other] = representatives.count
      }
      representatives.append(state)
    }
    var edges = [[Automaton.Edge]](repeating: [], count: representatives.count)
    for (number, state) in representatives.enumerated() {
      let merged = steps[starts[state]..<starts[state + 1]].map { step in
        Automaton.Edge(
          step.edge.label, step.edge.marks, to: representatives[classOf[step.edge.target]])
      }
      for edge in removingRedundantTransitions(merged) {
        let other = classOf[edge.target]
        switch direction {
        case .forward: edges[number].append(.init(edge.label, edge.marks, to: other))
        case .backward: edges[other].append(.init(edge.label, edge.marks, to: number))
        }
      }
    }
    var result = automaton
    result.edges = edges
    result.initial = classOf[automaton.initial]
    result.mergeParallelEdges()
    return result
  }

  /// Removes an input from an edge's label if another edge subsumes the edge on that input.
  private mutating func removingRedundantTransitions(_ edges: [Automaton.Edge]) -> [Automaton.Edge]
  {
    edges.map { edge in
      var edge = edge
      for other in edges where edgeSubsumes(other, edge) {
        if other.target == edge.target, other.marks == edge.marks { continue }
        edge.label = automaton.diagrams.andNot(edge.label, other.label)
      }
      return edge
    }
  }
}

extension Automaton {
  /// The incoming edges of each state. Each edge's `target` holds its source state.
  fileprivate func reversedEdges() -> [[Edge]] {
    var reversed = [[Edge]](repeating: [], count: stateCount)
    for (state, outgoing) in edges.enumerated() {
      for edge in outgoing {
        reversed[edge.target].append(.init(edge.label, edge.marks, to: state))
      }
    }
    return reversed
  }

  /// Picks up to 64 sample inputs. Returns, for each edge label, the samples that satisfy it.
  fileprivate func sampleInputMasksByLabel() -> LookupTable<UInt64, UInt64> {
    let labels = edges.joined().map(\.label).sorted().reduce(into: [BDD]()) { labels, label in
      if labels.last != label { labels.append(label) }
    }
    var samples = [UInt64](repeating: 0, count: labels.count)
    for bit in 0..<min(labels.count, 64) {
      let witness = labels[bit * labels.count / min(labels.count, 64)]
      let letter = diagrams.satisfyingAssignment(of: witness, count: atoms.count)
      for (offset, label) in labels.enumerated() where diagrams.evaluate(label, { letter[$0] }) {
        samples[offset] |= 1 << UInt64(bit)
      }
    }
    var table = LookupTable<UInt64, UInt64>()
    for (label, sample) in zip(labels, samples) { table.insert(label.key, sample) }
    return table
  }
}
