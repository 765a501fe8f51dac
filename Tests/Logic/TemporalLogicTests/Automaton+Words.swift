@testable import NocturneTemporalLogic

extension Automaton {
  var edgeCount: Int { edges.reduce(0) { $0 + $1.count } }

  /// Whether the automaton accepts an infinite word. Slow but simple: tests the product of the
  /// automaton and the word for emptiness.
  func accepts(_ word: Word) -> Bool {
    precondition(!word.cycle.isEmpty)
    let letters = word.prefix + word.cycle
    // The product needs no labels.
    var product = Automaton(
      atoms: [], markCount: markCount,
      edges: Array(repeating: [], count: stateCount * letters.count),
      initial: initial * letters.count, diagrams: BDDStore())
    for state in edges.indices {
      for (position, letter) in letters.enumerated() {
        let next = position + 1 == letters.count ? word.prefix.count : position + 1
        for edge in edges[state] where diagrams.evaluate(edge.label, { letter.contains(atoms[$0]) })
        {
          product.edges[state * letters.count + position].append(
            .init(.always, edge.marks, to: edge.target * letters.count + next))
        }
      }
    }
    return !product.isEmpty
  }
}
