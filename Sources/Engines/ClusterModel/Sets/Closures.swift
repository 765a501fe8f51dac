import NocturneDeterminism

/// Computes the local states that a node can reach without a new output, and remembers them.
final class Closures {
  /// An output that some members of a closure can give, and the set of their next local states.
  struct Exit {
    let output: UInt32
    let targets: UInt32
  }

  /// A set of local states that no silent move leaves.
  struct Closure {
    let members: UInt32
    /// The messages that the node has sent, and the set of those that it may receive.
    let history: UInt32
    let offers: UInt32
    let exits: [Exit]
  }

  let graph: LocalGraph
  /// The sets of vertices.
  let sets = IDSets()
  private var all: [Closure] = []
  private var ids = LookupTable<Fingerprint128, UInt32>()
  private var exitCount = 0
  /// For each vertex, the number of the last computation that reached it.
  private var marks: [UInt32] = []
  private var mark: UInt32 = 0

  init(_ graph: LocalGraph) { self.graph = graph }

  subscript(id: UInt32) -> Closure { all[Int(id)] }

  var memoryBytes: Int { sets.memoryBytes + ids.bytes + all.count * 80 + exitCount * 8 }

  /// Returns the closure of a set of vertices. After a stop it lacks members.
  func close(_ seeds: UInt32, history: UInt32, offers: UInt32, mustStop: () -> Bool) -> UInt32 {
    let key = Fingerprint128(of: [seeds, history, offers])
    if let known = ids[key] { return known }
    let (vertices, visible) = explore(from: seeds, history, offers, mustStop)
    let members = sets.intern(vertices.sorted())
    let id = ids.getOrInsert(Fingerprint128(of: [members, history, offers]), UInt32(all.count))
    ids.insert(key, id)
    guard id == all.count else { return id }
    let exits = visible.elements.map {
      Exit(output: $0.key, targets: sets.intern($0.value.ascendingWithoutRepeats))
    }
    all.append(Closure(members: members, history: history, offers: offers, exits: exits))
    exitCount += exits.count
    return id
  }

  private func explore(
    from seeds: UInt32, _ history: UInt32, _ offers: UInt32, _ mustStop: () -> Bool
  ) -> (members: [UInt32], targetsByOutput: OrderedMap<UInt32, [UInt32]>) {
    let offered = graph.traffic.offerSets[offers]
    let isOffered = IDBits(offered)
    var members = sets[seeds]
    var visible = OrderedMap<UInt32, [UInt32]>()
    var next = 0
    mark += 1
    marks += repeatElement(0, count: graph.vertices.count - marks.count)
    for member in members { marks[Int(member)] = mark }
    while next < members.count {
      let vertex = members[next]
      next += 1
      if !isOffered.isSubset(of: graph.tried[Int(vertex)]) {
        if mustStop() { break }
        graph.expand(vertex, by: offered)
        marks += repeatElement(0, count: graph.vertices.count - marks.count)
      }
      for edge in graph.edges[Int(vertex)] where isOffered.contains(edge.offer) {
        if !graph.traffic.isSilent(edge.output, after: history) {
          visible[edge.output, default: []].append(edge.target)
        } else if marks[Int(edge.target)] != mark {
          marks[Int(edge.target)] = mark
          members.append(edge.target)
        }
      }
    }
    return (members, visible)
  }
}
