import NocturneDeterminism

extension Automaton {
  /// The synchronous product, which accepts the intersection of the languages; nil if too large.
  ///
  /// - Precondition: `atoms` includes the atoms of `other`.
  mutating func product(_ other: Automaton, limit: Int) -> Automaton? {
    productWithPairs(other, limit: limit)?.automaton
  }

  /// The product, and the pair of states behind each of its states.
  mutating func productWithPairs(_ other: Automaton, limit: Int)
    -> (automaton: Automaton, pairs: [(Int, Int)])?
  {
    guard markCount + other.markCount <= 64 else { return nil }
    var labels = LookupTable<UInt64, BDD>()
    let others = other.edges.map { outgoing in
      outgoing.map { Edge(copyEdgeLabelBDD($0.label, of: other, &labels), $0.marks, to: $0.target) }
    }
    var pairs = StateNumbering<UInt64, (Int, Int)>()
    var built = self
    built.edges = []
    built.initial = 0
    built.markCount = markCount + other.markCount
    func findOrAddState(_ leftState: Int, _ rightState: Int) -> Int {
      pairs.findOrAdd((leftState, rightState), key: UInt64(leftState) << 32 | UInt64(rightState))
    }
    _ = findOrAddState(initial, other.initial)
    while built.edges.count < pairs.states.count {
      let (leftState, rightState) = pairs.states[built.edges.count]
      var outgoing: [Edge] = []
      for left in edges[leftState] {
        for right in others[rightState] {
          let label = diagrams.and(left.label, right.label)
          if label == .never { continue }
          let marks = left.marks | right.marks << UInt64(markCount)
          outgoing.append(Edge(label, marks, to: findOrAddState(left.target, right.target)))
        }
      }
      built.edges.append(outgoing)
      if pairs.states.count > limit { return nil }
    }
    built.diagrams = diagrams
    return (built, pairs.states)
  }

  /// Copies a label of `other` into this automaton's BDD store.
  private mutating func copyEdgeLabelBDD(
    _ label: BDD, of other: Automaton, _ labels: inout LookupTable<UInt64, BDD>
  ) -> BDD {
    if label == .never || label == .always { return label }
    if let known = labels[label.key] { return known }
    let low = copyEdgeLabelBDD(other.diagrams.falseBranch(label), of: other, &labels)
    let high = copyEdgeLabelBDD(other.diagrams.trueBranch(label), of: other, &labels)
    // The two automata may number their atoms differently.
    let name = other.atoms[other.diagrams.topVariable(label)]
    guard let number = atoms.firstIndex(of: name) else {
      preconditionFailure("the other automaton has an unknown atom")
    }
    let test = diagrams.makeLiteral(number)
    let result = diagrams.or(diagrams.and(test, high), diagrams.andNot(low, test))
    labels.insert(label.key, result)
    return result
  }
}
