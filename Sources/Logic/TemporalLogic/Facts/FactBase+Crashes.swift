import NocturneDeterminism

/// The crash or the restart of a node, as formulas see it.
package enum NodeChange: UInt8, Canonical {
  case crash, restart
}

/// A fact of a revocable proposition that is true now.
struct HeldFact: Comparable, Sendable {
  let proposition: Int
  let values: FactValues

  static func < (left: Self, right: Self) -> Bool {
    left.proposition == right.proposition
      ? left.values < right.values : left.proposition < right.proposition
  }
}

extension FactBase {
  @inline(never)
  mutating func addHolder(_ node: UInt16, of proposition: Int, _ values: FactValues) {
    let fact = HeldFact(proposition: proposition, values: values)
    holders?[fact, default: []].insert(NodeID(Int(node)))
  }

  /// Whether the change can affect a proposition that a formula uses.
  func isAffected(by change: NodeChange) -> Bool {
    if change == .crash, summed?.replayed.isEmpty == false { return true }
    return projections.contains {
      $0.proposition == schema.crashed
        || change == .crash && schema.propositions[$0.proposition].lifetime == .revocable
    }
  }

  /// Updates `crashed`. A crash also ends the revocable facts that no other node holds.
  mutating func apply(_ change: NodeChange, of node: NodeID) {
    if let crashed = schema.crashed {
      let values = FactValues(UInt64(node.index))
      if change == .crash { insert(crashed, values) } else { revoke(crashed, values) }
    }
    if change == .crash { summed?.forgetEvents(of: node) }
    guard change == .crash, let held = holders?.elements else { return }
    for fact in held.reversed() where fact.value.contains(node) {
      holders?[fact.key]?.remove(node)
      if fact.value.count == 1 { revoke(fact.key.proposition, fact.key.values) }
    }
  }
}
