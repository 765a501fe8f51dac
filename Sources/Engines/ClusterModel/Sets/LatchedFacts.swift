import NocturneDeterminism

/// The facts of a set search that checks only invariants over latched facts.
///
/// Such an invariant depends on the set of the facts so far, and not on their order. So a fact need
/// not be a step: each vertex keeps the facts of its node, and the search tests every combination.
/// That is exact, because every combination of a state's vertices is reachable.
final class LatchedFacts {
  /// The sets of facts. Facts that no formula can distinguish have the same ID.
  let sets = IDSets()
  /// The *families*: sets of such sets.
  let families = IDSets()
  private let monitors: any AnyMonitorStates
  private var setsOfBatches = LookupTable<UInt64, UInt32>()
  private var familiesOfMembers = LookupTable<UInt64, UInt32>()
  private var products = LookupTable<UInt64, UInt32>()

  init(_ monitors: any AnyMonitorStates) { self.monitors = monitors }

  var memoryBytes: Int {
    sets.memoryBytes + families.memoryBytes + familiesOfMembers.bytes + products.bytes
  }

  /// Returns a set with the facts of one more step.
  func adding(_ batch: UInt32, to set: UInt32) -> UInt32 {
    if batch == 0 { return set }
    let added =
      setsOfBatches[UInt64(batch)]
      ?? setsOfBatches.getOrInsert(
        UInt64(batch), sets.intern(monitors.factIDs(in: batch).ascendingWithoutRepeats))
    return sets.union(set, added)
  }

  /// Returns the family of all sets that some nodes can have together. After a stop it lacks some.
  ///
  /// - Parameter members: Each node's set of vertices.
  func combinations(of members: some Sequence<UInt32>, in closures: Closures, mustStop: () -> Bool)
    -> UInt32
  {
    members.reduce(families.intern([0])) { others, own in
      let family =
        familiesOfMembers[UInt64(own)]
        ?? familiesOfMembers.getOrInsert(
          UInt64(own),
          families.intern(
            closures.sets[own].map { closures.graph.vertices[Int($0)].facts }
              .ascendingWithoutRepeats))
      if let known = products[pair(others, family)] { return known }
      var unions: [UInt32] = []
      for one in families[others] where !mustStop() {
        unions += families[family].map { sets.union(one, $0) }
      }
      return products.getOrInsert(
        pair(others, family), families.intern(unions.ascendingWithoutRepeats))
    }
  }

  /// Chooses a vertex of each node, so that they have exactly these facts together.
  ///
  /// - Precondition: `facts` is among the combinations of `members`.
  func vertices(with facts: UInt32, among members: [UInt32], in closures: Closures) -> [UInt32] {
    let vertices = closures.graph.vertices
    var missing = facts
    return members.indices.reversed().map { node in
      let earlier = smallestFirst(combinations(of: members[..<node], in: closures) { false })
      let nearest = closures.sets[members[node]].sorted {
        vertices[Int($0)].depth < vertices[Int($1)].depth
      }
      var tried = IDBits()
      for vertex in nearest where !tried.contains(vertices[Int(vertex)].facts) {
        let own = vertices[Int(vertex)].facts
        tried.insert(own)
        guard let rest = earlier.first(where: { sets.union($0, own) == missing }) else { continue }
        missing = rest
        return vertex
      }
      preconditionFailure("no vertices have the facts of a violation")
    }.reversed()
  }

  /// The sets of a family. Fewer facts tend to need a shorter run.
  func smallestFirst(_ family: UInt32) -> [UInt32] {
    families[family].sorted { sets[$0].count < sets[$1].count }
  }
}
