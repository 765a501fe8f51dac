import NocturneDeterminism

/// A strongly connected part of the product, in a graph with random choices.
///
/// A fair run cannot repeat a choice for ever and always avoid one of its outcomes. So the search
/// removes each choice that has an outcome outside the component, and splits what is left.
///
/// A choice belongs to a state of the graph. So the scheduler may react to each outcome, and the
/// unfair runs have probability 0 under every scheduler. The automaton's state must not count,
/// because the automaton guesses the outcomes that are still to come.
///
/// - Source: end components, in de Alfaro, *Formal verification of probabilistic systems* (1997).
struct RandomComponent: Sendable {
  struct Edge: Sendable {
    /// The IDs of product states.
    let source: Int32
    let target: Int32
    let step: LassoPath.Step
    let marks: UInt64
    /// The pending inputs that the edge does not take.
    let waiting: [UInt64]
    let choice: RandomChoice?

    fileprivate var choiceKey: UInt64 { key(choice?.first ?? 0) }
    fileprivate var outcomeKey: UInt64 { key(step.step.ordinal) }

    private func key(_ ordinal: Int) -> UInt64 { UInt64(step.source) << 32 | UInt64(ordinal) }
  }

  /// The conditions that a run meets if it repeats some edges for ever.
  private struct Tally {
    private var missingMarks: UInt64
    /// The inputs that all edges leave waiting; nil before the first edge.
    private var starved: [UInt64]?
    private var taken = LookupTable<UInt64, Bool>()
    /// For each choice that was made, the number of outcomes that were not taken.
    private var missingOutcomes = LookupTable<UInt64, Int>()
    private var openChoices = 0

    init(allMarks: UInt64) { missingMarks = allMarks }

    var isAcceptingAndWeaklyFair: Bool { missingMarks == 0 && starved == [] }
    var isComplete: Bool { isAcceptingAndWeaklyFair && openChoices == 0 }

    mutating func add(_ edge: Edge) {
      missingMarks &= ~edge.marks
      starved = starved?.filter(edge.waiting.contains) ?? edge.waiting
      guard let choice = edge.choice, taken.insert(edge.outcomeKey, true) == nil else { return }
      let missing = (missingOutcomes[edge.choiceKey] ?? choice.outcomeCount) - 1
      if missingOutcomes.insert(edge.choiceKey, missing) == nil { openChoices += 1 }
      if missing == 0 { openChoices -= 1 }
    }

    func lacksOutcome(besides edge: Edge) -> Bool {
      edge.choice != nil && missingOutcomes[edge.choiceKey] ?? 0 > 0
    }

    func gains(from edge: Edge) -> Bool {
      edge.marks & missingMarks != 0 || starved?.allSatisfy(edge.waiting.contains) != true
        || lacksOutcome(besides: edge) && taken[edge.outcomeKey] == nil
    }
  }

  private let edges: [Edge]
  private let allMarks: UInt64
  /// The number of each product state within the component.
  private var vertices = LookupTable<UInt64, Int>()
  /// The indices of each vertex's edges.
  private var outgoing: [[Int]] = []

  init(_ edges: [Edge], allMarks: UInt64) {
    self.edges = edges
    self.allMarks = allMarks
    for (index, edge) in edges.enumerated() {
      for state in [edge.source, edge.target] where !contains(state) {
        vertices.insert(UInt64(state), outgoing.count)
        outgoing.append([])
      }
      outgoing[vertex(edge.source)].append(index)
    }
  }

  func contains(_ state: Int32) -> Bool { vertices[UInt64(state)] != nil }

  private func vertex(_ state: Int32) -> Int { vertices[UInt64(state)] ?? 0 }

  /// Returns a part in which a fair accepting run can stay; nil if there is none, or after a stop.
  func fairPart(shouldStop: () -> Bool) -> Self? {
    var open = [edges]
    while let part = open.popLast(), !shouldStop() {
      var tally = Tally(allMarks: allMarks)
      for edge in part { tally.add(edge) }
      guard tally.isAcceptingAndWeaklyFair else { continue }
      let rest = Self(part.filter { !tally.lacksOutcome(besides: $0) }, allMarks: allMarks)
      if tally.isComplete { return rest }
      open += rest.split()
    }
    return nil
  }

  /// Returns the inner edges of each strongly connected component that has any.
  private func split() -> [[Edge]] {
    let components = SCCDecomposition(
      successors: outgoing.map { $0.map { vertex(edges[$0].target) } }, roots: outgoing.indices)
    var parts = [[Edge]](repeating: [], count: components.count)
    for edge in edges {
      let number = components.componentOf[vertex(edge.source)]
      if number == components.componentOf[vertex(edge.target)] { parts[number].append(edge) }
    }
    return parts.filter { !$0.isEmpty }
  }

  /// Builds a fair accepting cycle. It takes every outcome of each choice that it makes.
  ///
  /// - Precondition: The component is a result of ``fairPart(shouldStop:)``, and contains `start`.
  func cycle(from start: Int32) -> [LassoPath.Step] {
    var cycle = [LassoPath.Step]()
    var tally = Tally(allMarks: allMarks)
    var state = start
    while !tally.isComplete || state != start {
      let path = shortestPath(from: state) {
        tally.isComplete ? $0.target == start : tally.gains(from: $0)
      }
      for edge in path {
        tally.add(edge)
        cycle.append(edge.step)
        state = edge.target
      }
    }
    return cycle
  }

  private func shortestPath(from start: Int32, to isWanted: (Edge) -> Bool) -> [Edge] {
    var queue = [start][...]
    var parents = LookupTable<UInt64, Int>()
    while let state = queue.popFirst() {
      for index in outgoing[vertex(state)] {
        let edge = edges[index]
        if isWanted(edge) {
          return sequence(first: edge) { parents[UInt64($0.source)].map { edges[$0] } }.reversed()
        }
        if edge.target != start, parents.getOrInsert(UInt64(edge.target), index) == index {
          queue.append(edge.target)
        }
      }
    }
    preconditionFailure("a fair component lacks an edge")
  }
}
