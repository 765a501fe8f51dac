import NocturneDeterminism

extension Automaton {
  /// The powerset construction. The result is deterministic and complete, and has no marks.
  ///
  /// - Returns: Nil beyond `limit` states.
  func powersetAutomaton(limit: Int) -> Automaton? {
    var result = self
    result.edges = []
    result.initial = 0
    result.markCount = 0
    var subsets = StateNumbering<Fingerprint128, [Int]>()
    func findOrAddState(_ set: [Int]) -> Int { subsets.findOrAdd(set, key: set.fingerprint) }
    _ = findOrAddState([initial])
    let first = atoms.count
    while result.edges.count < subsets.states.count {
      // Encode the transitions as one BDD, with an extra variable for each target state.
      var function = BDD.never
      for state in subsets.states[result.edges.count] {
        for edge in edges[state] {
          let target = result.diagrams.makeLiteral(first + edge.target)
          function = result.diagrams.or(function, result.diagrams.and(edge.label, target))
        }
      }
      var rest = BDD.always
      var outgoing: [Edge] = []
      for (label, targets) in result.diagrams.splitOnLeadingVariables(of: function, count: first) {
        rest = result.diagrams.andNot(rest, label)
        let set = result.diagrams.variablesOfDisjunction(of: targets, first)
        outgoing.append(Edge(label, 0, to: findOrAddState(set)))
      }
      if rest != .never { outgoing.append(Edge(rest, 0, to: findOrAddState([]))) }
      result.edges.append(outgoing)
      if subsets.states.count > limit { return nil }
    }
    return result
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
