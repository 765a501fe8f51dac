extension Automaton {
  /// Returns the minimal weak deterministic Büchi automaton (WDBA) of an obligation property.
  ///
  /// - Parameters:
  ///   - negation: The complement automaton; nil if the language is known to be an obligation.
  ///   - limit: The state limit of the powerset construction.
  /// - Returns: Nil if the language is not an obligation, or a limit is reached.
  /// - Source: Dax, Eisinger and Klaedtke, *Mechanizing the powerset construction for restricted
  ///   classes of ω-automata* (ATVA 2007), §3; Löding, *Efficient minimization of deterministic
  ///   weak ω-automata* (IPL 79, 2001).
  mutating func minimalWeakAutomaton(negation: Automaton?, limit: Int) -> Automaton? {
    guard case (var weak, let members)? = powersetAutomaton(limit: limit) else { return nil }
    weak.markCount = 1
    weak.markAcceptingSCCs(members, like: self)
    weak.minimiseDeterministic()
    // The result is correct only for obligation properties. Check that the language is unchanged.
    if let negation {
      if weak.intersects(negation) { return nil }
      var complement = weak
      for state in complement.edges.indices {
        for edge in complement.edges[state].indices { complement.edges[state][edge].marks ^= 1 }
      }
      if complement.intersects(self) { return nil }
    }
    weak.removeUselessStates()
    return weak
  }

  /// Decides which SCCs of a powerset automaton accept, and marks their edges.
  ///
  /// Löding's algorithm gives each SCC a number (its colour), which is even if the SCC accepts.
  private mutating func markAcceptingSCCs(_ members: [[Int]], like automaton: Automaton) {
    let components = computeSCCs()
    var colours = [Int](repeating: 2 * components.count + 2, count: components.count)
    let order = edges.indices.sorted {
      (components.componentOf[$0], $0) < (components.componentOf[$1], $1)
    }
    var done = -1
    for (index, state) in order.enumerated() where components.componentOf[state] != done {
      let number = components.componentOf[state]
      done = number
      var colour = colours[number]
      for member in order[index...].prefix(while: { components.componentOf[$0] == number }) {
        for edge in edges[member] where components.componentOf[edge.target] != number {
          colour = min(colour, colours[components.componentOf[edge.target]])
        }
      }
      if components.isCyclic[number] {
        let letters = edgeLabelsOnCycle(at: state, components).map {
          diagrams.satisfyingAssignment(of: $0, count: atoms.count)
        }
        let isAccepted = automaton.accepts(
          letters, from: members[state].map { $0 * letters.count }, loopingTo: 0)
        if (colour % 2 == 0) != isAccepted { colour -= 1 }
      }
      colours[number] = colour
    }
    for state in edges.indices {
      let isMarked = colours[components.componentOf[state]] % 2 == 0
      for edge in edges[state].indices { edges[state][edge].marks = isMarked ? 1 : 0 }
    }
  }

  /// The edge labels along a cycle through `state`.
  private func edgeLabelsOnCycle(at state: Int, _ components: SCCDecomposition) -> [BDD] {
    let staysInSCC = { (edge: Edge) in
      components.componentOf[edge.target] == components.componentOf[state]
    }
    guard let first = edges[state].first(where: staysInSCC),
      let back = shortestPath(from: first.target, to: { $0 == state }, through: staysInSCC)
    else { return [] }
    return ([first] + back).map(\.label)
  }
}
