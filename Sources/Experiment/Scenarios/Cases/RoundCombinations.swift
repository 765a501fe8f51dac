import NocturneDeterminism

/// The values of `rounds:` in which each range of rounds has a leader, and one side or two.
///
/// - Source: Bano et al., *Twins: BFT Systems Made Robust* (OPODIS 2021), §4.2.
struct RoundCombinations: Sendable {
  let rounds: [ClosedRange<UInt64>]
  /// The names of the possible leaders; empty if the system chooses its leaders itself.
  let leaders: [String]
  /// The names of the nodes that are partitioned, with the second copies of Twins nodes.
  let nodes: [String]

  /// The number of combinations; nil if there are more than seeds.
  var count: UInt64? {
    var count: UInt64 = 1
    _ = yaml { choices in
      count = min(
        count.multipliedReportingOverflow(by: choices).overflow ? .max : count * choices,
        SeedRange.limit)
      return 0
    }
    return count < SeedRange.limit ? count : nil
  }

  /// Returns the combination with this number. Numbers from `count` on start again.
  func yaml(number: UInt64) -> YAMLNode {
    var rest = number
    return yaml { choices in
      defer { rest /= choices }
      return rest % choices
    }
  }

  /// Returns one combination. `choose(n)` makes each choice, and returns a number below n.
  func yaml(choosing choose: (UInt64) -> UInt64) -> YAMLNode {
    let rules = rounds.compactMap { range -> YAMLNode? in
      var fields = [("round", YAMLNode.scalar(range.rangeText))]
      if !leaders.isEmpty {
        fields.append(("leader", .scalar(leaders[Int(choose(UInt64(leaders.count)))])))
      }
      // The first node stays on the first side, because the order of the sides has no effect.
      let away = nodes.dropFirst().filter { _ in choose(2) == 1 }
      if !away.isEmpty {
        let sides = [nodes.filter { !away.contains($0) }, away]
        fields.append(("sides", .sequence(sides.map { .sequence($0.map(YAMLNode.scalar)) })))
      }
      return fields.count == 1 ? nil : .mapping(fields)
    }
    return .sequence(rules)
  }
}
