import Determinism

extension Automaton {
  /// The powerset construction. The result is deterministic and complete, and has no marks.
  ///
  /// - Returns: The automaton and the subset behind each state; nil beyond `limit` states.
  mutating func powersetAutomaton(limit: Int) -> (automaton: Automaton, members: [[Int]])? {
    var result = self
    result.edges = []
    result.initial = 0
    result.markCount = 0
    var members: [[Int]] = [[initial]]
    var stateIDs = LookupTable<Fingerprint128, Int>()
    stateIDs.insert(Self.fingerprint(members[0]), 0)
    let first = atoms.count
    while result.edges.count < members.count {
      let index = result.edges.count
      result.edges.append([])
      // Encode the transitions as one BDD, with an extra variable for each target state.
      var function = BDD.never
      for state in members[index] {
        for edge in edges[state] {
          let target = result.diagrams.makeLiteral(first + edge.target)
          function = result.diagrams.or(function, result.diagrams.and(edge.label, target))
        }
      }
      var rest = BDD.always
      for (label, targets) in result.diagrams.splitOnLeadingVariables(of: function, count: first) {
        rest = result.diagrams.andNot(rest, label)
        result.edges[index].append(
          .init(
            label, 0,
            to: Self.findOrAddSubsetState(
              result.diagrams.variablesOfDisjunction(of: targets, first), &members, &stateIDs)))
      }
      if rest != .never {
        result.edges[index].append(
          .init(rest, 0, to: Self.findOrAddSubsetState([], &members, &stateIDs)))
      }
      if members.count > limit { return nil }
    }
    return (result, members)
  }

  private static func findOrAddSubsetState(
    _ set: [Int], _ members: inout [[Int]], _ stateIDs: inout LookupTable<Fingerprint128, Int>
  ) -> Int {
    let id = stateIDs.getOrInsert(fingerprint(set), members.count)
    if id == members.count { members.append(set) }
    return id
  }

  private static func fingerprint(_ set: [Int]) -> Fingerprint128 {
    var accumulator = FingerprintAccumulator()
    for state in set { accumulator.combine(UInt64(state) + 1) }
    return accumulator.value
  }

  /// Minimises a complete deterministic automaton by partition refinement.
  ///
  /// - Precondition: All edges of a state have the same marks.
  /// - Source: Moore, *Gedanken-experiments on sequential machines* (1956), with functions for
  ///   letters.
  mutating func minimiseDeterministic() {
    var classOf = edges.map { $0.first?.marks == 0 ? 0 : 1 }
    var count = 0
    while true {
      var next = [Int](repeating: 0, count: stateCount)
      var keys = LookupTable<UInt64, Int>()
      for state in edges.indices {
        var signature = BDD.never
        for edge in edges[state] {
          let target = diagrams.makeLiteral(atoms.count + 1 + classOf[edge.target])
          signature = diagrams.or(signature, diagrams.and(edge.label, target))
        }
        // Include the old class, so that the partition only gets finer.
        signature = diagrams.and(signature, diagrams.makeLiteral(atoms.count, classOf[state] == 0))
        let key = (UInt64(UInt32(bitPattern: signature.index)) << 32 | UInt64(classOf[state])) + 1
        next[state] = keys.getOrInsert(key, keys.count)
      }
      classOf = next
      if keys.count == count { break }
      count = keys.count
    }
    var merged = [[Edge]](repeating: [], count: count)
    for state in edges.indices.reversed() {
      merged[classOf[state]] = edges[state].map {
        .init($0.label, $0.marks, to: classOf[$0.target])
      }
    }
    (edges, initial) = (merged, classOf[initial])
    mergeParallelEdges()
  }
}

extension BDDStore {
  /// The variables of a disjunction of positive literals, numbered relative to `first`.
  func variablesOfDisjunction(of sum: BDD, _ first: Int) -> [Int] {
    var members: [Int] = []
    var index = sum
    while index != .never, index != .always {
      members.append(topVariable(index) - first)
      index = falseBranch(index)
    }
    return members
  }
}
