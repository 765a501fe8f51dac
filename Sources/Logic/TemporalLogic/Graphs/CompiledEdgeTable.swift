import NocturneDeterminism

/// An automaton's edges, compiled for fast matching against letters given as bit sets.
struct CompiledEdgeTable: Sendable {
  struct Edge: Sendable {
    /// The root of the label's BDD in ``nodes``; 0 is false and 1 is true.
    var label: Int32
    var target: Int32
    var marks: UInt64
  }

  /// A BDD node that tests one bit of the letter.
  private struct BDDNode: Sendable {
    var bit: UInt64
    var low: Int32
    var high: Int32
  }

  private var nodes = [BDDNode](repeating: BDDNode(bit: 0, low: 0, high: 0), count: 2)
  private var edges: [Edge] = []
  /// The offset of each state's first edge, followed by the total edge count.
  private var starts = [0]

  /// - Parameter propositions: The name of each bit of a letter. Must include all atoms in labels.
  init(_ automaton: Automaton, propositions: [String]) {
    let bits = automaton.atoms.map { name in propositions.firstIndex(of: name) }
    var known = LookupTable<UInt64, Int32>()
    for outgoing in automaton.edges {
      for edge in outgoing {
        let label = compileLabel(edge.label, of: automaton.diagrams, bits, &known)
        edges.append(Edge(label: label, target: Int32(edge.target), marks: edge.marks))
      }
      starts.append(edges.count)
    }
  }

  private mutating func compileLabel(
    _ label: BDD, of diagrams: BDDStore, _ bits: [Int?], _ known: inout LookupTable<UInt64, Int32>
  ) -> Int32 {
    if label == .never || label == .always { return label.index }
    if let index = known[label.key] { return index }
    let low = compileLabel(diagrams.falseBranch(label), of: diagrams, bits, &known)
    let high = compileLabel(diagrams.trueBranch(label), of: diagrams, bits, &known)
    guard let bit = bits[diagrams.topVariable(label)] else {
      preconditionFailure("a label uses an unknown proposition")
    }
    let index = Int32(nodes.count)
    nodes.append(BDDNode(bit: 1 << UInt64(bit), low: low, high: high))
    known.insert(label.key, index)
    return index
  }

  func outgoingEdgeIndices(of state: Int32) -> Range<Int> {
    starts[Int(state)]..<starts[Int(state) + 1]
  }

  subscript(index: Int) -> Edge { edges[index] }

  /// Whether the letter satisfies the edge's label.
  func isEdgeEnabled(_ edge: Edge, _ letter: UInt64) -> Bool {
    var index = edge.label
    while index > 1 {
      let node = nodes[Int(index)]
      index = letter & node.bit == 0 ? node.low : node.high
    }
    return index == 1
  }
}
