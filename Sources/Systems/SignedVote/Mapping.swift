import NocturneKit

extension SpecBinding {
  /// Maps the replicas' states to the variables of `VoteOnce.tla`, for `--spec`.
  static func voteOnce(_ module: SourceText = SpecLibrary.module("VoteOnce")!) -> SpecBinding {
    // A replica can vote and decide in one step. The module takes two, so `voted` changes first.
    SpecBinding(module, invariants: ["Agreement"], sequence: [["voted"]]) { cluster in
      [
        "Correct": .nodes(cluster.correct), "Byzantine": .nodes(cluster.byzantine),
        "Quorum": .int(cluster.scenario.cluster.quorum),
      ]
    } variables: { (replicas: NodeStates<Replica>) in
      let voted = TLAValue.perNode(replicas.correct) { node in
        .set([0, 1].filter { replicas[node].votes[$0].contains(node) }.map(TLAValue.int))
      }
      return ["voted": voted, "decided": replicas.each { .bool($0.hasDecided) }]
    }
  }
}
