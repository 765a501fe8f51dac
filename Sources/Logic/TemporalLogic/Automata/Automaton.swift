/// A transition-based generalised Büchi automaton (TGBA).
///
/// Edges carry acceptance marks. A run is accepting if it visits every mark infinitely often.
///
/// - Source: Couvreur, *On-the-fly verification of linear temporal logic* (FM 1999); Duret-Lutz and
///   others, *From Spot 2.0 to Spot 2.10* (CAV 2022).
package struct Automaton: Sendable {
  /// A transition of the automaton.
  package struct Edge: Hashable, Sendable {
    /// The guard: a Boolean function whose variables are indices into ``Automaton/atoms``.
    package var label: BDD
    /// The acceptance marks, as a bit set.
    package var marks: UInt64
    package var target: Int

    init(_ label: BDD, _ marks: UInt64, to target: Int) {
      self.label = label
      self.marks = marks
      self.target = target
    }
  }

  /// The names of the atomic propositions, indexed by BDD variable.
  package var atoms: [String]
  /// The number of acceptance marks. With 0, every infinite run is accepting.
  package var markCount: Int
  /// The outgoing edges of each state.
  package var edges: [[Edge]]
  package var initial: Int
  /// Owns the BDDs of the edge labels.
  var diagrams: BDDStore

  package var stateCount: Int { edges.count }
  var allMarks: UInt64 { markCount == 64 ? .max : 1 << UInt64(markCount) &- 1 }

  /// Gives each edge the marks that `marks` returns for its source state and the edge.
  mutating func replaceMarks(_ marks: (Int, Edge) -> UInt64) {
    for state in edges.indices {
      for offset in edges[state].indices {
        edges[state][offset].marks = marks(state, edges[state][offset])
      }
    }
  }

  /// Merges parallel edges with equal marks, and sorts edges by target and marks.
  mutating func mergeParallelEdges() {
    for state in edges.indices {
      edges[state].sort {
        ($0.target, $0.marks, $0.label.index) < ($1.target, $1.marks, $1.label.index)
      }
      var merged: [Edge] = []
      for edge in edges[state] where edge.label != .never {
        if let last = merged.last, last.target == edge.target, last.marks == edge.marks {
          merged[merged.count - 1].label = diagrams.or(last.label, edge.label)
        } else {
          merged.append(edge)
        }
      }
      edges[state] = merged
    }
  }
}
