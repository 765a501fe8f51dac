extension BDDStore {
  /// Splits a Boolean function into cases by the values of its first `count` variables.
  ///
  /// - Returns: For each satisfiable case, the condition on these variables (`label`) and the
  ///   remaining function (`rest`).
  mutating func splitOnLeadingVariables(
    of diagram: BDD, count: Int
  ) -> [(label: BDD, rest: BDD)] {
    var labels: [(node: BDD, label: BDD)] = [(diagram, .always)]
    var regions: [(label: BDD, rest: BDD)] = []
    // Visit nodes in variable order, so that parents come before their children.
    while let first = labels.indices.min(by: {
      (topVariable(labels[$0].node), labels[$0].node) < (
        topVariable(labels[$1].node), labels[$1].node
      )
    }) {
      let (node, label) = labels.remove(at: first)
      let variable = topVariable(node)
      if node == .never { continue }
      if variable >= count {
        regions.append((label, node))
        continue
      }
      let test = makeLiteral(variable)
      for (next, part) in [
        (falseBranch(node), andNot(label, test)), (trueBranch(node), and(label, test)),
      ] {
        if let known = labels.firstIndex(where: { $0.node == next }) {
          labels[known].label = or(labels[known].label, part)
        } else {
          labels.append((next, part))
        }
      }
    }
    return regions
  }
}
