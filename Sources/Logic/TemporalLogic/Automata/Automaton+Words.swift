extension Automaton {
  /// Whether the automaton accepts an infinite word. Slow but simple: tests the product of the
  /// automaton and the word for emptiness.
  ///
  /// - Precondition: The word has a cycle.
  public func accepts(_ word: Word) -> Bool {
    precondition(!word.cycle.isEmpty)
    let letters = (word.prefix + word.cycle).map { letter in atoms.map { letter.contains($0) } }
    return accepts(letters, from: [initial * letters.count], loopingTo: word.prefix.count)
  }

  /// Whether the automaton accepts a lasso-shaped word from any of the given starts.
  ///
  /// - Parameters:
  ///   - letters: The truth value of each atom at each position.
  ///   - starts: Product states, encoded as `state * letters.count + position`.
  ///   - loop: The position that follows the last letter.
  func accepts(_ letters: [[Bool]], from starts: [Int], loopingTo loop: Int) -> Bool {
    // The product needs no labels. An extra initial state has an edge to each start.
    var product = Automaton(
      atoms: [], markCount: markCount,
      edges: Array(repeating: [], count: stateCount * letters.count + 1),
      initial: stateCount * letters.count, diagrams: BDDStore())
    product.edges[product.initial] = starts.map { .init(.always, 0, to: $0) }
    for state in edges.indices {
      for (position, letter) in letters.enumerated() {
        let next = position + 1 == letters.count ? loop : position + 1
        for edge in edges[state] where diagrams.evaluate(edge.label, { letter[$0] }) {
          product.edges[state * letters.count + position].append(
            .init(.always, edge.marks, to: edge.target * letters.count + next))
        }
      }
    }
    return !product.isEmpty
  }
}

extension BDDStore {
  /// A satisfying assignment of the first `count` variables.
  func satisfyingAssignment(of diagram: BDD, count: Int) -> [Bool] {
    var letter = [Bool](repeating: false, count: count)
    var node = diagram
    while node != .always, node != .never {
      let goesHigh = falseBranch(node) == .never
      letter[topVariable(node)] = goesHigh
      node = goesHigh ? trueBranch(node) : falseBranch(node)
    }
    return letter
  }
}
