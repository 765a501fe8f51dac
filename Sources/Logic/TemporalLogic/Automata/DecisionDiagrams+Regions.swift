extension DecisionDiagrams {
  /// Groups the assignments of the first `count` variables by the cofactor that they leave.
  ///
  /// - Returns: Each satisfiable cofactor (`rest`), with the assignments that give it (`label`).
  mutating func regions(
    of diagram: Diagram, letters count: Int
  ) -> [(label: Diagram, rest: Diagram)] {
    var labels: [(place: Diagram, label: Diagram)] = [(diagram, .always)]
    var regions: [(label: Diagram, rest: Diagram)] = []
    // Visit nodes in variable order, so that parents come before their children.
    while let first = labels.indices.min(by: {
      (variable(labels[$0].place), labels[$0].place) < (
        variable(labels[$1].place), labels[$1].place
      )
    }) {
      let (place, label) = labels.remove(at: first)
      let variable = variable(place)
      if place == .never { continue }
      if variable >= count {
        regions.append((label, place))
        continue
      }
      let test = literal(variable)
      for (next, part) in [(low(place), minus(label, test)), (high(place), and(label, test))] {
        if let known = labels.firstIndex(where: { $0.place == next }) {
          labels[known].label = or(labels[known].label, part)
        } else {
          labels.append((next, part))
        }
      }
    }
    return regions
  }
}
