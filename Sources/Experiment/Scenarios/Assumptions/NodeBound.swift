import NocturneDeterminism

/// A bound on some nodes of one group: on their number, or on their stake.
package struct NodeBound: Hashable, Sendable {
  /// The most nodes, or the most stake.
  package let amount: Int
  /// The weight of each replica; empty for a bound on the number.
  package let stake: [Int]

  package func admits(_ nodes: NodeSet) -> Bool { nodes.weight(by: stake) <= amount }

  /// The most nodes that it admits, which are the lightest ones.
  package var count: Int { stake.isEmpty ? amount : stake.sorted().countOfPrefix(within: amount) }

  /// The most nodes that it admits, whichever they are.
  var sureCount: Int { stake.isEmpty ? amount : stake.sorted(by: >).countOfPrefix(within: amount) }

  /// The most stake that the admitted replicas can hold.
  func mostStake(in cluster: ClusterSize) -> Int {
    stake.isEmpty && !cluster.stake.isEmpty
      ? cluster.stake.sorted(by: >).prefix(amount).reduce(0, +) : amount
  }

  /// Such as `≤ 1`, or `≤ 33 of 100 stake`.
  func text(of groupSize: Int) -> String {
    if !stake.isEmpty { return "≤ \(amount) of \(stake.reduce(0, +)) stake" }
    return amount == groupSize ? "any" : "≤ \(amount)"
  }
}
