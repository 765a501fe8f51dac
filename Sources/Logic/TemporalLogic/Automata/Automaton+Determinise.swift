import Determinism

extension Automaton {
  /// The powerset construction. The result is deterministic and complete, and has no marks.
  ///
  /// - Returns: Nil beyond `limit` states.
  func powersetAutomaton(limit: Int) -> Automaton? {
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
    return result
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
